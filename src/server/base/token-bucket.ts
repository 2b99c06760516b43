/** A rate limit that allows bursts: the bucket fills steadily, and every use takes something out. */

/** How fast a token bucket fills, and how much it holds. */
export interface Rate {
  readonly perSecond: number;
  readonly burst: number;
}

export interface TokenBucket {
  /** Takes `amount` if the bucket contains enough. */
  take(amount: number): boolean;
}

/** @param nowMs a monotonic clock */
export function createTokenBucket({ perSecond, burst }: Rate, nowMs: () => number): TokenBucket {
  let filled = burst;
  let filledAtMs = nowMs();
  return {
    take(amount) {
      const now = nowMs();
      filled = Math.min(burst, filled + ((now - filledAtMs) / 1000) * perSecond);
      filledAtMs = now;
      if (amount > filled) return false;
      filled -= amount;
      return true;
    },
  };
}
