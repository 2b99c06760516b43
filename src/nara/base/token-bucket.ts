/** Rate limits that allow bursts: a bucket refills steadily, and every use takes tokens out of it. */
import { BoundedMap } from "./bounded-map.ts";
import type { Clock } from "./ports.ts";

/** How fast a token bucket refills, and how much it holds. */
export interface Rate {
  readonly perSecond: number;
  readonly burst: number;
}

/** `count` in each minute, which may all be used at once. */
export const perMinute = (count: number): Rate => ({ perSecond: count / 60, burst: count });

/** Starts full. It is a class because a nara may have thousands, which then share their methods. */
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

  /** The tokens in the bucket now. Negative while it is in debt. */
  available(): number {
    const { perSecond, burst } = this.rate;
    const nowMs = this.#clock.monotonicMs();
    const refill = ((nowMs - this.#refilledAtMs) / 1000) * perSecond;
    this.#tokens = Math.min(burst, this.#tokens + refill);
    this.#refilledAtMs = nowMs;
    return this.#tokens;
  }

  /** Takes `amount` if the bucket contains that much, and returns whether it did. */
  take(amount = 1): boolean {
    if (amount > this.available()) return false;
    this.#tokens -= amount;
    return true;
  }

  /** Takes `amount` even if that leaves a debt, for a cost that is only known afterwards. */
  charge(amount: number): void {
    this.#tokens = this.available() - amount;
  }
}

/**
 * One bucket for each key. Beyond `maxKeys`, the least recently used one is evicted.
 *
 * @returns a function that takes a token of a key, and tells whether there was one.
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
