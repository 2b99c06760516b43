/**
 * What an observer knows about another nara's life, from three sources:
 *
 * - Its own **evidence**: events and contacts of the nara, which it received at the time. The time
 *   between two of them is **witnessed** if no heartbeat was lost between them, and otherwise a **gap**.
 * - **Reports**: what trusted naras say about the gaps.
 * - A **summary**, into which old evidence and reports are folded (fold.ts).
 *
 * A **greeting** is a hey_there or a chau. All times are Unix milliseconds.
 */
import type { OnlineState } from "../base/appearance.ts";

/**
 * A life up to its last evidence. 0 means unknown or never. Summaries are stored and sent to other
 * naras, so the field names must not change.
 */
export interface LifeSummary {
  /**
   * Undefined if the state is unknown, for example because the last evidence is old and nothing is
   * known about the time since.
   */
  readonly online: OnlineState | undefined;
  /** When the nara was first seen by any observer. */
  readonly startMs: number;
  readonly restarts: number;
  readonly lastRestartMs: number;
  /** The uptime until `lastSeenMs`. For a MISSING nara, it includes the grace period. */
  readonly uptimeMs: number;
  /** The part of the uptime that the nara's own checkpoint proposals have added. */
  readonly claimedMs: number;
  readonly lastSeenMs: number;
}

/** What a nara is known to run: ours has sent a heartbeat, and a Go nara a Status that is not ours. */
export type Implementation = "ours" | "go";

/** A summary as it is stored and sent. The events that show the implementation may be forgotten. */
export interface SharedLife extends LifeSummary {
  readonly implementation?: Implementation;
}

export const unknownLife: LifeSummary = {
  online: undefined,
  startMs: 0,
  restarts: 0,
  lastRestartMs: 0,
  uptimeMs: 0,
  claimedMs: 0,
  lastSeenMs: 0,
};

export const isAbsent = ({ online }: Pick<LifeSummary, "online">): boolean =>
  online === "OFFLINE" || online === "MISSING";

/** Returns whether the nara was online at its last evidence, and is not known to be absent since. */
export const isRunning = (life: LifeSummary): boolean => life.lastSeenMs > 0 && !isAbsent(life);

/** Returns the uptime without its claimed part. Tiers and evictions depend only on this. */
export const creditedMsOf = ({ uptimeMs, claimedMs }: LifeSummary): number =>
  Math.max(0, uptimeMs - claimedMs);

/** An event or a contact that shows whether a nara was online at a certain time. */
export interface LivenessEvidence {
  /**
   * `hey-there` is one that may begin a run, and `event` is any other event that the nara signed,
   * except a chau. `contact` is a message without a timestamp, such as a newspaper or a ping
   * response. A contact may therefore have been sent before a chau that arrived earlier.
   */
  readonly kind: "hey-there" | "chau" | "event" | "contact";
  readonly atMs: number;
  /** The longest silence before this evidence that still counts as uptime. */
  readonly timeoutMs: number;
  /** Set if the time since the previous item was witnessed, but its evidence has been discarded. */
  readonly isContinuous?: true;
  /** The id of the event. Absent if the evidence does not come from an event. */
  readonly id?: string;
  /** How far the event's timestamp was in the future on arrival, which measures its author's clock. */
  readonly aheadMs?: number;
  /** Set for a chau: its own timestamp, which may lie after `atMs`. */
  readonly datedMs?: number;
  /** Set for a checkpoint: the uptime that its voters agreed on. */
  readonly agreedUptimeMs?: number;
}

/** The bootstrap peers' summary of the life until `atMs`. It supersedes all earlier evidence. */
export interface BootstrapSummary {
  readonly kind: "bootstrapPeers";
  readonly atMs: number;
  readonly summary: LifeSummary;
}

export type Evidence = LivenessEvidence | BootstrapSummary;

export const isLivenessEvidence = (evidence: Evidence): evidence is LivenessEvidence =>
  evidence.kind !== "bootstrapPeers";

/** What an event in the ledger says about a moment that the observer may have missed. */
export interface LifeReport {
  readonly kind: "report";
  /** `hey-there` and `chau` are the nara's own greetings that arrived too late to be evidence. */
  readonly type: "status-change" | "restart" | "checkpoint" | "hey-there" | "chau";
  /** The id of the event. */
  readonly id: string;
  readonly atMs: number;
  /** The state from `atMs` on. Undefined if the report is dated long after what it describes. */
  readonly online: OnlineState | undefined;
  /** Set for a greeting that no witness has confirmed. */
  readonly isSelfReported?: boolean;
  /** The totals until `atMs`, as far as the report has them. */
  readonly restarts?: number;
  readonly lastRestartMs?: number;
  readonly uptimeMs?: number;
}

export const byTime = (a: Evidence | LifeReport, b: Evidence | LifeReport) => a.atMs - b.atMs;

/**
 * How long liveness evidence shows a nara to be online. This is also the length of the grace period
 * (docs/reference/protocol/presence-and-life.md §5).
 */
export const livenessTtlMs = 300_000;
/**
 * The mean time between two heartbeats. Even with jitter, two periods fit into `livenessTtlMs` with
 * 30 s to spare, so a nara stays online if one heartbeat is lost.
 */
export const heartbeatPeriodMs = 125_000;
/** One heartbeat period, with room for jitter and latency. */
export const maxWitnessedGapMs = heartbeatPeriodMs + 25_000;
/** The tolerated clock skew between two naras. Beyond it, mesh requests fail. */
export const maxSkewMs = 30_000;

/** Returns the earliest time at which a nara is known to have existed, or 0 if there is none. */
export function firstSeenIn(summary: LifeSummary, evidence: readonly Evidence[]): number {
  if (summary.lastSeenMs === 0) return evidence.find(isLivenessEvidence)?.atMs ?? 0;
  const graceMs = summary.online === "MISSING" ? livenessTtlMs : 0;
  return summary.lastSeenMs - Math.max(0, summary.uptimeMs - graceMs);
}

/** Returns whether the observer has witnessed the time between two consecutive items. */
export const isWitnessed = (earlier: Pick<Evidence, "kind" | "atMs">, later: Evidence): boolean =>
  earlier.kind !== "chau" &&
  isLivenessEvidence(later) &&
  later.kind !== "hey-there" &&
  (later.isContinuous === true || later.atMs - earlier.atMs <= maxWitnessedGapMs);

/** Returns whether an item marks the beginning of a run. */
export const isStart = (item: Evidence | LifeReport): boolean =>
  item.kind === "report"
    ? item.type === "hey-there" || item.type === "restart"
    : item.kind === "hey-there";

/**
 * Merges the evidence with those reports that fall into its gaps, in order of time.
 *
 * @param reports Oldest first.
 * @param timeoutMs Until a nara has been silent for this long, only the evidence decides its state.
 */
export function withReportsInGaps(
  summary: LifeSummary,
  evidence: readonly Evidence[],
  reports: readonly LifeReport[],
  { nowMs, timeoutMs }: { readonly nowMs: number; readonly timeoutMs: number },
): readonly (Evidence | LifeReport)[] {
  if (reports.length === 0) return evidence;
  const merged: (Evidence | LifeReport)[] = [];
  const pending = reports.filter(({ atMs }) => atMs > summary.lastSeenMs).reverse();
  const takeReports = (untilMs: number, isGap: boolean): void => {
    for (let next = pending.at(-1); next && next.atMs <= untilMs; next = pending.at(-1)) {
      pending.pop();
      if (isGap) append(merged, next);
    }
  };
  const endOf = (life: LifeSummary): Pick<Evidence, "kind" | "atMs"> => ({
    kind: isRunning(life) ? "event" : "chau",
    atMs: life.lastSeenMs,
  });
  let previous = endOf(summary);
  const starts = new Map(evidence.filter(isStart).map((item) => [item.atMs, item]));
  for (const item of evidence) {
    // Several greetings may arrive at once. A report of that moment belongs to the last start.
    const isFollowedByStart = (starts.get(item.atMs) ?? item) !== item;
    takeReports(isFollowedByStart ? item.atMs - 1 : item.atMs, !isWitnessed(previous, item));
    append(merged, item);
    previous = item.kind === "bootstrapPeers" ? endOf(item.summary) : item;
  }
  takeReports(nowMs, previous.kind === "chau" || nowMs - previous.atMs > timeoutMs);
  return merged;
}

/**
 * Appends an item. Witnesses with slow clocks date a start too early, which would make it look like
 * two. So a start replaces the reports of an arrival just before it, and those that follow them. A
 * report of a restart is moved behind the start, where only its restart count applies.
 */
function append(merged: (Evidence | LifeReport)[], item: Evidence | LifeReport): void {
  const isNearby = (other: Evidence | LifeReport): other is LifeReport =>
    isStart(item) && other.kind === "report" && item.atMs - other.atMs <= maxSkewMs;
  const nearby = merged
    .splice(merged.findLastIndex((other) => !isNearby(other)) + 1)
    .filter(isNearby);
  const isObservation = ({ type }: LifeReport) => type === "status-change" || type === "restart";
  const arrival = nearby.findIndex((report) => isObservation(report) && report.online === "ONLINE");
  const isReplaced = (report: LifeReport, index: number): boolean =>
    report.type === "restart" || (isObservation(report) && arrival >= 0 && index >= arrival);
  merged.push(...nearby.filter((report, index) => !isReplaced(report, index)));
  merged.push(item.kind === "report" && arrival >= 0 ? { ...item, isSelfReported: false } : item);
  for (const report of nearby)
    if (report.type === "restart") merged.push({ ...report, online: undefined });
}

/**
 * Matches the starts that others have counted with the observer's own hey_theres. A late hey_there
 * reveals nothing about its author's clock, and may be dated after that count by as much as the tolerated
 * skew. Two starts so close are taken for one, because a restart may be missed but never invented.
 *
 * - After a summary that has counted its start, a hey_there becomes a plain event.
 * - A report of a restart moves up to its hey_there, past the chau that may lie between them.
 */
export function withStartsMatched(evidence: readonly Evidence[], reports: readonly LifeReport[]) {
  let countedUntilMs = 0;
  const matched = evidence.map((item): Evidence => {
    if (item.kind === "bootstrapPeers")
      countedUntilMs = Math.max(item.summary.startMs, item.summary.lastRestartMs) + maxSkewMs;
    return item.kind === "hey-there" && item.atMs <= countedUntilMs
      ? { ...item, kind: "event" }
      : item;
  });
  const starts = matched.filter(isStart);
  const moved = reports.map((report) => {
    const { atMs, lastRestartMs = 0 } = report;
    const start = starts.findLast((item) => item.atMs <= lastRestartMs + maxSkewMs);
    return start !== undefined && start.atMs > atMs ? { ...report, atMs: start.atMs } : report;
  });
  return { evidence: matched, reports: moved.sort(byTime) };
}

/** A period that the observer has witnessed without a gap. It may be a single moment. */
export interface WitnessedPeriod {
  readonly fromMs: number;
  readonly toMs: number;
  /** Whether it begins with a hey_there. */
  readonly isStart: boolean;
}

/** Returns the witnessed periods, oldest first. */
export function witnessedPeriods(
  summary: LifeSummary,
  evidence: readonly Evidence[],
): WitnessedPeriod[] {
  const periods: WitnessedPeriod[] = [];
  /** The preceding item, if it belongs to a period. */
  let previous: Pick<Evidence, "kind" | "atMs"> | undefined = {
    kind: "event",
    atMs: summary.lastSeenMs,
  };
  for (const item of evidence.filter(isLivenessEvidence)) {
    if (previous !== undefined && isWitnessed(previous, item)) {
      const beginning = periods.pop() ?? { fromMs: previous.atMs, isStart: false };
      periods.push({ ...beginning, toMs: item.atMs });
      previous = item;
    } else if (item.kind === "contact") {
      // A contact may have been replayed, so it can only continue a period.
      previous = undefined;
    } else {
      periods.push({ fromMs: item.atMs, toMs: item.atMs, isStart: isStart(item) });
      previous = item;
    }
  }
  return periods;
}

/** Concatenates two lists of periods, and rejoins a period that compaction has split. */
export function joinPeriods(
  earlier: readonly WitnessedPeriod[],
  later: readonly WitnessedPeriod[],
): WitnessedPeriod[] {
  const [last, first] = [earlier.at(-1), later[0]];
  return last && first && !first.isStart && first.fromMs - last.toMs <= maxWitnessedGapMs
    ? [...earlier.slice(0, -1), { ...last, toMs: first.toMs }, ...later.slice(1)]
    : [...earlier, ...later];
}

/** Recent routine evidence is thinned out to about one item per interval of this length. */
export const evidenceSpacingMs = 60_000;

/**
 * Returns whether an item is routine: it only confirms that the nara is still online, as the previous
 * item has shown. It can be discarded if the time around it stays witnessed.
 */
const isRoutine = (previous: Evidence, item: Evidence): boolean =>
  (item.kind === "contact" || item.kind === "event") &&
  item.agreedUptimeMs === undefined &&
  (previous.kind === "event" || previous.kind === "hey-there" || previous.kind === item.kind);

/**
 * Inserts liveness evidence in order of time. To keep the list short, drops the preceding item if it
 * is routine and its two neighbours are close in time.
 */
export function withEvidence(evidence: readonly Evidence[], item: LivenessEvidence): Evidence[] {
  const index = evidence.findLastIndex(({ atMs }) => atMs <= item.atMs) + 1;
  const [first, middle] = [evidence[index - 2], evidence[index - 1]];
  const isRedundant =
    first !== undefined &&
    middle !== undefined &&
    isRoutine(first, middle) &&
    item.atMs - first.atMs <= evidenceSpacingMs;
  return evidence.toSpliced(isRedundant ? index - 1 : index, isRedundant ? 1 : 0, item);
}

/**
 * Drops the contacts and events just before a start, unless a chau lies between. A starting nara is
 * active some seconds before its hey_there, which would then follow no silence and count no restart.
 * If it is active for more than 30 s before it reaches the plaza, the restart is missed.
 */
export function withoutEarlyEvidence(evidence: readonly Evidence[]): Evidence[] {
  return evidence.filter(({ kind, atMs }, index) => {
    if (kind !== "contact" && kind !== "event") return true;
    // Only the position tells the order of items from the same millisecond.
    const next = evidence.find((item, at) => at > index && (isStart(item) || item.kind === "chau"));
    return next === undefined || !isStart(next) || next.atMs - atMs > maxSkewMs;
  });
}

/**
 * Reduces each witnessed period before `beforeMs` to its ends. No evidence from before that time
 * may be inserted afterwards.
 */
export function withoutRoutineBefore(evidence: readonly Evidence[], beforeMs: number): Evidence[] {
  const thinned: Evidence[] = [];
  for (const item of evidence) {
    const [first, middle] = [thinned.at(-2), thinned.at(-1)];
    const isRedundant =
      first !== undefined &&
      middle !== undefined &&
      item.atMs < beforeMs &&
      isRoutine(first, middle) &&
      isWitnessed(first, middle) &&
      isWitnessed(middle, item);
    if (isRedundant && isLivenessEvidence(item))
      thinned.splice(-1, 1, { ...item, isContinuous: true });
    else thinned.push(item);
  }
  return thinned;
}
