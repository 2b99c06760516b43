/** What all parts of the server share, and its log: lines for people, or JSON lines for programs. */

import { LRUCache } from "lru-cache";
import { createSystemClock } from "../../adapters/clock.ts";
import { createNodeCrypto, createServerCrypto } from "../../adapters/crypto/server-crypto.ts";
import { createSystemRandom } from "../../adapters/random.ts";
import type { Clock, Crypto, Log, LogLevel, LogLine, Random } from "../../nara/base/ports.ts";
import { sleep } from "../../nara/base/retry.ts";
import { TokenBucket } from "../../nara/base/token-bucket.ts";
import { limits } from "./limits.ts";
import { createMetrics, type Metrics } from "./metrics.ts";

/** What all parts of the server share. */
export interface ServerContext {
  readonly clock: Clock;
  readonly random: Random;
  readonly crypto: Crypto;
  readonly log: Log;
  readonly warn: Warn;
  readonly metrics: Metrics;
}

export function createContext(log: Log): ServerContext {
  const clock = createSystemClock();
  return {
    clock,
    random: createSystemRandom(),
    crypto: createServerCrypto(createNodeCrypto(clock)),
    log,
    warn: createWarn(log, clock.monotonicMs),
    metrics: createMetrics(),
  };
}

export const logFormats = ["text", "json"] as const;
export type LogFormat = (typeof logFormats)[number];

const marks: Readonly<Record<LogLevel, string>> = { debug: " ", info: "·", warn: "!", error: "✗" };

const textLine = ({ level, service, text }: LogLine): string =>
  `${marks[level]} ${service}: ${oneLine(text)}`;

export const jsonLine = ({ level, service, text }: LogLine, more: object = {}): string =>
  JSON.stringify({ time: new Date().toISOString(), level, service, message: text, ...more });

/** @param verbose without it, only warnings and errors are written */
export function createLog(format: LogFormat, verbose: boolean, write: (line: string) => void): Log {
  return (line) => {
    if (!verbose && line.level !== "warn" && line.level !== "error") return;
    write(format === "json" ? jsonLine(line) : textLine(line));
  };
}

/** Removes line breaks and control characters, so that text from outside cannot fake a log line. */
export const oneLine = (text: string): string => text.replace(/[\p{C}\s]+/gu, " ").slice(0, 500);

/** Writes a warning that others can cause as often as they like. */
export type Warn = (service: string, text: string) => void;

/** The same warning appears once in ten minutes. Too many are left out, and the next one says how many. */
export function createWarn(log: Log, nowMs: () => number): Warn {
  const budget = new TokenBucket(limits.server.warnings, { monotonicMs: nowMs });
  const written = new LRUCache<string, true>({ max: 100, ttl: 600_000 });
  let skipped = 0;
  return (service, text) => {
    if (written.has(text)) return;
    if (!budget.take(1)) {
      skipped += 1;
      return;
    }
    written.set(text, true);
    const more = skipped === 0 ? "" : ` (${skipped} more warnings were left out before)`;
    skipped = 0;
    log({ level: "warn", service, text: `${text}${more}` });
  };
}

/** Resolves when something is true, or after `maxMs`. It asks every 20 ms, so use it only when the server stops. */
export async function waitUntil(clock: Clock, maxMs: number, isTrue: () => boolean): Promise<void> {
  const endMs = clock.monotonicMs() + maxMs;
  while (!isTrue() && clock.monotonicMs() < endMs) await sleep(clock, 20);
}
