/**
 * Fetches history from Go naras, which have no changes feed. The sizes follow the reference
 * (docs/reference/protocol/presence-and-life.md §3; mesh-runtime-checkpoints.md §5, Boot sync).
 */
import { maxSyncEvents } from "../../base/limits.ts";
import { detach } from "../../base/listeners.ts";
import { shuffled } from "../../base/random.ts";
import { retry } from "../../base/retry.ts";
import { eventKinds, type SyncEvent } from "../../events/sync-event.ts";
import type { MemoryMode } from "../../identity/host.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { findMissingKeys, greetingsOf } from "./missing-keys.ts";
import type { Peers } from "./peers.ts";
import {
  type PullBudget,
  type PullHooks,
  type PullJob,
  peersWith,
  pull,
  respondingPeers,
} from "./pull.ts";

/** At startup: the events from all peers together and per response, and the peers in all and at once. */
const bootSizes = {
  short: { wanted: 5_000, size: 1_000, peers: 4, parallel: 3 },
  medium: { wanted: 50_000, size: 5_000, peers: 10, parallel: 10 },
  hog: { wanted: 80_000, size: 5_000, peers: 16, parallel: 10 },
  custom: { wanted: 50_000, size: 5_000, peers: 10, parallel: 10 },
} satisfies Record<MemoryMode, unknown>;

/** The ledger's capacity caps `wanted`, but not below two responses, as a peer may have filtered out events. */
export function bootSizesOf(mode: MemoryMode, capacity: number) {
  const sizes = bootSizes[mode];
  const wanted = Math.min(sizes.wanted, Math.max(2 * sizes.size, capacity));
  return { ...sizes, wanted, samples: Math.floor(wanted / sizes.size) };
}

const backoffs = {
  /** Retries a job to which no peer responded. The delay is long enough for the server to restart. */
  job: { firstMs: 30_000, maxMs: 30_000, maxRetries: 2 },
  /** Retries fetching observations from Go naras, which may not have reconnected yet. */
  reports: { firstMs: 15_000, maxRetries: 5 },
};
/** Recent events are fetched for the last 24 hours (§3). */
const syncedSpanNs = 86_400_000_000_000n;
/** A Go nara may send ten greetings of each, and a response has up to 1,000. */
const namesPerRequest = 100;

const kindsAboutLives = Object.values(eventKinds)
  .filter(({ determinesLives }) => determinesLives)
  .map(({ kind }) => kind);

/** Returns a budget of one request per peer. */
const once = (peers: number, parallel = 1): PullBudget => ({
  peers,
  spares: 0,
  responses: peers,
  parallel,
});

export function createGoHistory(
  nara: ServiceContext,
  peers: Peers,
  { isStopped, onIngested }: Required<Pick<PullHooks, "onIngested">> & { isStopped(): boolean },
) {
  const { clock, random, settings } = nara;
  const { size, wanted, samples, ...boot } = bootSizesOf(
    settings.memory.mode,
    nara.ledger.capacity,
  );
  const pages = { peers: 2, spares: 10, responses: 2 * Math.ceil(wanted / size), parallel: 2 };
  /** A nara with bootstrap peers gets the history of Go naras through them. */
  const sources = () => (nara.trust.policy().fetchesWholeHistory ? peers.goNaras() : []);

  const run = (job: PullJob, names: readonly string[], hooks: PullHooks = {}) =>
    pull(nara, job, names, {
      onIngested,
      ...hooks,
      isEnough: () => isStopped() || hooks.isEnough?.() === true,
    });

  /** Runs a job, and retries if no peer responded and the failure may be temporary. */
  const fetch = async (job: PullJob, hooks: PullHooks = {}, names = sources()) => {
    let pulled = await run(job, names, hooks);
    const isSettled = () =>
      respondingPeers(pulled).length > 0 || peersWith(pulled, "silent").length === 0;
    let isRetry = false;
    const attempt = async (): Promise<boolean> => {
      if (isRetry) pulled = await run(job, sources(), hooks);
      isRetry = true;
      return isSettled();
    };
    await retry(attempt, { ...backoffs.job, clock: nara });
    return pulled;
  };

  const fetchGreetings = async (subjects: readonly string[], peer: string): Promise<boolean> => {
    const kinds = ["hey-there", "chau"];
    const query = { mode: "latest", size: 10 * subjects.length, kinds, subjects } as const;
    const select = (events: readonly SyncEvent[]) => greetingsOf(subjects, events);
    return respondingPeers(await run({ query, budget: once(1) }, [peer], { select })).length > 0;
  };

  /** Selects all events, after fetching from the same peer the keys that verify them. */
  const withKeys = async (events: readonly SyncEvent[], peer: string) => {
    const missing = [...findMissingKeys(nara, events)];
    while (missing.length > 0 && (await fetchGreetings(missing.splice(0, namesPerRequest), peer)));
    return events;
  };

  /**
   * Fetches the interactions of the given naras, or the latest of all. For named naras, the size
   * exceeds what a flood can store about one name (ledger/untrusted-limits.ts).
   */
  const fetchInteractions = async (
    names: readonly string[],
    subjects: readonly string[],
    sinceNs = 0n,
  ) => {
    const size = subjects.length > 0 ? maxSyncEvents : 1000;
    const query = { mode: "latest", size, kinds: ["social"], subjects, sinceNs } as const;
    const budget = once(names.length, names.length);
    return respondingPeers(await run({ query, budget }, names, { select: withKeys }));
  };

  const observations = (): PullJob => ({
    query: {
      mode: "latest",
      size: 500,
      kinds: kindsAboutLives,
      sinceNs: clock.nowNs() - syncedSpanNs,
    },
    budget: once(2),
  });

  /** Only Go naras can supply their observations: these are unsigned, so our naras do not forward them. */
  const startFetchingReports = (): void => {
    const attempt = async (): Promise<boolean> => {
      const running = nara.trust.policy().signsReports ? nara.lives.runningGoNaras() : [];
      const names = peers.ranked().filter((name) => running.includes(name));
      return running.length === 0 || respondingPeers(await run(observations(), names)).length > 0;
    };
    detach(retry(attempt, { ...backoffs.reports, clock: nara }), nara.log);
  };

  /** Where the catch-up in progress begins. A later one ends it, and covers its time too. */
  let missed: { readonly sinceNs: bigint } | undefined;

  return {
    fetchGreetings,
    fetchInteractions,
    /**
     * Fetches the history at startup, and resolves with whether a Go nara has responded.
     *
     * @param countEvents returns how many events all peers have supplied
     */
    async recover(countEvents: () => number): Promise<boolean> {
      startFetchingReports();
      const hooks = { isEnough: () => countEvents() >= wanted };
      const budget = { ...boot, spares: 10, responses: samples };
      const sampled = await fetch({ query: { mode: "sample", size }, budget }, hooks);
      // Each sample includes the important events, which can leave no space for the others.
      await fetch(
        { query: { mode: "page", size }, budget: pages },
        hooks,
        peersWith(sampled, "partial"),
      );
      return respondingPeers(sampled).length > 0;
    },
    fetchCheckpoints: () =>
      fetch({
        query: { mode: "page", size: 1000, kinds: ["checkpoint"] },
        budget: { peers: 5, spares: 10, responses: 100, parallel: 1 },
      }),
    /** Fetches the interactions and the events about lives since `fromNs`, in Unix nanoseconds. */
    async catchUp(fromNs: bigint): Promise<void> {
      startFetchingReports();
      const sinceNs = missed !== undefined && missed.sinceNs < fromNs ? missed.sinceNs : fromNs;
      const own = { sinceNs };
      missed = own;
      const hooks = { isEnough: () => missed !== own };
      await Promise.all([
        fetch(
          { query: { mode: "latest", size: 1000, kinds: ["social"], sinceNs }, budget: once(2, 2) },
          hooks,
        ),
        fetch(
          { query: { mode: "page", size, kinds: kindsAboutLives, sinceNs }, budget: pages },
          hooks,
        ),
      ]);
      if (missed === own) missed = undefined;
    },
    /**
     * Fetches the recent pings, observations and social events of one or two Go naras, unless their
     * ledgers are small (events-and-ledger.md §4).
     */
    async syncInBackground(): Promise<void> {
      const withLongMemory = sources().filter(
        (name) => nara.neighbourStore.get(name)?.status.memoryMode !== "short",
      );
      if (!settings.memory.backgroundSync || withLongMemory.length === 0) return;
      const names = shuffled(withLongMemory, random).slice(0, random.fraction() < 0.5 ? 1 : 2);
      const sinceNs = clock.nowNs() - syncedSpanNs;
      const select = (events: readonly SyncEvent[]) =>
        events.filter(
          ({ kind, tsNs }) =>
            kind === "ping" || ((kind === "observation" || kind === "social") && tsNs >= sinceNs),
        );
      await run({ query: { mode: "recent", size: 100 }, budget: once(2) }, names, { select });
      await run(observations(), names, { select });
    },
  };
}

export type GoHistory = ReturnType<typeof createGoHistory>;
