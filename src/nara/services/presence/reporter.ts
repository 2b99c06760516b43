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

export function createReporter(nara: ServiceContext) {
  const { me, clock, keyring, ledger, lives, offlineTracker, mesh, trust } = nara;
  /** The naras that need to be checked for missing reports. */
  const unchecked = new Set<string>();
  let signed: readonly { readonly event: SyncEvent; readonly atNs: bigint }[] = [];
  let wasInformed = false;

  const isBootstrapPeer = (): boolean => trust.tierOf(me.name) === "bootstrap";
  const enqueue = (name: string): void => {
    if (lives.has(name)) unchecked.add(name);
  };
  ledger.onAdd(({ event: { kind, payload } }) => {
    if (kind === "observation" || kind === "checkpoint") enqueue(payload.subject);
  });

  /**
   * Signs at most one missing report about a nara, and returns whether one was missing. Adding the
   * report to the ledger queues the nara for another check.
   */
  const reportAbout = (subject: string, isInformed: boolean): boolean => {
    const folded = foldInput(lives.inputOf(subject));
    // A nara cannot observe its own absence, so it must not report one. Its estimate would override
    // the times that others have observed.
    const changes = folded.changes.filter(
      ({ online }) => subject !== me.name || online === "ONLINE",
    );
    const life = { ...folded, changes };
    const reports = reportsAbout(subject, lives.trustedEventsAbout(subject));
    // An outage of the server takes the naras of this implementation offline, but not Go naras.
    const reportsOutages = isBootstrapPeer() && !lives.mayBeGoNara(subject);
    const unknownTimes = lives.mayBeGoNara(subject)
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
    // Compare with the trusted reports first, and then with all reports. An untrusted report may
    // have reached only some Go naras, and the uptime must be right both with and without it.
    const missing =
      missingChange(life, reports, reportsOutages, unknownTimes) ??
      (mayCorrect ? missingChange(life, goReports, reportsOutages, unknownTimes) : undefined) ??
      (isInformed ? (missingRestart(life, reports) ?? missingStart(life, reports)) : undefined);
    if (missing === undefined) return false;
    const { fields, atNs } = missing;
    const sent = nara.emit(observation, { ...fields, observer: me.name, subject }, { atNs });
    if (sent.ok) signed = [...signed, { event: sent.value, atNs: clock.nowNs() }];
    return true;
  };

  return {
    /** Queues a nara for a check, because its state has changed. */
    enqueue,
    /**
     * Returns the reports signed in the last five minutes. Their timestamps may be much earlier.
     */
    recent: (): readonly SyncEvent[] => signed.map(({ event }) => event),
    /**
     * Signs the missing reports about the queued naras, most trusted first. Call this every few
     * seconds.
     */
    report(): void {
      signed = signed.filter(({ atNs }) => atNs > clock.nowNs() - zineSpanNs);
      const isReporting = mesh.address() !== undefined && trust.policy().signsReports;
      const isInformed = isReporting && offlineTracker.connectedForMs() >= informedAfterMs;
      if (isInformed && !wasInformed) lives.names().forEach(enqueue);
      wasInformed = isInformed;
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
