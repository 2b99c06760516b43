/** Reports when a neighbour started for the first time, with a first-seen event (docs/explanation/reports.md). */
import { setNewest } from "../../base/bounded-map.ts";
import { secondsOf } from "../../base/nanoseconds.ts";
import { createRateLimit } from "../../base/rate-limit.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import { maxNeighbours, type Neighbour } from "../../neighbours/neighbourhood.ts";
import { isBackdated, msBeforeFirstContact } from "./backdated.ts";
import { emitObservation, eventsEmittedBy } from "./observations.ts";
import { changeNeighbour, nowS, type PresenceState } from "./state.ts";

export interface StartReports {
  firstEventS(name: string): number;
  /** @param nobodyKnowsMore the report does not wait for the reports of others */
  scheduleFirstSeen(subject: string, seenAtS: number, nobodyKnowsMore?: boolean): void;
  reportStartIfUnknown(neighbour: Neighbour, nobodyKnowsMore: boolean): void;
}

export interface StartReportsParts {
  /** See `PresenceParts`. */
  askAbout(subject: string, isEnough: () => boolean): Promise<void>;
  /** See `Listening`. */
  hasJustReturned(): boolean;
}

/** After this time, zines have brought what others observed of a new nara (events-and-ledger §7). */
export const zinesArrivedMs = 300_000;
/** No message is on its way for longer than this, and clocks differ less. */
const maxTransitMs = 5_000;
/** The reports of many naras are spread over this time. */
const spreadMs = 30_000;
/** Guides, and the naras of a new network, report about everybody without waiting. A crowd needs more time for that. */
const crowdSpread = { perNaraMs: 3_000, maxMs: 180_000 };
/** New naras of the last five minutes that are reported. */
const maxScheduledNewcomers = 500;
/**
 * Naras about which others are asked in a minute. Otherwise invented names would cause much
 * traffic.
 */
const questionsPerMinute = 30;

export function createStartReports(
  state: PresenceState,
  { askAbout, hasJustReturned }: StartReportsParts,
): StartReports {
  const { nara, neighbourhood, own } = state;
  const { clock, keyring, random } = nara;
  const { online } = nara.projections;
  const isWithinRate = createRateLimit(clock, 1);
  const scheduledNewcomers = new Set<string>();
  /** Newcomers that were away or unproven when their first-seen was due, or came when too many were scheduled. */
  const postponedNewcomers = new Map<string, true>();
  /** By this monotonic time, this nara has heard of the naras that were here before it. */
  const settledAtMs = clock.monotonicMs() + zinesArrivedMs;

  const startTimeOf = (name: string): number =>
    nara.projections.opinions.opinionOf(name, nowS(state)).startTimeS;

  /**
   * A nara that is new to this one may be old. So the report contains the start time that others
   * have observed. If nobody has, it contains the time when this nara first saw it.
   */
  const reportFirstSeen = async (subject: string, seenAtS: number): Promise<void> => {
    const isKnown = (): boolean => startTimeOf(subject) > 0;
    if (!isKnown() && isWithinRate("start time", questionsPerMinute))
      await askAbout(subject, isKnown);
    const neighbour = neighbourhood.get(subject);
    if (neighbour === undefined) return;
    const startTimeS = isKnown() ? startTimeOf(subject) : seenAtS;
    changeNeighbour(state, { ...neighbour, life: { ...neighbour.life, startTimeS } });
    emitFirstSeen(subject, startTimeS);
  };

  const emitFirstSeen = (subject: string, startTimeS: number): void => {
    // Others take a first-seen as proof that the nara was online at that time.
    const latest = online.latestPresenceOf(subject);
    const isHere = neighbourhood.get(subject)?.life.online === "ONLINE";
    if (!isHere || latest?.state !== "ONLINE" || !keyring.isProven(subject)) {
      setNewest(postponedNewcomers, subject, true, maxNeighbours);
      return;
    }
    postponedNewcomers.delete(subject);
    if (!state.takeReport(subject)) {
      nara.after(spreadMs, () => emitFirstSeen(subject, startTimeS));
      return;
    }
    emitObservation(
      state,
      { subject, type: "first-seen", importance: 3n, start_time: BigInt(startTimeS) },
      { atNs: latest.tsNs },
    );
  };

  const scheduleFirstSeen = (subject: string, seenAtS: number, nobodyKnowsMore = false): void => {
    if (scheduledNewcomers.has(subject)) return;
    if (scheduledNewcomers.size >= maxScheduledNewcomers) {
      setNewest(postponedNewcomers, subject, true, maxNeighbours);
      return;
    }
    scheduledNewcomers.add(subject);
    const waitMs = nobodyKnowsMore ? 0 : zinesArrivedMs;
    const crowd = nobodyKnowsMore ? neighbourhood.all().length : 0;
    const crowdMs = Math.min(crowdSpread.maxMs, crowd * crowdSpread.perNaraMs);
    const publicKey = keyring.keyOf(subject);
    nara.after(waitMs + random.fraction() * Math.max(spreadMs, crowdMs), () => {
      scheduledNewcomers.delete(subject);
      // The name may have got another owner meanwhile.
      const startS = keyring.keyOf(subject) === publicKey ? seenAtS : firstEventS(subject);
      if (startS > 0) void reportFirstSeen(subject, startS);
    });
  };

  /**
   * When a nara started, by its earliest event in the ledger, Unix seconds; 0 if this nara cannot
   * know it. Somebody who was here before this nara may be much older than its events.
   */
  const firstEventS = (name: string): number => {
    // While this nara was listening, it would have heard of the older events when they were new.
    // If it has guides, they were listening before it, and have reported the true starts.
    const wasListening =
      nara.mesh.guides().length > 0 ||
      ((keyring.pinnedAtMs(name) ?? 0) > settledAtMs && !hasJustReturned());
    const first = eventsEmittedBy(state, name).find(
      (event) => !wasListening || !isBackdated(nara, event),
    );
    if (first === undefined) return 0;
    const canAskOthers = nara.mesh.address() !== "";
    return canAskOthers || isFirstContact(first) ? secondsOf(first.tsNs) : 0;
  };

  /** Whether this nara first heard of the author by this hey_there. */
  const isFirstContact = (event: SyncEvent): boolean =>
    event.kind === "hey-there" && Math.abs(msBeforeFirstContact(nara, event)) < maxTransitMs;

  const reportStartIfUnknown = ({ name, life }: Neighbour, nobodyKnowsMore: boolean): void => {
    if (scheduledNewcomers.size >= maxScheduledNewcomers) return;
    if (postponedNewcomers.has(name) && life.startTimeS > 0 && startTimeOf(name) === 0)
      emitFirstSeen(name, life.startTimeS);
    if (life.online !== "ONLINE" || own.booting() || scheduledNewcomers.has(name)) return;
    const storedS = nara.standing.storedLifeOf(name)?.startTimeS;
    // If only the stored life has the start time, it is reported again.
    const isKnown = (storedS === undefined ? life.startTimeS : startTimeOf(name)) > 0;
    if (isKnown) return;
    const startS = storedS ?? firstEventS(name);
    if (startS > 0) scheduleFirstSeen(name, startS, nobodyKnowsMore);
  };

  return { firstEventS, scheduleFirstSeen, reportStartIfUnknown };
}
