/**
 * When a nara was online and offline, as far as the ledger remembers it. This is for charts. The figures of a
 * life come from the fold, which also knows the periods whose events are forgotten.
 */
import { secondsOf } from "../base/nanoseconds.ts";
import type { SyncEvent } from "../events/sync-event.ts";
import { oldestFirst } from "../events/time-order.ts";
import { reportedPresence } from "./reports.ts";

export interface UptimePeriod {
  readonly isOnline: boolean;
  /** Unix seconds. */
  readonly startS: number;
  /** Undefined if the period has not ended. */
  readonly endS: number | undefined;
}

/** @param events that the observer believes. @returns the oldest period first */
export function uptimePeriods(name: string, events: readonly SyncEvent[]): readonly UptimePeriod[] {
  const starts: Omit<UptimePeriod, "endS">[] = [];
  for (const event of oldestFirst(events.filter(isChange))) {
    const shown = reportedPresence(name, [event]);
    const isOnline = shown?.online === "ONLINE";
    if (shown !== undefined && isOnline !== starts.at(-1)?.isOnline)
      starts.push({ isOnline, startS: secondsOf(event.tsNs) });
  }
  return starts.map((period, at) => ({ ...period, endS: starts[at + 1]?.startS }));
}

const isChange = ({ kind, payload }: SyncEvent): boolean =>
  kind === "observation"
    ? payload.type === "status-change"
    : kind === "hey-there" || kind === "chau";
