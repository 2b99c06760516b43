/**
 * Reads from the ledger what others say about a nara: the reports that may fill its gaps, its start
 * time and its absences. report-parsing.ts interprets the individual events.
 */

import { isTrustedTier } from "../base/tiers.ts";
import { embedsKey, type SyncEvent } from "../events/sync-event.ts";
import { isAbsent, isLivenessEvidence, type LifeReport } from "./evidence.ts";
import { incompleteUntilMs, mergeLifeReports } from "./incomplete-history.ts";
import {
  isHeartbeatOverdue,
  type LifeStore,
  type LifeUpdate,
  type LivesDeps,
  maxEvidence,
  settleMs,
  type TrackedLife,
} from "./life-store.ts";
import { intervalAt } from "./own-offline-intervals.ts";
import {
  earliest,
  isRefuted,
  type StartClaims,
  startClaimsIn,
  toLifeReports,
  toStatusChange,
} from "./report-parsing.ts";

export function createReportSelector(deps: LivesDeps, store: LifeStore) {
  const { me, ledger, offlineTracker } = deps;
  const { nowMs, recordOf } = store;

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

  /** Reads the reports about a nara, as far as they may still change its life. */
  const readReports = (name: string, life: TrackedLife): LifeUpdate => {
    const { summary, evidence, metAtMs } = life;
    const isStandalone = deps.reconstructsLives();
    const hasSummary = summary.lastSeenMs > 0 || !evidence.every(isLivenessEvidence);
    if (!isStandalone && (hasSummary || nowMs() - metAtMs >= settleMs)) return {};
    const events = trustedEventsAbout(name);
    const firstSeenMs = summary.lastSeenMs > 0 ? 0 : (evidence[0]?.atMs ?? nowMs());
    // A nara could backdate a hey_there to gain uptime, and with it trust. So unless it is trusted, its
    // hey_there counts only in an offline interval since the first meeting.
    const wasMissed = (atMs: number): boolean =>
      atMs > firstSeenMs && intervalAt(offlineTracker.intervals(), atMs) !== undefined;
    const believesHeyThere = (atMs: number): boolean =>
      name === me || (isStandalone && (isTrustedTier(deps.tierOf(name)) || wasMissed(atMs)));
    // Exclude the events that are evidence already. Their times may have been corrected for skew.
    const seenIds = new Set(evidence.filter(isLivenessEvidence).map(({ id }) => id));
    const isUsable = ({ id, atMs }: LifeReport): boolean =>
      !seenIds.has(id) && atMs > summary.lastSeenMs && (isStandalone || atMs < firstSeenMs);
    const isOurs = life.goNaraSinceMs === undefined;
    const inLedger = toLifeReports(events, { name, firstSeenMs, isOurs, believesHeyThere });
    const greetings = greetingsNotInLedger(life, events).filter(
      ({ type, atMs }) => type === "chau" || believesHeyThere(atMs),
    );
    const untilMs = incompleteUntilMs(events);
    const reports = mergeLifeReports(life.reports, [...inLedger, ...greetings], {
      untilMs: greetings.length > 0 ? 0 : untilMs,
      maxSelfReports: evidence.length > 0 ? maxEvidence : 2,
      isUsable,
    });
    const checkpointMs = reports.findLast(({ type }) => type === "checkpoint")?.atMs ?? 0;
    return {
      reports,
      incompleteUntilMs: untilMs,
      lastCheckpointS: Math.max(life.lastCheckpointS, Math.floor(checkpointMs / 1000)),
      ...readStart(life, startClaimsIn(name, events), firstSeenMs),
    };
  };

  const readStart = (life: TrackedLife, claims: StartClaims, firstSeenMs: number): LifeUpdate => {
    const { summary, metAtMs } = life;
    const isStandalone = deps.reconstructsLives();
    const heyThereMs = isStandalone ? claims.heyThereMs : 0;
    const agreedMs = claims.agreedMs || life.howdyStartMs;
    // A vote on a Go nara needs the start time on which Go naras agree, even if it is too late.
    if (!isStandalone || life.goNaraSinceMs !== undefined)
      return { reportedStartMs: agreedMs || (heyThereMs <= metAtMs ? heyThereMs : 0) };
    // The earliest sighting wins. To limit backdating, a single observer's sighting counts only if
    // that observer or this nara is known to have existed at the time.
    const connectedAtMs = offlineTracker.intervals()[0]?.toMs ?? nowMs();
    const plausible = claims.sightings.filter(
      ({ observer, atMs }) => atMs >= earliest([connectedAtMs, recordOf(observer).folded.startMs]),
    );
    const claimedMs = earliest([
      summary.startMs > 0 ? claims.firstHandMs : agreedMs,
      heyThereMs,
      ...plausible.map(({ atMs }) => atMs),
    ]);
    if (claimedMs === 0) return {};
    const reportedStartMs = earliest([claimedMs, firstSeenMs]);
    const startMs = Math.min(summary.startMs, reportedStartMs);
    return { reportedStartMs, summary: { ...summary, startMs } };
  };

  /** Returns when anybody has reported a nara as absent, unless a trusted report refutes that. */
  const absencesOf = (name: string, reports: readonly LifeReport[]): readonly number[] =>
    [
      ...ledger.targeting("observation", name).flatMap((event) => toStatusChange(event) ?? []),
      ...reports,
    ]
      .filter((report) => isAbsent(report) && !isRefuted(report, reports))
      .map(({ atMs }) => atMs)
      .sort((a, b) => a - b);

  return {
    trustedEventsAbout,
    read(name: string, life: TrackedLife): LifeUpdate {
      const changes = readReports(name, life);
      return { ...changes, reportedAbsencesMs: absencesOf(name, changes.reports ?? life.reports) };
    },
  };
}

/**
 * Returns the fetched greetings of a Go nara that the ledger has dropped. Go naras serve no
 * summaries, but they retain all greetings, so these complete the history instead.
 */
function greetingsNotInLedger(life: TrackedLife, events: readonly SyncEvent[]): LifeReport[] {
  if (!isHeartbeatOverdue(life)) return [];
  const ids = new Set(events.filter(embedsKey).map(({ id }) => id));
  return life.goGreetings.filter(({ id }) => !ids.has(id));
}
