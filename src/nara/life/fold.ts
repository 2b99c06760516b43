/**
 * Computes a nara's life: its online state, start time, restarts and uptime. The computation is a
 * pure fold over a summary (a snapshot of an earlier life), the observer's own evidence, and reports
 * (evidence.ts). See docs/explanation/trust-and-life.md.
 *
 * Witnessed time is uptime. Every gap is unknown, whether it is the time before the first meeting,
 * an outage of the observer or a silence. Reports divide a gap into shorter ones, and what remains
 * is presumed by `judgeSilence`. The uptime is therefore an estimate, and `Uncertainty` gives its range.
 *
 * A "run" lasts from a start to the next stop. A start that follows an absence is a restart.
 *
 * Invariants:
 * - Reports never change witnessed time.
 * - The result does not depend on the order in which evidence and reports have arrived.
 * - Folding a prefix into the summary first (`foldPrefix`) does not change the result. There is one
 *   exception. A contact during an absence leaves no trace in a summary, so if the prefix ends with
 *   one, the reports within a timeout of it may count although the contact had ruled them out.
 */
import { voterTolerance } from "../events/checkpoint.ts";
import type { OnlineState } from "../identity/appearance.ts";
import {
  creditedMsOf,
  type Evidence,
  isStart,
  isWitnessed,
  type LifeReport,
  type LifeSummary,
  type LivenessEvidence,
  livenessTtlMs,
  unknownLife,
  withReportsInGaps,
} from "./evidence.ts";
import { isWithin, longestConnectedMs, type OfflineInterval } from "./offline-tracker.ts";

export interface FoldContext {
  readonly nowMs: number;
  /** The observer's offline intervals, oldest first. */
  readonly offlineIntervals: readonly OfflineInterval[];
  /** The longest silence since the last evidence for which the nara still counts as online. */
  readonly timeoutMs: number;
  /** The uncertainty of the summary's uptime. Default: none. */
  readonly summaryUncertainty?: Uncertainty | undefined;
  /** When the observer met the nara, in this run. Default: it has always known the nara. */
  readonly metAtMs?: number;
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

/** The range around an estimated uptime. It covers the time since the last checkpoint. */
export interface Uncertainty {
  /** The time that counts as uptime, although nobody has seen it. */
  readonly presumedMs: number;
  /** The time that does not count as uptime, although the nara may have been online. */
  readonly unknownMs: number;
  /** The time that the observer has witnessed. */
  readonly witnessedMs: number;
}

const certain: Uncertainty = { presumedMs: 0, unknownMs: 0, witnessedMs: 0 };

export interface FoldedLife {
  /** The new summary, which can replace the input summary and evidence. */
  readonly summary: LifeSummary;
  /** The uptime until `nowMs`. */
  readonly uptimeMs: number;
  /** The transitions, oldest first. The first entry is the state of the input summary, if known. */
  readonly changes: readonly LifeChange[];
  readonly uncertainty: Uncertainty;
}

/**
 * What a running nara did in a silence. Unless it was `online`, only the grace period counts as
 * uptime: five minutes from its last evidence.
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
  last: { readonly source: "observer" | "witness" | "subject"; readonly atMs: number } | undefined;
  uncertainty: { -readonly [Key in keyof Uncertainty]: number };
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
    uncertainty: { ...(context.summaryUncertainty ?? certain) },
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
  const { life, last, changes, uncertainty } = state;
  const hasTimedOut = isRunning(life) && nowMs - life.lastSeenMs > timeoutMs;
  const uptimeMs = uptimeUntil(life, hasTimedOut ? graceEndMs(life, context) : nowMs);
  if (hasTimedOut && wasWatching(context, life.lastSeenMs, nowMs, timeoutMs))
    return { summary: timeOut(state, context), uptimeMs, changes, uncertainty };
  // An old report says nothing about the present.
  const isStale = hasTimedOut && last?.source !== "observer";
  return {
    summary: isStale ? { ...life, online: undefined } : life,
    uptimeMs,
    changes,
    uncertainty,
  };
}

/**
 * Folds the time before `beforeMs` into a new summary, which replaces the evidence from that time.
 * Reports after the summary's `lastSeenMs` must still be applied to it.
 *
 * A summary counts as the observer's own evidence, so it must not end with a report that the nara is
 * running: the witness would no longer cover the silence that follows. The summary therefore ends
 * with an item of evidence, unless the nara has left and nothing has happened since.
 */
export function foldPrefix(
  summary: LifeSummary,
  evidence: readonly Evidence[],
  context: FoldContext,
  beforeMs: number,
): FoldedLife {
  const isOld = ({ atMs }: Evidence | LifeReport): boolean => atMs < beforeMs;
  if (evidence.every(isOld) && (context.reports ?? []).every(isOld)) {
    const folded = foldLife(summary, evidence, { ...context, nowMs: beforeMs });
    if (isAbsent(folded.summary)) return folded;
  }
  // Pass 0 as the current time, so that nothing is applied after the last evidence.
  return foldLife(summary, evidence.filter(isOld), { ...context, nowMs: 0 });
}

function applySummary(state: FoldState, summary: LifeSummary, context: FoldContext): void {
  const { online, lastSeenMs } = summary;
  state.life = summary;
  state.last = lastSeenMs > 0 ? { source: "observer", atMs: lastSeenMs } : undefined;
  if (online !== undefined)
    addChange(state, online, online === "MISSING" ? graceEndMs(summary, context) : lastSeenMs);
}

function applyEvidence(state: FoldState, item: LivenessEvidence, context: FoldContext): void {
  const { kind, atMs, agreedUptimeMs } = item;
  const before = state.life;
  const silence = judgeSilence(state, item, context);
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
  const isRestart = isStart(item) && (isAbsent(before) || silence !== "online");
  const online = kind === "chau" ? "OFFLINE" : "ONLINE";
  advance(state, item, silence, context);
  state.life = {
    online,
    startMs:
      before.startMs || (isStart(item) && before.lastSeenMs === 0 && !isAbsent(before) ? atMs : 0),
    restarts: before.restarts + Number(isRestart),
    lastRestartMs: isRestart ? atMs : before.lastRestartMs,
    uptimeMs: state.life.uptimeMs,
    claimedMs: before.claimedMs,
    lastSeenMs: atMs,
  };
  if (agreedUptimeMs !== undefined) applyCheckpoint(state, agreedUptimeMs, context);
  const restart = isRestart ? state.life.restarts : 0;
  addChange(state, online, atMs, { restart, isSigned: kind !== "contact" });
}

function applyReport(state: FoldState, report: LifeReport, context: FoldContext): void {
  const { type, online, atMs, restarts = 0, lastRestartMs = 0, uptimeMs } = report;
  const before = state.life;
  let isRestart = false;
  if (online !== undefined && !(online === "MISSING" && isAbsent(before))) {
    const silence = judgeSilence(state, report, context);
    if (silence === "missing") addChange(state, "MISSING", graceEndMs(before, context));
    // A report of a restart has its number instead.
    isRestart = type === "hey-there" && (isAbsent(before) || silence !== "online");
    advance(state, report, silence, context);
    // A nara is reported MISSING at the end of its grace period.
    const seenMs = online === "MISSING" ? Math.max(before.lastSeenMs, atMs - livenessTtlMs) : atMs;
    state.life = { ...state.life, online, lastSeenMs: seenMs };
    addChange(state, online, atMs);
  }
  state.life = {
    ...state.life,
    restarts: Math.max(restarts, before.restarts + Number(isRestart)),
    lastRestartMs: Math.max(before.lastRestartMs, isRestart ? atMs : lastRestartMs),
  };
  if (uptimeMs !== undefined) applyCheckpoint(state, uptimeMs, context);
}

/** Returns the life of a running nara after it has become MISSING, and records that change. */
function timeOut(state: FoldState, context: FoldContext): LifeSummary {
  const endMs = graceEndMs(state.life, context);
  const uptimeMs = uptimeUntil(state.life, endMs);
  addChange(state, "MISSING", endMs);
  state.uncertainty.presumedMs += uptimeMs - state.life.uptimeMs;
  return { ...state.life, online: "MISSING", uptimeMs };
}

/** Decides what a nara did between the last item and the next. */
function judgeSilence(
  { life, last }: FoldState,
  item: LivenessEvidence | LifeReport,
  context: FoldContext,
): Silence {
  const { lastSeenMs } = life;
  const { timeoutMs = livenessTtlMs, isContinuous = false } = item.kind === "report" ? {} : item;
  if (!isRunning(life) || isContinuous || item.atMs - lastSeenMs <= timeoutMs) return "online";
  // A witness sees the nara although the observer may not, and would also report its absence.
  const isReported = last?.source === "witness";
  if (!isReported && wasWatching(context, lastSeenMs, item.atMs, timeoutMs)) return "missing";
  const hasStopped = context.isGoNara
    ? (nextAbsenceMs(life, context) ?? item.atMs) < item.atMs
    : isStart(item);
  return (isReported || isPresumedOnline(life, context)) && !hasStopped ? "online" : "unknown";
}

/** Counts the uptime until an item, and how much of that time is uncertain. */
function advance(
  state: FoldState,
  item: LivenessEvidence | LifeReport,
  silence: Silence,
  context: FoldContext,
): void {
  const { life, last, uncertainty } = state;
  const { atMs } = item;
  // A summary from another nara may include the full grace period, because that nara missed this
  // evidence. Subtract the part of the grace period after this evidence, or it would count twice.
  const overlapMs = life.online === "MISSING" ? Math.max(0, graceEndMs(life, context) - atMs) : 0;
  const endMs = silence === "online" ? atMs : Math.min(atMs, graceEndMs(life, context));
  const upMs = uptimeUntil(life, endMs) - life.uptimeMs;
  const gapMs = Math.max(0, atMs - (last?.atMs ?? (life.startMs || atMs)));
  // A witness reports nothing about a quick restart, so its earlier report still covers the run.
  const isCovered = last?.source === "witness" && isRunning(life) && silence === "online";
  const source =
    item.kind !== "report" ? "observer" : item.isOwnWord && !isCovered ? "subject" : "witness";

  const isOwnPair = item.kind !== "report" && last?.source === "observer";
  if (isOwnPair && isRunning(life) && isWitnessed({ kind: "event", atMs: last.atMs }, item)) {
    uncertainty.witnessedMs += upMs;
  } else {
    const isAbsenceReport = item.kind === "report" && isAbsent(item);
    const isReported = silence === "online" && (last?.source === "witness" || isAbsenceReport);
    // A report that a nara is MISSING includes its grace period.
    const graceMs = isAbsenceReport && item.online === "MISSING" ? livenessTtlMs : 0;
    uncertainty.presumedMs += isReported ? Math.min(upMs, graceMs) : upMs;
    const wasDown = life.online === "OFFLINE" && isStart(item);
    uncertainty.unknownMs += wasDown ? 0 : Math.max(0, gapMs - upMs);
  }
  state.life = { ...life, uptimeMs: Math.max(0, life.uptimeMs + upMs - overlapMs) };
  state.last = { source, atMs };
}

/**
 * Replaces the estimate with the uptime that a checkpoint's voters have agreed on, so that small
 * errors do not accumulate. That is not done if the observer is certain of more.
 *
 * The subject chooses the figure within the voters' tolerance, so a gain counts as claimed. At most
 * the time since the meeting can have accrued since then, so any further gain is earlier history.
 * That is credited, up to the nara's age.
 */
function applyCheckpoint(state: FoldState, agreedMs: number, context: FoldContext): void {
  const { isGoNara, metAtMs = 0 } = context;
  const { life, uncertainty } = state;
  // Go naras stop counting a nara's uptime at its first checkpoint or absence.
  const slackMs = isGoNara
    ? 0
    : uncertainty.presumedMs + Number(voterTolerance.totalUptimeS) * 1000;
  if (agreedMs < life.uptimeMs - slackMs) return;
  const gainMs = agreedMs - life.uptimeMs;
  const sinceMeetingMs = Math.max(0, life.lastSeenMs - metAtMs);
  const uncreditedAgeMs = life.lastSeenMs - life.startMs - creditedMsOf(life);
  const historyMs = Math.max(0, Math.min(gainMs - sinceMeetingMs, uncreditedAgeMs));
  const claimedMs = Math.max(0, life.claimedMs + gainMs - historyMs);
  state.life = { ...life, uptimeMs: agreedMs, claimedMs };
  state.uncertainty = { ...certain };
}

/** Records a change that the last item has shown, unless it is no news. */
function addChange(
  { changes, last }: FoldState,
  online: OnlineState | undefined,
  atMs: number,
  { restart = 0, isSigned = true } = {},
): void {
  const previous = changes.at(-1);
  const isReported = last !== undefined && last.source !== "observer";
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
