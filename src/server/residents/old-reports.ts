/**
 * Sends reports of the residents to naras outside of their server, if they are too old for usual zines. Go naras
 * never report that somebody came or left, so their uptimes and votes depend on these reports
 * (docs/decisions/reports.md).
 */

import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { encodeSyncEvent, type SyncEventOf } from "../../nara/events/sync-event.ts";
import { oldestFirst } from "../../nara/events/time-order.ts";
import type { Nara } from "../../nara/nara.ts";
import { reachableNeighbours } from "../../nara/neighbours/reachable.ts";

export type ReportingResident = Pick<Nara, "name" | "runtime" | "neighbours">;

/** Number of residents that send the reports. One is enough; the second covers a failed request. */
const reportSenderCount = 2;
const maxToldNaras = 100;
const maxToldReports = 1000;
/**
 * Residents report the naras that were here before them after five minutes, and propose their first checkpoints
 * after eight. The second time is for reports that had to wait for their limit, or for a sign of life.
 */
const earlierNarasSentAfterMs = [390_000, 900_000];

/** Tells others since when the naras have been online that were on a remote plaza before the residents. */
export function sendReportsOfEarlierNaras(
  clock: Pick<Clock, "after" | "nowNs">,
  residents: () => readonly ReportingResident[],
): Cancel {
  const startedNs = clock.nowNs();
  // An earlier ONLINE is left out. Without the departure after it, others would count an absence as uptime.
  const send = () =>
    sendOldReports(residents(), ({ tsNs, payload: { subject } }, { runtime }) => {
      const { uptimes } = runtime.projections;
      return tsNs < startedNs && uptimes.isUp(subject) && tsNs === uptimes.lastChangeNs(subject);
    });
  const timers = earlierNarasSentAfterMs.map((delayMs) => clock.after(delayMs, () => void send()));
  return () => {
    for (const cancel of timers) cancel();
  };
}

/** Sends the wanted status changes that residents have signed. Never rejects. */
export async function sendOldReports(
  residents: readonly ReportingResident[],
  isWanted: (report: SyncEventOf<"observation">, sender: ReportingResident) => boolean,
): Promise<void> {
  const residentNames = new Set(residents.map(({ name }) => name));
  for (const resident of residents.slice(0, reportSenderCount)) {
    const { mesh, ledger } = resident.runtime;
    const changes = [...ledger.ofKind("observation")].filter(
      (report) =>
        report.payload.type === "status-change" &&
        residentNames.has(report.emitter) &&
        ledger.isTrusted(report.id) &&
        isWanted(report, resident),
    );
    const zine = oldestFirst(changes)
      .slice(-maxToldReports)
      .map((event) => ({ event, text: encodeSyncEvent(event) }));
    if (zine.length === 0) continue;
    for (const name of outsidersOf(resident, residents).slice(0, maxToldNaras)) {
      await mesh.client.exchangeZine(name, zine);
    }
  }
}

/** The naras outside of the server that a resident can call. The most recently seen come first. */
export function outsidersOf(
  resident: ReportingResident,
  residents: readonly ReportingResident[],
): readonly string[] {
  const residentNames = new Set(residents.map(({ name }) => name));
  return reachableNeighbours(resident.runtime, resident)
    .filter(({ name }) => !residentNames.has(name))
    .sort((one, other) => other.life.lastSeenS - one.life.lastSeenS)
    .map(({ name }) => name);
}
