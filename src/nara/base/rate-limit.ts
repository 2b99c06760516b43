/**
 * Limits how often something happens, with one token bucket for each key. When there are too many
 * buckets, the least recently used one is deleted.
 *
 * A call is allowed if at least one token is left. It may cost more tokens than are left. Then the
 * next call has to wait longer. The returned function tells whether the call is allowed.
 */
import { setNewest } from "./bounded-map.ts";
import type { Clock } from "./ports.ts";

export function createRateLimit(
  clock: Pick<Clock, "monotonicMs">,
  maxKeys: number,
): (key: string, perMinute: number, cost?: number) => boolean {
  const buckets = new Map<string, { tokens: number; atMs: number }>();
  return (key, perMinute, cost = 1) => {
    const nowMs = clock.monotonicMs();
    const bucket = buckets.get(key) ?? { tokens: perMinute, atMs: nowMs };
    setNewest(buckets, key, bucket, maxKeys);
    const refilled = ((nowMs - bucket.atMs) / 60_000) * perMinute;
    bucket.tokens = Math.min(perMinute, bucket.tokens + refilled);
    bucket.atMs = nowMs;
    if (bucket.tokens < 1) return false;
    bucket.tokens -= cost;
    return true;
  };
}
