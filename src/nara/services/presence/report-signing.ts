/**
 * Signs reports: observation events about a nara's status changes, restarts and start time. Go
 * naras, which run the reference implementation, compute uptime only from such reports, so this
 * module adds the reports that the ledger lacks (next-report.ts). Reports about a Go nara reach
 * only our own naras, which use them for the periods that they missed (life/go-naras.ts).
 *
 * Reports travel only in zines, so a nara without a mesh address signs none. A nara that relies on
 * bootstrap peers (trusted residents of its server) also signs none about others, because it
 * would only duplicate their reports.
 */

import { zineSpanNs } from "../../base/limits.ts";
import { detach } from "../../base/listeners.ts";
import { msOf } from "../../base/nanoseconds.ts";
import { backfillMark, observation } from "../../events/observation.ts";
import { newestFirst, type SyncEvent, targetOf } from "../../events/sync-event.ts";
import { type MissingReport, statusChange } from "../../life/go-accounting.ts";
import { looksLikeGoNara } from "../../life/go-naras.ts";
import type { Neighbour } from "../../neighbours/neighbour.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { createLiaison } from "./go-liaison.ts";
import { createGoOutbox } from "./go-outbox.ts";
import { hasGoNeighbours } from "./heartbeats.ts";
import { selectNextReport } from "./next-report.ts";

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

export function createReportSigner(nara: ServiceContext) {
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
    const others = recentReports.filter((recent) => recent.event.id !== event.id);
    recentReports = [...others, { event, atNs: clock.nowNs() }];
  };

  const outbox = createGoOutbox(nara);
  const liaison = createLiaison(nara, { onTakeover: enqueue, offer: outbox.add });
  /** The first ONLINE report that this nara has signed about itself. */
  let ownOnline: SyncEvent | undefined;

  const sign = (subject: string, { fields, atNs }: MissingReport): void => {
    const isOwnOnline = subject === me.name && fields.online_state === "ONLINE";
    const payload = { ...fields, ...(isOwnOnline && backfillMark), observer: me.name, subject };
    const sent = nara.emit(observation, payload, { atNs });
    if (!sent.ok) return;
    if (isOwnOnline) ownOnline ??= sent.value;
    // A full ledger does not store the report, so it may be signed again.
    addRecent(sent.value);
    if (liaison.maySend(sent.value)) outbox.add(sent.value);
  };

  /**
   * Returns the report that Go naras need from a nara with a public address, and signs it if
   * necessary. Without its `backfillMark`, they would revive the nara after it has left, and lose
   * their postcards at that address.
   */
  const ensureOwnOnline = (): SyncEvent | undefined => {
    if (mesh.announcedAddress() === undefined) return undefined;
    const [heyThere] = newestFirst(ledger.targeting("hey-there", me.name));
    if (ownOnline === undefined && heyThere && lives.lifeOf(me.name).online === "ONLINE")
      sign(me.name, statusChange("ONLINE", msOf(heyThere.tsNs)));
    return ownOnline;
  };

  /**
   * Signs at most one missing report about a nara, and returns whether one was missing. Adding the
   * report to the ledger queues the nara for another check.
   */
  const reportAbout = (subject: string, isInformed: boolean): boolean => {
    const missing = selectNextReport(nara, liaison, subject, isInformed);
    if (missing !== undefined) sign(subject, missing);
    return missing !== undefined;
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
    /**
     * Sends this nara's own ONLINE report to a Go nara that has responded to its hey_there. A short
     * visit would end before the next zine.
     */
    introduceTo(name: string): void {
      const greeter = nara.neighbourStore.get(name);
      const report = greeter && looksLikeGoNara(nara, greeter) ? ensureOwnOnline() : undefined;
      if (report !== undefined) detach(mesh.client.sendEvent(name, report), nara.log);
    },
    mayReportToGo: ({ id }: SyncEvent): boolean => outbox.isReleased(id),
    hasReportsForGo: outbox.hasPending,
    /** Adds the reports that the Go nara `peer` lacks to the next zines. Resolves with their number. */
    async releaseReportsForGo(peer: string): Promise<number> {
      const reports = await outbox.release(peer);
      reports.forEach(addRecent);
      return reports.length;
    },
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
      if (hasGoNeighbours(nara)) ensureOwnOnline();
    },
  };
}
