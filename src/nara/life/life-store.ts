/**
 * Holds an entry for each tracked nara, caches its fold, and compacts its old evidence into its
 * summary. Only the parts of lives.ts use it.
 */

import { msOf } from "../base/nanoseconds.ts";
import type { Clock } from "../base/ports.ts";
import { createTieredStore, type TierOf } from "../base/tiers.ts";
import { retainedRuns } from "../events/presence.ts";
import type { Ledger } from "../ledger/ledger.ts";
import {
  creditedMsOf,
  type Evidence,
  firstSeenIn,
  joinStretches,
  type LifeReport,
  type LifeSummary,
  type Stretch,
  unknownLife,
  withoutRoutineBefore,
  witnessedStretches,
} from "./evidence.ts";
import {
  type FoldContext,
  type FoldedLife,
  foldLife,
  foldPrefix,
  type Uncertainty,
} from "./fold.ts";
import { firstHeartbeatWithinMs } from "./go-naras.ts";
import { isWithin, type OfflineTracker, type Setback } from "./offline-tracker.ts";

export interface LivesDeps {
  /** The name of this nara. */
  readonly me: string;
  readonly clock: Pick<Clock, "nowNs">;
  readonly ledger: Pick<
    Ledger,
    "about" | "isTrusted" | "onAdd" | "removeReplaceableAfter" | "targeting" | "trustOf"
  >;
  readonly offlineTracker: OfflineTracker;
  readonly tierOf: TierOf;
  /**
   * Returns whether this nara reconstructs missed periods from reports, instead of relying on
   * bootstrap peers (see `BootstrapPolicy` in trust/trust.ts).
   */
  reconstructsLives(): boolean;
  /**
   * Returns whether this nara can fetch reports. If it can, and no report has a peer's start time,
   * that peer must be new.
   */
  canFetchReports(): boolean;
  /** Returns how long the named nara may be silent before it times out. */
  timeoutMsFor(name: string): number;
}

export interface TrackedLife {
  /** The life before the first item of `evidence`. */
  summary: LifeSummary;
  /** The uncertainty of the summary's uptime. It is neither stored nor sent. */
  summaryUncertainty?: Uncertainty;
  /** Oldest first. */
  evidence: readonly Evidence[];
  /** The reports about the time after the summary, oldest first. */
  reports: readonly LifeReport[];
  /** The latest greetings of a presumed Go nara that came too late to be evidence, oldest first. */
  goGreetings: readonly LifeReport[];
  /** The latest witnessed stretches whose evidence has been folded into the summary. */
  pastStretches: readonly Stretch[];
  /** The end of the replaced past when the reports were last read, or 0 if there is none. */
  replacedUntilMs: number;
  /** The cached result of the latest fold. */
  folded: LifeSummary;
  /**
   * Memoizes the fold up to the last evidence, which saves `lifeOf` most of its work. It is valid
   * only for the offline intervals with which it was computed.
   */
  atLastEvidence?:
    | { readonly folded: FoldedLife; readonly offlineIntervals: FoldContext["offlineIntervals"] }
    | undefined;
  /** When this nara first met the other, in Unix milliseconds. */
  metAtMs: number;
  /** The start time according to howdys, or 0 if unknown. */
  howdyStartMs: number;
  /** The start time according to all sources but the summary, or 0 if unknown. */
  reportedStartMs: number;
  lastCheckpointS: number;
  compactedAtMs: number;
  reportedAbsencesMs: readonly number[];
  /** Since when the nara has been presumed a Go nara. Undefined once it is known to be ours. */
  goNaraSinceMs: number | undefined;
}

export interface LifeStore {
  readonly tracked: ReturnType<typeof createTieredStore<TrackedLife>>;
  /** The naras that the next `drainChanged` returns. */
  readonly changed: Set<string>;
  /**
   * The naras that the next `update` must re-evaluate. A nara is added when a report about it
   * arrives, or when it reappears after a long silence.
   */
  readonly dirty: Set<string>;
  nowMs(): number;
  /** Returns whether this nara was offline at a Unix time in milliseconds. */
  wasOfflineAt(atMs: number): boolean;
  /** Returns a nara's entry, or a new entry that is not stored until `refold` is called. */
  entryOf(name: string): TrackedLife;
  contextFor(name: string, entry: TrackedLife): FoldContext;
  foldNow(name: string, entry: TrackedLife): FoldedLife;
  /** Recomputes and stores an entry. Call this after every change to its summary or evidence. */
  refold(name: string, entry: TrackedLife): void;
  /** Folds the evidence and the reports from before `beforeMs` into the summary. */
  compact(name: string, entry: TrackedLife, beforeMs: number): void;
  /** Corrects the times of an entry that a fast clock has dated. Its reports must be read again. */
  moveBack(name: string, entry: TrackedLife, setback: Setback): void;
  /** Settles the start time, and keeps the evidence short. Does nothing in the first ten minutes. */
  compactIfDue(name: string, entry: TrackedLife): void;
}

/**
 * After this time, no more evidence arrives about a moment, and a nara's start time is settled: if
 * nobody has reported one, it is presumed to be the first evidence or report that the nara was online.
 */
export const settleMs = 600_000;
/** How long reports can still fill a gap, without bootstrap peers. */
export const retentionMs = 86_400_000;
/** Bounds the evidence of a flapping nara. The excess is folded into the summary early. */
export const maxEvidence = 64;

export function createLifeStore(deps: LivesDeps, capacity: number): LifeStore {
  const { me, clock, offlineTracker, timeoutMsFor } = deps;
  const changed = new Set<string>();
  const tracked = createTieredStore<TrackedLife>({
    max: capacity,
    tierOf: (name) => (name === me ? "bootstrap" : deps.tierOf(name)),
    onlineMsOf: ({ folded }) => creditedMsOf(folded),
    onEvicted: (name) => changed.add(name),
  });
  const dirty = new Set<string>();
  const nowMs = (): number => msOf(clock.nowNs());
  const contextFor = (name: string, entry: TrackedLife): FoldContext => ({
    nowMs: nowMs(),
    offlineIntervals: offlineTracker.intervals(),
    timeoutMs: timeoutMsFor(name),
    summaryUncertainty: entry.summaryUncertainty,
    metAtMs: entry.metAtMs,
    reports: entry.reports,
    reportedStartMs: entry.reportedStartMs,
    reportedAbsencesMs: entry.reportedAbsencesMs,
    // The naras of a village depend on its server, whereas Go naras and equal peers keep running
    // through an outage of this nara. If this nara has a gap in its own life, it was suspended.
    presumedOnlineSinceMs: deps.reconstructsLives() && name !== me ? 0 : entry.goNaraSinceMs,
    isGoNara: entry.goNaraSinceMs !== undefined,
  });

  const entryOf = (name: string): TrackedLife =>
    tracked.get(name) ?? {
      summary: unknownLife,
      evidence: [],
      reports: [],
      goGreetings: [],
      pastStretches: [],
      replacedUntilMs: 0,
      folded: unknownLife,
      metAtMs: nowMs(),
      howdyStartMs: 0,
      reportedStartMs: 0,
      lastCheckpointS: 0,
      compactedAtMs: nowMs(),
      reportedAbsencesMs: [],
      goNaraSinceMs: name === me ? undefined : nowMs(),
    };

  const foldNow = (name: string, entry: TrackedLife): FoldedLife => {
    const context = contextFor(name, entry);
    const { offlineIntervals } = context;
    if (entry.atLastEvidence?.offlineIntervals !== offlineIntervals) {
      // Pass 0 as the current time, so that nothing is applied after the last evidence.
      const folded = foldLife(entry.summary, entry.evidence, { ...context, nowMs: 0 });
      entry.atLastEvidence = { folded, offlineIntervals };
    }
    const { summary, uncertainty } = entry.atLastEvidence.folded;
    return foldLife(summary, [], { ...context, summaryUncertainty: uncertainty });
  };

  const refold = (name: string, entry: TrackedLife): void => {
    const before = entry.folded;
    entry.atLastEvidence = undefined;
    entry.folded = foldNow(name, entry).summary;
    if (tracked.get(name) === entry && isSame(before, entry.folded)) return;
    tracked.set(name, entry);
    changed.add(name);
  };

  const compact = (name: string, entry: TrackedLife, beforeMs: number): void => {
    const { summary, evidence } = entry;
    const old = evidence.filter(({ atMs }) => atMs < beforeMs);
    const folded = foldPrefix(summary, evidence, contextFor(name, entry), beforeMs);
    const stretches = joinStretches(entry.pastStretches, witnessedStretches(summary, old));
    entry.pastStretches = stretches.slice(-retainedRuns);
    [entry.summary, entry.summaryUncertainty] = [folded.summary, folded.uncertainty];
    entry.evidence = evidence.slice(old.length);
    entry.goGreetings = entry.goGreetings.filter(({ atMs }) => atMs > entry.summary.lastSeenMs);
    entry.reports = entry.reports.filter(({ atMs }) => atMs > entry.summary.lastSeenMs);
  };

  const compactIfDue = (name: string, entry: TrackedLife): void => {
    const atMs = nowMs();
    entry.compactedAtMs = atMs;
    if (atMs - entry.metAtMs < settleMs) return;
    const { summary, evidence, reports } = entry;
    // A nara that cannot fetch reports knows nothing about the age of a Go nara.
    const mayPresume = deps.canFetchReports() || entry.goNaraSinceMs === undefined;
    const firstReportedMs = reports.find(({ online }) => online === "ONLINE")?.atMs ?? Infinity;
    const presumedMs = mayPresume ? Math.min(firstSeenIn(summary, evidence), firstReportedMs) : 0;
    const startMs = summary.startMs || entry.folded.startMs || presumedMs;
    if (startMs !== summary.startMs) entry.summary = { ...summary, startMs };
    entry.evidence = withoutRoutineBefore(evidence, atMs - settleMs);
    const beforeMs = atMs - (deps.reconstructsLives() ? retentionMs : settleMs);
    const oldestMs = Math.min(evidence[0]?.atMs ?? atMs, reports[0]?.atMs ?? atMs);
    if (Math.max(oldestMs, entry.metAtMs) < beforeMs) compact(name, entry, beforeMs);
    if (entry.summary !== summary || entry.evidence.length < evidence.length) refold(name, entry);
  };

  const moveBack = (name: string, entry: TrackedLife, { byMs, sinceMs }: Setback): void => {
    const move = (atMs: number): number => (atMs >= sinceMs || atMs > nowMs() ? atMs - byMs : atMs);
    const moveSummary = (summary: LifeSummary): LifeSummary => ({
      ...summary,
      // The new clock may be the wrong one, so it must not change a start time from an earlier run.
      startMs: summary.startMs >= sinceMs ? summary.startMs - byMs : summary.startMs,
      lastRestartMs: move(summary.lastRestartMs),
      lastSeenMs: move(summary.lastSeenMs),
    });
    entry.summary = moveSummary(entry.summary);
    entry.evidence = entry.evidence
      .map(
        (item): Evidence => ({
          ...item,
          atMs: move(item.atMs),
          ...(item.kind === "bootstrapPeers" && { summary: moveSummary(item.summary) }),
        }),
      )
      .filter(({ atMs }) => atMs >= entry.summary.lastSeenMs)
      .sort((a, b) => a.atMs - b.atMs);
    entry.metAtMs = move(entry.metAtMs);
    entry.goNaraSinceMs &&= move(entry.goNaraSinceMs);
    Object.assign(entry, { reports: [], pastStretches: [], reportedStartMs: 0, howdyStartMs: 0 });
    refold(name, entry);
  };

  const wasOfflineAt = (atMs: number): boolean =>
    offlineTracker.intervals().some((interval) => isWithin(interval, atMs));

  return {
    tracked,
    changed,
    dirty,
    nowMs,
    wasOfflineAt,
    entryOf,
    contextFor,
    foldNow,
    refold,
    compact,
    compactIfDue,
    moveBack,
  };
}

/** Returns whether a nara has been seen for too long without a heartbeat to be one of ours. */
export const isEvidentGoNara = ({ goNaraSinceMs = Infinity, folded }: TrackedLife): boolean =>
  folded.lastSeenMs - goNaraSinceMs >= firstHeartbeatWithinMs;

const isSame = (a: LifeSummary, b: LifeSummary): boolean =>
  a.online === b.online &&
  a.lastSeenMs === b.lastSeenMs &&
  a.startMs === b.startMs &&
  a.restarts === b.restarts &&
  a.lastRestartMs === b.lastRestartMs;
