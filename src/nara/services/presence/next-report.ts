/**
 * Decides which report this nara signs next about a nara, the subject. Each rule looks for one sort
 * of missing report, and the first that finds one wins.
 */

import { msOf, nsOfS } from "../../base/nanoseconds.ts";
import { newSyncEvent, oldestFirst } from "../../events/sync-event.ts";
import { livenessTtlMs, type WitnessedPeriod, witnessedPeriods } from "../../life/evidence.ts";
import type { FoldedLife, LifeChange } from "../../life/fold.ts";
import {
  type MissingReport,
  missingChange,
  missingRestart,
  missingStart,
  type ReportEvents,
  reportsAbout,
  reportsInLedger,
} from "../../life/go-accounting.ts";
import { settleMs } from "../../life/life-store.ts";
import { foldInput, type LifeInput } from "../../life/lives.ts";
import { intervalAt, type OfflineInterval } from "../../life/own-offline-intervals.ts";
import {
  missingConfirmation,
  missingCorrection,
  type WitnessRecord,
} from "../../life/report-corrections.ts";
import { isRefuted, toStatusChange } from "../../life/report-parsing.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { Liaison } from "./go-liaison.ts";

/** What this nara knows about the subject. */
interface Knowledge {
  readonly nara: ServiceContext;
  readonly liaison: Liaison;
  readonly subject: string;
  readonly isGoNara: boolean;
  /** Whether this nara has no bootstrap peers to rely on. */
  readonly isStandalone: boolean;
  /** Whether this nara has been connected for long enough to have fetched the existing reports. */
  readonly isInformed: boolean;
  /** Whether this nara is still below `maxReportsWithCorrections`. */
  readonly mayCorrect: boolean;
  readonly input: LifeInput;
  readonly folded: FoldedLife;
  /** The folded life, with only the changes that this nara may report. */
  readonly reportable: FoldedLife;
  readonly record: WitnessRecord;
  /** The trusted reports. */
  readonly reports: ReportEvents;
  /** The reports that a Go nara would use, which include the untrusted ones. */
  readonly allReports: ReportEvents;
}

type Rule = (known: Knowledge) => MissingReport | undefined;

/**
 * This nara corrects false reports from untrusted naras by signing further reports. This constant
 * limits its reports per subject (the nara that they are about) since the subject's last
 * checkpoint. Go naras store only 20 reports per observer and subject, so unlimited corrections
 * would evict the genuine reports.
 */
const maxReportsWithCorrections = 8;

/** Returns the next report to sign about `subject`, or undefined if none is missing. */
export function selectNextReport(
  nara: ServiceContext,
  liaison: Liaison,
  subject: string,
  isInformed: boolean,
): MissingReport | undefined {
  const known = { ...gatherKnowledge(nara, subject), liaison, isInformed };
  return (
    changeMissingFromTrusted(known) ??
    changeMissingFromAll(known) ??
    reportUnsentToGo(known) ??
    correctionOfOthers(known) ??
    confirmationOfOthers(known) ??
    unreportedRestart(known) ??
    unreportedStart(known)
  );
}

const changeMissingFromTrusted: Rule = (known) => changeMissingFrom(known.reports, known);

/**
 * An untrusted report may have reached only some naras, and the uptime must be right both with and
 * without it.
 */
const changeMissingFromAll: Rule = (known) =>
  known.mayCorrect ? changeMissingFrom(known.allReports, known) : undefined;

/** Go naras have only their own reports and the liaison's, whatever else the ledger holds. */
const reportUnsentToGo: Rule = (known) => {
  const { liaison, reportable, isInformed } = known;
  if (known.isGoNara || !liaison.reportsOn(known.subject)) return undefined;
  const reports = known.mayCorrect ? known.allReports : known.reports;
  const observations = reports.observations.filter(
    (event) => event.emitter === "" || liaison.maySend(event),
  );
  const sent = { ...reports, observations };
  return (
    changeMissingFrom(sent, known) ?? (isInformed ? missingStart(reportable, sent) : undefined)
  );
};

/** Corrects the reports that contradict what this nara has witnessed, the trusted ones first. */
const correctionOfOthers: Rule = ({
  nara,
  isStandalone,
  mayCorrect,
  input,
  record,
  allReports,
}) => {
  if (!isStandalone) return undefined;
  const { reports: trusted = [] } = input.context;
  const untrusted = allReports.observations
    .filter(({ id }) => mayCorrect && !nara.ledger.isTrusted(id))
    .flatMap((event) => toStatusChange(event) ?? []);
  const unrefuted = untrusted.filter((report) => !isRefuted(report, trusted));
  const all = [...trusted, ...unrefuted].sort((a, b) => a.atMs - b.atMs);
  return missingCorrection(record, trusted) ?? missingCorrection(record, all);
};

/**
 * Adds this witness's signature to a run that too few others have reported. That includes refuting an
 * untrusted MISSING report, because its author believes it, and may trust only some witnesses.
 */
const confirmationOfOthers: Rule = (known) => {
  const { nara, record, reports, allReports } = known;
  if (!known.isStandalone) return undefined;
  const untrustedAbsences = allReports.observations.filter(
    ({ id, payload }) =>
      known.mayCorrect && payload.online_state === "MISSING" && !nara.ledger.isTrusted(id),
  );
  const observations = oldestFirst([...reports.observations, ...untrustedAbsences]);
  return missingConfirmation(record, observations, nara.me.name);
};

const unreportedRestart: Rule = ({ isInformed, folded, reports }) =>
  isInformed ? missingRestart(folded, reports) : undefined;

/** A start whose report the village has forgotten is not reported again. */
const unreportedStart: Rule = ({ nara, subject, isInformed, reportable, reports, input }) =>
  isInformed && !nara.hazyPast.hasForgotten([subject], reportable.summary.startMs)
    ? missingStart(reportable, reports, input.evidence[0]?.atMs)
    : undefined;

/** Returns the oldest status change that `reports` lack, if this nara may sign it. */
function changeMissingFrom(reports: ReportEvents, known: Knowledge): MissingReport | undefined {
  const { subject, isGoNara, isStandalone, reportable, record } = known;
  const { me, trust, offlineTracker } = known.nara;
  // An outage of the server takes the naras of this implementation offline, but not Go naras. And
  // a gap in this nara's own life is a suspension, which nobody else may have seen.
  const reportsOutages =
    (trust.tierOf(me.name) === "bootstrap" && !isGoNara) || subject === me.name;
  const unknownTimes = isGoNara
    ? offlineTracker.intervals().filter(({ toMs }) => toMs !== undefined)
    : [];
  const found = missingChange(reportable, reports, reportsOutages, unknownTimes);
  if (found === undefined || record.isOutdated(found)) return undefined;
  if (!isStandalone || isGoNara) return found;
  // Equal peers fill their gaps with this report, so it must not overrule a real witness.
  return isPresumption(found, record.periods, offlineTracker.intervals()) ? undefined : found;
}

function gatherKnowledge(
  nara: ServiceContext,
  subject: string,
): Omit<Knowledge, "liaison" | "isInformed"> {
  const { me, ledger, lives, trust } = nara;
  const input = lives.inputOf(subject);
  const folded = foldInput(input);
  const isStandalone = trust.policy().reconstructsLives;
  const isGoNara = lives.mayBeGoNara(subject);
  const periods = witnessedPeriods(input.summary, input.evidence);
  const changes = recentChanges(folded.changes, periods, input.context.nowMs).filter(
    // A resident does not report its own absence. It cannot know when it crashed, and its
    // estimate would override the times that others have observed.
    ({ online, isFirstHand }) =>
      subject !== me.name || !isFirstHand || online === "ONLINE" || (isStandalone && !online),
  );
  const reportable = { ...folded, changes };
  const reports = reportsAbout(subject, lives.trustedEventsAbout(subject));
  // Anybody can create an unverified checkpoint with any date. Ignore such a checkpoint if it is
  // dated after the subject was last seen.
  const allReports = reportsInLedger(ledger, subject, reportable.summary.lastSeenMs);
  const checkpointNs = nsOfS(reports.checkpoint?.payload.as_of_time ?? 0n);
  const own = reports.observations.filter(
    ({ emitter, tsNs }) => emitter === me.name && tsNs > checkpointNs,
  );
  const isOutdated = ({ fields, atNs }: MissingReport): boolean =>
    ledger.isOutdated(newSyncEvent("observation", atNs, { ...fields, observer: me.name, subject }));
  return {
    nara,
    subject,
    isGoNara,
    isStandalone,
    mayCorrect: own.length < maxReportsWithCorrections,
    input,
    folded,
    reportable,
    record: { periods, changes: folded.changes, hasCertainStarts: !isGoNara, isOutdated },
    reports,
    allReports,
  };
}

/**
 * Returns the changes that are not settled yet. Older ones are not reported, so that what the
 * ledgers have forgotten stays forgotten. A run that began earlier therefore counts from a recent,
 * witnessed moment. That moment advances in steps of five minutes, so that a nara whose ledger cannot
 * keep the report signs the same event again, instead of a flood of new ones.
 */
function recentChanges(
  changes: readonly LifeChange[],
  periods: readonly WitnessedPeriod[],
  nowMs: number,
): readonly LifeChange[] {
  const sinceMs = nowMs - settleMs;
  const index = changes.findLastIndex(({ atMs }) => atMs < sinceMs);
  const [before, recent] = [changes[index], changes.slice(index + 1)];
  if (before?.online !== "ONLINE") return changes.slice(Math.max(0, index));
  const stepMs = Math.ceil(sinceMs / livenessTtlMs) * livenessTtlMs;
  const atMs = Math.max(stepMs, periods.find(({ toMs }) => toMs >= stepMs)?.fromMs ?? Infinity);
  return atMs < (recent[0]?.atMs ?? Infinity) ? [{ ...before, atMs }, ...recent] : recent;
}

/** Returns whether a report says ONLINE for a moment that the observer has missed while offline. */
function isPresumption(
  { fields, atNs }: MissingReport,
  periods: readonly WitnessedPeriod[],
  offlineIntervals: readonly OfflineInterval[],
): boolean {
  const atMs = msOf(atNs);
  const previous = periods.findLast(({ fromMs }) => fromMs <= atMs);
  const isInGap = previous !== undefined && previous.toMs < atMs;
  return (
    fields.online_state === "ONLINE" && isInGap && intervalAt(offlineIntervals, atMs) !== undefined
  );
}
