/** Selects the peers from which to fetch past events, and runs jobs against them with retries. */

import { detach } from "../../base/listeners.ts";
import { retry } from "../../base/retry.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import { looksLikeGoNara } from "../../life/go-naras.ts";
import { canReach, isOnline } from "../../neighbours/neighbour.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { Presence } from "../presence/presence.ts";
import { fetchKeys, findMissingKeys, maxMissingKeys, restoreKeys } from "./missing-keys.ts";
import {
  type PullHooks,
  type PullJob,
  type PullResult,
  peersWith,
  pull,
  type RunJob,
  respondingPeers,
} from "./pull.ts";
import { bootSizesOf, jobs } from "./pull-jobs.ts";

const backoffs = {
  /** Polls after a connection loss until a neighbour is reachable again. */
  reconnect: { firstMs: 500, maxMs: 15_000 },
  /**
   * Retries a job to which no peer responded. The delay is long enough for the server to restart.
   */
  job: { firstMs: 30_000, maxMs: 30_000, maxRetries: 2 },
  /** Retries fetching observations from Go naras, which may not have reconnected yet. */
  goReports: { firstMs: 15_000, maxRetries: 5 },
};
/** Retries reading the changes feeds for half a minute, after which the periodic polls take over. */
export const feedBackoff = { firstMs: 500, maxMs: 60_000, maxRetries: 6 };
/** Recent events are fetched for the last 24 hours (presence-and-life.md §3). */
export const syncedSpanNs = 86_400_000_000_000n;
/** A neighbour may still be fetching its own history for this long after its hey_there. */
const newcomerSpanNs = 120_000_000_000n;

export type Fetcher = ReturnType<typeof createFetcher>;

export function createFetcher(nara: ServiceContext, presence: Presence) {
  const { mesh, settings } = nara;
  const selection = createPeerSelection(nara, presence);
  const { reachableNames, rankPeers } = selection;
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
    restoreKeys(nara, events);
    // One request fetches a limited number of keys, and a crowd must not hide the other authors.
    for (let from = 0; from < events.length; from += maxMissingKeys) {
      const missing = findMissingKeys(nara.keyring, events.slice(from, from + maxMissingKeys));
      if (!(await fetchKeys(run, missing, peer))) break;
    }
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

  /**
   * Fetches the observations that Go naras made while this nara was offline. Only Go naras can
   * supply these observations: they are unsigned, so naras of this implementation do not forward
   * them. Returns false if a retry is needed.
   */
  const fetchGoReports = async (): Promise<boolean> => {
    const goNaras = nara.trust.policy().signsReports ? nara.lives.runningGoNaras() : [];
    const peers = reachableNames().filter((name) => goNaras.includes(name));
    const job = jobs.observations(nara.clock.nowNs() - syncedSpanNs);
    return goNaras.length === 0 || respondingPeers(await run(job, peers)).length > 0;
  };

  return {
    ...selection,
    needsWholeHistory,
    sizes,
    run,
    fetch,
    withKeys,
    untilReachable,
    startFetchingGoReports: (): void =>
      detach(retry(fetchGoReports, { ...backoffs.goReports, clock: nara }), nara.log),
    isStopped: (): boolean => isStopped,
    /** Ends the running jobs before their next request. */
    stop(): void {
      isStopped = true;
    },
  };
}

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
