/** The periods in which a nara was online and offline, from the events in the ledger. */

import { nsPerS } from "../base/nanoseconds.ts";
import type { SyncEvent } from "../events/sync-event.ts";
import { oldestFirst } from "../events/time-order.ts";
import type { Ledger } from "../ledger/ledger-types.ts";
import { backfillOf } from "../ledger/queries.ts";
import type { Uptimes } from "./uptime.ts";

export interface UptimePeriod {
  /** `historical`: what a checkpoint says about the time before it. */
  readonly type: "online" | "offline" | "historical";
  /** Unix seconds. */
  readonly startS: bigint;
  /** 0 if the period has not ended. */
  readonly endS: bigint;
  readonly durationS: bigint;
}

export interface UptimePeriods {
  /** The oldest first. */
  readonly periods: readonly UptimePeriod[];
  /** Where the first period comes from; "" for a change of the status. */
  readonly baseline: "checkpoint" | "backfill" | "";
}

export interface UptimePeriodsParts {
  readonly ledger: Pick<Ledger, "about" | "targeting">;
  readonly projections: { readonly uptimes: Pick<Uptimes, "checkpointOf"> };
}

/**
 * @param nowS Unix seconds
 * @param counts whether an event is believed
 */
export function uptimePeriods(
  subject: string,
  { ledger, projections }: UptimePeriodsParts,
  nowS: number,
  counts: (event: SyncEvent) => boolean = () => true,
): UptimePeriods {
  const checkpoint = projections.uptimes.checkpointOf(subject)?.payload;
  const backfill = checkpoint === undefined ? backfillOf(ledger, subject) : undefined;
  const sinceS = checkpoint?.as_of_time ?? backfill?.start_time ?? 0n;
  const changes = oldestFirst(
    ledger
      .about(subject)
      .filter(counts)
      .flatMap((event) => changeIn(event, subject))
      .filter(({ atS }) => checkpoint === undefined || atS > sinceS),
  );

  const periods: UptimePeriod[] = [];
  if (checkpoint !== undefined && checkpoint.observation.total_uptime > 0n) {
    periods.push({
      type: "historical",
      startS: checkpoint.observation.start_time,
      endS: checkpoint.as_of_time,
      durationS: checkpoint.observation.total_uptime,
    });
  }
  let [type, startS]: ["online" | "offline", bigint] = ["online", sinceS];
  for (const change of changes) {
    if (startS !== 0n && change.type === type) continue;
    if (startS !== 0n) {
      periods.push({ type, startS, endS: change.atS, durationS: change.atS - startS });
    }
    [type, startS] = [change.type, change.atS];
  }
  if (startS > 0n) periods.push({ type, startS, endS: 0n, durationS: BigInt(nowS) - startS });
  return {
    periods,
    baseline: checkpoint !== undefined ? "checkpoint" : backfill !== undefined ? "backfill" : "",
  };
}

function changeIn(event: SyncEvent, subject: string) {
  const type = stateIn(event, subject);
  return type === undefined ? [] : [{ type, tsNs: event.tsNs, atS: event.tsNs / nsPerS }];
}

function stateIn(event: SyncEvent, subject: string): "online" | "offline" | undefined {
  switch (event.kind) {
    case "hey-there":
      return event.payload.From === subject ? "online" : undefined;
    case "chau":
      return event.payload.From === subject ? "offline" : undefined;
    case "observation": {
      const { subject: about, type, online_state } = event.payload;
      if (about !== subject) return undefined;
      if (type === "restart" || type === "first-seen") return "online";
      if (type !== "status-change") return undefined;
      return online_state === "ONLINE" ? "online" : "offline";
    }
    default:
      return undefined;
  }
}
