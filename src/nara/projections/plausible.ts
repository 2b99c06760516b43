/** Ignores impossible times and counts in observations. */

import { maxFutureNs, maxRestarts } from "../base/limits.ts";
import { nsOfS } from "../base/nanoseconds.ts";
import type { ObservationPayload } from "../events/observation.ts";

/**
 * Returns `timeS` (Unix seconds), or 0 if it is not positive or later than the event that contains
 * it.
 */
export const plausibleTimeS = (timeS: bigint, eventNs: bigint): number =>
  timeS > 0n && nsOfS(timeS) <= eventNs + maxFutureNs ? Number(timeS) : 0;

/** The number of restarts in an observation, or 0 if it is impossible. */
export const plausibleRestarts = ({ restart_num: count }: ObservationPayload): number =>
  count > 0n && count <= maxRestarts ? Number(count) : 0;
