/**
 * Draws a sample of events for a nara that boots. It contains all important events. Of the others,
 * recent events are more likely than old ones (docs/reference/protocol/events-and-ledger.md §6).
 *
 * Each event gets a random key U^(1/w), and those with the largest keys are drawn. The code
 * compares ln U / w instead. The order is the same, and the numbers do not become too small for a
 * double.
 */

import type { Random } from "../base/ports.ts";
import { actorOf, oldestFirst, type SyncEvent, targetOf } from "../events/sync-event.ts";
import { createSamplePool, isSamplePool } from "../ledger/sample-pool.ts";
import { type EventFilter, matcherOf, noFilter } from "./event-filter.ts";

export interface Sampler {
  /** Name of the nara that answers. */
  readonly me: string;
  readonly nowNs: bigint;
  readonly random: Pick<Random, "bytes">;
}

/** How fast the weight of events decreases: 720 h × 0.693 (§6), a half-life of 14.4 days. */
const fadingHours = 498.96;
/**
 * Replaces weights of 0, which very old events have because a double cannot represent smaller ones
 * (§6).
 */
const leastWeight = 0.001;
/** Longest age in ns, as in Go's durations (§6). */
const longestAge = 2 ** 63;
const nsPerHour = 3.6e12;
/** A nara gives its own events this factor (§6). */
const ownFactor = 2;
/** Number of days for which `maxWeightOf` has values. Few ledgers contain older events. */
const daysWithLimit = 400;

/**
 * Returns at most `size` events, the oldest first. Events that belong to every sample come before
 * all others. If there are too many of them, the oldest are returned.
 */
export function sampleEvents(
  events: Iterable<SyncEvent>,
  size: number,
  sampler: Sampler,
  filter: EventFilter = noFilter,
): readonly SyncEvent[] {
  const pool = isSamplePool(events) ? events : createSamplePool(events);
  const { times, importances } = pool;
  const matches = matcherOf(filter);
  const { weightOf, maxWeightOf } = createWeights(sampler);
  const nextRandom = createRandomNumbers(sampler.random);
  const alwaysSampled: SyncEvent[] = [];
  const drawn = createBestOf<SyncEvent>(size);
  // Recent events come last and have larger keys. The loop begins with them, so that fewer kept
  // events are replaced later.
  for (let index = pool.events.length - 1; index >= 0; index--) {
    const event = pool.events[index];
    if (event === undefined || !matches(event)) continue;
    const importance = importances[index] ?? 0;
    const timeNs = times[index] ?? 0;
    if (importance === 0) {
      alwaysSampled.push(event);
    } else if (alwaysSampled.length < size) {
      const random = nextRandom();
      // Most events can be skipped without computing their weight: their key would be too small
      // even with the largest possible weight. ln U is at most U - 1, which is faster to compute.
      if (!drawn.wants((random - 1) / maxWeightOf(timeNs, importance))) continue;
      drawn.offer(event, keyOf(Math.log(random), weightOf(event, timeNs, importance)));
    }
  }
  alwaysSampled.reverse();
  if (alwaysSampled.length >= size) return oldestFirst(alwaysSampled).slice(0, size);
  return oldestFirst([...alwaysSampled, ...drawn.best(size - alwaysSampled.length)]);
}

interface Weights {
  /**
   * The weight of an event in the draw; Infinity for events that are centuries in the future.
   *
   * @param timeNs time of the event, Unix nanoseconds
   * @param importance see `importanceOf`
   */
  weightOf(event: SyncEvent, timeNs: number, importance: number): number;
  /** An upper limit for `weightOf` that is faster to compute. */
  maxWeightOf(timeNs: number, importance: number): number;
}

export function createWeights({ me, nowNs }: Pick<Sampler, "me" | "nowNs">): Weights {
  const now = Number(nowNs);
  const youthByDay = Float64Array.from({ length: daysWithLimit }, (_, days) =>
    Math.exp((-24 * days) / fadingHours),
  );
  return {
    weightOf(event, timeNs, importance) {
      const age = Math.max(-longestAge, Math.min(longestAge, now - timeNs));
      const youth = Math.exp(-age / nsPerHour / fadingHours);
      return youth * importance * (involves(event, me) ? ownFactor : 1);
    },
    maxWeightOf(timeNs, importance) {
      const days = Math.floor((now - timeNs) / (24 * nsPerHour));
      return (youthByDay[days] ?? Number.POSITIVE_INFINITY) * importance * ownFactor;
    },
  };
}

const involves = (event: SyncEvent, me: string): boolean =>
  event.emitter === me || actorOf(event) === me || targetOf(event) === me;

const keyOf = (random: number, weight: number): number => random / (weight || leastWeight);

/**
 * Returns random numbers in (0, 1) with 32 bits. Many are requested together, because each request
 * takes time.
 */
function createRandomNumbers(random: Pick<Random, "bytes">): () => number {
  const maxWords = 4096;
  let words = new Uint32Array(0);
  let index = 0;
  return () => {
    if (index === words.length) {
      const count = Math.min(maxWords, 64 + 2 * words.length);
      words = new Uint32Array(random.bytes(4 * count).slice().buffer);
      index = 0;
    }
    return ((words[index++] ?? 0) + 0.5) / 2 ** 32;
  };
}

/** Keeps the items with the highest scores of a stream, and forgets the others immediately. */
export interface BestOf<Item> {
  offer(item: Item, score: number): void;
  /** Whether an item with this score would be kept now. */
  wants(score: number): boolean;
  /** The best `count` items, in any order. */
  best(count: number): readonly Item[];
}

interface Scored<Item> {
  readonly item: Item;
  readonly score: number;
}

/** A binary heap with the worst item on top, so that most offers need only one comparison. */
export function createBestOf<Item>(size: number): BestOf<Item> {
  const heap: Scored<Item>[] = [];

  const wants = (score: number): boolean => {
    if (heap.length < size) return true;
    return score > (heap[0]?.score ?? Number.POSITIVE_INFINITY);
  };

  return {
    wants,
    offer(item, score) {
      if (heap.length < size) rise(heap, { item, score });
      else if (wants(score)) sink(heap, { item, score });
    },
    best(count) {
      const kept = count < heap.length ? heap.toSorted((a, b) => b.score - a.score) : heap;
      return kept.slice(0, count).map(({ item }) => item);
    },
  };
}

function rise<Item>(heap: Scored<Item>[], newcomer: Scored<Item>): void {
  let index = heap.length;
  while (index > 0) {
    const above = (index - 1) >> 1;
    const parent = heap[above];
    if (parent === undefined || parent.score <= newcomer.score) break;
    heap[index] = parent;
    index = above;
  }
  heap[index] = newcomer;
}

/** Replaces the worst item by `newcomer`. */
function sink<Item>(heap: Scored<Item>[], newcomer: Scored<Item>): void {
  let index = 0;
  for (;;) {
    const left = heap[2 * index + 1];
    const right = heap[2 * index + 2];
    const rightIsWorse = left !== undefined && right !== undefined && right.score < left.score;
    const child = rightIsWorse ? right : left;
    if (child === undefined || child.score >= newcomer.score) break;
    heap[index] = child;
    index = 2 * index + (rightIsWorse ? 2 : 1);
  }
  heap[index] = newcomer;
}
