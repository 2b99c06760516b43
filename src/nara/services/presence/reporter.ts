/**
 * Signs reports: observation events about a nara's status changes, restarts and start time. Go
 * naras, which run the reference implementation, compute uptime only from such reports, so this
 * module adds the reports that the ledger lacks (life/reports.ts). Reports about a Go nara reach
 * only our own naras, which use them for the periods that they missed (life/go-naras.ts).
 *
 * Reports travel only in zines, so a nara without a mesh address signs none. A nara that relies on
 * bootstrap peers (trusted residents of its server) also signs none, because it would only
 * duplicate their reports.
 */

import { zineSpanNs } from "../../base/limits.ts";
import { msOf, nsOfS } from "../../base/nanoseconds.ts";
import { observation } from "../../events/observation.ts";
import { newSyncEvent, type SyncEvent, targetOf } from "../../events/sync-event.ts";
import { missingConfirmation, missingCorrection } from "../../life/corrections.ts";
import { livenessTtlMs, type Stretch, witnessedStretches } from "../../life/evidence.ts";
import type { LifeChange } from "../../life/fold.ts";
import { isRefuted, toStatusChange } from "../../life/life-reports.ts";
import { foldInput, settleMs } from "../../life/lives.ts";
import { isWithin, type OfflineInterval } from "../../life/offline-tracker.ts";
import {
  type MissingReport,
  missingChange,
  missingRestart,
  missingStart,
  type ReportEvents,
  reportsAbout,
  reportsInLedger,
} from "../../life/reports.ts";
import type { Neighbour } from "../../neighbours/neighbour.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { createLiaison } from "./go-liaison.ts";

/**
 * Limits the work per call of `report`. Each signature takes a millisecond, and one zine can
 * announce hundreds of Sybil identities.
 */
const maxReportsAtOnce = 15;
/**
 * This nara corrects false reports from untrusted naras by signing further reports. This constant
 * limits its reports per subject (the nara that they are about) since the subject's last
 * checkpoint. Go naras store only 20 reports per observer and subject, so unlimited corrections
 * would evict the genuine reports.
 */
const maxReportsWithCorrections = 8;
/**
 * Starts and restarts are reported only after being connected for this long, by which time this
 * nara has fetched the existing reports.
 */
const informedAfterMs = 150_000;

/**
 * Returns the changes that are not settled yet. Older ones are not reported, so that what the
 * ledgers have forgotten stays forgotten. A run that began earlier therefore counts from a recent,
 * witnessed moment. That moment advances in steps of five minutes, so that a nara whose ledger cannot
 * keep the report signs the same event again, instead of a flood of new ones.
 */
function recentChanges(
  changes: readonly LifeChange[],
  stretches: readonly Stretch[],
  nowMs: number,
): readonly LifeChange[] {
  const sinceMs = nowMs - settleMs;
  const index = changes.findLastIndex(({ atMs }) => atMs < sinceMs);
  const [before, recent] = [changes[index], changes.slice(index + 1)];
  if (before?.online !== "ONLINE") return changes.slice(Math.max(0, index));
  const stepMs = Math.ceil(sinceMs / livenessTtlMs) * livenessTtlMs;
  const atMs = Math.max(stepMs, stretches.find(({ toMs }) => toMs >= stepMs)?.fromMs ?? Infinity);
  return atMs < (recent[0]?.atMs ?? Infinity) ? [{ ...before, atMs }, ...recent] : recent;
}

/** Returns whether a report says ONLINE for a moment that the observer has missed while offline. */
function isPresumption(
  { fields, atNs }: MissingReport,
  stretches: readonly Stretch[],
  offlineIntervals: readonly OfflineInterval[],
): boolean {
  const atMs = msOf(atNs);
  const previous = stretches.findLast(({ fromMs }) => fromMs <= atMs);
  const isInGap = previous !== undefined && previous.toMs < atMs;
  return (
    fields.online_state === "ONLINE" &&
    isInGap &&
    offlineIntervals.some((interval) => isWithin(interval, atMs))
  );
}

/** A nara that stays online is checked this often, in case a report says that it is absent. */
const recheckS = 60;

export function createReporter(nara: ServiceContext) {
  const { me, clock, keyring, ledger, lives, offlineTracker, mesh, trust } = nara;
  /** The naras that need to be checked for missing reports. */
  const unchecked = new Set<string>();
  let recentReports: readonly { readonly event: SyncEvent; readonly atNs: bigint }[] = [];
  let wasInformed = false;

  const isBootstrapPeer = (): boolean => trust.tierOf(me.name) === "bootstrap";
  const enqueue = (name: string): void => {
    if (lives.has(name)) unchecked.add(name);
  };
  ledger.onAdd(({ event }) => {
    if (event.kind !== "social" && event.kind !== "ping") enqueue(targetOf(event));
  });

  const addRecent = (event: SyncEvent): void => {
    if (recentReports.every((recent) => recent.event.id !== event.id))
      recentReports = [...recentReports, { event, atNs: clock.nowNs() }];
  };

  const liaison = createLiaison(nara, { onTakeover: enqueue, resend: addRecent });

  /**
   * Signs at most one missing report about a nara, and returns whether one was missing. Adding the
   * report to the ledger queues the nara for another check.
   */
  const reportAbout = (subject: string, isInformed: boolean): boolean => {
    const input = lives.inputOf(subject);
    const folded = foldInput(input);
    const isStandalone = trust.policy().reconstructsLives;
    const isGoNara = lives.mayBeGoNara(subject);
    const stretches = witnessedStretches(input.summary, input.evidence);
    const changes = recentChanges(folded.changes, stretches, input.context.nowMs).filter(
      // A resident does not report its own absence. It cannot know when it crashed, and its
      // estimate would override the times that others have observed.
      ({ online, isFirstHand }) =>
        subject !== me.name || !isFirstHand || online === "ONLINE" || (isStandalone && !online),
    );
    const life = { ...folded, changes };
    const reports = reportsAbout(subject, lives.trustedEventsAbout(subject));
    // An outage of the server takes the naras of this implementation offline, but not Go naras. And
    // a gap in this nara's own life is a suspension, which nobody else may have seen.
    const reportsOutages = (isBootstrapPeer() && !isGoNara) || subject === me.name;
    const unknownTimes = isGoNara
      ? offlineTracker.intervals().filter(({ toMs }) => toMs !== undefined)
      : [];
    // Anybody can create an unverified checkpoint with any date. Ignore such a checkpoint if it is
    // dated after the subject was last seen.
    const goReports = reportsInLedger(ledger, subject, life.summary.lastSeenMs);
    const checkpointNs = nsOfS(reports.checkpoint?.payload.as_of_time ?? 0n);
    const own = reports.observations.filter(
      ({ emitter, tsNs }) => emitter === me.name && tsNs > checkpointNs,
    );
    const mayCorrect = own.length < maxReportsWithCorrections;
    const isOutdated = ({ fields, atNs }: MissingReport): boolean =>
      ledger.isOutdated(
        newSyncEvent("observation", atNs, { ...fields, observer: me.name, subject }),
      );
    const correction = (): MissingReport | undefined => {
      const record = {
        stretches,
        changes: folded.changes,
        hasCertainStarts: !isGoNara,
        isOutdated,
      };
      const { reports: trusted = [] } = input.context;
      const untrusted = goReports.observations
        .filter(({ id }) => mayCorrect && !ledger.isTrusted(id))
        .flatMap((event) => toStatusChange(event) ?? []);
      const unrefuted = untrusted.filter((report) => !isRefuted(report, trusted));
      const all = [...trusted, ...unrefuted].sort((a, b) => a.atMs - b.atMs);
      return (
        missingCorrection(record, trusted) ??
        missingCorrection(record, all) ??
        missingConfirmation(record, reports.observations, me.name)
      );
    };
    const change = (known: ReportEvents): MissingReport | undefined => {
      const found = missingChange(life, known, reportsOutages, unknownTimes);
      if (found === undefined || isOutdated(found)) return undefined;
      if (!isStandalone || isGoNara) return found;
      // Equal peers fill their gaps with this report, so it must not overrule a real witness.
      return isPresumption(found, stretches, offlineTracker.intervals()) ? undefined : found;
    };
    /** Go naras have only their own reports and the liaison's, whatever else the ledger holds. */
    const asLiaison = (): MissingReport | undefined => {
      if (isGoNara || !liaison.reportsOn(subject)) return undefined;
      const known = mayCorrect ? goReports : reports;
      const observations = known.observations.filter(
        (event) => event.emitter === "" || liaison.maySend(event),
      );
      const sent = { ...known, observations };
      return change(sent) ?? (isInformed ? missingStart(life, sent) : undefined);
    };
    // Compare with the trusted reports first, and then with all reports. An untrusted report may
    // have reached only some naras, and the uptime must be right both with and without it.
    const missing =
      change(reports) ??
      (mayCorrect ? change(goReports) : undefined) ??
      asLiaison() ??
      (isStandalone ? correction() : undefined) ??
      (isInformed
        ? (missingRestart(folded, reports) ?? missingStart(life, reports, input.evidence[0]?.atMs))
        : undefined);
    if (missing === undefined) return false;
    const { fields, atNs } = missing;
    const sent = nara.emit(observation, { ...fields, observer: me.name, subject }, { atNs });
    // A full ledger does not store the report, so it may be signed again.
    if (sent.ok) addRecent(sent.value);
    return true;
  };

  return {
    /** Queues a nara for a check if its life has changed. Most changes are mere heartbeats. */
    noteChange(
      name: string,
      before: Neighbour["life"] | undefined,
      after: Neighbour["life"],
    ): void {
      const keyOf = (life: Neighbour["life"] | undefined): string =>
        `${life?.online} ${life?.restarts} ${life?.startTimeS} ${Math.floor((life?.lastSeenS ?? 0) / recheckS)}`;
      if (keyOf(before) !== keyOf(after)) enqueue(name);
    },
    /**
     * Returns the reports signed or resent in the last five minutes, whatever their timestamps.
     */
    recent: (): readonly SyncEvent[] => recentReports.map(({ event }) => event),
    mayReportToGo: liaison.maySend,
    /**
     * Signs the missing reports about the queued naras, most trusted first. Call this every few
     * seconds.
     */
    report(): void {
      recentReports = recentReports.filter(({ atNs }) => atNs > clock.nowNs() - zineSpanNs);
      const isReporting = mesh.address() !== undefined && trust.policy().signsReports;
      const isInformed = isReporting && offlineTracker.connectedForMs() >= informedAfterMs;
      if (isInformed && !wasInformed) lives.names().forEach(enqueue);
      wasInformed = isInformed;
      liaison.update();
      if (!isReporting) unchecked.clear();
      let left = maxReportsAtOnce;
      for (const name of [...unchecked].sort(trust.mostTrustedFirst)) {
        if (left === 0 && lives.has(name)) continue;
        unchecked.delete(name);
        // Skip names that are known only from newspapers, whose signature does not cover the name.
        // Such a name can still be assigned to another key, which would inherit the reports.
        if (lives.has(name) && keyring.isProven(name) && reportAbout(name, isInformed)) left -= 1;
      }
    },
  };
}
