/** Token-bucket rate limiting, which allows bursts on top of a steady rate. */
import { BoundedMap } from "./bounded-map.ts";
import type { Clock } from "./ports.ts";

/** The refill rate and the capacity of a token bucket. */
export interface Rate {
  readonly perSecond: number;
  readonly burst: number;
}

/** Returns a rate of `count` per minute, with a burst of `count`. */
export const perMinute = (count: number): Rate => ({ perSecond: count / 60, burst: count });

/**
 * A token bucket that starts full. This is a class rather than a closure to save memory, because a
 * nara may have thousands of buckets.
 */
export class TokenBucket {
  rate: Rate;
  readonly #clock: Pick<Clock, "monotonicMs">;
  #tokens: number;
  #refilledAtMs: number;

  constructor(rate: Rate, clock: Pick<Clock, "monotonicMs">) {
    this.rate = rate;
    this.#clock = clock;
    this.#tokens = rate.burst;
    this.#refilledAtMs = clock.monotonicMs();
  }

  /** Returns the current number of tokens, which is negative while the bucket is in debt. */
  available(): number {
    const { perSecond, burst } = this.rate;
    const nowMs = this.#clock.monotonicMs();
    const refill = ((nowMs - this.#refilledAtMs) / 1000) * perSecond;
    this.#tokens = Math.min(burst, this.#tokens + refill);
    this.#refilledAtMs = nowMs;
    return this.#tokens;
  }

  /** Takes `amount` tokens if they are available, and returns whether they were. */
  take(amount = 1): boolean {
    if (amount > this.available()) return false;
    this.#tokens -= amount;
    return true;
  }

  /**
   * Takes `amount` tokens even if the bucket goes into debt. Use it for costs that are known only
   * afterwards.
   */
  charge(amount: number): void {
    this.#tokens = this.available() - amount;
  }
}

/**
 * Creates a rate limiter with one token bucket per key. Beyond `maxKeys`, the least recently used
 * bucket is evicted.
 *
 * @returns a function that takes one token from the bucket of a key, and returns false if the key
 *   is over its limit
 */
export function createRateLimit(
  clock: Pick<Clock, "monotonicMs">,
  maxKeys: number,
): (key: string, countPerMinute: number) => boolean {
  const buckets = new BoundedMap<string, TokenBucket>(maxKeys);
  return (key, countPerMinute) => {
    const rate = perMinute(countPerMinute);
    const bucket = buckets.get(key) ?? new TokenBucket(rate, clock);
    bucket.rate = rate;
    buckets.set(key, bucket);
    return bucket.take();
  };
}
