/** The dependencies that all parts of the server share: those of the relay, with real metrics. */

import type { Clock, Log } from "../../nara/base/ports.ts";
import { createRelayContext, type RelayContext } from "../../relay/base/context.ts";
import { createMetrics, type Metrics } from "./metrics.ts";

export interface ServerContext extends RelayContext {
  readonly metrics: Metrics;
}

export function createContext(log: Log, clock?: Clock): ServerContext {
  const metrics = createMetrics();
  return { ...createRelayContext(log, clock, metrics), metrics };
}
