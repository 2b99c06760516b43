/**
 * Draws a sample of events for a nara that boots. It contains all important events. Of the others,
 * recent events are more likely than old ones (docs/reference/protocol/events-and-ledger.md §6).
 *
 * This is weighted reservoir sampling with exponential jumps (Efraimidis and Spirakis, A-ExpJ). Each event has
 * the key E / weight, where E is exponentially distributed, and the smallest keys are drawn. The reference
 * draws the largest U^(1 / weight), which has the same distribution.
 *
 * Most events cannot enter the reservoir. They are skipped by an upper bound of their weight, without a random
 * number and without being read. So the time depends mainly on the size of the sample, not of the ledger.
 */
import type { Random } from "../base/ports.ts";
import { actorOf, type SyncEvent, targetOf } from "../events/sync-event.ts";
import { type SamplePool, toSamplePool } from "../ledger/event-store.ts";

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
/** Events that are read to estimate the total weight. */
const probeCount = 500;
/** The first pass expects this many times the wanted events, so a second one is rarely needed. */
const keyMargin = 1.2;

/**
 * Returns at most `size` events, the oldest first. Events that belong to every sample come before
 * all others. If there are too many of them, the oldest are returned.
 */
export function sampleEvents(
  events: Iterable<SyncEvent>,
  size: number,
  sampler: Sampler,
  matches: (event: SyncEvent) => boolean = () => true,
): readonly SyncEvent[] {
  const pool = toSamplePool(events);
  const eventAt = (index: number): SyncEvent | undefined => {
    const event = pool.eventAt(index);
    return event !== undefined && matches(event) ? event : undefined;
  };
  const always: number[] = [];
  for (let index = 0; index < pool.size && always.length < size; index++) {
    if (pool.importanceAt(index) === 0 && eventAt(index) !== undefined) always.push(index);
  }
  const drawn = drawIndexes({ ...pool, eventAt }, size - always.length, sampler);
  const indexes = Int32Array.from([...always, ...drawn]).sort();
  return Array.from(indexes, pool.eventAt).filter((event) => event !== undefined);
}

/**
 * Draws at most `count` of the events that are not in every sample.
 *
 * The first pass accepts only keys below an estimate, so that it reads few events that are displaced later. If that
 * gives too few, a second pass draws the rest. Keys are memoryless, so the estimate does not affect the distribution.
 */
function drawIndexes(pool: SamplePool, count: number, sampler: Sampler): readonly number[] {
  if (count === 0) return [];
  // Extreme times can make the total 0, infinite or NaN.
  const maxKey = (keyMargin * count) / estimateTotalWeight(pool, sampler) || Infinity;
  const first = fillReservoir(pool, count, maxKey, sampler);
  if (first.length === count) return first;
  const drawn = new Set(first);
  const eventAt = (index: number) => (drawn.has(index) ? undefined : pool.eventAt(index));
  const rest = fillReservoir({ ...pool, eventAt }, count - first.length, Infinity, sampler);
  return [...first, ...rest];
}

/** Extrapolates from evenly spaced events. */
function estimateTotalWeight(pool: SamplePool, sampler: Sampler): number {
  const { weightOf } = createWeights(sampler);
  const stride = Math.ceil(pool.size / probeCount);
  let total = 0;
  for (let index = 0; index < pool.size; index += stride) {
    const event = pool.eventAt(index);
    if (event) total += stride * weightOf(event, Number(event.tsNs), pool.importanceAt(index));
  }
  return total;
}

/** The indexes of at most `count` events with the smallest keys below `maxKey`. */
function fillReservoir(
  pool: SamplePool,
  count: number,
  maxKey: number,
  sampler: Sampler,
): readonly number[] {
  const { youthOf, weightOf } = createWeights(sampler);
  const nextRandom = createRandomNumbers(sampler.random);
  const reservoir = createReservoir(count, maxKey);
  /** The loop goes back in time, so no remaining event is younger than the last one that was read. */
  let maxYouth = Number.POSITIVE_INFINITY;
  /** E of the current event. The distribution is memoryless, so what a skipped event leaves of it is the next E. */
  let jump = -Math.log(nextRandom());
  for (let index = pool.size - 1; index >= 0; index--) {
    const importance = pool.importanceAt(index);
    if (importance === 0) continue;
    const maxWeight = Math.max(maxYouth * importance * ownFactor, leastWeight);
    const bound = maxWeight * reservoir.largestKey();
    if (jump >= bound) {
      jump -= bound;
      continue;
    }
    const event = pool.eventAt(index);
    if (event !== undefined) {
      const timeNs = Number(event.tsNs);
      maxYouth = youthOf(timeNs);
      reservoir.offer(index, jump / (weightOf(event, timeNs, importance) || leastWeight));
    }
    jump = -Math.log(nextRandom());
  }
  return reservoir.indexes();
}

/** Times are Unix nanoseconds, rounded to a double. */
export function createWeights({ me, nowNs }: Pick<Sampler, "me" | "nowNs">) {
  const now = Number(nowNs);
  /** 1 for a new event, and less for an older one; Infinity for one that is centuries in the future. */
  const youthOf = (timeNs: number): number => {
    const age = Math.max(-longestAge, Math.min(longestAge, now - timeNs));
    return Math.exp(-age / nsPerHour / fadingHours);
  };
  return {
    youthOf,
    /** @param importance see `importanceOf` */
    weightOf: (event: SyncEvent, timeNs: number, importance: number): number =>
      youthOf(timeNs) * importance * (involves(event, me) ? ownFactor : 1),
  };
}

const involves = (event: SyncEvent, me: string): boolean =>
  event.emitter === me || actorOf(event) === me || targetOf(event) === me;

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

/** Holds the indexes with the smallest keys, in a binary max-heap. An empty slot has `maxKey`. */
function createReservoir(size: number, maxKey: number) {
  const keys = new Float64Array(size).fill(maxKey);
  const indexes = new Int32Array(size);
  const keyAt = (slot: number): number => (slot < size ? (keys[slot] ?? 0) : 0);
  return {
    largestKey: () => keyAt(0),
    offer(index: number, offered: number): void {
      // A tiny weight gives an infinite key, which must still fill an empty slot.
      const key = Math.min(offered, Number.MAX_VALUE);
      if (key >= keyAt(0)) return;
      let slot = 0;
      for (;;) {
        const left = 2 * slot + 1;
        const child = keyAt(left + 1) > keyAt(left) ? left + 1 : left;
        if (keyAt(child) <= key) break;
        keys[slot] = keyAt(child);
        indexes[slot] = indexes[child] ?? 0;
        slot = child;
      }
      keys[slot] = key;
      indexes[slot] = index;
    },
    indexes: () => [...indexes].filter((_, slot) => keyAt(slot) < maxKey),
  };
}
