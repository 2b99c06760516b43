/**
 * Owns the record of each tracked nara. Records are read-only for all other modules, which pass
 * their changes to the store. The store keeps the cached result of `foldLife` in step with them,
 * and compacts old evidence into the summary. Times are Unix milliseconds.
 */

import { maxFutureNs } from "../base/limits.ts";
import { msOf } from "../base/nanoseconds.ts";
import type { Clock } from "../base/ports.ts";
import { createTieredStore, type TierOf } from "../base/tiers.ts";
import { retainedRuns } from "../events/presence.ts";
import type { Ledger } from "../ledger/ledger.ts";
import {
  byTime,
  creditedMsOf,
  type Evidence,
  evidenceSpacingMs,
  firstSeenIn,
  type Implementation,
  isAbsent,
  isLivenessEvidence,
  joinPeriods,
  type LifeReport,
  type LifeSummary,
  type LivenessEvidence,
  livenessTtlMs,
  unknownLife,
  type WitnessedPeriod,
  withEvidence,
  withoutEarlyEvidence,
  withoutRoutineBefore,
  withStartsMatched,
  witnessedPeriods,
} from "./evidence.ts";
import {
  type FoldContext,
  type FoldedLife,
  foldEvidence,
  foldLife,
  foldPrefix,
  type Uncertainty,
} from "./fold.ts";
import { firstHeartbeatWithinMs } from "./go-naras.ts";
import type { OfflineTracker, Setback } from "./own-offline-intervals.ts";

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

/** What this nara knows about a life. The store updates a record in place. */
export interface TrackedLife {
  /** The life before the first item of `evidence`. */
  readonly summary: LifeSummary;
  /** The uncertainty of the summary's uptime. It is neither stored nor sent. */
  readonly summaryUncertainty?: Uncertainty;
  /** Oldest first. */
  readonly evidence: readonly Evidence[];
  /** The reports about the time after the summary, oldest first. */
  readonly reports: readonly LifeReport[];
  /** The latest greetings of a presumed Go nara that came too late to be evidence, oldest first. */
  readonly goGreetings: readonly LifeReport[];
  /** The latest witnessed periods whose evidence has been compacted into the summary. */
  readonly compactedPeriods: readonly WitnessedPeriod[];
  /** The result of `incompleteUntilMs` when the ledger was last read. */
  readonly incompleteUntilMs: number;
  /** When this nara first met the other. */
  readonly metAtMs: number;
  /** The start time according to howdys, or 0 if unknown. */
  readonly howdyStartMs: number;
  /** The start time according to all sources but the summary, or 0 if unknown. */
  readonly reportedStartMs: number;
  readonly lastCheckpointS: number;
  readonly reportedAbsencesMs: readonly number[];
  /** Since when the nara has been presumed a Go nara. Undefined once it is known to be ours. */
  readonly goNaraSinceMs: number | undefined;
  /** Whether its Status supports that presumption. */
  readonly hasGoStatus?: boolean;
  /** The cached result of the latest fold. */
  readonly folded: LifeSummary;
}

export type LifeUpdate = Partial<Omit<TrackedLife, "folded">>;

interface StoredLife extends TrackedLife {
  folded: LifeSummary;
  /**
   * Memoizes the fold up to the last evidence, which saves `foldNow` most of its work. It is valid
   * only for the offline intervals with which it was computed.
   */
  memo?: { folded: FoldedLife; intervals: FoldContext["offlineIntervals"] } | undefined;
  settleCheckedAtMs: number;
}

export type LifeStore = ReturnType<typeof createLifeStore>;

/**
 * How long evidence about a moment may take to arrive. It is also how long this nara waits for
 * others to report the start time of a nara that it has just met.
 */
export const settleMs = 600_000;
/** How long reports can still fill a gap, without bootstrap peers. */
const retentionMs = 86_400_000;
/** Bounds the evidence of a flapping nara. The excess is compacted early. */
export const maxEvidence = 64;

export function createLifeStore(deps: LivesDeps, capacity: number) {
  const { me, clock, offlineTracker, timeoutMsFor } = deps;
  const changed = new Set<string>();
  const toRead = new Set<string>();
  /** An index of the tracked naras with `hasGoStatus`. It may list some of ours until it is next read. */
  const goNames = new Set<string>();
  const onRemoved = (name: string): void => {
    changed.add(name);
    goNames.delete(name);
  };
  const entries = createTieredStore<StoredLife>({
    max: capacity,
    tierOf: (name) => (name === me ? "bootstrap" : deps.tierOf(name)),
    onlineMsOf: ({ folded }) => creditedMsOf(folded),
    onEvicted: onRemoved,
  });
  const nowMs = (): number => msOf(clock.nowNs());

  const entryOf = (name: string): StoredLife =>
    entries.get(name) ?? {
      summary: unknownLife,
      evidence: [],
      reports: [],
      goGreetings: [],
      compactedPeriods: [],
      incompleteUntilMs: 0,
      folded: unknownLife,
      metAtMs: nowMs(),
      howdyStartMs: 0,
      reportedStartMs: 0,
      lastCheckpointS: 0,
      settleCheckedAtMs: nowMs(),
      reportedAbsencesMs: [],
      goNaraSinceMs: name === me ? undefined : nowMs(),
    };

  const contextFor = (name: string, life: TrackedLife): FoldContext => ({
    nowMs: nowMs(),
    offlineIntervals: offlineTracker.intervals(),
    timeoutMs: timeoutMsFor(name),
    summaryUncertainty: life.summaryUncertainty,
    metAtMs: life.metAtMs,
    reports: life.reports,
    reportedStartMs: life.reportedStartMs,
    reportedAbsencesMs: life.reportedAbsencesMs,
    // Go naras and equal peers keep running while this nara is offline. The naras of a village do
    // not, because they share its server. Nor does this nara: a gap in its own life is a suspension.
    presumedOnlineSinceMs: deps.reconstructsLives() && name !== me ? 0 : life.goNaraSinceMs,
    isGoNara: life.goNaraSinceMs !== undefined,
  });

  const foldNow = (name: string, entry = entryOf(name)): FoldedLife => {
    const context = contextFor(name, entry);
    const intervals = context.offlineIntervals;
    if (entry.memo?.intervals !== intervals)
      entry.memo = { folded: foldEvidence(entry.summary, entry.evidence, context), intervals };
    const { summary, uncertainty } = entry.memo.folded;
    return foldLife(summary, [], { ...context, summaryUncertainty: uncertainty });
  };

  /** Applies changes to a nara's record, and folds its life again. An unknown nara becomes tracked. */
  const update = (name: string, changes: LifeUpdate = {}): void => {
    const entry = entryOf(name);
    const before = entry.folded;
    Object.assign(entry, changes, { memo: undefined });
    if (changes.evidence ?? changes.reports)
      Object.assign(entry, withStartsMatched(entry.evidence, entry.reports));
    entry.folded = foldNow(name, entry).summary;
    if (entries.get(name) === entry && isSame(before, entry.folded)) return;
    entries.set(name, entry);
    changed.add(name);
  };

  /** Makes the next `refresh` read the ledger's reports about a nara, if it is tracked. */
  const scheduleRead = (name: string): void => {
    if (entries.get(name) !== undefined) toRead.add(name);
  };

  /** Returns the changes that fold the evidence and reports before `beforeMs` into the summary. */
  const compact = (name: string, life: TrackedLife, beforeMs: number): LifeUpdate => {
    const old = life.evidence.filter(({ atMs }) => atMs < beforeMs);
    const folded = foldPrefix(life.summary, life.evidence, contextFor(name, life), beforeMs);
    const periods = joinPeriods(life.compactedPeriods, witnessedPeriods(life.summary, old));
    const isLater = ({ atMs }: LifeReport): boolean => atMs > folded.summary.lastSeenMs;
    return {
      summary: folded.summary,
      summaryUncertainty: folded.uncertainty,
      compactedPeriods: periods.slice(-retainedRuns),
      evidence: life.evidence.slice(old.length),
      goGreetings: life.goGreetings.filter(isLater),
      reports: life.reports.filter(isLater),
    };
  };

  /** Returns the start time of a nara for which nobody has reported one, or 0 if it stays unknown. */
  const presumeStartMs = ({ summary, evidence, reports, goNaraSinceMs }: TrackedLife): number => {
    // A nara that cannot fetch reports knows nothing about the age of a Go nara.
    if (!deps.canFetchReports() && goNaraSinceMs !== undefined) return 0;
    const firstReportedMs = reports.find(({ online }) => online === "ONLINE")?.atMs ?? Infinity;
    return Math.min(firstSeenIn(summary, evidence), firstReportedMs);
  };

  /** Stores the start time in the summary, thins out the evidence, and compacts what is old. */
  const settle = (name: string, life: TrackedLife, atMs: number): void => {
    const startMs = life.summary.startMs || life.folded.startMs || presumeStartMs(life);
    const summary = startMs === life.summary.startMs ? life.summary : { ...life.summary, startMs };
    const evidence = withoutRoutineBefore(life.evidence, atMs - settleMs);
    const beforeMs = atMs - (deps.reconstructsLives() ? retentionMs : settleMs);
    const oldestMs = Math.min(life.evidence[0]?.atMs ?? atMs, life.reports[0]?.atMs ?? atMs);
    const isOld = Math.max(oldestMs, life.metAtMs) < beforeMs;
    const compacted = isOld ? compact(name, { ...life, summary, evidence }, beforeMs) : {};
    const next = { summary, evidence, ...compacted };
    if (next.summary !== life.summary || next.evidence.length < life.evidence.length)
      update(name, next);
  };

  return {
    nowMs,
    contextFor,
    update,
    scheduleRead,
    find: (name: string): TrackedLife | undefined => entries.get(name),
    /** Returns a nara's record, or an empty one if the nara is not tracked. */
    recordOf: (name: string): TrackedLife => entryOf(name),
    all: (): readonly (readonly [string, TrackedLife])[] => [...entries.entries()],
    foldNow: (name: string): FoldedLife => foldNow(name),
    addEvidence(name: string, item: LivenessEvidence): void {
      const life = entryOf(name);
      const isFirst = !life.evidence.some(isLivenessEvidence);
      const endsGap = isFirst || item.atMs - life.folded.lastSeenMs > livenessTtlMs;
      const wasOverdue = isHeartbeatOverdue(life);
      const all = withEvidence(life.evidence, item);
      // A Go nara's hey_there may be a mere reconnect, so the evidence before it must stay.
      const evidence = life.goNaraSinceMs === undefined ? withoutEarlyEvidence(all) : all;
      const surplus = evidence.at(-maxEvidence);
      update(name, surplus ? compact(name, { ...life, evidence }, surplus.atMs + 1) : { evidence });
      if (endsGap || (!wasOverdue && isHeartbeatOverdue(life))) scheduleRead(name);
    },
    /** Stores data about a tracked nara that takes effect when its reports are next read. */
    addForNextRead(name: string, data: Pick<LifeUpdate, "goGreetings" | "howdyStartMs">): void {
      Object.assign(entryOf(name), data);
      scheduleRead(name);
    },
    recordGoStatus(name: string): void {
      const entry = entries.get(name);
      if (entry === undefined) return;
      Object.assign(entry, { hasGoStatus: true });
      goNames.add(name);
    },
    /** Returns the records of the naras that are known to be Go naras. */
    goNaras(): readonly TrackedLife[] {
      for (const name of goNames)
        if (implementationIn(entries.get(name)) !== "go") goNames.delete(name);
      return Array.from(goNames, entryOf);
    },
    recordCheckpointTime(name: string, atS: number): void {
      const entry = entryOf(name);
      Object.assign(entry, { lastCheckpointS: Math.max(entry.lastCheckpointS, atS) });
    },
    /** Stores a persisted life without a fold, whose timeout depends on addresses not yet known. */
    restore(name: string, life: LifeUpdate & Pick<TrackedLife, "summary">): void {
      entries.set(name, { ...entryOf(name), ...life, folded: life.summary, memo: undefined });
      changed.add(name);
    },
    forget(name: string): void {
      if (entries.get(name) !== undefined) onRemoved(name);
      entries.delete(name);
    },
    /** Does the scheduled reads, compacts old evidence, and detects timeouts. */
    refresh(read: (name: string, life: TrackedLife) => LifeUpdate): void {
      const atMs = nowMs();
      for (const [name, entry] of entries.entries()) {
        if (toRead.has(name)) update(name, read(name, entry));
        if (Math.abs(atMs - entry.settleCheckedAtMs) >= evidenceSpacingMs) {
          entry.settleCheckedAtMs = atMs;
          if (atMs - entry.metAtMs >= settleMs) settle(name, entry, atMs);
        }
        if (!isAbsent(entry.folded) && atMs - entry.folded.lastSeenMs > livenessTtlMs) update(name);
      }
      toRead.clear();
    },
    /** If the clock has been set back, stored times lie in the future, and would hide new evidence. */
    applyClockSetback(): void {
      const setback = offlineTracker.takeSetback();
      if (setback === undefined) return;
      for (const [name, life] of entries.entries()) {
        update(name, moveBack(life, setback, nowMs()));
        scheduleRead(name);
      }
      deps.ledger.removeReplaceableAfter(clock.nowNs() + maxFutureNs);
    },
    markChanged: (name: string): void => void changed.add(name),
    drainChanged(): readonly string[] {
      const names = [...changed];
      changed.clear();
      return names;
    },
  };
}

/** Returns the changes that correct the times which a fast clock has given a record. */
function moveBack(life: TrackedLife, { byMs, sinceMs }: Setback, nowMs: number): LifeUpdate {
  const move = (atMs: number): number => (atMs >= sinceMs || atMs > nowMs ? atMs - byMs : atMs);
  const moveSummary = (summary: LifeSummary): LifeSummary => ({
    ...summary,
    // The new clock may be the wrong one, so it must not change a start time from an earlier run.
    startMs: summary.startMs >= sinceMs ? summary.startMs - byMs : summary.startMs,
    lastRestartMs: move(summary.lastRestartMs),
    lastSeenMs: move(summary.lastSeenMs),
  });
  const moveItem = (item: Evidence): Evidence => ({
    ...item,
    atMs: move(item.atMs),
    ...(item.kind === "bootstrapPeers" && { summary: moveSummary(item.summary) }),
  });
  const summary = moveSummary(life.summary);
  const evidence = life.evidence.map(moveItem).filter(({ atMs }) => atMs >= summary.lastSeenMs);
  return {
    summary,
    evidence: evidence.sort(byTime),
    metAtMs: move(life.metAtMs),
    goNaraSinceMs: life.goNaraSinceMs && move(life.goNaraSinceMs),
    reports: [],
    compactedPeriods: [],
    reportedStartMs: 0,
    howdyStartMs: 0,
  };
}

export function implementationIn(life: TrackedLife | undefined): Implementation | undefined {
  if (life === undefined) return undefined;
  if (life.goNaraSinceMs === undefined) return "ours";
  return life.hasGoStatus ? "go" : undefined;
}

/** Returns whether a nara has been seen for too long without a heartbeat to be one of ours. */
export const isHeartbeatOverdue = ({ goNaraSinceMs = Infinity, folded }: TrackedLife): boolean =>
  folded.lastSeenMs - goNaraSinceMs >= firstHeartbeatWithinMs;

const isSame = (a: LifeSummary, b: LifeSummary): boolean =>
  a.online === b.online &&
  a.lastSeenMs === b.lastSeenMs &&
  a.startMs === b.startMs &&
  a.restarts === b.restarts &&
  a.lastRestartMs === b.lastRestartMs;
