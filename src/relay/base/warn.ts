import { LRUCache } from "lru-cache";
import type { Log } from "../../nara/base/ports.ts";
import { TokenBucket } from "../../nara/base/token-bucket.ts";
import { limits } from "./limits.ts";

/** Logs a warning with a rate limit. Use it for warnings that clients can trigger at will. */
export type Warn = (service: string, text: string) => void;

/**
 * Creates a `Warn` that logs the same text at most once in ten minutes, and applies a token bucket
 * to all warnings. The next logged warning reports how many were suppressed.
 */
export function createWarn(log: Log, nowMs: () => number): Warn {
  const budget = new TokenBucket(limits.server.warnings, { monotonicMs: nowMs });
  const written = new LRUCache<string, true>({ max: 100, ttl: 600_000 });
  let suppressed = 0;
  return (service, text) => {
    if (written.has(text)) return;
    if (!budget.take(1)) {
      suppressed += 1;
      return;
    }
    written.set(text, true);
    const suffix = suppressed === 0 ? "" : ` (${suppressed} earlier warnings were suppressed)`;
    suppressed = 0;
    log({ level: "warn", service, text: `${text}${suffix}` });
  };
}
