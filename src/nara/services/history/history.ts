/**
 * Schedules all fetching of past events. A nara starts with an empty ledger, and recovers its
 * history from its neighbours (docs/reference/protocol/presence-and-life.md §3). This module
 * decides when to fetch and from whom, policy.ts defines the jobs, and pull.ts sends the requests.
 *
 * | trigger | what is fetched |
 * |---|---|
 * | the first hey_there | the initial history, then checkpoints. While no peer is reachable over the mesh, one request is sent over the plaza |
 * | the end of an offline interval | the missed events |
 * | about every 30 minutes | recent events, if the policy and the memory mode call for it |
 * | every few minutes | whatever one of our naras has and this nara lacks (anti-entropy.ts) |
 * | the first hey_there, and then every minute | the events of this nara's services (service-events.ts) |
 * | a timer with exponential backoff | the keys and lives that the bootstrap peers know (bootstrap-client.ts) |
 * | a silent nara does not respond to a ping | its chau |
 * | meeting a nara whose early greetings or reports were replaced | its summary, from equal peers (peer-summaries.ts) |
 * | on demand | the events that determine this nara's clout |
 *
 * Bootstrap peers are residents of this nara's server, which it trusts by configuration. A life is
 * a nara's online state, start time, restarts and uptime. Go naras run the reference
 * implementation.
 */

import { zineSpanNs } from "../../base/limits.ts";
import { createListeners, detach } from "../../base/listeners.ts";
import { secondsOf } from "../../base/nanoseconds.ts";
import type { Cancel } from "../../base/ports.ts";
import { shuffled } from "../../base/random.ts";
import { backoffMs, retry, sleep, waitAtMost } from "../../base/retry.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import { looksLikeGoNara } from "../../life/go-naras.ts";
import { canReach, isOnline } from "../../neighbours/neighbour.ts";
import { builtInService, type ServiceContext } from "../../runtime/service.ts";
import { countUnprovedCheckpoints } from "../../trust/checkpoint-proof.ts";
import type { IngestionResult } from "../../trust/ingestion.ts";
import { type Presence, presenceService } from "../presence/presence.ts";
import { createAntiEntropy, findBuiltInInterests } from "./anti-entropy.ts";
import { createBootstrapClient } from "./bootstrap-client.ts";
import { builtInFilterOf } from "./feed-reader.ts";
import { fetchKeys, findMissingKeys } from "./missing-keys.ts";
import { startFetchingSummaries } from "./peer-summaries.ts";
import { createPlazaExchange } from "./plaza-exchange.ts";
import { bootSizesOf, fetchWholeHistory, fromOnePeer, jobs } from "./policy.ts";
import {
  type PullHooks,
  type PullJob,
  type PullResult,
  peersWith,
  pull,
  type RunJob,
  respondingPeers,
} from "./pull.ts";
import { createServiceEventSync } from "./service-events.ts";

/** The progress of the recovery at startup, for the page. */
export interface RecoveryView {
  /** The number of new, verified events. */
  readonly eventCount: number;
  /** The names of the neighbours that have responded. */
  readonly sources: readonly string[];
}

type RecoveryState = "searching" | "fetching" | "recovered";

const minuteMs = 60_000;
const backoffs = {
  /** Polls at startup until a neighbour is reachable. */
  search: { firstMs: 250, maxMs: 2000 },
  /** Polls after a connection loss until a neighbour is reachable again. */
  reconnect: { firstMs: 500, maxMs: 15_000 },
  /**
   * Retries a job to which no peer responded. The delay is long enough for the server to restart.
   */
  job: { firstMs: 30_000, maxMs: 30_000, maxRetries: 2 },
  /** Retries reading the changes feeds, until the periodic polls take over. */
  feeds: { firstMs: 2000, maxRetries: 4 },
  /** Fetches checkpoints again while the ids of some voters are unknown. */
  checkpoints: { firstMs: minuteMs, maxRetries: 5 },
  /** Retries fetching observations from Go naras, which may not have reconnected yet. */
  goReports: { firstMs: 15_000, maxRetries: 5 },
  /** Retries until a neighbour has responded. */
  ownClout: { firstMs: 5000, maxMs: minuteMs },
  /**
   * Polls the bootstrap peers: often at first, because they may not know this nara yet, and rarely
   * later, because their responses change slowly.
   */
  bootstrapPeers: { firstMs: 30_000, maxMs: 10 * minuteMs },
};
const startupMs = {
  /** The longest wait for this nara's hey_there, which cannot be sent while the plaza is down. */
  heyThere: 30_000,
  /** The time that peers need to learn this nara's key from its hey_there. */
  keySpread: 1000,
  /** The time in which all howdys arrive, and with them the best sources of history. */
  howdys: 6000,
  /** The wait for a reachable peer, after which events are requested over the plaza. */
  plazaFallback: 10_000,
  /** The time in which the bootstrap peers list all neighbours, and the ids of voters. */
  neighbours: 10_000,
};
/**
 * The delay before the first query. The bootstrap peers must first learn this nara's key from its
 * hey_there.
 */
const firstBootstrapQueryMs = 8_000;
/** The background sync runs every 25 to 35 minutes, and covers the last 24 hours (§3). */
const background = {
  minDelayMs: 25 * minuteMs,
  spreadMs: 10 * minuteMs,
  spanNs: 86_400_000_000_000n,
};
/** A neighbour may still be fetching its own history for this long after its hey_there. */
const newcomerSpanNs = 120_000_000_000n;
/** How many neighbours are asked for missed teases, each of which reaches only a few naras. */
const peersForOwnTeases = 5;
/**
 * How many neighbours are queried over the plaza: at startup, by memory mode (§3, MQTT), and for
 * this nara's clout.
 */
const peersOnPlaza = { short: 2, long: 5, ownClout: 12 };
/**
 * How long to wait on the plaza for the first response, and then for the rest. Later responses are
 * still ingested.
 */
const plazaTimeoutsMs = { first: minuteMs, others: 3000 };

export const historyService = builtInService({
  name: "history",
  needs: { presence: presenceService },
  setup(nara, { presence }) {
    const { me, mesh, random, settings } = nara;
    const plaza = createPlazaExchange(nara);
    const bootstrapClient = createBootstrapClient(nara);
    const { onlineNames, reachableNames, rankPeers, isGoNara } = createPeerSelection(
      nara,
      presence,
    );
    const needsWholeHistory = (): boolean => nara.trust.policy().fetchesWholeHistory;
    const sizes = () => bootSizesOf(settings.memory.mode, nara.ledger.capacity);
    let isStopped = false;

    const run: RunJob = (job, peers, hooks = {}) =>
      pull(nara, job, peers, {
        ...hooks,
        isEnough: () => isStopped || hooks.isEnough?.() === true,
      });

    /** Selects all events, after fetching from the same peer the keys that verify them. */
    const withKeys = async (events: readonly SyncEvent[], peer: string) => {
      await fetchKeys(run, findMissingKeys(nara.keyring, events), peer);
      return events;
    };

    const untilReachable = () =>
      retry(async () => reachableNames().length > 0, { ...backoffs.reconnect, clock: nara });

    /** Runs a job, and retries if no peer responded and the failure may be temporary. */
    const fetch = async (
      job: PullJob,
      hooks: PullHooks,
      peers?: readonly string[],
    ): Promise<PullResult> => {
      let pulled: PullResult | undefined;
      const attempt = async (): Promise<boolean> => {
        if (pulled !== undefined) await untilReachable();
        pulled = await run(job, peers ?? rankPeers(), hooks);
        const mayRespondLater =
          mesh.address() === undefined || peersWith(pulled, "silent").length > 0;
        return respondingPeers(pulled).length > 0 || !mayRespondLater;
      };
      await retry(attempt, { ...backoffs.job, clock: nara });
      return pulled ?? new Map();
    };

    let state: RecoveryState = "searching";
    let eventCount = 0;
    const sources = new Set<string>();
    const progress = createListeners<void>(nara.log);

    const enter = (next: RecoveryState): void => {
      state = next;
      progress.notify();
    };

    const countIngested: NonNullable<PullHooks["onIngested"]> = ({ added }, peer) => {
      eventCount += added;
      sources.add(peer);
      progress.notify();
    };

    const feedDeps = {
      nara,
      run,
      peers: () => (isStopped ? [] : rankPeers().filter((name) => !isGoNara(name))),
      onIngested(result: IngestionResult, peer: string) {
        if (state !== "recovered") countIngested(result, peer);
      },
    };
    const antiEntropy = createAntiEntropy({
      ...feedDeps,
      filter: () => builtInFilterOf(nara),
      findInterests: (name) => findBuiltInInterests(nara, name),
    });
    const serviceEvents = createServiceEventSync(feedDeps);

    const heyThereSent = new Promise<void>((resolve) => presence.onHeyThereSent(resolve));

    const searchForPeers = async (): Promise<void> => {
      await waitAtMost(nara, startupMs.heyThere, heyThereSent);
      const fallbackAtMs = nara.clock.monotonicMs() + startupMs.plazaFallback;
      let hasQueriedPlaza = false;
      const attempt = async (): Promise<boolean> => {
        if (reachableNames().length > 0) return true;
        const online = onlineNames();
        const max = settings.memory.mode === "short" ? peersOnPlaza.short : peersOnPlaza.long;
        if (!hasQueriedPlaza && nara.clock.monotonicMs() >= fallbackAtMs)
          hasQueriedPlaza = plaza.requestEvents(online.slice(0, max), [...online, me.name]) > 0;
        return false;
      };
      await sleep(nara, startupMs.keySpread);
      await retry(attempt, { ...backoffs.search, clock: nara });
    };

    /**
     * Fetches checkpoints, and returns whether all of them could be verified. Verification needs
     * the id of each nara that voted for a checkpoint, and this nara may not know all ids yet.
     */
    const fetchCheckpoints = async (): Promise<boolean> => {
      let knowsAllIds = true;
      const job = jobs.checkpoints();
      await fetch(needsWholeHistory() ? job : fromOnePeer(job), {
        onIngested(result, peer) {
          if (countUnprovedCheckpoints((reason) => result.dropped.get(reason)) > 0)
            knowsAllIds = false;
          countIngested(result, peer);
        },
      });
      if (state === "fetching") {
        enter("recovered");
        nara.log.info(`remembers ${eventCount} events from ${sources.size} neighbours`);
      }
      return knowsAllIds;
    };

    /**
     * Fetches the observations that Go naras made while this nara was offline. Only Go naras can
     * supply these observations: they are unsigned, so naras of this implementation do not forward
     * them. Returns false if a retry is needed.
     */
    const fetchGoReports = async (): Promise<boolean> => {
      const goNaras = nara.trust.policy().signsReports ? nara.lives.runningGoNaras() : [];
      const peers = reachableNames().filter((name) => goNaras.includes(name));
      const job = jobs.observations(nara.clock.nowNs() - background.spanNs);
      return goNaras.length === 0 || respondingPeers(await run(job, peers)).length > 0;
    };

    /** Resolves with whether a peer has responded. */
    const recoverWholeHistory = async (): Promise<boolean> => {
      const hooks = { onIngested: countIngested, isEnough: () => eventCount >= sizes().wanted };
      // The first peer supplies the latest interactions, while the others introduce themselves.
      const latest = run(jobs.interactions([]), rankPeers().slice(0, 1), {
        ...hooks,
        select: withKeys,
      });
      await Promise.all([latest, sleep(nara, startupMs.howdys)]);
      detach(retry(fetchGoReports, { ...backoffs.goReports, clock: nara }), nara.log);
      await fetchWholeHistory((job, peers) => fetch(job, hooks, peers), sizes());
      return sources.size > 0;
    };

    /**
     * A nara that relies on bootstrap peers needs only the latest events, to show to its user.
     * Resolves with whether a peer has supplied its window.
     */
    const recoverLatestEvents = async (): Promise<boolean> => {
      const hasWindow = await retry(antiEntropy.pollNow, { ...backoffs.feeds, clock: nara });
      await fetch(fromOnePeer(jobs.recent()), { onIngested: countIngested, select: withKeys });
      await fetchGreetings(reachableNames());
      return hasWindow;
    };

    /** The neighbours' hey_theres supply their addresses. */
    const fetchGreetings = async (names: readonly string[]): Promise<void> => {
      if (names.length > 0)
        await fetch(fromOnePeer(jobs.greetings(names)), { onIngested: countIngested });
    };

    let markLoaded = (): void => {};
    const loaded = new Promise<void>((resolve) => {
      markLoaded = resolve;
    });

    const recover = async (): Promise<void> => {
      await searchForPeers();
      enter("fetching");
      const serviceEventsLoaded = serviceEvents.recover(startupMs.howdys);
      const [isWhole, metFirst] = [needsWholeHistory(), reachableNames()];
      const hasHistory = await (isWhole ? recoverWholeHistory() : recoverLatestEvents());
      const builtInLoaded = hasHistory ? undefined : antiEntropy.firstSuccess;
      detach(Promise.all([serviceEventsLoaded, builtInLoaded]).then(markLoaded), nara.log);
      if (!isWhole) {
        await sleep(nara, startupMs.neighbours);
        await fetchGreetings(onlineNames().filter((name) => !metFirst.includes(name)));
      }
      antiEntropy.start();
      await retry(fetchCheckpoints, { ...backoffs.checkpoints, clock: nara });
    };

    /** The catch-up in progress. A later catch-up cancels it, and covers its time range too. */
    let activeCatchUp: { readonly sinceNs: bigint } | undefined;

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
      await untilReachable();
      detach(retry(fetchGoReports, { ...backoffs.goReports, clock: nara }), nara.log);
      const hooks = { isEnough: () => activeCatchUp !== thisCatchUp };
      // Go naras have no changes feed.
      const goNaras = needsWholeHistory() ? rankPeers().filter(isGoNara) : [];
      await Promise.all([
        // The user sees even those teases of this nara that its personality or its window omits.
        fetch(
          jobs.interactions([me.name], sinceNs),
          hooks,
          rankPeers().slice(0, peersForOwnTeases),
        ),
        fetch(jobs.interactions([], sinceNs), hooks, goNaras),
        fetch(jobs.missed(sizes(), sinceNs), hooks, goNaras),
        state === "recovered" && retry(antiEntropy.pollNow, { ...backoffs.feeds, clock: nara }),
        state === "recovered" && retry(serviceEvents.pollNow, { ...backoffs.feeds, clock: nara }),
      ]);
      if (activeCatchUp === thisCatchUp) activeCatchUp = undefined;
    };

    /**
     * Fetches recent events from one or two neighbours. Skips neighbours in the memory mode
     * "short", whose ledgers are small.
     */
    const syncInBackground = async (): Promise<void> => {
      if (!settings.memory.backgroundSync || !needsWholeHistory()) return;
      const withLongMemory = reachableNames().filter(
        (name) => presence.neighbour(name)?.status.memoryMode !== "short",
      );
      const peers = shuffled(withLongMemory, random).slice(0, random.fraction() < 0.5 ? 1 : 2);
      const sinceNs = nara.clock.nowNs() - background.spanNs;
      const select = (events: readonly SyncEvent[]) =>
        events.filter((event) => isWorthSyncing(event, sinceNs));
      await run(jobs.recent(), peers, { select });
      await run(jobs.observations(sinceNs), peers.filter(isGoNara), { select });
    };

    /** Undefined until this nara has started. */
    let cancelBootstrapQuery: Cancel | undefined;

    const scheduleBootstrapQuery = (delayMs: number, round = 0): void => {
      cancelBootstrapQuery?.();
      cancelBootstrapQuery = nara.after(delayMs, () => {
        detach(bootstrapClient.fetchAcquaintances(), nara.log);
        scheduleBootstrapQuery(backoffMs(backoffs.bootstrapPeers, round), round + 1);
      });
    };

    // When the connection to the server closes or opens, the bootstrap peers may have restarted.
    const unsubscribe = mesh.onChange(() => {
      bootstrapClient.pinAll();
      if (cancelBootstrapQuery !== undefined) scheduleBootstrapQuery(firstBootstrapQueryMs);
    });
    bootstrapClient.pinAll();

    /** Selects the events that affect any nara's clout. */
    const cloutHooks: PullHooks = {
      select(events, peer) {
        const nowS = secondsOf(nara.clock.nowNs());
        const counted = events.filter((event) =>
          nara.projections.clout.contributionOf(event, nowS),
        );
        return withKeys(counted, peer);
      },
    };

    /** Requests clout events over the plaza. Returns whether any neighbour responded. */
    const fetchCloutOnPlaza = async (): Promise<boolean> => {
      if (settings.preferences.readOnly) return false;
      const responses = onlineNames()
        .slice(0, peersOnPlaza.ownClout)
        .map(
          (name) =>
            new Promise<void>((resolve) => plaza.requestEvents([name], [me.name, name], resolve)),
        );
      let hasResponse = false;
      const first = Promise.race(responses).then(() => (hasResponse = true));
      await waitAtMost(nara, plazaTimeoutsMs.first, first);
      await waitAtMost(nara, plazaTimeoutsMs.others, Promise.all(responses));
      return hasResponse;
    };

    /**
     * Fetches the events that affect this nara's clout, and then those that affect any nara's
     * clout. Returns whether any neighbour responded to the first request.
     */
    const fetchClout = async (): Promise<boolean> => {
      const peers = rankPeers();
      // Without reachable peers, fall back to the plaza. A nara that relies on bootstrap peers
      // waits for its mesh connection instead.
      if (peers.length === 0 && needsWholeHistory()) return fetchCloutOnPlaza();
      const responders = respondingPeers(
        await run(jobs.interactions([me.name]), peers, cloutHooks),
      );
      if (needsWholeHistory()) await run(jobs.interactions([]), responders, cloutHooks);
      else await antiEntropy.pollNow();
      return responders.length > 0;
    };

    presence.onMissedMessages((sinceNs) => {
      scheduleBootstrapQuery(0);
      detach(catchUp(sinceNs), nara.log);
    });
    presence.onUnresponsive((name) => {
      const isEnough = (): boolean => nara.lives.lifeOf(name).online === "OFFLINE";
      detach(run(jobs.greetings([name]), rankPeers(), { isEnough }), nara.log);
    });

    const viewIn = (wanted: RecoveryState): RecoveryView | null =>
      state === wanted ? { eventCount, sources: [...sources] } : null;

    return {
      rankPeers,
      isChecked: bootstrapClient.isChecked,
      /** Resolves when peers have supplied the initial history, apart from checkpoints. */
      loaded,
      deliveryOf: serviceEvents.deliveryOf,
      flushServiceEvents: serviceEvents.flush,
      /** Fetches the events that this nara has missed since `sinceNs` (Unix nanoseconds). */
      catchUp: (sinceNs: bigint) => detach(catchUp(sinceNs), nara.log),
      /**
       * Fetches all events that affect this nara's clout, and the latest events that affect the
       * clout of other naras. Retries until a peer responds.
       */
      fetchOwnClout: () => retry(fetchClout, { ...backoffs.ownClout, clock: nara }),
      /**
       * Fetches the events that affect this nara's clout since `sinceNs` (Unix nanoseconds),
       * without retries.
       */
      fetchCloutNews: (sinceNs: bigint) =>
        run(jobs.interactions([me.name], sinceNs), rankPeers(), cloutHooks),
      /** Returns the progress while the initial history is being fetched, and otherwise null. */
      recoveryProgress: () => viewIn("fetching"),
      /** Returns the result once the initial history has been fetched, and null before that. */
      lastRecovery: () => viewIn("recovered"),
      onProgress: progress.add,
      start() {
        startFetchingSummaries(nara, rankPeers);
        bootstrapClient.startCheckingNames();
        scheduleBootstrapQuery(firstBootstrapQueryMs);
        detach(recover(), nara.log);
        nara.every(
          () => background.minDelayMs + Math.floor(background.spreadMs * random.fraction()),
          () => syncInBackground(),
        );
      },
      stop() {
        isStopped = true;
        unsubscribe();
      },
    };
  },
});

/** Creates the functions that select peers to fetch from. */
function createPeerSelection(nara: ServiceContext, { neighboursToCall, neighbour }: Presence) {
  const onlineNames = (): readonly string[] =>
    neighboursToCall()
      .filter(isOnline)
      .map(({ name }) => name);

  /**
   * Returns the online peers that are reachable over the mesh. A bootstrap peer that this nara has
   * not met yet is assumed to be online.
   */
  const reachableNames = (): readonly string[] => {
    if (nara.settings.preferences.readOnly || nara.mesh.address() === undefined) return [];
    const unmetBootstrapPeers = nara.mesh
      .bootstrapPeers()
      .map(({ name }) => name)
      .filter((name) => name !== nara.me.name && neighbour(name) === undefined);
    return [...onlineNames(), ...unmetBootstrapPeers].filter((name) => canReach(nara, name));
  };

  /**
   * Returns the reachable peers, ordered by how complete their history is likely to be: bootstrap
   * peers first, and newly started naras last. Within each group, the most recently seen come
   * first.
   */
  const rankPeers = (): readonly string[] => {
    const sinceNs = nara.clock.nowNs() - newcomerSpanNs;
    const arrivals = nara.ledger.ofKind("hey-there").filter(({ tsNs }) => tsNs > sinceNs);
    const newcomers = new Set(arrivals.map(({ emitter }) => emitter));
    return reachableNames()
      .map((name) => ({
        name,
        rank: nara.trust.tierOf(name) === "bootstrap" ? 2 : newcomers.has(name) ? 0 : 1,
        lastSeenS: neighbour(name)?.life.lastSeenS ?? 0,
      }))
      .sort((a, b) => b.rank - a.rank || b.lastSeenS - a.lastSeenS)
      .map(({ name }) => name);
  };

  const isGoNara = (name: string): boolean => {
    const known = neighbour(name);
    return known !== undefined && looksLikeGoNara(nara, known);
  };

  return { onlineNames, reachableNames, rankPeers, isGoNara };
}

/**
 * Returns whether the background sync stores an event: any ping, or an observation or social event
 * since `sinceNs` (events-and-ledger.md §4).
 */
const isWorthSyncing = ({ kind, tsNs }: SyncEvent, sinceNs: bigint): boolean =>
  kind === "ping" || ((kind === "observation" || kind === "social") && tsNs >= sinceNs);
