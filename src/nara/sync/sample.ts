/**
 * Draws a weighted random sample of the ledger for a peer that is starting up. Critical events
 * (importance 0) are always included. Among the others, recent events are more likely than old ones
 * (docs/reference/protocol/events-and-ledger.md §6).
 *
 * The algorithm is weighted reservoir sampling with exponential jumps (Efraimidis and Spirakis,
 * A-ExpJ). Each event gets the key E / weight, where E is exponentially distributed, and the
 * smallest keys are drawn. The reference draws the largest U^(1 / weight), which has the same
 * distribution.
 *
 * Most events cannot enter the reservoir. An upper bound on their weight lets the algorithm skip
 * them without drawing a random number or loading the event. So the running time depends mainly on
 * the size of the sample, not on the size of the ledger.
 */
import type { Random } from "../base/ports.ts";
import { actorOf, type SyncEvent, targetOf } from "../events/sync-event.ts";
import { type SamplePool, toSamplePool } from "../ledger/event-store.ts";

export interface Sampler {
  /** The name of the nara that draws the sample. */
  readonly me: string;
  readonly nowNs: bigint;
  readonly random: Pick<Random, "bytes">;
}

/** The time constant of the exponential decay of weights. The reference uses 720 h × 0.693 (§6). */
const decayHours = 498.96;
/** The weight of events that are so old that their weight underflows to 0 (§6). */
const fallbackWeight = 0.001;
/** The maximum age in nanoseconds, at which Go's `time.Duration` saturates (§6). */
const maxAgeNs = 2 ** 63;
const nsPerHour = 3.6e12;
/** The weight multiplier for events that involve the sampling nara (§6). */
const ownFactor = 2;
/** The number of events that are read to estimate the total weight. */
const probeCount = 500;
/**
 * The oversampling factor of the first pass in `drawIndexes`. With this margin, a second pass is
 * rarely necessary.
 */
const keyMargin = 1.2;

/**
 * Returns a sample of at most `size` events, oldest first. Critical events take precedence over all
 * others. If there are more than `size` critical events, the oldest are returned.
 */
export function sampleEvents(
  events: Iterable<SyncEvent>,
  size: number,
  sampler: Sampler,
  matches: (event: SyncEvent) => boolean = () => true,
): readonly SyncEvent[] {
  const pool = filterPool(toSamplePool(events), matches);
  const critical: number[] = [];
  for (let index = 0; index < pool.size && critical.length < size; index++) {
    if (pool.importanceAt(index) === 0 && pool.eventAt(index) !== undefined) critical.push(index);
  }
  const drawn = drawIndexes(pool, size - critical.length, sampler);
  const indexes = Int32Array.from([...critical, ...drawn]).sort();
  return Array.from(indexes, pool.eventAt).filter((event) => event !== undefined);
}

/** Returns a view of a pool that contains only the matching events. */
export const filterPool = (
  pool: SamplePool,
  matches: (event: SyncEvent) => boolean,
): SamplePool => ({
  ...pool,
  eventAt(index) {
    const event = pool.eventAt(index);
    return event !== undefined && matches(event) ? event : undefined;
  },
  [Symbol.iterator]: () => [...pool].filter(matches).values(),
});

/**
 * Draws the indexes of at most `count` non-critical events.
 *
 * The first pass accepts only keys below an estimated threshold, so that it loads few events that
 * would later be displaced. If it yields too few, a second pass draws the rest. The exponential
 * distribution is memoryless, so the threshold does not bias the sample.
 */
function drawIndexes(pool: SamplePool, count: number, sampler: Sampler): readonly number[] {
  if (count === 0) return [];
  // Extreme timestamps can make the total weight 0, infinite or NaN. In those cases, use no
  // threshold.
  const maxKey = (keyMargin * count) / estimateTotalWeight(pool, sampler) || Infinity;
  const first = fillReservoir(pool, count, maxKey, sampler);
  if (first.length === count) return first;
  const drawn = new Set(first);
  const eventAt = (index: number) => (drawn.has(index) ? undefined : pool.eventAt(index));
  const rest = fillReservoir({ ...pool, eventAt }, count - first.length, Infinity, sampler);
  return [...first, ...rest];
}

/** Estimates the total weight of the pool from evenly spaced events. */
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

/** Returns the indexes of at most `count` events with the smallest keys below `maxKey`. */
function fillReservoir(
  pool: SamplePool,
  count: number,
  maxKey: number,
  sampler: Sampler,
): readonly number[] {
  const { recencyOf, weightOf } = createWeights(sampler);
  const nextRandom = createRandomNumbers(sampler.random);
  const reservoir = createReservoir(count, maxKey);
  /**
   * An upper bound on the recency (the decay factor) of all remaining events. The bound holds
   * because the loop runs from newest to oldest.
   */
  let maxRecency = Number.POSITIVE_INFINITY;
  /**
   * The exponentially distributed value E for the current event. The distribution is memoryless, so
   * the remainder after a skipped event serves as the next E.
   */
  let jump = -Math.log(nextRandom());
  for (let index = pool.size - 1; index >= 0; index--) {
    const importance = pool.importanceAt(index);
    if (importance === 0) continue;
    const maxWeight = Math.max(maxRecency * importance * ownFactor, fallbackWeight);
    const bound = maxWeight * reservoir.largestKey();
    if (jump >= bound) {
      jump -= bound;
      continue;
    }
    const event = pool.eventAt(index);
    if (event !== undefined) {
      const timeNs = Number(event.tsNs);
      maxRecency = recencyOf(timeNs);
      reservoir.offer(index, jump / (weightOf(event, timeNs, importance) || fallbackWeight));
    }
    jump = -Math.log(nextRandom());
  }
  return reservoir.indexes();
}

/** Creates the weight functions. They take times as Unix nanoseconds, rounded to a double. */
export function createWeights({ me, nowNs }: Pick<Sampler, "me" | "nowNs">) {
  const now = Number(nowNs);
  /**
   * Returns the decay factor: 1 for a new event, and less for an older one. It overflows to
   * Infinity for an event that is centuries in the future.
   */
  const recencyOf = (timeNs: number): number => {
    const age = Math.max(-maxAgeNs, Math.min(maxAgeNs, now - timeNs));
    return Math.exp(-age / nsPerHour / decayHours);
  };
  return {
    recencyOf,
    /**
     * Returns the sampling weight of an event.
     * @param importance the weight factor of the event's kind (see `importanceOf`)
     */
    weightOf: (event: SyncEvent, timeNs: number, importance: number): number =>
      recencyOf(timeNs) * importance * (involves(event, me) ? ownFactor : 1),
  };
}

const involves = (event: SyncEvent, me: string): boolean =>
  event.emitter === me || actorOf(event) === me || targetOf(event) === me;

/**
 * Returns a generator of 32-bit uniform random numbers in (0, 1). Random bytes are fetched in
 * blocks, because each call to the source is slow.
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

/**
 * Creates a binary max-heap that holds the indexes with the smallest keys. An empty slot has the
 * key `maxKey`.
 */
function createReservoir(size: number, maxKey: number) {
  const keys = new Float64Array(size).fill(maxKey);
  const indexes = new Int32Array(size);
  const keyAt = (slot: number): number => (slot < size ? (keys[slot] ?? 0) : 0);
  return {
    largestKey: () => keyAt(0),
    offer(index: number, offered: number): void {
      // A tiny weight yields the key Infinity. Clamp it, so that the event can still fill an empty
      // slot.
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
