/**
 * Computes what this nara would sign about the life of another one: how often it restarted, how
 * long it was online, and when it was first seen (docs/reference/protocol/mesh-runtime-checkpoints.md §5,
 * Vote).
 *
 * The reference believes each event in its ledger, for instance the earliest start time. Here, the
 * figures of the last checkpoint stay, and the median of the observers with standing counts. So a
 * single liar can change the figures only as much as voters tolerate (docs/explanation/standing.md;
 * docs/reference/differences.md, Checkpoints).
 */
import { type CheckpointPayload, voterTolerance } from "../../events/checkpoint.ts";
import type { SyncEventOf } from "../../events/sync-event.ts";
import { latestCheckpointOf, provenOnly } from "../../ledger/queries.ts";
import type { ServiceContext } from "../../runtime/service.ts";

/** Times in Unix seconds, uptime in seconds; zeros if nothing is known. */
export interface Figures {
  readonly restarts: bigint;
  readonly totalUptimeS: bigint;
  readonly startTimeS: bigint;
}

export interface FiguresSource extends Pick<ServiceContext, "ledger" | "projections"> {
  readonly standing: Pick<ServiceContext["standing"], "has">;
}

export const agrees = (one: Figures, other: Figures): boolean =>
  isNear(one.restarts, other.restarts, voterTolerance.restarts) &&
  isNear(one.totalUptimeS, other.totalUptimeS, voterTolerance.totalUptimeS) &&
  isNear(one.startTimeS, other.startTimeS, voterTolerance.startTimeS);

/** Whether nothing is known. */
export const isUnknown = ({ restarts, totalUptimeS, startTimeS }: Figures): boolean =>
  restarts === 0n && totalUptimeS === 0n && startTimeS === 0n;

/** The latest proven checkpoint about a nara. */
export const provenCheckpointOf = (
  ledger: FiguresSource["ledger"],
  name: string,
): SyncEventOf<"checkpoint"> | undefined => latestCheckpointOf(provenOnly(ledger), name);

/** @param nowS Unix seconds. */
export function figuresOf(nara: FiguresSource, name: string, nowS: bigint): Figures {
  const checkpoint = provenCheckpointOf(nara.ledger, name)?.payload;
  const reports = reportsAbout(nara, name);
  const startTimeS =
    checkpoint !== undefined && checkpoint.observation.start_time > 0n
      ? checkpoint.observation.start_time
      : median(reports.flatMap(({ startTimeS: value }) => (value > 0n ? [value] : [])));
  const restarts =
    checkpoint === undefined
      ? median(reports.flatMap(({ restarts: value }) => (value > 0n ? [value] : [])))
      : restartsAfter(checkpoint, reports);
  const observedUptimeS = BigInt(nara.projections.uptimes.uptimeOf(name, Number(nowS)));
  const maxUptimeS =
    checkpoint === undefined
      ? atLeastZero(startTimeS === 0n ? 0n : nowS - startTimeS)
      : checkpoint.observation.total_uptime + atLeastZero(nowS - checkpoint.as_of_time);
  return {
    restarts,
    startTimeS,
    totalUptimeS: lesserOf(observedUptimeS, maxUptimeS),
  };
}

/**
 * The latest statements of one observer. For unsigned events, the peer that vouches for them counts
 * as the observer.
 */
interface ObserverReport {
  startTimeS: bigint;
  restarts: bigint;
  startReportedNs: bigint;
  restartsReportedNs: bigint;
  readonly starts: Set<bigint>;
}

/** Those of observers with standing. */
function reportsAbout(
  { ledger, standing }: FiguresSource,
  name: string,
): readonly ObserverReport[] {
  const reports = new Map<string, ObserverReport>();
  for (const { id, tsNs, payload } of ledger.targeting("observation", name)) {
    for (const observer of ledger.reportersOf(id)) {
      const report = reports.get(observer) ?? emptyReport();
      reports.set(observer, report);
      const { start_time, restart_num, type } = payload;
      if (start_time > 0n && tsNs >= report.startReportedNs) {
        report.startTimeS = start_time;
        report.startReportedNs = tsNs;
      }
      if (type !== "restart") continue;
      if (!payload.is_backfill) report.starts.add(start_time);
      if (tsNs < report.restartsReportedNs) continue;
      report.restarts = restart_num;
      report.restartsReportedNs = tsNs;
    }
  }
  return [...reports].filter(([observer]) => standing.has(observer)).map(([, report]) => report);
}

const emptyReport = (): ObserverReport => ({
  startTimeS: 0n,
  restarts: 0n,
  startReportedNs: 0n,
  restartsReportedNs: 0n,
  starts: new Set(),
});

/**
 * Most reports of a restart contain the time of the birth, so `countRestartsSince` misses them, as the
 * reference does. A higher number counts too, if two observers have reached it. It adds no more than voters
 * of the reference tolerate.
 */
function restartsAfter(checkpoint: CheckpointPayload, reports: readonly ObserverReport[]): bigint {
  const counted =
    checkpoint.observation.restarts + countRestartsSince(reports, checkpoint.as_of_time);
  const secondHighest = sorted(reports.map(({ restarts }) => restarts)).at(-2) ?? 0n;
  return counted + lesserOf(atLeastZero(secondHighest - counted), voterTolerance.restarts);
}

/**
 * Counts the restarts after the last checkpoint. Each later start time is one restart. Start times
 * that only one observer reports are limited to the tolerance, because usually one nara reports a
 * restart and the others do not repeat it (events-and-ledger §5).
 */
function countRestartsSince(reports: readonly ObserverReport[], asOfS: bigint): bigint {
  const reportersByStart = new Map<bigint, number>();
  for (const { starts } of reports) {
    for (const start of starts) {
      if (start > asOfS) reportersByStart.set(start, (reportersByStart.get(start) ?? 0) + 1);
    }
  }
  let sharedCount = 0n;
  for (const count of reportersByStart.values()) if (count > 1) sharedCount += 1n;
  return reports.reduce((sum, { starts }) => {
    const onlyHere = BigInt(
      [...starts].filter((start) => reportersByStart.get(start) === 1).length,
    );
    return sum + lesserOf(onlyHere, voterTolerance.restarts);
  }, sharedCount);
}

/** The median; for an even number, the lower of the two middle values; 0 for an empty list. */
export function median(values: readonly bigint[]): bigint {
  return sorted(values)[(values.length - 1) >> 1] ?? 0n;
}

const sorted = (values: readonly bigint[]): readonly bigint[] =>
  values.toSorted((one, other) => (one < other ? -1 : one > other ? 1 : 0));

export const isNear = (one: bigint, other: bigint, by: bigint): boolean =>
  one - other <= by && other - one <= by;

const lesserOf = (one: bigint, other: bigint): bigint => (one < other ? one : other);

const atLeastZero = (value: bigint): bigint => (value > 0n ? value : 0n);
