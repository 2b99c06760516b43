/**
 * Schedules all fetching of past events. A nara starts with an empty ledger, and recovers its
 * history from its neighbours (docs/reference/protocol/presence-and-life.md §3). This module
 * decides when to fetch, fetcher.ts selects the peers and retries, pull-jobs.ts defines the jobs, and
 * pull.ts sends the requests. docs/explanation/events.md (Delivery) lists what is fetched when.
 *
 * Bootstrap peers are residents of this nara's server, which it trusts by configuration. Go naras
 * run the reference implementation.
 */

import { zineSpanNs } from "../../base/limits.ts";
import { detach } from "../../base/listeners.ts";
import type { Cancel } from "../../base/ports.ts";
import { shuffled } from "../../base/random.ts";
import { backoffMs, retry } from "../../base/retry.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import { builtInService } from "../../runtime/service.ts";
import type { IngestionResult } from "../../trust/list-ingestion.ts";
import { presenceService } from "../presence/presence.ts";
import { createAntiEntropy, findBuiltInInterests } from "./anti-entropy.ts";
import { createRecovery } from "./boot-recovery.ts";
import { createBootstrapClient } from "./bootstrap-client.ts";
import { createCloutFetcher } from "./clout-fetcher.ts";
import { completeHistory } from "./completeness.ts";
import { builtInFilterOf } from "./feed-reader.ts";
import { createFetcher, feedBackoff, syncedSpanNs } from "./fetcher.ts";
import { checkNewNames } from "./name-owners.ts";
import { startFetchingSummaries } from "./peer-summaries.ts";
import { createPlazaExchange } from "./plaza-exchange.ts";
import { jobs } from "./pull-jobs.ts";
import { createServiceEventSync } from "./service-events.ts";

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
/** The background sync runs every 25 to 35 minutes (§3). */
const background = { minDelayMs: 25 * minuteMs, spreadMs: 10 * minuteMs };
/** How many neighbours are asked for missed teases, each of which reaches only a few naras. */
const peersForOwnTeases = 5;

export const historyService = builtInService({
  name: "history",
  needs: { presence: presenceService },
  setup(nara, { presence }) {
    const { me, mesh, random, settings } = nara;
    const plaza = createPlazaExchange(nara);
    const bootstrapClient = createBootstrapClient(nara);
    const fetcher = createFetcher(nara, presence);
    const { run, fetch, reachableNames, rankPeers, isGoNara, needsWholeHistory } = fetcher;

    let unchecked: ReadonlySet<string> = new Set();
    /** Returns false while the relay has yet to confirm which key owns the name. */
    const isChecked = (name: string): boolean => !unchecked.has(name);

    const feedDeps = {
      nara,
      run,
      isChecked,
      peers: () => (fetcher.isStopped() ? [] : rankPeers().filter((name) => !isGoNara(name))),
      onIngested(result: IngestionResult, peer: string): void {
        if (!recovery.isDone()) recovery.countIngested(result, peer);
      },
    };
    const antiEntropy = createAntiEntropy({
      ...feedDeps,
      filter: () => builtInFilterOf(nara),
      findInterests: (name) => findBuiltInInterests(nara, name),
    });
    const serviceEvents = createServiceEventSync(feedDeps);
    const recovery = createRecovery({
      nara,
      presence,
      fetcher,
      plaza,
      antiEntropy,
      serviceEvents,
      fetchAcquaintances: bootstrapClient.fetchAcquaintances,
    });
    const wholeFeed = createAntiEntropy({
      ...feedDeps,
      peers: () => feedDeps.peers().filter((name) => nara.trust.tierOf(name) === "bootstrap"),
      filter: () => ({ ...builtInFilterOf(nara), kinds: ["social"], window: false }),
      findInterests: (name) => findBuiltInInterests(nara, name),
    });
    const clout = createCloutFetcher({
      nara,
      fetcher,
      plaza,
      antiEntropy,
      wholeFeed,
      loaded: recovery.loaded,
    });

    /** The catch-up in progress. A later catch-up cancels it, and covers its time range too. */
    let activeCatchUp: { readonly sinceNs: bigint } | undefined;

    /** Fetches the events that this nara has missed since `missedFromNs` (Unix nanoseconds). */
    const catchUp = async (missedFromNs: bigint): Promise<void> => {
      // Start a little earlier, because events from just before the interruption may not have
      // arrived in a zine yet.
      const fromNs = missedFromNs - zineSpanNs;
      const sinceNs =
        activeCatchUp !== undefined && activeCatchUp.sinceNs < fromNs
          ? activeCatchUp.sinceNs
          : fromNs;
      const thisCatchUp = { sinceNs };
      activeCatchUp = thisCatchUp;
      await fetcher.untilReachable();
      fetcher.startFetchingGoReports();
      const hooks = { isEnough: () => activeCatchUp !== thisCatchUp };
      // Go naras have no changes feed.
      const goNaras = needsWholeHistory() ? rankPeers().filter(isGoNara) : [];
      await Promise.all([
        // The user sees even those teases of this nara that its personality or its window omits.
        fetch(
          jobs.interactions([me.name], sinceNs),
          { ...hooks, select: fetcher.withKeys },
          rankPeers().slice(0, peersForOwnTeases),
        ),
        fetch(jobs.interactions([], sinceNs), hooks, goNaras),
        fetch(jobs.missed(fetcher.sizes(), sinceNs), hooks, goNaras),
        recovery.isDone() && retry(antiEntropy.pollNow, { ...feedBackoff, clock: nara }),
        recovery.isDone() && retry(serviceEvents.readAll, { ...feedBackoff, clock: nara }),
      ]);
      if (activeCatchUp === thisCatchUp) activeCatchUp = undefined;
    };

    /**
     * Fetches recent events from one or two Go naras, which have no changes feed. Skips those in the
     * memory mode "short", whose ledgers are small.
     */
    const syncInBackground = async (): Promise<void> => {
      if (!settings.memory.backgroundSync || !needsWholeHistory()) return;
      const withLongMemory = reachableNames().filter(
        (name) => isGoNara(name) && presence.neighbour(name)?.status.memoryMode !== "short",
      );
      const peers = shuffled(withLongMemory, random).slice(0, random.fraction() < 0.5 ? 1 : 2);
      const sinceNs = nara.clock.nowNs() - syncedSpanNs;
      const select = (events: readonly SyncEvent[]) =>
        events.filter((event) => isWorthSyncing(event, sinceNs));
      await run(jobs.recent(), peers, { select });
      await run(jobs.observations(sinceNs), peers, { select });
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

    // When the connection to the server closes or opens, the bootstrap peers may have restarted.
    const unsubscribe = mesh.onChange(() => {
      bootstrapClient.pinAll();
      if (cancelBootstrapQuery !== undefined) scheduleBootstrapQuery(firstBootstrapQueryMs);
    });
    bootstrapClient.pinAll();

    presence.onMissedMessages((sinceNs) => {
      scheduleBootstrapQuery(0);
      detach(catchUp(sinceNs), nara.log);
    });
    presence.onUnresponsive((name) => {
      const isEnough = (): boolean => nara.lives.lifeOf(name).online === "OFFLINE";
      detach(run(jobs.greetings([name]), rankPeers(), { isEnough }), nara.log);
    });

    return {
      rankPeers,
      isChecked,
      /**
       * Resolves when peers have supplied the history, apart from checkpoints. A pending hey_there is
       * sent at once, because the fetching follows it.
       */
      async waitUntilComplete(signal?: AbortSignal) {
        nara.heyThereNeeded.notify();
        await recovery.loaded;
        const uncheckedNames = () => [...unchecked];
        return completeHistory(
          { ...clout, nara, antiEntropy, serviceEvents, uncheckedNames },
          signal,
        );
      },
      deliveryOf: serviceEvents.deliveryOf,
      flushServiceEvents: serviceEvents.flush,
      ...clout,
      /** Returns the progress while the initial history is being fetched, and otherwise null. */
      recoveryProgress: () => recovery.viewIn("fetching"),
      /** Returns the result once the initial history has been fetched, and null before that. */
      lastRecovery: () => recovery.viewIn("recovered"),
      onProgress: recovery.onProgress,
      start() {
        startFetchingSummaries(nara, rankPeers);
        unchecked = checkNewNames(nara);
        scheduleBootstrapQuery(firstBootstrapQueryMs);
        detach(recovery.run(), nara.log);
        nara.every(
          () => background.minDelayMs + Math.floor(background.spreadMs * random.fraction()),
          () => syncInBackground(),
        );
      },
      stop() {
        fetcher.stop();
        unsubscribe();
      },
    };
  },
});

/**
 * Returns whether the background sync stores an event: any ping, or an observation or social event
 * since `sinceNs` (events-and-ledger.md §4).
 */
const isWorthSyncing = ({ kind, tsNs }: SyncEvent, sinceNs: bigint): boolean =>
  kind === "ping" || ((kind === "observation" || kind === "social") && tsNs >= sinceNs);
