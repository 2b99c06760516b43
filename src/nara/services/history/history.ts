/**
 * The scheduler for everything that a nara fetches about the past. After its start, a nara remembers nothing
 * (docs/reference/protocol/presence-and-life.md §3). This file decides when to fetch and from whom, policy.ts says
 * what, and pull.ts sends the requests.
 *
 * | when | what |
 * |---|---|
 * | after the start | the policy's initial history, then checkpoints. While nobody can be called: one request over the plaza |
 * | after an offline interval | what was missed |
 * | every half an hour | recent events, if the policy and the memory mode say so |
 * | with growing delays | the keys and lives that the guides know (guides.ts) |
 * | when a silent nara does not answer a ping | its chau |
 * | on request | the events behind the own clout |
 */

import { createListeners } from "../../base/listeners.ts";
import { secondsOf } from "../../base/nanoseconds.ts";
import type { Cancel } from "../../base/ports.ts";
import { shuffled } from "../../base/random.ts";
import { backoffMs, retry, sleep, waitAtMost } from "../../base/retry.ts";
import { mentionsOf, type SyncEvent } from "../../events/sync-event.ts";
import { canCall, isOnline } from "../../neighbours/neighbour.ts";
import { builtInService, type ServiceContext } from "../../runtime/service.ts";
import { zineSpanNs } from "../../sync/zine.ts";
import { countUnprovedCheckpoints } from "../../trust/checkpoint-proof.ts";
import { type Presence, presenceService } from "../presence/presence.ts";
import { createGuideClient } from "./guides.ts";
import { createPlazaExchange } from "./plaza-exchange.ts";
import {
  bootSizesOf,
  fetchLatestEvents,
  fetchWholeHistory,
  fromOnePeer,
  jobs,
  latestFromGuide,
} from "./policy.ts";
import {
  answeringPeers,
  type Pulled,
  type PullHooks,
  type PullJob,
  peersWith,
  pull,
} from "./pull.ts";

/** What the page shows about the memories that a nara has fetched after its start. */
export interface RecoveryView {
  /** Number of new events that were verified. */
  readonly eventCount: number;
  /** Neighbours that have answered. */
  readonly sources: readonly string[];
}

type RecoveryState = "searching" | "fetching" | "recovered";

const minuteMs = 60_000;
const backoffs = {
  /** After the start, until a neighbour can be called (§3). */
  search: { firstMs: 30_000, maxMs: 30_000 },
  /** Later, until a neighbour can be called again. */
  reconnect: { firstMs: 500, maxMs: 15_000 },
  /** For a job that nobody answers. A relay that restarts is back within one delay. */
  job: { firstMs: 30_000, maxMs: 30_000, maxRetries: 2 },
  /** While the ids of voters are unknown. */
  checkpoints: { firstMs: minuteMs, maxRetries: 5 },
  /** Until a Go nara has reconnected, or has published its next newspaper. */
  goReports: { firstMs: 15_000, maxRetries: 5 },
  /** Until a neighbour has answered. */
  ownClout: { firstMs: 5000, maxMs: minuteMs },
  /** Short at first, because a guide may not know this nara yet. Later, their answers change slowly. */
  guides: { firstMs: 30_000, maxMs: 10 * minuteMs },
};
/** By then, the guides have received the hey_there, so they know the key of this nara. */
const firstGuideRequestMs = 8_000;
/** The background sync runs every 25 to 35 minutes, and takes the events of the last day (§3). */
const background = {
  minDelayMs: 25 * minuteMs,
  spreadMs: 10 * minuteMs,
  spanNs: 86_400_000_000_000n,
};
/** A neighbour may still be fetching its own history for this long after its hey_there. */
const newcomerSpanNs = 120_000_000_000n;
/** Neighbours that are asked over the plaza: after the start, by memory mode (§3, MQTT), and for the own clout. */
const askedOnPlaza = { short: 2, long: 5, ownClout: 12 };
/** How long to wait on the plaza for the first response, and then for the others. Later ones still count. */
const plazaTimeoutsMs = { first: minuteMs, others: 3000 };
/** Unknown naras whose hey_theres are requested at once. */
const maxStrangers = 50;

export const historyService = builtInService({
  name: "history",
  needs: { presence: presenceService },
  setup(nara, { presence }) {
    const { me, mesh, random, settings } = nara;
    const plaza = createPlazaExchange(nara);
    const guides = createGuideClient(nara);
    const { onlineNames, callableNames, rankPeers } = createPeerSelection(nara, presence);
    const needsWholeHistory = (): boolean => nara.trust.policy().fetchesWholeHistory;
    /** Adapts a job that is not about this nara itself. */
    const forOthers = (job: PullJob): PullJob => (needsWholeHistory() ? job : latestFromGuide(job));
    const sizes = () => bootSizesOf(settings.memory.mode, nara.ledger.capacity);
    let isStopped = false;

    /** Runs a job once. */
    const run = (job: PullJob, peers: readonly string[], hooks: PullHooks = {}): Promise<Pulled> =>
      pull(nara, job, peers, {
        ...hooks,
        isEnough: () => isStopped || hooks.isEnough?.() === true,
      });

    const untilCallable = () =>
      retry(async () => callableNames().length > 0, { ...backoffs.reconnect, clock: nara });

    /** Runs a job, and retries it if nobody has answered but somebody may do so later. */
    const fetch = async (
      job: PullJob,
      hooks: PullHooks,
      peers?: readonly string[],
    ): Promise<Pulled> => {
      let pulled: Pulled | undefined;
      const attempt = async (): Promise<boolean> => {
        if (pulled !== undefined) await untilCallable();
        pulled = await run(job, peers ?? rankPeers(), hooks);
        const mayAnswerLater = mesh.address() === "" || peersWith(pulled, "silent").length > 0;
        return answeringPeers(pulled).length > 0 || !mayAnswerLater;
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

    const count: NonNullable<PullHooks["onTaken"]> = ({ added }, peer) => {
      eventCount += added;
      sources.add(peer);
      progress.notify();
    };

    const searchForPeers = async (): Promise<void> => {
      let hasAskedPlaza = false;
      const attempt = async (): Promise<boolean> => {
        if (callableNames().length > 0) return true;
        const online = onlineNames();
        const max = settings.memory.mode === "short" ? askedOnPlaza.short : askedOnPlaza.long;
        if (!hasAskedPlaza)
          hasAskedPlaza = plaza.ask(online.slice(0, max), [...online, me.name]) > 0;
        return false;
      };
      await sleep(nara, backoffs.search.firstMs);
      await retry(attempt, { ...backoffs.search, clock: nara });
    };

    /** @returns whether all could be verified. That needs ids, which arrive with newspapers and from guides */
    const fetchCheckpoints = async (): Promise<boolean> => {
      let knowsAllIds = true;
      const job = jobs.checkpoints();
      await fetch(needsWholeHistory() ? job : fromOnePeer(job), {
        onTaken(taken, peer) {
          if (countUnprovedCheckpoints((reason) => taken.dropped.get(reason)) > 0)
            knowsAllIds = false;
          count(taken, peer);
        },
      });
      if (state === "fetching") {
        enter("recovered");
        nara.log.info(`remembers ${eventCount} events from ${sources.size} neighbours`);
      }
      return knowsAllIds;
    };

    /**
     * Go naras observe everybody while this nara is offline. They do not sign their reports, so our own naras do not
     * pass them on. @returns whether it is done
     */
    const fetchGoReports = async (): Promise<boolean> => {
      const goNaras = nara.trust.policy().signsReports ? nara.lives.runningGoNaras() : [];
      const peers = callableNames().filter((name) => goNaras.includes(name));
      const job = jobs.observations(nara.clock.nowNs() - background.spanNs);
      return goNaras.length === 0 || answeringPeers(await run(job, peers)).length > 0;
    };

    const recover = async (): Promise<void> => {
      await searchForPeers();
      void retry(fetchGoReports, { ...backoffs.goReports, clock: nara });
      enter("fetching");
      const hooks = { onTaken: count, isEnough: () => eventCount >= sizes().wanted };
      const fetchJob = (job: PullJob, peers?: readonly string[]) => fetch(job, hooks, peers);
      if (needsWholeHistory()) await fetchWholeHistory(fetchJob, sizes());
      else await fetchLatestEvents(fetchJob, onlineNames());
      await retry(fetchCheckpoints, { ...backoffs.checkpoints, clock: nara });
    };

    /** The catch-up that is under way. A later one replaces it, and covers its interval too. */
    let gap: { readonly sinceNs: bigint } | undefined;

    const catchUp = async (missedFromNs: bigint): Promise<void> => {
      // Events that happened shortly before may not have been in a zine yet.
      const fromNs = missedFromNs - zineSpanNs;
      const sinceNs = gap !== undefined && gap.sinceNs < fromNs ? gap.sinceNs : fromNs;
      const thisGap = { sinceNs };
      gap = thisGap;
      await untilCallable();
      void retry(fetchGoReports, { ...backoffs.goReports, clock: nara });
      const ownTeases = jobs.teases([me.name], sinceNs);
      const askedPeers = rankPeers().slice(0, ownTeases.budget.peers);
      const aboutOthers = [jobs.teases(askedPeers, sinceNs), jobs.missed(sizes(), sinceNs)];
      const all = [ownTeases, ...aboutOthers.map(forOthers)];
      await Promise.all(all.map((job) => fetch(job, { isEnough: () => gap !== thisGap })));
      if (gap === thisGap) gap = undefined;
    };

    /** Asks one or two neighbours with a long memory. */
    const syncInBackground = async (): Promise<void> => {
      if (!settings.memory.backgroundSync || !needsWholeHistory()) return;
      const withLongMemory = callableNames().filter(
        (name) => presence.neighbour(name)?.status.memoryMode !== "short",
      );
      const peers = shuffled(withLongMemory, random).slice(0, random.fraction() < 0.5 ? 1 : 2);
      const sinceNs = nara.clock.nowNs() - background.spanNs;
      const select = (events: readonly SyncEvent[]) =>
        events.filter((event) => isWorthSyncing(event, sinceNs));
      await run(jobs.recent(), peers, { select });
      await run(jobs.observations(sinceNs), peers, { select });
    };

    /** Undefined until this nara has started. */
    let cancelGuideRequest: Cancel | undefined;

    const scheduleGuides = (delayMs: number, round = 0): void => {
      cancelGuideRequest?.();
      cancelGuideRequest = nara.after(delayMs, () => {
        void guides.fetchAcquaintances();
        scheduleGuides(backoffMs(backoffs.guides, round), round + 1);
      });
    };

    // When the tunnel closes or opens, the guides may have restarted.
    const stopListening = mesh.onChange(() => {
      guides.pinAll();
      if (cancelGuideRequest !== undefined) scheduleGuides(firstGuideRequestMs);
    });
    guides.pinAll();

    /** Selects the events that change any clout. Before that, it asks the same peer for the keys that they need. */
    const cloutHooks: PullHooks = {
      async select(events, peer) {
        const nowS = secondsOf(nara.clock.nowNs());
        const counted = events.filter((event) =>
          nara.projections.clout.contributionOf(event, nowS),
        );
        const strangers = [...new Set(counted.flatMap(mentionsOf))]
          .filter((name) => nara.keyring.keyOf(name) === undefined)
          .slice(0, maxStrangers);
        if (strangers.length > 0) await run(jobs.greetings(strangers), [peer]);
        return counted;
      },
    };

    /** @returns whether any neighbour has answered */
    const fetchCloutOnPlaza = async (): Promise<boolean> => {
      if (settings.manners.readOnly) return false;
      const responses = onlineNames()
        .slice(0, askedOnPlaza.ownClout)
        .map((name) => new Promise<void>((resolve) => plaza.ask([name], [me.name, name], resolve)));
      let isAnswered = false;
      const first = Promise.race(responses).then(() => (isAnswered = true));
      await waitAtMost(nara, plazaTimeoutsMs.first, first);
      await waitAtMost(nara, plazaTimeoutsMs.others, Promise.all(responses));
      return isAnswered;
    };

    /** @returns whether any neighbour has answered about this nara */
    const fetchClout = async (): Promise<boolean> => {
      const peers = rankPeers();
      // A nara that relies on its guides waits for its tunnel instead.
      if (peers.length === 0 && needsWholeHistory()) return fetchCloutOnPlaza();
      const answering = answeringPeers(await run(jobs.cloutOf(me.name, 0n), peers, cloutHooks));
      await run(forOthers(jobs.cloutOfAll()), answering, cloutHooks);
      return answering.length > 0;
    };

    presence.onMissedMessages((sinceNs) => {
      scheduleGuides(0);
      void catchUp(sinceNs);
    });
    presence.onUnanswered((name) => {
      const isEnough = (): boolean => nara.lives.lifeOf(name).online === "OFFLINE";
      void run(jobs.whetherLeft(name), rankPeers(), { isEnough });
    });

    const viewIn = (wanted: RecoveryState): RecoveryView | null =>
      state === wanted ? { eventCount, sources: [...sources] } : null;

    return {
      rankPeers,
      isChecked: guides.isChecked,
      /** Fetches the events that this nara has missed. @param sinceNs Unix nanoseconds */
      catchUp: (sinceNs: bigint) => void catchUp(sinceNs),
      /** Fetches all events about this nara's clout, and the latest about others. Retries until somebody answers. */
      fetchOwnClout: () => retry(fetchClout, { ...backoffs.ownClout, clock: nara }),
      /** Fetches the events about this nara's clout since a time, once. @param sinceNs Unix nanoseconds */
      fetchCloutNews: (sinceNs: bigint) =>
        run(jobs.cloutOf(me.name, sinceNs), rankPeers(), cloutHooks),
      /** Null unless the nara is fetching its initial history. */
      recoveryProgress: () => viewIn("fetching"),
      /** Null until it has fetched its initial history. */
      lastRecovery: () => viewIn("recovered"),
      onProgress: progress.add,
      start() {
        guides.startCheckingNames();
        scheduleGuides(firstGuideRequestMs);
        void recover();
        nara.every(
          () => background.minDelayMs + Math.floor(background.spreadMs * random.fraction()),
          () => void syncInBackground(),
        );
      },
      stop() {
        isStopped = true;
        stopListening();
      },
    };
  },
});

/** Decides whom to ask. */
function createPeerSelection(nara: ServiceContext, { neighboursToCall, neighbour }: Presence) {
  const onlineNames = (): readonly string[] =>
    neighboursToCall()
      .filter(isOnline)
      .map(({ name }) => name);

  /** A guide that this nara has not heard of yet is assumed to be online. */
  const callableNames = (): readonly string[] => {
    if (nara.settings.manners.readOnly || nara.mesh.address() === "") return [];
    const unmetGuides = nara.mesh
      .guides()
      .map(({ name }) => name)
      .filter((name) => name !== nara.me.name && neighbour(name) === undefined);
    return [...onlineNames(), ...unmetGuides].filter((name) => canCall(nara, name));
  };

  /**
   * The naras that can be called, the best informed first. Guides come first. Newcomers come last, because they
   * have not fetched any history yet. Within each group, the most recently seen come first.
   */
  const rankPeers = (): readonly string[] => {
    const sinceNs = nara.clock.nowNs() - newcomerSpanNs;
    const arrivals = nara.ledger.ofKind("hey-there").filter(({ tsNs }) => tsNs > sinceNs);
    const newcomers = new Set(arrivals.map(({ emitter }) => emitter));
    return callableNames()
      .map((name) => ({
        name,
        rank: nara.trust.tierOf(name) === "guide" ? 2 : newcomers.has(name) ? 0 : 1,
        lastSeenS: neighbour(name)?.life.lastSeenS ?? 0,
      }))
      .sort((left, right) => right.rank - left.rank || right.lastSeenS - left.lastSeenS)
      .map(({ name }) => name);
  };

  return { onlineNames, callableNames, rankPeers };
}

/** Observations and social events since this time, and all pings (events-and-ledger.md §4). */
const isWorthSyncing = ({ kind, tsNs }: SyncEvent, sinceNs: bigint): boolean =>
  kind === "ping" || ((kind === "observation" || kind === "social") && tsNs >= sinceNs);
