/**
 * Signs reports: observation events about a nara's status changes, restarts and start time. Go
 * naras, which run the reference implementation, compute uptime only from such reports, so this
 * module adds the reports that the ledger lacks (report-rules.ts). Reports about a Go nara reach
 * only our own naras, which use them for the periods that they missed (life/go-naras.ts).
 *
 * Reports travel only in zines, so a nara without a mesh address signs none. A nara that relies on
 * bootstrap peers (trusted residents of its server) also signs none, because it would only
 * duplicate their reports.
 */

import { zineSpanNs } from "../../base/limits.ts";
import { observation } from "../../events/observation.ts";
import { type SyncEvent, targetOf } from "../../events/sync-event.ts";
import type { Neighbour } from "../../neighbours/neighbour.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { createLiaison } from "./go-liaison.ts";
import { findMissingReport } from "./report-rules.ts";

/**
 * Limits the work per call of `report`. Each signature takes a millisecond, and one zine can
 * announce hundreds of Sybil identities.
 */
const maxReportsAtOnce = 15;
/**
 * Starts and restarts are reported only after being connected for this long, by which time this
 * nara has fetched the existing reports.
 */
const informedAfterMs = 150_000;

/** A nara that stays online is checked this often, in case a report says that it is absent. */
const recheckS = 60;

export function createReporter(nara: ServiceContext) {
  const { me, clock, keyring, ledger, lives, offlineTracker, mesh, trust } = nara;
  /** The naras that need to be checked for missing reports. */
  const unchecked = new Set<string>();
  let recentReports: readonly { readonly event: SyncEvent; readonly atNs: bigint }[] = [];
  let wasInformed = false;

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
    const missing = findMissingReport(nara, liaison, subject, isInformed);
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
