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
import { createEarlierRuns, type EarlierRunsParts } from "./earlier-runs.ts";
import type { RememberingResident } from "./report-signer.ts";

export type ReportingResident = Pick<Nara, "name" | "runtime" | "neighbours">;

/** Number of residents that send the reports. One is enough; the second covers a failed request. */
const reportSenderCount = 2;
const maxToldNaras = 100;
const maxToldReports = 1000;
/**
 * Residents report the naras that were here before them after five minutes, and propose their first checkpoints
 * after eight. After nine they have reported start times. The last time is for reports that had to wait.
 */
const reportDelaysMs = [390_000, 570_000, 900_000];

export interface EarlierNarasParts extends EarlierRunsParts {
  readonly clock: Pick<Clock, "after" | "monotonicMs">;
  joined(): readonly (ReportingResident & RememberingResident)[];
}

/** Tells others about the lives of the naras that were on a remote plaza before the residents. */
export function sendReportsOfEarlierNaras(parts: EarlierNarasParts): Cancel {
  const { clock, startedNs, joined } = parts;
  const earlierRuns = createEarlierRuns(parts);
  const send = async (): Promise<void> => {
    const [witness] = joined();
    if (witness === undefined) return;
    const reports = earlierRuns.sign(witness);
    await Promise.all(joined().map(({ remember }) => remember(reports)));
    await sendOldReports(joined(), ({ payload: { type, subject } }, { runtime }) => {
      const { uptimes } = runtime.projections;
      const isUpSinceBefore =
        uptimes.isUp(subject) && (uptimes.lastChangeNs(subject) ?? startedNs) < startedNs;
      return type === "first-seen" || isUpSinceBefore || earlierRuns.hasReported(subject);
    });
  };
  const timers = reportDelaysMs.map((delayMs) => clock.after(delayMs, () => void send()));
  return () => {
    for (const cancel of timers) cancel();
  };
}

/** Sends the wanted reports that residents have signed. Never rejects. */
export async function sendOldReports(
  residents: readonly ReportingResident[],
  isWanted: (report: SyncEventOf<"observation">, sender: ReportingResident) => boolean,
): Promise<void> {
  const residentNames = new Set(residents.map(({ name }) => name));
  for (const resident of residents.slice(0, reportSenderCount)) {
    const { mesh, ledger } = resident.runtime;
    const reports = [...ledger.ofKind("observation")].filter(
      (report) =>
        residentNames.has(report.emitter) &&
        ledger.isTrusted(report.id) &&
        isWanted(report, resident),
    );
    const zine = oldestFirst(reports)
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
