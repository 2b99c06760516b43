/**
 * Finds the reports that a witness owes to other naras because they would otherwise fill their gaps
 * wrongly. After a partition, each side has reported the other as MISSING, and only the other side
 * can refute that.
 *
 * Unlike `missingChange` (reports.ts), these rules cover all retained evidence. They only respond to
 * reports, so they do not bring back a history that the ledgers have forgotten.
 */
import { type LifeReport, maxWitnessedGapMs, type Stretch } from "./evidence.ts";
import type { LifeChange } from "./fold.ts";
import { type MissingReport, nextWholeSecondMs, statusChange } from "./reports.ts";

/** What the observer has seen itself. */
export interface Testimony {
  readonly stretches: readonly Stretch[];
  readonly changes: readonly LifeChange[];
  /** Whether each of the nara's starts ends a run, which is not true of a Go nara's hey_there. */
  readonly hasCertainStarts: boolean;
}

/** Mesh requests fail if two clocks differ by more, so a smaller difference is no disagreement. */
const usualSkewMs = 30_000;

/**
 * Returns one missing report, or undefined if the reports agree with the testimony. Call this
 * function again once that report is among them.
 *
 * @param reports Oldest first.
 */
export function missingCorrection(
  testimony: Testimony,
  reports: readonly LifeReport[],
): MissingReport | undefined {
  const changes = reports.filter(({ type }) => type === "status-change" || type === "chau");
  return (
    refuteAbsence(testimony, changes) ??
    endRun(testimony, changes) ??
    confirmRunBeforeStart(testimony, changes, reports)
  );
}

/** Reports a nara as ONLINE where it was witnessed during a reported absence. */
function refuteAbsence(
  { stretches }: Testimony,
  changes: readonly LifeReport[],
): MissingReport | undefined {
  for (const [index, absence] of changes.entries()) {
    if (absence.online === "ONLINE" || isAbsence(changes[index - 1])) continue;
    const endMs = changes.find((later, at) => at > index && !isAbsence(later))?.atMs ?? Infinity;
    // A quick restart fits between two heartbeats, so the observer may have missed it.
    if (absence.online === "OFFLINE" && endMs - absence.atMs <= maxWitnessedGapMs) continue;
    for (const { fromMs, toMs } of stretches) {
      const atMs = Math.max(fromMs, nextWholeSecondMs(absence.atMs));
      if (Math.min(toMs, endMs) - atMs > usualSkewMs) return statusChange("ONLINE", atMs);
    }
  }
  return undefined;
}

/** Reports the end of a run that a refutation has reopened. */
function endRun(testimony: Testimony, changes: readonly LifeReport[]): MissingReport | undefined {
  const unreported = testimony.changes.find(
    ({ online, atMs, isFirstHand }) =>
      isFirstHand && online === "MISSING" && isOnlineAt(changes, atMs),
  );
  return unreported && statusChange("MISSING", unreported.atMs);
}

/**
 * Reports a nara as ONLINE at its last witnessed moment before a start, if nobody has reported how
 * that run ended. Others would assume that it ended soon after its last report.
 */
function confirmRunBeforeStart(
  { stretches, hasCertainStarts }: Testimony,
  changes: readonly LifeReport[],
  reports: readonly LifeReport[],
): MissingReport | undefined {
  if (!hasCertainStarts) return undefined;
  const startsMs = [
    ...stretches.filter(({ isStart }) => isStart).map(({ fromMs }) => fromMs),
    ...reports
      .filter(({ type }) => type === "hey-there" || type === "restart")
      .map(({ atMs }) => atMs),
  ];
  for (const startMs of startsMs) {
    const before = stretches.findLast(({ fromMs }) => fromMs < startMs - usualSkewMs);
    if (before === undefined) continue;
    const seenMs = Math.min(before.toMs, startMs - usualSkewMs);
    const isReported = changes.some(({ atMs }) => atMs >= seenMs - usualSkewMs && atMs < startMs);
    if (!isReported && isOnlineAt(changes, seenMs)) return statusChange("ONLINE", seenMs);
  }
  return undefined;
}

const isAbsence = (change: LifeReport | undefined): boolean =>
  change !== undefined && change.online !== "ONLINE";

const isOnlineAt = (changes: readonly LifeReport[], atMs: number): boolean =>
  changes.findLast((change) => change.atMs <= atMs)?.online === "ONLINE";
