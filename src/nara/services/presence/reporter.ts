/**
 * Signs the reports that the ledger lacks (life/reports.ts). Only zines carry them. So a nara without a
 * mesh address makes none, and neither does a page with guides, because they report the same.
 */
import { nsOfS } from "../../base/nanoseconds.ts";
import { observation } from "../../events/observation.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import { foldInput } from "../../life/lives.ts";
import {
  missingChange,
  missingRestart,
  missingStart,
  reportsAbout,
  reportsInLedger,
} from "../../life/reports.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { zineSpanNs } from "../../sync/zine.ts";

/** Signing takes a millisecond, and one zine can say that hundreds of invented naras have come or left. */
const maxReportsAtOnce = 15;
/**
 * Go naras store 20 reports per observer and subject, and need all since the last checkpoint. So untrusted events are
 * corrected only up to this number of reports, or a Sybil identity could make the observer evict its true ones.
 */
const maxReportsWithCorrections = 8;
/** By then, a nara has fetched what others know about starts and restarts. */
const informedAfterMs = 150_000;

export function createReporter(nara: ServiceContext) {
  const { me, clock, keyring, ledger, lives, listening, mesh, trust } = nara;
  /** The naras about which a report may be missing. */
  const unchecked = new Set<string>();
  let signed: readonly { readonly event: SyncEvent; readonly atNs: bigint }[] = [];
  let wasInformed = false;

  const isGuide = (): boolean => trust.tierOf(me.name) === "guide";
  const note = (name: string): void => {
    if (lives.has(name)) unchecked.add(name);
  };
  ledger.onAdd(({ event: { kind, payload } }) => {
    if (kind === "observation" || kind === "checkpoint") note(payload.subject);
  });

  /** Its report comes back through the ledger, so the nara is checked again. @returns whether one was missing */
  const reportAbout = (subject: string, isInformed: boolean): boolean => {
    const folded = foldInput(lives.inputOf(subject));
    // No nara sees its own absence. Its guess would replace the times that others have seen.
    const changes = folded.changes.filter(
      ({ online }) => subject !== me.name || online === "ONLINE",
    );
    const life = { ...folded, changes };
    const reports = reportsAbout(subject, lives.believedEventsAbout(subject));
    const knowsOwnGaps = isGuide() && !lives.isGoNara(subject);
    const unknownTimes = lives.isGoNara(subject)
      ? listening.gaps().filter(({ toMs }) => toMs < Infinity)
      : [];
    // Anybody can date an unproven checkpoint, so the report that follows it waits for later liveness evidence.
    const goReports = reportsInLedger(ledger, subject, life.summary.lastSeenMs);
    const checkpointNs = nsOfS(reports.checkpoint?.payload.as_of_time ?? 0n);
    const own = reports.observations.filter(
      ({ emitter, tsNs }) => emitter === me.name && tsNs > checkpointNs,
    );
    const mayCorrect = own.length < maxReportsWithCorrections;
    // Go naras may not have received an untrusted report. Those that have believe it, so both views must be right.
    const missing =
      missingChange(life, reports, knowsOwnGaps, unknownTimes) ??
      (mayCorrect ? missingChange(life, goReports, knowsOwnGaps, unknownTimes) : undefined) ??
      (isInformed ? (missingRestart(life, reports) ?? missingStart(life, reports)) : undefined);
    if (missing === undefined) return false;
    const { fields, atNs } = missing;
    const sent = nara.emit(observation, { ...fields, observer: me.name, subject }, { atNs });
    if (sent.ok) signed = [...signed, { event: sent.value, atNs: clock.nowNs() }];
    return true;
  };

  return {
    /** The life of this nara has changed. */
    note,
    /** The reports that were signed in the last five minutes. Their own times may be much earlier. */
    recent: (): readonly SyncEvent[] => signed.map(({ event }) => event),
    /** To be called every few seconds. */
    report(): void {
      signed = signed.filter(({ atNs }) => atNs > clock.nowNs() - zineSpanNs);
      const isReporting = mesh.address() !== "" && trust.policy().signsReports;
      const isInformed = isReporting && listening.listenedForMs() >= informedAfterMs;
      if (isInformed && !wasInformed) lives.names().forEach(note);
      wasInformed = isInformed;
      if (!isReporting) unchecked.clear();
      let left = maxReportsAtOnce;
      for (const name of [...unchecked].sort(trust.mostTrustedFirst)) {
        if (left === 0 && lives.has(name)) continue;
        unchecked.delete(name);
        // A name that only newspapers have shown may get another owner, who would inherit the reports.
        if (lives.has(name) && keyring.isProven(name) && reportAbout(name, isInformed)) left -= 1;
      }
    },
  };
}
