/**
 * Gossip: every 30 s to 5 min, depending on chattiness, this nara sends a zine with the events of
 * the last five minutes to some online neighbours, and gets theirs in return. Half of them are
 * trusted. When it stops, the last zine contains its chau, and no
 * events of others. A nara that does not use the plaza also searches for others (discovery.ts).
 * (docs/reference/protocol/events-and-ledger.md §7)
 *
 * Where there are guides, a page hears the plaza itself, and they tell it all lives. So of the events of others, a
 * zine from or to a page passes on only what naras did to each other. Go naras get everything that
 * they cannot mistake for a restart.
 */

import { createListeners } from "../../base/listeners.ts";
import { msOf } from "../../base/nanoseconds.ts";
import { accept, type Outcome } from "../../base/outcome.ts";
import { shuffled } from "../../base/random.ts";
import { isTrustedTier } from "../../base/tiers.ts";
import { isEvidence, social } from "../../events/social.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import type { Lives } from "../../life/lives.ts";
import type { AskRefusal } from "../../mesh/client.ts";
import type { ZineExchange } from "../../mesh/endpoints/endpoint.ts";
import type { TransportMode } from "../../mesh/transport-mode.ts";
import { newspaperIntervalS } from "../../neighbours/buzz.ts";
import { reachableNeighbours } from "../../neighbours/neighbour.ts";
import { builtInService } from "../../runtime/service.ts";
import { createZineContents, type PrintedEvent, takeZine } from "../../sync/zine.ts";
import { presenceService } from "../presence/presence.ts";
import { createDiscovery } from "./discovery.ts";

/** What the page shows about zines, counted since this nara started. Times are 0 for never. */
export interface ZineCounts {
  /** Zines that this nara has sent, counted once for each receiver. */
  readonly sent: number;
  /** Zines that this nara has received. */
  readonly received: number;
  readonly lastSentAtMs: number;
  readonly lastReceivedAtMs: number;
  /** The last tease that this nara first read in a zine, and the nara that sent the zine. */
  readonly lastTease?: { readonly eventId: string; readonly from: string };
}

/**
 * How long a stopping nara waits for the answers to its last zine (presence-and-life §2, Chau out).
 */
const lastRoundMs = 500;
/** In a larger network, gossip has to reach the other Go naras. */
const goPush = { periodMs: 30_000, maxReceivers: 12 };

export const gossipService = builtInService({
  name: "gossip",
  needs: { presence: presenceService },
  setup(nara, { presence }) {
    const { settings } = nara;
    /** In read-only mode, a nara sends no zines, as in the mode "mqtt". */
    const mode = (): TransportMode =>
      settings.manners.readOnly ? "mqtt" : settings.transport.mode();
    const countChanges = createListeners<void>(nara.log);
    let counts: ZineCounts = {
      sent: 0,
      received: 0,
      lastSentAtMs: 0,
      lastReceivedAtMs: 0,
    };

    /** Counts an exchange of zines, whichever nara has begun it. */
    const countExchange = ({ received, sent }: ZineExchange): void => {
      const nowMs = msOf(nara.clock.nowNs());
      if (sent > 0) counts = { ...counts, sent: counts.sent + 1, lastSentAtMs: nowMs };
      if (received > 0) {
        counts = {
          ...counts,
          received: counts.received + 1,
          lastReceivedAtMs: nowMs,
        };
      }
      countChanges.notify();
    };

    const exchangeZine = async (
      name: string,
      contents: readonly PrintedEvent[],
    ): Promise<Outcome<void, AskRefusal>> => {
      const answer = await nara.mesh.client.exchangeZine(name, contents);
      if (!answer.ok) {
        nara.log.info(`${name} refuses the zine: ${answer.refusal.why}`);
        return answer;
      }
      await takeZine(answer.value, {
        take: nara.intake.take,
        countDrop: nara.drops.count,
        signOfLife: presence.signOfLife,
      });
      countExchange({
        received: answer.value.ids.length,
        sent: contents.length,
      });
      return accept(undefined);
    };

    const author = {
      me: nara.me.name,
      isSecondHand: nara.intake.isSecondHand,
      certainPresenceOf: presence.certainPresenceOf,
      recentReports: presence.recentReports,
    };
    const contentsAt = createZineContents(nara.ledger, author);
    const contentsForGoAt = createZineContents(
      {
        mayShare: nara.ledger.mayShare,
        since: (sinceNs) => selectSafeForGo(nara.ledger.since(sinceNs), nara.lives),
      },
      author,
    );

    const needsOnlyDeeds = (receiver: string): boolean =>
      !nara.trust.policy().gossipsLivesTo(nara.trust.tierOf(receiver)) &&
      mode() !== "gossip" &&
      presence.neighbour(receiver)?.status.transportMode !== "gossip";

    const isOwnOrDeed = ({ event }: PrintedEvent): boolean =>
      event.emitter === nara.me.name || (event.kind === "social" && !isEvidence(event.payload));

    /** The events that a zine of this nara to this receiver contains now. */
    const zineContents = (receiver: string, all?: readonly PrintedEvent[]) => {
      if (nara.lives.isGoNara(receiver)) return contentsForGoAt(nara.clock.nowNs());
      const contents = all ?? contentsAt(nara.clock.nowNs());
      return needsOnlyDeeds(receiver) ? contents.filter(isOwnOrDeed) : contents;
    };

    const discovery = createDiscovery(nara, (name) => exchangeZine(name, zineContents(name)));

    /** Sends a zine to some neighbours. Resolves when all of them have answered or failed. */
    const sendZines = async (): Promise<void> => {
      if (mode() === "mqtt" || nara.mesh.address() === "") return;
      const contents = contentsAt(nara.clock.nowNs());
      if (contents.length === 0) return;
      const count = receiverCount(settings.memory.mode === "short", nara.random.fraction());
      const names = shuffled(reachableNeighbours(nara, presence), nara.random).map(
        ({ name }) => name,
      );
      // Anybody could invent so many naras that all zines go to them.
      const trustedCount = trustedReceiverCount(count, nara.random.fraction());
      const trusted = names
        .filter((name) => isTrustedTier(nara.trust.tierOf(name)))
        .slice(0, trustedCount);
      const receivers = [...new Set([...trusted, ...names])].slice(0, count);
      await Promise.all(receivers.map((name) => exchangeZine(name, zineContents(name, contents))));
    };

    let pushedIds = new Set<string>();

    /**
     * Sends new reports straight to Go naras. They gossip only events of the last five minutes, so a report about an
     * earlier time would reach only some of them, and their uptimes would differ until the next checkpoint. While
     * the plaza is down, heartbeats go the same way.
     */
    const pushToGoNaras = (): void => {
      const goNaras = new Set(nara.lives.runningGoNaras());
      const isPlazaDown = presence.canGossipHeartbeat();
      if (goNaras.size === 0 || mode() === "mqtt") return;
      if (presence.hasJustReturned() && !isPlazaDown) return;
      // A report is withheld from Go naras until a heartbeat follows it (see `selectSafeForGo`).
      if (presence.recentReports().some(({ id }) => !pushedIds.has(id))) presence.sendHeartbeat();
      const contents = contentsForGoAt(nara.clock.nowNs());
      const ids = contents
        .filter(({ event }) => event.emitter === nara.me.name)
        .filter(({ event }) => event.kind === "observation" || (isPlazaDown && isHeartbeat(event)))
        .map(({ event }) => event.id);
      if (ids.every((id) => pushedIds.has(id))) return;
      pushedIds = new Set(ids);
      const receivers = reachableNeighbours(nara, presence).filter(({ name }) => goNaras.has(name));
      for (const { name } of shuffled(receivers, nara.random).slice(0, goPush.maxReceivers))
        void exchangeZine(name, contents);
    };

    return {
      counts: () => counts,
      onCountsChange: countChanges.add,
      zineContents,
      countExchange,
      start() {
        discovery.start();
        // `countExchange` notifies the listeners afterwards.
        nara.on(social, ({ id, payload }, { source }) => {
          if (source.path === "zine" && payload.type === "tease")
            counts = { ...counts, lastTease: { eventId: id, from: source.from } };
        });
        nara.every(() => goPush.periodMs, pushToGoNaras);
        nara.after(firstRoundDelayMs, () => {
          nara.every(
            () => roundPauseMs(presence.own.chattiness()),
            () => {
              // After a gap, others must first get evidence that this nara did not restart.
              if (!presence.hasJustReturned()) void sendZines();
            },
          );
        });
      },
      stop: () =>
        new Promise<void>((resolve) => {
          discovery.stop();
          const stopWaiting = nara.after(lastRoundMs, resolve);
          void sendZines().then(() => {
            stopWaiting();
            resolve();
          });
        }),
    };
  },
});

const isHeartbeat = ({ kind, payload }: SyncEvent): boolean =>
  kind === "social" && isEvidence(payload);

/**
 * A Go nara counts a restart if a zine has any event of a nara that it regards as absent
 * (docs/reference/protocol/events-and-ledger.md §4, Batch order). So two kinds of events are left out:
 *
 * - Pings and reports that are newer than their author's last heartbeat. If the author crashes, they would still be
 *   in zines when that heartbeat times out.
 * - The chau of a nara that is back. A receiver that has missed the hey_there would apply it again.
 *
 * @param events the oldest first
 */
function selectSafeForGo(events: readonly SyncEvent[], lives: Lives): SyncEvent[] {
  const heartbeatsNs = new Map(
    events.filter(isHeartbeat).map(({ emitter, tsNs }) => [emitter, tsNs]),
  );
  return events.filter(({ kind, emitter, tsNs }) => {
    if (kind === "chau") return lives.lifeOf(emitter).online !== "ONLINE";
    if (kind !== "ping" && kind !== "observation") return true;
    return lives.isGoNara(emitter) || tsNs <= (heartbeatsNs.get(emitter) ?? 0n);
  });
}

/** Time before the first pause begins. */
export const firstRoundDelayMs = 30_000;

/** Pause before the next round, the same as between two newspapers. @param chattiness 0–100 */
export const roundPauseMs = (chattiness: number): number => 1000 * newspaperIntervalS(chattiness);

/** Number of receivers: `min` plus a random whole number below `choices`. */
const receivers = { min: 3, choices: 3 };
const receiversWithShortMemory = { min: 1, choices: 2 };

/**
 * How many of the receivers are trusted: half of them. Half a receiver is rounded up or down by
 * chance.
 *
 * @param fraction random in [0, 1)
 */
export const trustedReceiverCount = (receiverCount: number, fraction: number): number =>
  Math.floor(receiverCount / 2 + fraction);

/** @param fraction random in [0, 1) */
export function receiverCount(hasShortMemory: boolean, fraction: number): number {
  const { min, choices } = hasShortMemory ? receiversWithShortMemory : receivers;
  return min + Math.floor(choices * fraction);
}
