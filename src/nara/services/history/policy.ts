/**
 * What a nara fetches: the jobs for `pull`, and what it fetches after its start. The numbers for the start
 * and for the background are those of the reference (docs/reference/protocol/presence-and-life.md §3;
 * mesh-runtime-checkpoints.md §5, Boot sync).
 */
import { eventKinds } from "../../events/sync-event.ts";
import type { MemoryMode } from "../../identity/host.ts";
import { withoutEvidence } from "../../sync/sync-request.ts";
import { type PullBudget, type Pulled, type PullJob, peersWith } from "./pull.ts";

/** How much a nara fetches after its start. */
export interface BootSizes {
  /** Events from all neighbours together. */
  readonly wanted: number;
  /** Events in one answer. */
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

/** @param capacity of the ledger. It limits the total, but at least one sample is requested */
export function bootSizesOf(mode: MemoryMode, capacity: number): BootSizes {
  const sizes = sizesByMode[mode];
  return { ...sizes, wanted: Math.min(sizes.wanted, Math.max(sizes.size, capacity)) };
}

const kindsFetchedAfterSleep = Object.values(eventKinds)
  .filter(({ isFetchedAfterSleep }) => isFetchedAfterSleep)
  .map(({ kind }) => kind);

/** The kinds of what naras did to each other. */
const deeds = ["social", withoutEvidence];

/** One request to each peer, all at the same time. */
const concurrent = (peers: number): PullBudget => ({
  peers,
  spares: 0,
  answers: peers,
  parallel: peers,
});
/** One request to each peer, one after the other. */
const sequential = (peers: number): PullBudget => ({ ...concurrent(peers), parallel: 1 });

export const jobs = {
  /** At the start. */
  samples: ({ wanted, size, peers, parallel }: BootSizes) => ({
    query: { mode: "sample", size },
    budget: { peers, spares: 10, answers: Math.floor(wanted / size), parallel },
  }),
  /** After the samples. Some events are in all samples, and many of them leave no room for others. */
  history: ({ wanted, size }: BootSizes) => ({
    query: { mode: "page", size },
    budget: { peers: 2, spares: 2, answers: 2 * Math.ceil(wanted / size), parallel: 2 },
  }),
  /** After the history. */
  checkpoints: () => ({
    query: { mode: "page", size: 1000, kinds: ["checkpoint"] },
    budget: { peers: 5, spares: 10, answers: 100, parallel: 1 },
  }),

  /** After a sleep. Nobody publishes a chau or an observation a second time. */
  missed: ({ wanted, size }: BootSizes, sinceNs: bigint) => ({
    query: { mode: "page", size, kinds: kindsFetchedAfterSleep, sinceNs },
    budget: { peers: 2, spares: 10, answers: 2 * Math.ceil(wanted / size), parallel: 2 },
  }),
  /** After a sleep. Few naras know of a tease, so more of them are asked. */
  teases: (subjects: readonly string[], sinceNs: bigint) => ({
    query: { mode: "latest", size: 50 * subjects.length, kinds: deeds, subjects, sinceNs },
    budget: concurrent(5),
  }),

  /** In the background. */
  recent: () => ({ query: { mode: "recent", size: 100 }, budget: sequential(2) }),
  /** In the background. A zine brings an observation to only some naras. */
  observations: (sinceNs: bigint) => ({
    query: { mode: "latest", size: 500, kinds: kindsFetchedAfterSleep, sinceNs },
    budget: sequential(2),
  }),

  /** When a silent nara does not answer. The plaza may have lost its chau. */
  whetherLeft: (subject: string) => ({
    query: { mode: "latest", size: 10, kinds: ["hey-there", "chau"], subjects: [subject] },
    budget: sequential(3),
  }),
  /** When the authors of events have left. Then only their hey_there or chau has their key. */
  greetings: (subjects: readonly string[]) => ({
    query: { mode: "latest", size: 1000, kinds: ["hey-there", "chau"], subjects },
    budget: sequential(1),
  }),

  /** For the own clout. Each neighbour makes its own report of a postcard or a goodbye, so many are asked. */
  cloutOf: (subject: string, sinceNs: bigint) => ({
    query: { mode: "latest", size: 1000, kinds: deeds, subjects: [subject], sinceNs },
    budget: concurrent(12),
  }),
  /** For the own place on the ladder. */
  cloutOfAll: () => ({
    query: { mode: "latest", size: 1000, kinds: deeds },
    budget: concurrent(2),
  }),
} as const satisfies Record<string, (...args: never[]) => PullJob>;

/** About 200 KB. */
const maxEventsFromGuide = 500;

/** Guides know nearly the same, so one is enough. The next peer is only asked if it fails. */
export const fromOnePeer = ({ query, budget }: PullJob): PullJob => ({
  query,
  budget: { ...budget, peers: 1, spares: 10, parallel: 1 },
});

/** The latest events do not grow with the age of the village. */
export const latestFromGuide = ({ query, budget }: PullJob): PullJob =>
  fromOnePeer({
    query: { ...query, mode: "latest", size: Math.min(query.size, maxEventsFromGuide) },
    budget,
  });

/** Runs a job at the best informed peers, or at the given ones. */
type Fetch = (job: PullJob, peers?: readonly string[]) => Promise<Pulled>;

/** After the start of a nara that derives all lives from events. Guides do so too. */
export async function fetchWholeHistory(fetch: Fetch, sizes: BootSizes): Promise<void> {
  const sampled = await fetch(jobs.samples(sizes));
  await fetch(jobs.history(sizes), peersWith(sampled, "partial"));
}

/**
 * After the start of a nara whose guides tell it all lives and keys. It fetches only the latest
 * events, for its user to see.
 *
 * @param online the names of the online neighbours
 */
export async function fetchLatestEvents(fetch: Fetch, online: readonly string[]): Promise<void> {
  // The greetings have the addresses of the neighbours, and the social events their clout.
  for (const job of [jobs.greetings(online), jobs.recent(), jobs.cloutOfAll()]) {
    await fetch(latestFromGuide(job));
  }
}
