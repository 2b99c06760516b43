/**
 * Finds the reports that a witness must send to other naras, because they would otherwise fill their gaps
 * wrongly. After a partition, each side has reported the other as MISSING, and only the other side
 * can refute that.
 *
 * Unlike `missingChange` (go-accounting.ts), these rules cover all retained evidence. They only
 * respond to reports, so they do not bring back a history that the ledgers have forgotten.
 */
import type { SyncEventOf } from "../events/sync-event.ts";
import {
  isStart,
  type LifeReport,
  maxSkewMs,
  maxWitnessedGapMs,
  type Stretch,
} from "./evidence.ts";
import type { LifeChange } from "./fold.ts";
import { type MissingReport, nextWholeSecondMs, statusChange } from "./go-accounting.ts";
import { isRefuted, toStatusChange } from "./life-reports.ts";

/** What the observer has seen itself. */
export interface OwnRecord {
  readonly stretches: readonly Stretch[];
  readonly changes: readonly LifeChange[];
  /** Whether each of the nara's starts ends a run, which is not true of a Go nara's hey_there. */
  readonly hasCertainStarts: boolean;
  /** Returns whether newer reports of the observer have left no room for this one in the ledger. */
  isOutdated(report: MissingReport): boolean;
}

/**
 * Returns one missing report, or undefined if the reports agree with the observer's record. Call this
 * function again once that report is among them.
 *
 * @param reports Oldest first.
 */
export function missingCorrection(
  record: OwnRecord,
  reports: readonly LifeReport[],
): MissingReport | undefined {
  const changes = reports.filter(({ type }) => type === "status-change" || type === "chau");
  return (
    refuteAbsence(record, changes) ??
    endRun(record, changes) ??
    confirmRunBeforeStart(record, changes, reports)
  );
}

/** This many naras must have reported a run before further witnesses keep silent. */
const enoughWitnesses = 3;

/**
 * Returns a report of a run that too few others have signed. Naras differ in whom they trust, so a
 * report that convinces this witness may not convince the nara that needs it.
 *
 * @param observations Oldest first. Only trusted ones may say that the nara was online.
 * @param me The name of the witness.
 */
export function missingConfirmation(
  record: OwnRecord,
  observations: readonly SyncEventOf<"observation">[],
  me: string,
): MissingReport | undefined {
  /** What a nara that trusts few of the witnesses may believe. */
  const changes: LifeReport[] = [];
  const witnesses = new Set<string>();
  const doubt = (atMs: number, { id, kind, type }: LifeReport): void => {
    if (isAbsence(changes.at(-1))) return;
    witnesses.clear();
    changes.push({ id, kind, type, atMs, online: "MISSING" });
  };
  let isBetweenRuns = true;
  for (const event of observations) {
    const change = toStatusChange(event);
    if (change?.online === "OFFLINE") isBetweenRuns = true;
    if (change?.online === "MISSING" && !isRefuted(change, changes)) doubt(change.atMs, change);
    if (change?.online !== "ONLINE") continue;
    if (isBetweenRuns) doubt(change.atMs, change);
    isBetweenRuns = false;
    witnesses.add(event.payload.observer);
    const isConfirmed = isAbsence(changes.at(-1)) && witnesses.size >= enoughWitnesses;
    if (isConfirmed || event.emitter === me) changes.push(change);
  }
  return refuteAbsence(record, changes);
}

/** Reports a nara as ONLINE where it was witnessed during a reported absence. */
function refuteAbsence(
  { stretches, isOutdated }: OwnRecord,
  changes: readonly LifeReport[],
): MissingReport | undefined {
  for (const [index, absence] of changes.entries()) {
    if (absence.online === "ONLINE" || isAbsence(changes[index - 1])) continue;
    const endMs = changes.find((later, at) => at > index && !isAbsence(later))?.atMs ?? Infinity;
    // A quick restart fits between two heartbeats, so the observer may have missed it.
    if (absence.online === "OFFLINE" && endMs - absence.atMs <= maxWitnessedGapMs) continue;
    for (const { fromMs, toMs } of stretches) {
      const atMs = Math.max(fromMs, nextWholeSecondMs(absence.atMs));
      if (Math.min(toMs, endMs) - atMs <= maxSkewMs) continue;
      const report = statusChange("ONLINE", atMs);
      if (!isOutdated(report)) return report;
    }
  }
  return undefined;
}

/** Reports the end of a run that a refutation has reopened. */
function endRun(record: OwnRecord, changes: readonly LifeReport[]): MissingReport | undefined {
  const unreported = record.changes.find(
    ({ online, atMs, isFirstHand }) =>
      isFirstHand &&
      online === "MISSING" &&
      isOnlineAt(changes, atMs) &&
      !record.isOutdated(statusChange(online, atMs)),
  );
  return unreported && statusChange("MISSING", unreported.atMs);
}

/**
 * Reports a nara as ONLINE near its last witnessed moment before a start, if nobody has reported how
 * that run ended. Others would assume that it ended soon after its last report.
 */
function confirmRunBeforeStart(
  { stretches, hasCertainStarts, isOutdated }: OwnRecord,
  changes: readonly LifeReport[],
  reports: readonly LifeReport[],
): MissingReport | undefined {
  if (!hasCertainStarts) return undefined;
  const startsMs = [
    ...stretches.filter((stretch) => stretch.isStart).map(({ fromMs }) => fromMs),
    ...reports.filter(isStart).map(({ atMs }) => atMs),
  ];
  for (const startMs of startsMs) {
    // A later report would be taken for one of the start itself (evidence.ts).
    const latestMs = startMs - 2 * maxSkewMs;
    const before = stretches.findLast(({ fromMs }) => fromMs < latestMs);
    if (before === undefined) continue;
    // Safety margin: a report of the very last moment could land after a chau, and reopen the run.
    const seenMs = Math.min(before.toMs - maxSkewMs, latestMs);
    const isReported = changes.some(
      (change) =>
        change.atMs >= seenMs - maxSkewMs &&
        change.atMs < (isAbsence(change) ? startMs : startMs - maxSkewMs),
    );
    const report = statusChange("ONLINE", seenMs);
    if (!isReported && isOnlineAt(changes, seenMs) && !isOutdated(report)) return report;
  }
  return undefined;
}

const isAbsence = (change: LifeReport | undefined): boolean =>
  change !== undefined && change.online !== "ONLINE";

const isOnlineAt = (changes: readonly LifeReport[], atMs: number): boolean =>
  changes.findLast((change) => change.atMs <= atMs)?.online === "ONLINE";
