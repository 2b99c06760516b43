/** Converts recorded observations and statuses to this port's types. */

import { decodeGo } from "../../src/nara/codec/go-types.ts";
import type { LifeSummary } from "../../src/nara/life/evidence.ts";
import { type LifeRecord, lifeRecordType } from "../../src/nara/neighbours/life-record.ts";
import { decodeStatus, type NaraStatus } from "../../src/nara/neighbours/status.ts";

/** An observation as it appears in the recordings. */
export type ObservationWire = Readonly<Record<string, number | string>>;

export function observed(wire: ObservationWire): LifeRecord {
  const decoded = decodeGo(lifeRecordType, JSON.stringify(wire));
  if (!decoded.ok) throw new Error(decoded.error);
  return decoded.value;
}

export const summaryOf = (life: LifeRecord): LifeSummary => ({
  online: life.online,
  startMs: life.startTimeS * 1000,
  restarts: life.restarts,
  lastRestartMs: life.lastRestartS * 1000,
  uptimeMs: life.totalUptimeS * 1000,
  claimedMs: 0,
  lastSeenMs: life.lastSeenS * 1000,
});

export function statusIn(wire: string): NaraStatus {
  const decoded = decodeStatus(wire);
  if (!decoded.ok) throw new Error(decoded.error);
  return decoded.value;
}
