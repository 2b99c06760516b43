/**
 * Publishes this nara's newspapers: periodically, and when its badges, its nickname or the loss
 * of its address must be made known (docs/reference/protocol/presence-and-life.md §3).
 */
import { newspaperIntervalS } from "../../neighbours/buzz.ts";
import { isOnline } from "../../neighbours/neighbour.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { Heartbeats } from "./heartbeats.ts";
import type { Neighbourhood } from "./neighbourhood.ts";
import { newspaper, newspaperStatusText } from "./newspaper.ts";
import type { OwnState } from "./own-state.ts";

export interface NewspaperPublisher {
  /** Schedules the first newspaper and the periodic ones. Call it after each connection. */
  start(): void;
  /** Publishes a newspaper as soon as messages are not being held. */
  publish(): void;
  /**
   * Makes Go naras forget this nara's address. They ignore an empty address in a hey_there, but not
   * in a newspaper. A zine with the old hey_there restores the address, so the newspaper is repeated
   * until no zine can contain that event.
   *
   * @param announcedAtMs the monotonic time of the last hey_there with an address, if it is recent
   */
  retractAddress(announcedAtMs?: number): void;
  /**
   * Records that a newcomer has sent a hey_there. Unless the plaza replays newspapers, it needs a new
   * one to learn this nara's nickname.
   */
  neighbourArrived(): void;
  /**
   * Publishes a throttled extra newspaper if the nickname has changed, or if a newcomer lacks it.
   * Call this every second.
   */
  shareNickname(nickname: string): void;
  /** Publishes a changed nickname now, instead of when the throttle allows it. */
  flushNickname(): void;
}

/** The delay between the first hey_there and the first newspaper (presence-and-life.md §3). */
const firstNewspaperMs = 1000;
/**
 * How often to check whether this nara has gained or lost the badge for the oldest or youngest
 * nara. Badges are emoji in the `flair` field of its newspaper.
 */
const badgeCheckPeriodMs = 30_000;
/**
 * Throttles the extra newspapers that share a nickname. Every nara with a nickname publishes an
 * extra newspaper when a newcomer arrives. The interval grows with the number of neighbours, so
 * that all naras together publish at most two a second.
 */
const nicknameIntervalMs = { min: 5000, perNeighbour: 500 };

/**
 * Zines carry an event for five minutes (events-and-ledger.md §7). A retraction is also repeated for
 * a minute beyond that, because a busy Go nara skips every second newspaper (presence-and-life.md §4).
 */
const retraction = { periodMs: 15_000, gossipedMs: 300_000, marginMs: 60_000 };

const ageBadgesIn = (flair: string): string | undefined => flair.match(/🧓|🐤/gu)?.join();

export function createNewspaperPublisher(
  nara: ServiceContext,
  own: OwnState,
  neighbourhood: Neighbourhood,
  heartbeats: Heartbeats,
): NewspaperPublisher {
  const { me, clock } = nara;
  let hasStarted = false;
  let publishedBadges: string | undefined;
  /** The nickname in the last newspaper, or undefined before the first newspaper. */
  let publishedNickname: string | undefined;
  let lastNewspaperMs = 0;
  let hasNewcomer = false;
  let isHeld = false;
  /** Defined while a retraction is being repeated. */
  let retractUntilMs: number | undefined;

  const isReplayed = (): boolean => nara.trust.policy().howdyReplies === "go-naras";

  const publish = (): void => {
    lastNewspaperMs = clock.monotonicMs();
    const waitMs = heartbeats.breakSilence();
    isHeld = waitMs > 0;
    if (isHeld) {
      nara.after(waitMs, publish);
      return;
    }
    own.noteAnnouncement();
    if (nara.plaza.isOpen()) own.updateAura();
    const status = { ...own.status(), observations: null };
    publishedBadges = ageBadgesIn(status.flair);
    const statusText = newspaperStatusText(status);
    const sent = nara.emit(newspaper, { from: me.name, status, statusText, signature: "" });
    if (!sent.ok || !nara.plaza.isOpen()) return;
    publishedNickname = status.nickname;
    hasNewcomer = false;
  };

  return {
    start() {
      // A new connection has left no newspaper with the plaza yet.
      if (hasStarted && isReplayed()) nara.after(firstNewspaperMs, publish);
      if (hasStarted) return;
      hasStarted = true;
      nara.after(firstNewspaperMs, () => {
        publish();
        nara.every(() => newspaperIntervalS(own.chattiness()) * 1000, publish);
        nara.every(
          () => badgeCheckPeriodMs,
          () => ageBadgesIn(own.flair()) !== publishedBadges && publish(),
        );
      });
    },
    publish,
    retractAddress(announcedAtMs = -Infinity) {
      const { periodMs, gossipedMs, marginMs } = retraction;
      const untilMs = Math.max(clock.monotonicMs(), announcedAtMs + gossipedMs) + marginMs;
      const repeat = (): void => {
        const isNeeded = nara.mesh.announcedAddress() === undefined;
        if (isNeeded) publish();
        if (isNeeded && clock.monotonicMs() < (retractUntilMs ?? 0)) nara.after(periodMs, repeat);
        else retractUntilMs = undefined;
      };
      if (retractUntilMs === undefined) nara.after(firstNewspaperMs, repeat);
      retractUntilMs = Math.max(retractUntilMs ?? 0, untilMs);
    },
    neighbourArrived(): void {
      hasNewcomer = !isReplayed();
    },
    shareNickname(nickname: string): void {
      if (publishedNickname === undefined || !nara.plaza.isOpen()) return;
      const isChanged = nickname !== publishedNickname;
      if (!isChanged && !(hasNewcomer && nickname !== "")) return;
      const onlineCount = isChanged ? 0 : neighbourhood.all().filter(isOnline).length;
      const intervalMs = Math.max(
        nicknameIntervalMs.min,
        onlineCount * nicknameIntervalMs.perNeighbour,
      );
      if (clock.monotonicMs() - lastNewspaperMs >= intervalMs) publish();
    },
    flushNickname(): void {
      const { nickname, readOnly } = nara.settings.preferences;
      if (!hasStarted || isHeld || readOnly || !nara.plaza.isOpen()) return;
      if (nickname !== (publishedNickname ?? "")) publish();
    },
  };
}
