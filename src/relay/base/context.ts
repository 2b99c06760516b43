/** The dependencies that all parts of the relay share, and logging as plain text or JSON lines. */

import { LRUCache } from "lru-cache";
import { createSystemClock } from "../../adapters/clock.ts";
import { createNodeCrypto, createServerCrypto } from "../../adapters/crypto/server-crypto.ts";
import { createSystemRandom } from "../../adapters/random.ts";
import type { Clock, Crypto, Log, LogLevel, LogLine, Random } from "../../nara/base/ports.ts";
import { sleep } from "../../nara/base/retry.ts";
import { TokenBucket } from "../../nara/base/token-bucket.ts";
import { type Boundary, type BoundaryName, createBoundary } from "./boundary.ts";
import { limits } from "./limits.ts";
import { noMetrics, type RelayMetrics } from "./metrics.ts";

export interface RelayContext {
  readonly clock: Clock;
  readonly random: Random;
  readonly crypto: Crypto;
  readonly log: Log;
  readonly warn: Warn;
  readonly metrics: RelayMetrics;
  boundaryAt(name: BoundaryName): Boundary;
}

export function createRelayContext(
  log: Log,
  clock: Clock = createSystemClock(),
  metrics = noMetrics,
): RelayContext {
  // Errors have a rate limit of their own, so that a flood of warnings cannot hide them.
  const logError = createWarn((line) => log({ ...line, level: "error" }), clock.monotonicMs);
  return {
    clock,
    random: createSystemRandom(),
    crypto: createServerCrypto(createNodeCrypto(clock)),
    log,
    warn: createWarn(log, clock.monotonicMs),
    metrics,
    boundaryAt: (name) => createBoundary(name, metrics, logError),
  };
}

export const logFormats = ["text", "json"] as const;
export type LogFormat = (typeof logFormats)[number];

const marks: Readonly<Record<LogLevel, string>> = { debug: " ", info: "·", warn: "!", error: "✗" };

const stackOf = (error: unknown): string | undefined =>
  error instanceof Error ? error.stack : undefined;

/** The frames of a stack follow on indented lines, which cannot be mistaken for log lines. */
function textLine({ level, service, text, error }: LogLine): string {
  const frames = stackOf(error)?.match(/(?<=^ {4})at .*/gm) ?? [];
  const lines = [text, ...frames].map(toSingleLine);
  return `${marks[level]} ${service}: ${lines.join("\n    ")}`;
}

export const jsonLine = (
  { level, service, text, error }: LogLine,
  extraFields: object = {},
): string =>
  escapeControls(
    JSON.stringify({
      time: new Date().toISOString(),
      level,
      service,
      message: text,
      stack: stackOf(error),
      ...extraFields,
    }),
  );

/**
 * Creates a log that passes formatted lines to `write`.
 * @param verbose if false, only warnings and errors are written
 */
export function createLog(format: LogFormat, verbose: boolean, write: (line: string) => void): Log {
  return (line) => {
    if (!verbose && line.level !== "warn" && line.level !== "error") return;
    write(format === "json" ? jsonLine(line) : textLine(line));
  };
}

/**
 * Characters that can forge, hide or reorder output: C0 and C1 controls, DEL, line separators,
 * direction marks and other invisible formatting, and code points without a standard meaning.
 */
const controls = /[\p{C}\p{Zl}\p{Zp}]/gu;

/** Replaces control characters with their JSON escapes, so JSON text keeps its value. */
export const escapeControls = (text: string, pattern: RegExp = controls): string =>
  text.replace(pattern, (character) =>
    character.replace(/./gs, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`),
  );

/**
 * Replaces control characters and runs of white space with one space, to prevent log injection, and
 * truncates the text to 500 characters.
 */
export const toSingleLine = (text: string): string =>
  text.replace(controls, " ").replace(/\s+/g, " ").slice(0, 500);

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

/**
 * Resolves when `condition` is true, or after `maxMs`. It polls every 20 ms, so use it only during
 * shutdown.
 */
export async function waitUntil(
  clock: Clock,
  maxMs: number,
  condition: () => boolean,
): Promise<void> {
  const endMs = clock.monotonicMs() + maxMs;
  while (!condition() && clock.monotonicMs() < endMs) await sleep(clock, 20);
}
