import { createSystemClock } from "../../adapters/clock.ts";
import { createNodeCrypto, createServerCrypto } from "../../adapters/crypto/server-crypto.ts";
import { createSystemRandom } from "../../adapters/random.ts";
import type { Clock, Crypto, Log, Random } from "../../nara/base/ports.ts";
import { createWarn, type Warn } from "./log.ts";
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
