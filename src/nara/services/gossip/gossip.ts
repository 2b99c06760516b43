/**
 * The gossip service. Every 30 s to 5 min, depending on its chattiness, a nara sends a zine with
 * the events of the last five minutes to a few online neighbours, and receives their zines in
 * response. Half of the receivers are trusted naras. When a nara stops, it sends a final zine with
 * only its own events, including its chau. A nara that does not use the plaza also searches for
 * peers (discovery.ts). See docs/reference/protocol/events-and-ledger.md §7.
 * The contents of a zine depend on the receiver:
 * - A nara in a browser learns who is online from the plaza and from its server's residents. Zines
 *   from or to such a nara therefore carry only the sender's own events, and interactions such as
 *   teases.
 * - Go naras, which run the reference implementation, are told only about our naras
 *   (life/go-naras.ts).
 */

import { createListeners, detach } from "../../base/listeners.ts";
import { msOf } from "../../base/nanoseconds.ts";
import { shuffled } from "../../base/random.ts";
import { ok, type Result } from "../../base/result.ts";
import { isTrustedTier } from "../../base/tiers.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import { goPush, isHeartbeatEvent, mayGossipToGo } from "../../life/go-naras.ts";
import type { PeerRequestError } from "../../mesh/client.ts";
import type { ZineExchange } from "../../mesh/endpoints/endpoint.ts";
import type { TransportMode } from "../../mesh/transport-mode.ts";
import { newspaperIntervalS } from "../../neighbours/buzz.ts";
import { reachableNeighbours } from "../../neighbours/neighbour.ts";
import { builtInService } from "../../runtime/service.ts";
import { isInteraction } from "../../sync/changes.ts";
import {
  createZineContents,
  ingestZine,
  type PrintedEvent,
  type ZineSelection,
} from "../../sync/zine.ts";
import { presenceService } from "../presence/presence.ts";
import { createDiscovery } from "./discovery.ts";

/**
 * Zine statistics since this nara started, for the page. Times are Unix milliseconds, and are
 * absent until the first zine.
 */
export interface ZineCounts {
  /** The number of zines sent, counting each receiver separately. */
  readonly sent: number;
  readonly received: number;
  readonly lastSentAtMs?: number;
  readonly lastReceivedAtMs?: number;
}

/**
 * How long a stopping nara waits for the responses to its final zine (presence-and-life.md §2, Chau
 * out).
 */
const finalZineTimeoutMs = 500;

export const gossipService = builtInService({
  name: "gossip",
  needs: { presence: presenceService },
  setup(nara, { presence }) {
    const { settings } = nara;
    /**
     * Returns the transport mode. A read-only nara sends no zines, so it counts as "mqtt" (plaza
     * only).
     */
    const mode = (): TransportMode =>
      settings.preferences.readOnly ? "mqtt" : settings.transport.mode();
    const countChanges = createListeners<void>(nara.log);
    let counts: ZineCounts = { sent: 0, received: 0 };

    /** Records an exchange of zines, regardless of which side initiated it. */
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
    ): Promise<Result<void, PeerRequestError>> => {
      const response = await nara.mesh.client.exchangeZine(name, contents);
      if (!response.ok) {
        nara.log.info(`failed to exchange zines with ${name}: ${response.error.message}`);
        return response;
      }
      await ingestZine(response.value, {
        ingest: nara.ingestion.ingest,
        countDrop: nara.drops.count,
        onLivenessEvidence: presence.recordMeshContact,
      });
      countExchange({
        received: response.value.ids.length,
        sent: contents.length,
      });
      return ok(undefined);
    };

    const author = {
      me: nara.me.name,
      isSecondHand: nara.ingestion.isSecondHand,
      certainPresenceOf: presence.certainPresenceOf,
      recentReports: presence.recentReports,
    };
    /** Go naras get their own selection, because they must learn that a blocked nara has left. */
    const selectForOurs = (isWanted: (event: SyncEvent) => boolean): ZineSelection => {
      const { mayShare, mentionsBlocked, since } = nara.ledger;
      const isShown = (event: SyncEvent): boolean => !mentionsBlocked(event);
      return createZineContents(
        { mayShare, since: (sinceNs) => since(sinceNs).filter(isWanted).filter(isShown) },
        { ...author, recentReports: () => presence.recentReports().filter(isShown) },
      );
    };
    const contentsAt = selectForOurs(() => true);
    const interactionsAt = selectForOurs(
      (event) => event.emitter === nara.me.name || isInteraction(event),
    );
    /** Without the plaza, only a heartbeat in a zine shows our naras that this nara is one of them. */
    const isIntroduction = (event: SyncEvent): boolean =>
      mode() === "gossip" &&
      presence.own.booting() &&
      event.emitter === nara.me.name &&
      isHeartbeatEvent(event);
    const isForGo = (event: SyncEvent): boolean =>
      isIntroduction(event) ||
      (mayGossipToGo(event, nara.lives) &&
        (event.kind !== "observation" || presence.mayReportToGo(event)));
    const reportsForGo = () => presence.recentReports().filter(isForGo);
    const contentsForGoAt = createZineContents(
      {
        mayShare: nara.ledger.mayShare,
        since: (sinceNs) => nara.ledger.since(sinceNs).filter(isForGo),
      },
      { ...author, recentReports: reportsForGo },
    );

    const needsOnlyInteractions = (receiver: string): boolean =>
      !nara.trust.policy().gossipsLivesTo(nara.trust.tierOf(receiver)) &&
      mode() !== "gossip" &&
      presence.neighbour(receiver)?.status.transportMode !== "gossip";

    const selectionFor = (receiver: string): ZineSelection => {
      if (nara.lives.mayBeGoNara(receiver) && nara.mesh.villageRules().mayHaveGoNaras)
        return contentsForGoAt;
      return needsOnlyInteractions(receiver) ? interactionsAt : contentsAt;
    };

    /** Returns the events that a zine for `receiver` would contain now. */
    const zineContents = (receiver: string) => selectionFor(receiver)(nara.clock.nowNs());

    const discovery = createDiscovery(nara, (name) => exchangeZine(name, zineContents(name)));

    /**
     * Returns false while Go naras may consider this nara absent, because they would count its zine
     * as a restart. An outage of the plaza alone does not stop gossip.
     */
    const maySendZines = (): boolean =>
      !presence.hasJustReturned() ||
      presence.canGossipHeartbeat() ||
      (!nara.plaza.isOpen() && nara.lives.runningGoNaras().length === 0);

    /** Sends a zine to a random selection of neighbours. Resolves when all exchanges have ended. */
    const sendZines = async (): Promise<void> => {
      if (mode() === "mqtt" || nara.mesh.address() === undefined) return;
      const count = receiverCount(settings.memory.mode === "short", nara.random.fraction());
      const names = shuffled(reachableNeighbours(nara, presence), nara.random).map(
        ({ name }) => name,
      );
      // Reserve some slots for trusted naras, because Sybil identities could otherwise attract all
      // zines (an eclipse attack).
      const trustedCount = trustedReceiverCount(count, nara.random.fraction());
      const trusted = names
        .filter((name) => isTrustedTier(nara.trust.tierOf(name)))
        .slice(0, trustedCount);
      const receivers = [...new Set([...trusted, ...names])].slice(0, count);
      // Receivers of the same selection share one zine, which is then signed only once.
      const exchanges = [...new Set(receivers.map(selectionFor))].flatMap((selection) => {
        const contents = selection(nara.clock.nowNs());
        return receivers
          .filter((name) => contents.length > 0 && selectionFor(name) === selection)
          .map((name) => exchangeZine(name, contents));
      });
      await Promise.all(exchanges);
    };

    const scheduleRound = (chattiness: number): void => {
      nara.after(gossipIntervalMs(chattiness), () => {
        const { own } = presence;
        const { gossipsFasterWhileBooting } = nara.trust.policy();
        scheduleRound(gossipsFasterWhileBooting ? own.chattiness() : own.settledChattiness());
        if (maySendZines()) detach(sendZines(), nara.log);
      });
    };

    /**
     * Sends new reports about our naras directly to Go naras, which need them to vote on our
     * checkpoints. A report is dated at the change that it describes, so Go naras forward it only
     * briefly or not at all. Resolves with whether that has succeeded.
     */
    const pushToGoNaras = async (): Promise<boolean> => {
      const isPublic = nara.mesh.announcedAddress() !== undefined;
      if (!presence.hasReportsForGo() || !isPublic || mode() === "mqtt" || !maySendZines())
        return false;
      const goNaras = new Set(nara.lives.runningGoNaras());
      const reachable = reachableNeighbours(nara, presence).filter(({ name }) => goNaras.has(name));
      const receivers = shuffled(reachable, nara.random).slice(0, goPush.maxReceivers);
      if (receivers[0] === undefined) return false;
      if ((await presence.releaseReportsForGo(receivers[0].name)) === 0)
        return !presence.hasReportsForGo();
      const contents = contentsForGoAt(nara.clock.nowNs());
      for (const { name } of receivers) detach(exchangeZine(name, contents), nara.log);
      return true;
    };

    const schedulePush = (delayMs: number): void => {
      nara.after(delayMs, async () => {
        let hasPushed = true;
        try {
          hasPushed = await pushToGoNaras();
        } finally {
          schedulePush(hasPushed ? goPush.periodMs : goPush.idlePeriodMs);
        }
      });
    };

    return {
      counts: () => counts,
      onCountsChange: countChanges.add,
      zineContents,
      countExchange,
      start() {
        discovery.start();
        schedulePush(goPush.idlePeriodMs);
        nara.after(firstRoundDelayMs, () => scheduleRound(presence.own.chattiness()));
      },
      stop: () =>
        new Promise<void>((resolve) => {
          discovery.stop();
          const stopWaiting = nara.after(finalZineTimeoutMs, resolve);
          detach(
            sendZines().then(() => {
              stopWaiting();
              resolve();
            }),
            nara.log,
          );
        }),
    };
  },
});

/** The delay before the gossip timer starts. The first round follows one interval later. */
export const firstRoundDelayMs = 30_000;

/**
 * Returns the time between gossip rounds, which equals the time between newspapers.
 *
 * @param chattiness From 0 to 100.
 */
export const gossipIntervalMs = (chattiness: number): number =>
  1000 * newspaperIntervalS(chattiness);

/** The number of receivers is `min` plus a random integer below `choices`. */
const receivers = { min: 3, choices: 3 };
const receiversWithShortMemory = { min: 1, choices: 2 };

/**
 * Returns how many of the receivers must be trusted: half of them, rounded up or down at random.
 *
 * @param fraction A random number in [0, 1).
 */
export const trustedReceiverCount = (receiverCount: number, fraction: number): number =>
  Math.floor(receiverCount / 2 + fraction);

/**
 * Returns the number of receivers for a gossip round.
 *
 * @param fraction A random number in [0, 1).
 */
export function receiverCount(hasShortMemory: boolean, fraction: number): number {
  const { min, choices } = hasShortMemory ? receiversWithShortMemory : receivers;
  return min + Math.floor(choices * fraction);
}
