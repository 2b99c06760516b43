/**
 * Schedules all fetching of past events. A nara starts with an empty ledger, and recovers its
 * history from its neighbours (docs/reference/protocol/presence-and-life.md §3): from our naras through
 * their changes feeds (anti-entropy.ts), and from Go naras with the specification's sync modes
 * (go-history.ts).
 *
 * | when | it fetches | why polling the feeds is not enough |
 * |---|---|---|
 * | at startup | the history or a window of it, and then checkpoints | polls omit pings and checkpoints |
 * | after being offline | what it has missed, and its own interactions | the next poll may be minutes away |
 * | about every 30 minutes | the recent events of Go naras | they have no feed |
 * | a silent neighbour fails a ping | its chau | it could be reported MISSING before the next poll |
 */

import { zineSpanNs } from "../../base/limits.ts";
import { detach } from "../../base/listeners.ts";
import type { Cancel } from "../../base/ports.ts";
import { backoffMs, retry, waitAtMost } from "../../base/retry.ts";
import { builtInService } from "../../runtime/service.ts";
import { presenceService } from "../presence/presence.ts";
import { createAntiEntropy, ownInterestsOf } from "./anti-entropy.ts";
import { createRecovery } from "./boot-recovery.ts";
import { createBootstrapClient } from "./bootstrap-client.ts";
import { completeHistory } from "./completeness.ts";
import { createGoHistory } from "./go-history.ts";
import { fetchGreetings } from "./missing-keys.ts";
import { checkNewNames } from "./name-owners.ts";
import { createOwnInteractions } from "./own-interactions.ts";
import { startFetchingSummaries } from "./peer-summaries.ts";
import { createPeers } from "./peers.ts";
import { createPlazaExchange } from "./plaza-exchange.ts";
import { createServiceEventDelivery } from "./service-events.ts";

const minuteMs = 60_000;
/**
 * Polls the bootstrap peers: often at first, because they may not know this nara yet, and rarely
 * later, because their responses change slowly.
 */
const bootstrapQueryBackoff = { firstMs: 30_000, maxMs: 10 * minuteMs };
/**
 * The delay before the first periodic query. The bootstrap peers must first learn this nara's key
 * from its hey_there.
 */
const firstBootstrapQueryMs = 8_000;
/** Polls after a connection loss until a neighbour is reachable again. */
const reconnectBackoff = { firstMs: 500, maxMs: 15_000 };
/** The background sync runs every 25 to 35 minutes (§3). */
const background = { minDelayMs: 25 * minuteMs, spreadMs: 10 * minuteMs };
/** How many neighbours are asked whether a silent one has said chau. */
const peersForChau = 3;
/** A user waits for the history until none of it has arrived for this long. */
const stallTimeoutMs = 10_000;

export const historyService = builtInService({
  name: "history",
  needs: { presence: presenceService },
  setup(nara, { presence }) {
    const { mesh, random } = nara;
    const plaza = createPlazaExchange(nara);
    const bootstrapClient = createBootstrapClient(nara);
    const peers = createPeers(nara, presence);
    const recovery = createRecovery(nara, presence);

    let hasStopped = false;
    const isStopped = (): boolean => hasStopped;
    let unchecked: ReadonlySet<string> = new Set();
    /** Returns false while the relay has yet to confirm which key owns the name. */
    const isChecked = (name: string): boolean => !unchecked.has(name);

    const feeds = createAntiEntropy({ ...recovery, nara, peers, isChecked, isStopped });
    const go = createGoHistory(nara, peers, { ...recovery, isStopped });
    const own = createOwnInteractions({ nara, peers, feeds, go, plaza });
    const serviceEvents = createServiceEventDelivery(nara, peers, isChecked);

    /** Fetches the events that this nara has missed since `missedFromNs` (Unix nanoseconds). */
    const catchUp = async (missedFromNs: bigint): Promise<void> => {
      // Events from just before the interruption may not have arrived in a zine yet.
      const sinceNs = missedFromNs - zineSpanNs;
      await retry(async () => peers.ranked().length > 0, { ...reconnectBackoff, clock: nara });
      await Promise.all([feeds.catchUp(), go.catchUp(sinceNs), own.fetchOwnNews(sinceNs)]);
    };

    const fetchChau = async (name: string): Promise<void> => {
      for (const peer of peers.ranked().slice(0, peersForChau)) {
        if (nara.lives.lifeOf(name).online === "OFFLINE") return;
        if (peers.goNaras().includes(peer)) await go.fetchGreetings([name], peer);
        else await fetchGreetings(nara, [name], peer);
      }
    };

    /** Undefined until this nara has started. */
    let cancelBootstrapQuery: Cancel | undefined;

    const scheduleBootstrapQuery = (delayMs: number, round = 0): void => {
      cancelBootstrapQuery?.();
      cancelBootstrapQuery = nara.after(delayMs, () => {
        detach(bootstrapClient.fetchAcquaintances(), nara.log);
        scheduleBootstrapQuery(backoffMs(bootstrapQueryBackoff, round), round + 1);
      });
    };

    let markResidentFound = (): void => {};
    const residentFound = new Promise<void>((resolve) => (markResidentFound = resolve));
    const findResidents = async (): Promise<void> => {
      await bootstrapClient.pinAll();
      if (peers.ranked().includes(peers.primary() ?? "")) markResidentFound();
    };
    // When the connection to the server closes or opens, the bootstrap peers may have restarted.
    const unsubscribe = mesh.onChange(() => {
      detach(findResidents(), nara.log);
      if (cancelBootstrapQuery !== undefined) scheduleBootstrapQuery(firstBootstrapQueryMs);
    });
    detach(findResidents(), nara.log);
    const stopCatchingUp = mesh.onRecovery(() =>
      detach(findResidents().then(feeds.catchUp), nara.log),
    );

    presence.onMissedMessages((sinceNs) => {
      scheduleBootstrapQuery(0);
      detach(catchUp(sinceNs), nara.log);
    });
    presence.onUnresponsive((name) => detach(fetchChau(name), nara.log));

    return {
      rankPeers: peers.ranked,
      isChecked,
      ownInterests: () => ownInterestsOf(nara),
      /**
       * Resolves when peers have supplied the history, apart from checkpoints. A pending hey_there is
       * sent at once, because the fetching follows it. An abort ends only the waiting.
       */
      async waitUntilComplete(signal?: AbortSignal) {
        nara.heyThereNeeded.notify();
        void feeds.want("older");
        await recovery.loaded;
        const uncheckedNames = () => [...unchecked];
        return completeHistory({ nara, peers, feeds, uncheckedNames }, signal);
      },
      /**
       * Fetches the interactions from before a page's window, and resolves with whether they have
       * arrived. After false, the fetching goes on. Call it only to compare naras, because an old
       * village has thousands.
       */
      async fetchAllClout(): Promise<boolean> {
        const ended = feeds.want("older");
        // Until the relay has answered, a nara does not know whether it lives in a village.
        const mayHaveHubs = (): boolean =>
          peers.primary() !== undefined || (mesh.relayStatus && !mesh.relayStatus()) === true;
        // Go naras have no feed whose end could be awaited.
        const isFetched = (): boolean =>
          feeds.hasEnded("older") || (!mayHaveHubs() && peers.withFeed().length === 0);
        for (let count = -1; !isFetched() && count !== recovery.countFetched(); ) {
          count = recovery.countFetched();
          await waitAtMost(nara, stallTimeoutMs, ended);
        }
        return isFetched();
      },
      /** Resolves when the kept postcards have arrived, which may be never. */
      whenPostArrives: () => feeds.want("post"),
      /** Returns whether any of our naras could supply the history. */
      hasSource: (): boolean => feeds.sources().length > 0,
      ...own,
      deliveryOf: serviceEvents.deliveryOf,
      flushServiceEvents: serviceEvents.flush,
      /** Returns the progress while the initial history is being fetched, and otherwise null. */
      recoveryProgress: () => recovery.viewIn("fetching"),
      /** Returns the result once the initial history has been fetched, and null before that. */
      lastRecovery: () => recovery.viewIn("recovered"),
      onProgress: recovery.onProgress,
      start() {
        const { fetchAcquaintances } = bootstrapClient;
        startFetchingSummaries(nara, peers.ranked);
        unchecked = checkNewNames(nara);
        scheduleBootstrapQuery(firstBootstrapQueryMs);
        detach(
          recovery.run({ peers, feeds, go, plaza, residentFound, fetchAcquaintances }),
          nara.log,
        );
        nara.every(
          () => background.minDelayMs + Math.floor(background.spreadMs * random.fraction()),
          go.syncInBackground,
        );
      },
      stop() {
        hasStopped = true;
        unsubscribe();
        stopCatchingUp();
      },
    };
  },
});
