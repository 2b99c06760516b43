/**
 * Updates a nara's entry from the ledger: the reports that may fill its gaps, its start time and its
 * reported absences. life-reports.ts interprets the single events.
 */

import { isTrustedTier } from "../base/tiers.ts";
import { embedsKey, type SyncEvent } from "../events/sync-event.ts";
import { isLivenessEvidence, type LifeReport } from "./evidence.ts";
import { isAbsent } from "./fold.ts";
import {
  earliest,
  isRefuted,
  type StartClaims,
  startClaimsIn,
  toLifeReports,
  toStatusChange,
} from "./life-reports.ts";
import {
  isEvidentGoNara,
  type LifeStore,
  type LivesDeps,
  maxEvidence,
  settleMs,
  type TrackedLife,
} from "./life-store.ts";
import { mergeLifeReports, replacedUntilMs } from "./replaced-past.ts";

export function createReportReader(deps: LivesDeps, store: LifeStore) {
  const { me, ledger, offlineTracker } = deps;
  const { nowMs, wasOfflineAt, entryOf } = store;

  const trustedEventsAbout = (name: string): readonly SyncEvent[] =>
    ledger
      .about(name)
      .filter((event) =>
        event.kind === "observation"
          ? event.payload.subject === name && ledger.isTrusted(event.id)
          : event.kind === "checkpoint"
            ? ledger.trustOf(event.id)?.proof === "proven"
            : event.emitter === name || ledger.isTrusted(event.id),
      );

  /** Reads the reports about a nara from the ledger, as far as they may still change its life. */
  const readReports = (name: string, entry: TrackedLife): void => {
    const { summary, evidence, metAtMs } = entry;
    const isStandalone = deps.reconstructsLives();
    const hasSummary = summary.lastSeenMs > 0 || !evidence.every(isLivenessEvidence);
    if (!isStandalone && (hasSummary || nowMs() - metAtMs >= settleMs)) return;
    const events = trustedEventsAbout(name);
    const firstSeenMs = summary.lastSeenMs > 0 ? 0 : (evidence[0]?.atMs ?? nowMs());
    // A nara could backdate a hey_there to gain uptime, and with it trust. So unless it is trusted, its
    // hey_there counts only in an offline interval since the first meeting.
    const believesHeyThere = (atMs: number): boolean =>
      name === me ||
      (isStandalone &&
        (isTrustedTier(deps.tierOf(name)) || (atMs > firstSeenMs && wasOfflineAt(atMs))));
    // An event that is evidence must not count again, under the date of a clock that is ahead.
    const seenIds = new Set(evidence.filter(isLivenessEvidence).map(({ id }) => id));
    const isOurs = entry.goNaraSinceMs === undefined;
    entry.replacedUntilMs = replacedUntilMs(events);
    const inLedger = toLifeReports(events, { name, firstSeenMs, isOurs, believesHeyThere });
    const isUsable = ({ id, atMs }: LifeReport): boolean =>
      !seenIds.has(id) && atMs > summary.lastSeenMs && (isStandalone || atMs < firstSeenMs);
    const greetings = replacedGreetings(entry, events).filter(
      ({ type, atMs }) => type === "chau" || believesHeyThere(atMs),
    );
    entry.reports = mergeLifeReports(entry.reports, [...inLedger, ...greetings], {
      untilMs: greetings.length > 0 ? 0 : entry.replacedUntilMs,
      maxOwnWords: evidence.length > 0 ? maxEvidence : 2,
      isUsable,
    });
    for (const { type, atMs } of entry.reports)
      if (type === "checkpoint")
        entry.lastCheckpointS = Math.max(entry.lastCheckpointS, Math.floor(atMs / 1000));
    readStart(entry, startClaimsIn(name, events), firstSeenMs);
  };

  const readStart = (entry: TrackedLife, claims: StartClaims, firstSeenMs: number): void => {
    const { summary, metAtMs } = entry;
    const isStandalone = deps.reconstructsLives();
    const heyThereMs = isStandalone ? claims.heyThereMs : 0;
    const agreedMs = claims.agreedMs || entry.howdyStartMs;
    if (!isStandalone || entry.goNaraSinceMs !== undefined) {
      // A vote on a Go nara needs the start time on which Go naras agree, even if it is too late.
      entry.reportedStartMs = agreedMs || (heyThereMs <= metAtMs ? heyThereMs : 0);
      return;
    }
    // Whoever has seen a nara first knows best when it started. But one observer alone cannot
    // outvote the others about a time at which neither it nor this nara was known to exist.
    const ownTimeMs = offlineTracker.intervals()[0]?.toMs ?? nowMs();
    const plausible = claims.sightings.filter(
      ({ observer, atMs }) => atMs >= earliest([ownTimeMs, entryOf(observer).folded.startMs]),
    );
    const claimedMs = earliest([
      summary.startMs > 0 ? claims.firstHandMs : agreedMs,
      heyThereMs,
      ...plausible.map(({ atMs }) => atMs),
    ]);
    if (claimedMs === 0) return;
    entry.reportedStartMs = earliest([claimedMs, firstSeenMs]);
    if (entry.reportedStartMs < summary.startMs)
      entry.summary = { ...summary, startMs: entry.reportedStartMs };
  };

  /** Returns when anybody has reported a nara as absent, unless a trusted report refutes that. */
  const absencesOf = (name: string, { reports }: TrackedLife): readonly number[] =>
    [
      ...ledger.targeting("observation", name).flatMap((event) => toStatusChange(event) ?? []),
      ...reports,
    ]
      .filter((report) => isAbsent(report) && !isRefuted(report, reports))
      .map(({ atMs }) => atMs)
      .sort((a, b) => a - b);

  return {
    trustedEventsAbout,
    /** Updates an entry, which the caller must then refold. */
    read(name: string, entry: TrackedLife): void {
      readReports(name, entry);
      entry.reportedAbsencesMs = absencesOf(name, entry);
    },
  };
}

/**
 * Returns the fetched greetings of a Go nara that the ledger's `events` lack. Go naras serve no
 * summaries, but replace nothing either, so these greetings complete the past.
 */
function replacedGreetings(entry: TrackedLife, events: readonly SyncEvent[]): LifeReport[] {
  if (!isEvidentGoNara(entry)) return [];
  const ids = new Set(events.filter(embedsKey).map(({ id }) => id));
  return entry.goGreetings.filter(({ id }) => !ids.has(id));
}
