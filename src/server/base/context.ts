import type { Clock, Crypto, Log, Random } from "../../nara/base/ports.ts";
import type { Warn } from "./log.ts";
import type { Metrics } from "./metrics.ts";

/** What all parts of the server share. */
export interface ServerContext {
  readonly clock: Clock;
  readonly random: Random;
  readonly crypto: Crypto;
  readonly log: Log;
  readonly warn: Warn;
  readonly metrics: Metrics;
}
