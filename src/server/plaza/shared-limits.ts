/**
 * The limits that protect the whole server. They are created once, and the plaza and all villages share
 * them. So nobody gets more by visiting several villages.
 */
import { createSystemClock } from "../../adapters/clock.ts";
import type { Log } from "../../nara/base/ports.ts";
import type { NetworkSource } from "../entry/sources.ts";
import { createLimitedLog } from "../limited-log.ts";
import type { PlazaClientLimits } from "../limits.ts";
import { createSourceBudgets, type SourceBudgets } from "../relay/budgets.ts";
import { createPublishThrottle, type PublishThrottle } from "./publish-throttle.ts";
import { createSlowReaderLimit, type SlowReaderLimit } from "./slow-readers.ts";
import {
  createUnfinishedMessageLimit,
  type UnfinishedMessageLimit,
} from "./unfinished-messages.ts";

export interface SharedLimits {
  readonly packetsOfSources: SourceBudgets;
  readonly bytesOfSources: SourceBudgets;
  readonly throttle: PublishThrottle;
  readonly limitUnfinished: UnfinishedMessageLimit;
  readonly limitSlowReader: SlowReaderLimit;
  /** The source of one more connection of a nara in this process. Nobody else has the same one. */
  sourceOfNextResident(): NetworkSource;
  /** Leaves out warnings when there are too many. */
  readonly log: Log;
}

export function createSharedLimits(limits: PlazaClientLimits, log: Log): SharedLimits {
  const clock = createSystemClock();
  const nowMs = (): number => clock.monotonicMs();
  let residentConnections = 0;
  return {
    packetsOfSources: createSourceBudgets(limits.packetsPerAddress, nowMs),
    bytesOfSources: createSourceBudgets(limits.bytesPerAddress, nowMs),
    throttle: createPublishThrottle(limits.publishing, clock),
    limitUnfinished: createUnfinishedMessageLimit(),
    limitSlowReader: createSlowReaderLimit(limits),
    sourceOfNextResident: () => {
      residentConnections += 1;
      const address = `resident ${residentConnections}`;
      return { address, keys: [address] };
    },
    log: createLimitedLog(log, nowMs),
  };
}
