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
  type WitnessedPeriod,
} from "./evidence.ts";
import type { LifeChange } from "./fold.ts";
import { type MissingReport, nextWholeSecondMs, statusChange } from "./go-accounting.ts";
import { isRefuted, toStatusChange } from "./report-parsing.ts";

/** What this nara, as a witness, has seen of another. */
export interface WitnessRecord {
  readonly periods: readonly WitnessedPeriod[];
  readonly changes: readonly LifeChange[];
  /** Whether each of the nara's starts is a real one. A Go nara's may be a mere reconnect. */
  readonly hasCertainStarts: boolean;
  /** Returns whether the ledger would drop this report in favour of the witness's newer ones. */
  isOutdated(report: MissingReport): boolean;
}

/**
 * Returns one missing report, or undefined if the reports agree with the observer's record. Call this
 * function again once that report is among them.
 *
 * @param reports Oldest first.
 */
export function missingCorrection(
  record: WitnessRecord,
  reports: readonly LifeReport[],
): MissingReport | undefined {
  const changes = reports.filter(({ type }) => type === "status-change" || type === "chau");
  return (
    refuteAbsence(record, changes) ??
    endRun(record, changes) ??
    confirmRunBeforeStart(record, changes, reports)
  );
}

/** Once this many witnesses have reported a run, the others do not report it. */
const enoughWitnesses = 3;

/**
 * Returns a report of a run that too few others have signed. Naras differ in whom they trust, so a
 * report that convinces this witness may not convince the nara that needs it.
 *
 * @param observations Oldest first. Only trusted ones may say that the nara was online.
 * @param me The name of the witness.
 */
export function missingConfirmation(
  record: WitnessRecord,
  observations: readonly SyncEventOf<"observation">[],
  me: string,
): MissingReport | undefined {
  // Build the timeline of a nara that trusts few witnesses. It counts a run as MISSING until enough
  // witnesses, or this one, have reported it.
  const changes: LifeReport[] = [];
  const witnesses = new Set<string>();
  const assumeMissing = (atMs: number, { id, kind, type }: LifeReport): void => {
    if (isAbsence(changes.at(-1))) return;
    witnesses.clear();
    changes.push({ id, kind, type, atMs, online: "MISSING" });
  };
  let isBetweenRuns = true;
  for (const event of observations) {
    const change = toStatusChange(event);
    if (change?.online === "OFFLINE") isBetweenRuns = true;
    if (change?.online === "MISSING" && !isRefuted(change, changes))
      assumeMissing(change.atMs, change);
    if (change?.online !== "ONLINE") continue;
    if (isBetweenRuns) assumeMissing(change.atMs, change);
    isBetweenRuns = false;
    witnesses.add(event.payload.observer);
    const isConfirmed = isAbsence(changes.at(-1)) && witnesses.size >= enoughWitnesses;
    if (isConfirmed || event.emitter === me) changes.push(change);
  }
  return refuteAbsence(record, changes);
}

/** Reports a nara as ONLINE where it was witnessed during a reported absence. */
function refuteAbsence(
  { periods, isOutdated }: WitnessRecord,
  changes: readonly LifeReport[],
): MissingReport | undefined {
  for (const [index, absence] of changes.entries()) {
    if (absence.online === "ONLINE" || isAbsence(changes[index - 1])) continue;
    const endMs = changes.find((later, at) => at > index && !isAbsence(later))?.atMs ?? Infinity;
    // A quick restart fits between two heartbeats, so the observer may have missed it.
    if (absence.online === "OFFLINE" && endMs - absence.atMs <= maxWitnessedGapMs) continue;
    for (const { fromMs, toMs } of periods) {
      const atMs = Math.max(fromMs, nextWholeSecondMs(absence.atMs));
      if (Math.min(toMs, endMs) - atMs <= maxSkewMs) continue;
      const report = statusChange("ONLINE", atMs);
      if (!isOutdated(report)) return report;
    }
  }
  return undefined;
}

/** Reports a timeout that this witness has seen, if the reports still show the nara as ONLINE. */
function endRun(record: WitnessRecord, changes: readonly LifeReport[]): MissingReport | undefined {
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
 * Handles a nara that has started again although nobody reported the end of its previous run. Others
 * would end that run soon after its last report, so report ONLINE near its last witnessed moment.
 */
function confirmRunBeforeStart(
  { periods, hasCertainStarts, isOutdated }: WitnessRecord,
  changes: readonly LifeReport[],
  reports: readonly LifeReport[],
): MissingReport | undefined {
  if (!hasCertainStarts) return undefined;
  const startsMs = [
    ...periods.filter((period) => period.isStart).map(({ fromMs }) => fromMs),
    ...reports.filter(isStart).map(({ atMs }) => atMs),
  ];
  for (const startMs of startsMs) {
    // A report any closer to the start would be merged into it (`append` in evidence.ts).
    const latestMs = startMs - 2 * maxSkewMs;
    const before = periods.findLast(({ fromMs }) => fromMs < latestMs);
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
