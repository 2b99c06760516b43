/** The dependencies that all parts of the relay share. */

import { createSystemClock } from "../../adapters/clock.ts";
import { createNodeCrypto, createServerCrypto } from "../../adapters/crypto/server-crypto.ts";
import { createSystemRandom } from "../../adapters/random.ts";
import type { Clock, Crypto, Log, Random } from "../../nara/base/ports.ts";
import { sleep } from "../../nara/base/retry.ts";
import { type Boundary, type BoundaryName, createBoundary } from "./boundary.ts";
import { noMetrics, type RelayMetrics } from "./metrics.ts";
import { createWarn, type Warn } from "./warn.ts";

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
