/**
 * Sends reports of the residents to naras outside of their server, if they are too old for usual zines. Go naras
 * never report that somebody came or left, so their uptimes and votes depend on these reports
 * (docs/explanation/reports.md).
 */

import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { encodeSyncEvent, type SyncEvent, type SyncEventOf } from "../../nara/events/sync-event.ts";
import { oldestFirst } from "../../nara/events/time-order.ts";
import { inParallel } from "../../nara/services/recovery/in-parallel.ts";
import { createEarlierRuns, type EarlierRunsParts } from "./earlier-runs.ts";
import {
  mostTrustedFirst,
  outsidersOf,
  parallelRequests,
  type ReportingResident,
} from "./outsiders.ts";
import type { RememberingResident } from "./report-signer.ts";

/** Number of residents that send the reports. One is enough; the second covers a failed request. */
const reportSenderCount = 2;
const maxReceivers = 100;
const maxSentReports = 1000;
const reportDelaysMs = [
  // After five minutes, the residents have reported the naras that were here before them.
  390_000,
  // After nine minutes, they have reported start times.
  570_000,
  // For reports that had to wait.
  900_000,
];

export interface EarlierNarasParts extends EarlierRunsParts {
  readonly clock: Pick<Clock, "after" | "monotonicMs">;
  joined(): readonly (ReportingResident & RememberingResident)[];
}

/** Tells others the start times of all naras, and the runs of those that were on a remote plaza before the residents. */
export function sendReportsOfEarlierNaras(parts: EarlierNarasParts): Cancel {
  const { clock, startedNs, joined } = parts;
  const earlierRuns = createEarlierRuns(parts);
  const send = async (): Promise<void> => {
    const [witness] = joined();
    if (witness === undefined) return;
    const reports = await earlierRuns.fetchAndSign(witness);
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
    const zine = chooseReports(resident, reports).map((event) => ({
      event,
      text: encodeSyncEvent(event),
    }));
    if (zine.length === 0) continue;
    const receivers = outsidersOf(resident, residents).slice(0, maxReceivers);
    await inParallel(receivers, parallelRequests, (name) => mesh.client.exchangeZine(name, zine));
  }
}

/** The reports about the most trusted subjects, the oldest first. If only some about a subject fit, the newest stay. */
function chooseReports(
  sender: ReportingResident,
  reports: readonly SyncEventOf<"observation">[],
): readonly SyncEvent[] {
  const bySubject = new Map<string, SyncEvent[]>();
  for (const report of oldestFirst(reports).toReversed()) {
    const aboutSubject = bySubject.get(report.payload.subject) ?? [];
    aboutSubject.push(report);
    bySubject.set(report.payload.subject, aboutSubject);
  }
  const subjects = mostTrustedFirst(sender, bySubject.keys());
  const ranked = subjects.flatMap((subject) => bySubject.get(subject) ?? []);
  return oldestFirst(ranked.slice(0, maxSentReports));
}
