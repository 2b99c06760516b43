/** Collects the evidence from which a page draws the timeline of a nara's life. */

import { msOf } from "../../../nara/base/nanoseconds.ts";
import { embedsKey, oldestFirst } from "../../../nara/events/sync-event.ts";
import { heartbeatPeriodMs, type WitnessedPeriod } from "../../../nara/life/evidence.ts";
import { foldInput } from "../../../nara/life/lives.ts";
import type { ReaderDeps } from "../../../nara/runtime/service.ts";
import { activityOf } from "../../activity/event-activity.ts";

const maxChanges = 200;
const maxActivities = 1000;

export type UptimeEvidence = ReturnType<typeof describeUptime>;

/** Returns what this nara believes about the life of any nara, and the newest trusted evidence. */
export function describeUptime(name: string, nara: ReaderDeps<"ledger" | "lives">) {
  const input = nara.lives.inputOf(name);
  const { summary, uptimeMs, uncertainty } = foldInput(input);
  const { nowMs, timeoutMs, offlineIntervals } = input.context;
  const outage = offlineIntervals.find(({ toMs }) => toMs === undefined);
  const events = oldestFirst(nara.lives.trustedEventsAbout(name));
  return {
    nara: name,
    /** The gate withholds the evidence about a stranger. */
    hasTimeline: true,
    nowMs,
    /** The present, or the time at which this nara lost its connection. 0 if it never had one. */
    watchedUntilMs: outage === undefined ? nowMs : (outage.fromMs ?? 0),
    /** The longest silence that still counts as uptime. */
    timeoutMs,
    /** The uptime is counted until `nowMs`. */
    life: { ...summary, uptimeMs },
    /** The part of the uptime that nobody has seen, such as the minutes after a crash. */
    presumedMs: uncertainty.presumedMs,
    /** The nara's hey_theres and chaus, and the observations about it, oldest first. */
    changes: events
      .filter((event) => embedsKey(event) || event.kind === "observation")
      .slice(-maxChanges)
      .map((event) => activityOf(event, nara)),
    /** Moments at which the nara signed another event or was witnessed, oldest first. */
    activeAtMs: events
      .filter(
        (event) => event.emitter === name && !embedsKey(event) && event.kind !== "observation",
      )
      .map(({ tsNs }) => msOf(tsNs))
      .concat(nara.lives.witnessedPeriodsOf(name).flatMap(momentsIn))
      .sort((a, b) => a - b)
      .slice(-maxActivities),
  };
}

/** Returns moments inside a witnessed period, which stand in for its replaced heartbeats. */
function momentsIn({ fromMs, toMs }: WitnessedPeriod): number[] {
  const length = Math.min(maxActivities, Math.ceil((toMs - fromMs) / heartbeatPeriodMs) - 1);
  return Array.from({ length }, (_, index) => toMs - (index + 1) * heartbeatPeriodMs);
}
