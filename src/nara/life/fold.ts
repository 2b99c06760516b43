/**
 * Computes a nara's life: its online state, start time, restarts and uptime. The computation is a
 * pure fold over a summary (a snapshot of an earlier life), the observer's own evidence, and reports
 * (evidence.ts). See docs/explanation/trust-and-life.md.
 *
 * Witnessed time is uptime. Every gap is unknown, whether it is the time before the first meeting,
 * an outage of the observer or a silence. Reports divide a gap into shorter ones, and what remains
 * is presumed by `judgeSilence`. The uptime is therefore an estimate, and `Doubt` gives its range.
 *
 * A "run" lasts from a start to the next stop. A start that follows an absence is a restart.
 *
 * Invariants:
 * - Reports never change witnessed time.
 * - The result does not depend on the order in which evidence and reports have arrived.
 * - Folding any prefix of the evidence into the summary first does not change the result.
 */
import { voterTolerance } from "../events/checkpoint.ts";
import type { OnlineState } from "../identity/appearance.ts";
import {
  type Evidence,
  isWitnessed,
  type LifeReport,
  type LifeSummary,
  type LivenessEvidence,
  livenessTtlMs,
  maxSkewMs,
  unknownLife,
} from "./evidence.ts";
import { isWithin, longestConnectedMs, type OfflineInterval } from "./offline-tracker.ts";

export interface FoldContext {
  readonly nowMs: number;
  /** The observer's offline intervals, oldest first. */
  readonly offlineIntervals: readonly OfflineInterval[];
  /** The longest silence since the last evidence for which the nara still counts as online. */
  readonly timeoutMs: number;
  /** The trusted reports, oldest first. */
  readonly reports?: readonly LifeReport[];
  /** The start time according to others. It applies if the summary has none. */
  readonly reportedStartMs?: number;
  /**
   * The times of all reports, trusted or not, that the nara is absent, oldest first. They end a
   * grace period early, because Go naras stop counting at that point.
   */
  readonly reportedAbsencesMs?: readonly number[];
  /**
   * From this time on, a nara that is online before and after an offline interval of the observer is
   * presumed online throughout. If undefined, it gets only the grace period.
   */
  readonly presumedOnlineSinceMs?: number | undefined;
  /** A Go nara's hey_there may be a mere reconnect, and its checkpoints understate its uptime. */
  readonly isGoNara?: boolean;
}

/** A transition between online states, or the observer's confirmation of the state. */
export interface LifeChange {
  /**
   * The new state, or undefined if the nara timed out during an offline interval of the observer.
   */
  readonly online: OnlineState | undefined;
  readonly atMs: number;
  /** The restart number if the transition is a restart, and otherwise 0. */
  readonly restart: number;
  /** Whether the observer can vouch for it. It cannot for a report, or for a mere contact. */
  readonly isFirstHand: boolean;
}

/** How certain an uptime is. The summary counts as certain, and so does a checkpoint. */
export interface Doubt {
  /** The time that counts as uptime, although nobody has seen it. */
  readonly presumedMs: number;
  /** The time that does not count as uptime, although the nara may have been online. */
  readonly unknownMs: number;
  /** The time that the observer has witnessed since the summary. */
  readonly witnessedMs: number;
}

export interface FoldedLife {
  /** The new summary, which can replace the input summary and evidence. */
  readonly summary: LifeSummary;
  /** The uptime until `nowMs`. */
  readonly uptimeMs: number;
  /** The transitions, oldest first. The first entry is the state of the input summary, if known. */
  readonly changes: readonly LifeChange[];
  readonly doubt: Doubt;
}

/**
 * What a running nara did in a silence. Unless it was `online`, only the grace period counts as
 * uptime: five minutes from its last sign.
 *
 * - `online`: the silence was short, or the nara is presumed online throughout.
 * - `missing`: it timed out while the observer was connected.
 * - `unknown`: it timed out, but the observer was offline for part of the time.
 */
type Silence = "online" | "missing" | "unknown";

/** The state of the fold after an item. */
interface FoldState {
  life: LifeSummary;
  /** The item's source and time. Undefined before the first item of an unknown life. */
  last: { readonly source: "observer" | "report"; readonly atMs: number } | undefined;
  /** The latest arrival that an observation has reported, until its hey_there follows. */
  reportedArrival: { readonly atMs: number; readonly isRestartCounted: boolean } | undefined;
  /** The uptime since the summary that is not in doubt. */
  certainMs: number;
  readonly doubt: { -readonly [Key in keyof Doubt]: number };
  readonly changes: LifeChange[];
}

/**
 * Applies evidence and reports to a summary, and returns the life at `context.nowMs`.
 *
 * @param evidence Sorted oldest first. No item may be older than `summary.lastSeenMs`.
 */
export function foldLife(
  summary: LifeSummary,
  evidence: readonly Evidence[],
  context: FoldContext,
): FoldedLife {
  const state: FoldState = {
    life: unknownLife,
    last: undefined,
    reportedArrival: undefined,
    certainMs: 0,
    doubt: { presumedMs: 0, unknownMs: 0, witnessedMs: 0 },
    changes: [],
  };
  const startMs = summary.startMs || (context.reportedStartMs ?? 0);
  applySummary(state, startMs === summary.startMs ? summary : { ...summary, startMs }, context);
  for (const item of withReportsInGaps(summary, evidence, context)) {
    if (item.kind === "bootstrapPeers") applySummary(state, item.summary, context);
    else if (item.kind === "report") applyReport(state, item, context);
    else applyEvidence(state, item, context);
  }

  const { nowMs, timeoutMs } = context;
  const { life, last, changes, doubt } = state;
  const hasTimedOut = isRunning(life) && nowMs - life.lastSeenMs > timeoutMs;
  const uptimeMs = uptimeUntil(life, hasTimedOut ? graceEndMs(life, context) : nowMs);
  if (hasTimedOut) doubt.presumedMs += uptimeMs - life.uptimeMs;
  if (hasTimedOut && wasWatching(context, life.lastSeenMs, nowMs, timeoutMs))
    return { summary: timeOut(state, context), uptimeMs, changes, doubt };
  // An old report says nothing about the present.
  const isStale = hasTimedOut && last?.source === "report";
  return { summary: isStale ? { ...life, online: undefined } : life, uptimeMs, changes, doubt };
}

/** Merges the evidence with those reports that fall into its gaps, in order of time. */
export function withReportsInGaps(
  summary: LifeSummary,
  evidence: readonly Evidence[],
  { reports = [], nowMs, timeoutMs }: FoldContext,
): readonly (Evidence | LifeReport)[] {
  if (reports.length === 0) return evidence;
  const merged: (Evidence | LifeReport)[] = [];
  const seenIds = new Set(evidence.map((item) => ("id" in item ? item.id : undefined)));
  let previous: Pick<Evidence, "kind" | "atMs"> = {
    kind: isRunning(summary) ? "event" : "chau",
    atMs: summary.lastSeenMs,
  };
  const addReportsUntil = (untilMs: number): void => {
    for (const report of reports)
      if (report.atMs > previous.atMs && report.atMs <= untilMs && !seenIds.has(report.id))
        merged.push(report);
  };
  for (const item of evidence) {
    if (!isWitnessed(previous, item)) addReportsUntil(item.atMs);
    merged.push(item);
    previous = item;
  }
  // Until a nara times out, the observer's own evidence decides whether it is online.
  if (previous.kind === "chau" || nowMs - previous.atMs > timeoutMs) addReportsUntil(nowMs);
  return merged;
}

function applySummary(state: FoldState, summary: LifeSummary, context: FoldContext): void {
  const { online, lastSeenMs } = summary;
  state.life = summary;
  state.last = lastSeenMs > 0 ? { source: "observer", atMs: lastSeenMs } : undefined;
  settle(state);
  if (online !== undefined)
    addChange(state, online, online === "MISSING" ? graceEndMs(summary, context) : lastSeenMs);
}

function applyEvidence(state: FoldState, item: LivenessEvidence, context: FoldContext): void {
  const { kind, atMs, agreedUptimeMs } = item;
  const before = state.life;
  const isStart = kind === "hey-there";
  const silence = judgeSilence(state, item, isStart, context);
  // A contact may have been replayed, or sent before a chau or just before a hey_there, so it ends no
  // absence. Only a Go nara, which sends no heartbeats, may have nothing else to show. A signed event
  // ends even a chau, which may have been a last will that was published too soon.
  const isTooWeak = kind === "contact" && (before.online === "OFFLINE" || !context.isGoNara);
  if (isTooWeak && (isAbsent(before) || silence === "missing")) {
    if (!isAbsent(before)) state.life = timeOut(state, context);
    return;
  }
  if (silence !== "online")
    addChange(state, silence === "missing" ? "MISSING" : undefined, graceEndMs(before, context));
  const isRestart = isStart && isNewRun(state, atMs, silence);
  const online = kind === "chau" ? "OFFLINE" : "ONLINE";
  advance(state, item, silence, context);
  state.life = {
    online,
    startMs: before.startMs || (isStart && before.lastSeenMs === 0 && !isAbsent(before) ? atMs : 0),
    restarts: before.restarts + Number(isRestart),
    lastRestartMs: isRestart ? atMs : before.lastRestartMs,
    uptimeMs: state.life.uptimeMs,
    lastSeenMs: atMs,
  };
  if (isStart) state.reportedArrival = undefined;
  if (agreedUptimeMs !== undefined) applyCheckpoint(state, agreedUptimeMs, context);
  const restart = isRestart ? state.life.restarts : 0;
  addChange(state, online, atMs, { restart, isSigned: kind !== "contact" });
}

function applyReport(state: FoldState, report: LifeReport, context: FoldContext): void {
  const { type, online, atMs, restarts = 0, uptimeMs } = report;
  const before = state.life;
  let isRestart = false;
  if (online !== undefined && !(online === "MISSING" && isAbsent(before))) {
    const isStart = type === "restart" || type === "hey-there";
    const silence = judgeSilence(state, { atMs, timeoutMs: livenessTtlMs }, isStart, context);
    isRestart = type === "hey-there" && isNewRun(state, atMs, silence);
    advance(state, report, silence, context);
    // A nara is reported MISSING at the end of its grace period.
    const seenMs = online === "MISSING" ? Math.max(before.lastSeenMs, atMs - livenessTtlMs) : atMs;
    state.life = { ...state.life, online, lastSeenMs: seenMs };
    addChange(state, online, atMs);
    if (type === "hey-there") state.reportedArrival = undefined;
    else if (type === "restart" || (online === "ONLINE" && !isRunning(before))) {
      const isRestartCounted =
        before.lastSeenMs === 0 ||
        restarts > before.restarts ||
        recentArrival(state, atMs)?.isRestartCounted === true;
      state.reportedArrival = { atMs, isRestartCounted };
    }
  }
  state.life = {
    ...state.life,
    restarts: Math.max(restarts, before.restarts + Number(isRestart)),
    lastRestartMs: Math.max(before.lastRestartMs, isRestart ? atMs : (report.lastRestartMs ?? 0)),
  };
  if (uptimeMs !== undefined) applyCheckpoint(state, uptimeMs, context);
}

/** Returns the life of a running nara after it has become MISSING, and records that change. */
function timeOut(state: FoldState, context: FoldContext): LifeSummary {
  const endMs = graceEndMs(state.life, context);
  addChange(state, "MISSING", endMs);
  return { ...state.life, online: "MISSING", uptimeMs: uptimeUntil(state.life, endMs) };
}

/** Decides what a nara did between its last sign and the next item. */
function judgeSilence(
  { life, last }: FoldState,
  item: Pick<LivenessEvidence, "atMs" | "timeoutMs" | "isContinuous">,
  isStart: boolean,
  context: FoldContext,
): Silence {
  const { lastSeenMs } = life;
  if (!isRunning(life) || item.isContinuous || item.atMs - lastSeenMs <= item.timeoutMs)
    return "online";
  // A reporter sees the nara although the observer may not, and would also report its absence.
  const isReported = last?.source === "report";
  if (!isReported && wasWatching(context, lastSeenMs, item.atMs, item.timeoutMs)) return "missing";
  const hasStopped = context.isGoNara
    ? (nextAbsenceMs(life, context) ?? item.atMs) < item.atMs
    : isStart;
  return (isReported || isPresumedOnline(life, context)) && !hasStopped ? "online" : "unknown";
}

/** Returns whether a hey_there is a restart that has not been counted yet. */
function isNewRun(state: FoldState, atMs: number, silence: Silence): boolean {
  const arrival = recentArrival(state, atMs);
  return arrival ? !arrival.isRestartCounted : isAbsent(state.life) || silence !== "online";
}

/** A reporter whose clock is slow dates an arrival before the hey_there that caused it. */
const recentArrival = ({ reportedArrival }: FoldState, atMs: number) =>
  reportedArrival && atMs - reportedArrival.atMs <= maxSkewMs ? reportedArrival : undefined;

/** Counts the uptime until an item, and how much of that time is in doubt. */
function advance(
  state: FoldState,
  item: LivenessEvidence | LifeReport,
  silence: Silence,
  context: FoldContext,
): void {
  const { life, last, doubt } = state;
  const { atMs } = item;
  // A summary from another nara may include the full grace period, because that nara missed this
  // evidence. Subtract the part of the grace period after this evidence, or it would count twice.
  const overlapMs = life.online === "MISSING" ? Math.max(0, graceEndMs(life, context) - atMs) : 0;
  const endMs = silence === "online" ? atMs : Math.min(atMs, graceEndMs(life, context));
  const upMs = uptimeUntil(life, endMs) - life.uptimeMs;
  const gapMs = Math.max(0, atMs - (last?.atMs ?? (life.startMs || atMs)));
  const source = item.kind === "report" ? "report" : "observer";

  const isOwnPair = item.kind !== "report" && last?.source === "observer";
  if (isOwnPair && isRunning(life) && isWitnessed({ kind: "event", atMs: last.atMs }, item)) {
    doubt.witnessedMs += upMs;
    state.certainMs += upMs;
  } else {
    // A report that a nara is MISSING includes its grace period.
    const graceMs = item.kind === "report" && item.online === "MISSING" ? livenessTtlMs : 0;
    const reportedMs = isOwnPair || silence !== "online" ? 0 : Math.max(0, upMs - graceMs);
    const wasDown = life.online === "OFFLINE" && item.kind === "hey-there";
    state.certainMs += reportedMs;
    doubt.presumedMs += upMs - reportedMs;
    doubt.unknownMs += wasDown ? 0 : Math.max(0, gapMs - upMs);
  }
  state.life = { ...life, uptimeMs: Math.max(0, life.uptimeMs + upMs - overlapMs) };
  state.last = { source, atMs };
}

/**
 * Replaces the estimate with the uptime that a checkpoint's voters have agreed on, so that small
 * errors do not accumulate. That is not done if the observer is certain of more.
 */
function applyCheckpoint(state: FoldState, agreedMs: number, { isGoNara }: FoldContext): void {
  const { life, certainMs } = state;
  // Go naras stop counting a nara's uptime at its first checkpoint or absence.
  const minMs = isGoNara ? life.uptimeMs : certainMs - Number(voterTolerance.totalUptimeS) * 1000;
  if (agreedMs < minMs) return;
  state.life = { ...life, uptimeMs: agreedMs };
  settle(state);
}

function settle({ doubt }: FoldState): void {
  doubt.presumedMs = 0;
  doubt.unknownMs = 0;
}

/** Records a change that the last item has shown, unless it is no news. */
function addChange(
  { changes, last }: FoldState,
  online: OnlineState | undefined,
  atMs: number,
  { restart = 0, isSigned = true } = {},
): void {
  const previous = changes.at(-1);
  const isReported = last?.source === "report";
  const isFirstHand = isSigned && !isReported;
  const hasOtherSource = previous?.isFirstHand ? isReported : isFirstHand;
  if (previous === undefined || previous.online !== online || hasOtherSource || restart > 0)
    changes.push({ online, atMs, restart, isFirstHand });
}

const uptimeUntil = (life: LifeSummary, untilMs: number): number =>
  life.uptimeMs + (isRunning(life) ? Math.max(0, untilMs - life.lastSeenMs) : 0);

/** Returns whether the observer was connected for longer than the timeout, without a break. */
const wasWatching = (context: FoldContext, fromMs: number, toMs: number, timeoutMs: number) =>
  longestConnectedMs(context.offlineIntervals, fromMs, toMs) > timeoutMs;

const isPresumedOnline = (life: LifeSummary, { presumedOnlineSinceMs }: FoldContext): boolean =>
  presumedOnlineSinceMs !== undefined && life.lastSeenMs >= presumedOnlineSinceMs;

/**
 * Returns the end of the grace period: five minutes after the last evidence, or at the next
 * reported absence if that is earlier.
 */
function graceEndMs(life: LifeSummary, context: FoldContext): number {
  const absenceMs = nextAbsenceMs(life, context);
  if (absenceMs === undefined) return life.lastSeenMs + livenessTtlMs;
  // A Go nara may be reported absent during an offline interval of the observer. The Go nara is
  // then presumed online until that report.
  const lastsUntilReport =
    context.isGoNara &&
    isPresumedOnline(life, context) &&
    context.offlineIntervals.some((interval) => isWithin(interval, absenceMs));
  return lastsUntilReport ? absenceMs : Math.min(life.lastSeenMs + livenessTtlMs, absenceMs);
}

const nextAbsenceMs = ({ lastSeenMs }: LifeSummary, context: FoldContext): number | undefined =>
  context.reportedAbsencesMs?.find((atMs) => atMs > lastSeenMs);

export const isAbsent = ({ online }: { readonly online: OnlineState | undefined }): boolean =>
  online === "OFFLINE" || online === "MISSING";

/**
 * Returns whether the nara was online at its last evidence, and is not known to be absent since.
 */
export const isRunning = (life: LifeSummary): boolean => life.lastSeenMs > 0 && !isAbsent(life);
