/**
 * Defines which past events a nara fetches: the jobs that `pull` runs, and their sequence at
 * startup. The sizes for startup and for the background sync follow the reference implementation
 * (docs/reference/protocol/presence-and-life.md §3; mesh-runtime-checkpoints.md §5, Boot sync).
 *
 * A nara with bootstrap peers (trusted residents of its server) fetches much less, because those
 * peers supply the keys and uptimes that it would otherwise derive from events.
 */
import { maxSyncEvents } from "../../base/limits.ts";
import { eventKinds } from "../../events/sync-event.ts";
import type { MemoryMode } from "../../identity/host.ts";
import { withoutHeartbeats } from "../../sync/sync-request.ts";
import { type PullBudget, type PullJob, type PullResult, peersWith } from "./pull.ts";

/** Limits for the fetch at startup. */
export interface BootSizes {
  /** The target number of events from all peers together. */
  readonly wanted: number;
  /** The number of events per response. */
  readonly size: number;
  readonly peers: number;
  readonly parallel: number;
}

const sizesByMode: { readonly [Mode in MemoryMode]: BootSizes } = {
  short: { wanted: 5_000, size: 1_000, peers: 4, parallel: 3 },
  medium: { wanted: 50_000, size: 5_000, peers: 10, parallel: 10 },
  hog: { wanted: 80_000, size: 5_000, peers: 16, parallel: 10 },
  custom: { wanted: 50_000, size: 5_000, peers: 10, parallel: 10 },
};

/**
 * Returns the limits for a memory mode (the setting that determines the size of the ledger).
 *
 * @param capacity The ledger's capacity. It caps `wanted`, but not below the size of two responses.
 *   A single peer is not enough, because its personality may have filtered out events.
 */
export function bootSizesOf(mode: MemoryMode, capacity: number): BootSizes {
  const sizes = sizesByMode[mode];
  return { ...sizes, wanted: Math.min(sizes.wanted, Math.max(2 * sizes.size, capacity)) };
}

/** The kinds of events that determine lives. */
export const kindsAboutLives = Object.values(eventKinds)
  .filter(({ determinesLives }) => determinesLives)
  .map(({ kind }) => kind);

/** A filter for interactions between naras, such as teases: all social events except heartbeats. */
const interactions = ["social", withoutHeartbeats];

/** Returns a budget of one request per peer, all sent concurrently. */
const concurrent = (peers: number): PullBudget => ({
  peers,
  spares: 0,
  responses: peers,
  parallel: peers,
});
/** Returns a budget of one request per peer, sent one at a time. */
const sequential = (peers: number): PullBudget => ({ ...concurrent(peers), parallel: 1 });

export const jobs = {
  /** Fetches random samples at startup. */
  samples: ({ wanted, size, peers, parallel }: BootSizes) => ({
    query: { mode: "sample", size },
    budget: { peers, spares: 10, responses: Math.floor(wanted / size), parallel },
  }),
  /**
   * Pages through the full history, after the samples. Samples alone are not enough, because a peer
   * includes its important events in every sample, which can leave no space for other events.
   */
  history: ({ wanted, size }: BootSizes) => ({
    query: { mode: "page", size },
    budget: { peers: 2, spares: 2, responses: 2 * Math.ceil(wanted / size), parallel: 2 },
  }),
  /** Fetches all checkpoints, after the history. */
  checkpoints: () => ({
    query: { mode: "page", size: 1000, kinds: ["checkpoint"] },
    budget: { peers: 5, spares: 10, responses: 100, parallel: 1 },
  }),

  /** Fetches from Go naras the events about lives that this nara missed while offline. */
  missed: ({ wanted, size }: BootSizes, sinceNs: bigint) => ({
    query: { mode: "page", size, kinds: kindsAboutLives, sinceNs },
    budget: { peers: 2, spares: 10, responses: 2 * Math.ceil(wanted / size), parallel: 2 },
  }),

  /** Fetches a Go nara's latest events of any kind. */
  recent: () => ({ query: { mode: "recent", size: 100 }, budget: sequential(2) }),
  /** Fetches from Go naras the latest events about lives, which zines deliver only to some. */
  observations: (sinceNs: bigint) => ({
    query: { mode: "latest", size: 500, kinds: kindsAboutLives, sinceNs },
    budget: sequential(2),
  }),

  /**
   * Fetches the hey_theres and chaus of the given naras. These events contain their author's key,
   * and are the only source for the key of a nara that has left.
   */
  greetings: (subjects: readonly string[]) => ({
    query: {
      mode: "greetings",
      // A Go nara may send several of each subject.
      size: Math.min(10 * subjects.length, 1000),
      kinds: ["hey-there", "chau"],
      subjects,
    },
    budget: sequential(3),
  }),

  /**
   * Fetches the events that affect the clout of the given naras, or of all if there are none. It
   * queries many peers, because each neighbour emits its own event about a postcard or a chau.
   *
   * For named naras, the size exceeds what untrusted naras can store about one name in a resident's
   * ledger (ledger/untrusted-limits.ts). A flood then cannot push older events out of the response.
   */
  interactions: (subjects: readonly string[], sinceNs = 0n) => ({
    query: {
      mode: "latest",
      size: subjects.length > 0 ? maxSyncEvents : 1000,
      kinds: interactions,
      subjects,
      sinceNs,
    },
    budget: concurrent(subjects.length > 0 ? 12 : 2),
  }),

  /** Fetches the events that a peer's changes feed has listed. */
  listed: (ids: readonly string[]) => ({
    query: { mode: "ids", size: ids.length, ids },
    budget: sequential(1),
  }),
} as const satisfies Record<string, (...args: never[]) => PullJob>;

/**
 * Restricts a job to the first peer, with the others as fallbacks. Bootstrap peers have nearly the
 * same events, so one of them is enough.
 */
export const fromOnePeer = ({ query, budget }: PullJob): PullJob => ({
  query,
  budget: { ...budget, peers: 1, spares: 10, parallel: 1 },
});

/**
 * Runs a job against the given peers, or by default against those with the most complete history.
 */
type Fetch = (job: PullJob, peers?: readonly string[]) => Promise<PullResult>;

/** Fetches the full history at startup. Used by bootstrap peers, and by naras that have none. */
export async function fetchWholeHistory(fetch: Fetch, sizes: BootSizes): Promise<void> {
  const sampled = await fetch(jobs.samples(sizes));
  await fetch(jobs.history(sizes), peersWith(sampled, "partial"));
}
