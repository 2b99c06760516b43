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
 * 1. Reports never change witnessed time.
 * 2. The result does not depend on the order in which evidence and reports have arrived.
 * 3. Folding a prefix into the summary first (`foldPrefix`) does not change the result. The exception is
 *    a prefix that ends with a contact during an absence. Such a contact rules out the reports within
 *    a timeout of it, but the summary does not record it, so those reports may count afterwards.
 * 4. Later liveness evidence never lowers the restarts, or moves the start.
 * 5. The fold never uses the skew of the nara's clock. That is decided as its input is recorded
 *    (evidence-recorder.ts and `withStartsMatched`). It allows only for the clocks of witnesses.
 */

import type { OnlineState } from "../base/appearance.ts";
import { voterTolerance } from "../events/checkpoint.ts";
import {
  type BootstrapSummary,
  creditedMsOf,
  type Evidence,
  isAbsent,
  isRunning,
  isStart,
  isWitnessed,
  type LifeReport,
  type LifeSummary,
  type LivenessEvidence,
  livenessTtlMs,
  unknownLife,
  withReportsInGaps,
} from "./evidence.ts";
import { intervalAt, longestConnectedMs, type OfflineInterval } from "./own-offline-intervals.ts";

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
  /** The new state, or undefined if the nara timed out while the observer was offline. */
  readonly online: OnlineState | undefined;
  readonly atMs: number;
  /** The restart number if the transition is a restart, and otherwise 0. */
  readonly restart: number;
  /** Whether the observer saw it itself. False if it comes from a report or from a contact. */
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

type Item = LivenessEvidence | LifeReport;

/** Who says so: the observer's evidence, a witness's report, or only the nara itself. */
type LifeSource = "observer" | "witness" | "subject";

/** The state of the fold after an item of evidence or a report. */
interface FoldState {
  life: LifeSummary;
  /** The item's source and time. Undefined before the first item of an unknown life. */
  last: { readonly source: LifeSource; readonly atMs: number } | undefined;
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
  const { nowMs, timeoutMs, reports = [], reportedStartMs = 0 } = context;
  const startMs = summary.startMs || reportedStartMs;
  applySummary(state, startMs === summary.startMs ? summary : { ...summary, startMs }, context);
  for (const item of withReportsInGaps(summary, evidence, reports, context)) {
    if (item.kind === "bootstrapPeers") applyLaterSummary(state, item, context);
    else if (item.kind === "report") applyReport(state, item, context);
    else applyEvidence(state, item, context);
  }

  const { life, last, changes, uncertainty } = state;
  const hasTimedOut = isRunning(life) && nowMs - life.lastSeenMs > timeoutMs;
  const uptimeMs = uptimeUntil(life, hasTimedOut ? graceEndMs(life, context) : nowMs);
  if (hasTimedOut && wasWatching(context, life.lastSeenMs, nowMs, timeoutMs))
    return { summary: timeOut(state, context), uptimeMs, changes, uncertainty };
  // If the nara was last online only according to an old report, its present state is unknown.
  const isStale = hasTimedOut && last?.source !== "observer";
  const current = isStale ? { ...life, online: undefined } : life;
  return { summary: current, uptimeMs, changes, uncertainty };
}

/** Returns the life at the last item of evidence. Later reports and timeouts are not applied. */
export const foldEvidence: typeof foldLife = (summary, evidence, context) =>
  foldLife(summary, evidence, { ...context, nowMs: 0 });

/**
 * Folds the time before `beforeMs` into a new summary, which replaces the evidence from that time.
 * Reports after the summary's `lastSeenMs` must still be applied to it.
 *
 * A silence after a witness's report counts as uptime, but a summary does not record that it ends
 * with a report. It therefore ends with evidence, unless the nara has left and nothing follows.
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
  return foldEvidence(summary, evidence.filter(isOld), context);
}

function applySummary(state: FoldState, summary: LifeSummary, context: FoldContext): void {
  const { online, lastSeenMs } = summary;
  state.life = summary;
  state.last = lastSeenMs > 0 ? { source: "observer", atMs: lastSeenMs } : undefined;
  if (online !== undefined)
    addChange(state, online, online === "MISSING" ? graceEndMs(summary, context) : lastSeenMs);
}

/** A summary replaces the life, but what the observer has presumed until then stays uncertain. */
function applyLaterSummary(state: FoldState, item: BootstrapSummary, context: FoldContext): void {
  const { life } = state;
  if (isRunning(life) && wasWatching(context, life.lastSeenMs, item.atMs, livenessTtlMs))
    state.uncertainty.presumedMs += graceEndMs(life, context) - life.lastSeenMs;
  applySummary(state, item.summary, context);
}

/** What an item of evidence does to a life. After `alive` and both starts, the nara is ONLINE. */
type Effect = "firstStart" | "restart" | "alive" | "stop" | "timeout" | "none";

function effectOf(
  life: LifeSummary,
  item: LivenessEvidence,
  silence: Silence,
  isGoNara = false,
): Effect {
  switch (item.kind) {
    case "hey-there":
      if (wasAway(life, silence)) return "restart";
      return life.lastSeenMs === 0 ? "firstStart" : "alive";
    case "chau":
      return "stop";
    case "event":
      // An event ends even a chau, which may have been a last will that was published too soon.
      return "alive";
    case "contact":
      // A contact has no timestamp and may be a replay, so it does not end an absence. The exception
      // is a MISSING Go nara, which sends no heartbeats that could end it.
      if (isGoNara && life.online !== "OFFLINE") return "alive";
      if (isAbsent(life)) return "none";
      return silence === "missing" ? "timeout" : "alive";
  }
}

function applyEvidence(state: FoldState, item: LivenessEvidence, context: FoldContext): void {
  const { kind, atMs, agreedUptimeMs } = item;
  const silence = judgeSilence(state, item, context);
  const effect = effectOf(state.life, item, silence, context.isGoNara);
  if (effect === "timeout") state.life = timeOut(state, context);
  if (effect === "timeout" || effect === "none") return;
  if (silence === "missing") addChange(state, "MISSING", graceEndMs(state.life, context));
  if (silence === "unknown") addChange(state, undefined, graceEndMs(state.life, context));
  advance(state, item, silence, context);
  const online = effect === "stop" ? "OFFLINE" : "ONLINE";
  const restart = effect === "restart" ? state.life.restarts + 1 : 0;
  state.life = { ...state.life, online, lastSeenMs: atMs };
  if (effect === "firstStart") state.life = { ...state.life, startMs: state.life.startMs || atMs };
  if (effect === "restart") state.life = { ...state.life, restarts: restart, lastRestartMs: atMs };
  if (agreedUptimeMs !== undefined) applyCheckpoint(state, agreedUptimeMs, context);
  addChange(state, online, atMs, { restart, isContact: kind === "contact" });
}

function applyReport(state: FoldState, report: LifeReport, context: FoldContext): void {
  const { type, online, atMs, restarts = 0, lastRestartMs = 0, uptimeMs } = report;
  const before = state.life;
  const silence = judgeSilence(state, report, context);
  if (online !== undefined && !(online === "MISSING" && isAbsent(before))) {
    if (silence === "missing") addChange(state, "MISSING", graceEndMs(before, context));
    advance(state, report, silence, context);
    // A nara is reported MISSING at the end of its grace period.
    const seenMs = online === "MISSING" ? Math.max(before.lastSeenMs, atMs - livenessTtlMs) : atMs;
    state.life = { ...state.life, online, lastSeenMs: seenMs };
    addChange(state, online, atMs);
  }
  // Only a hey_there adds one to the count. A report of the type "restart" carries the total.
  const isRestart = type === "hey-there" && wasAway(before, silence);
  state.life = {
    ...state.life,
    restarts: Math.max(restarts, before.restarts + Number(isRestart)),
    lastRestartMs: Math.max(before.lastRestartMs, isRestart ? atMs : lastRestartMs),
  };
  if (uptimeMs !== undefined) applyCheckpoint(state, uptimeMs, context);
}

const wasAway = (life: LifeSummary, silence: Silence): boolean =>
  isAbsent(life) || silence !== "online";

/** Returns the life of a running nara after it has become MISSING, and records that change. */
function timeOut(state: FoldState, context: FoldContext): LifeSummary {
  const endMs = graceEndMs(state.life, context);
  const uptimeMs = uptimeUntil(state.life, endMs);
  addChange(state, "MISSING", endMs);
  state.uncertainty.presumedMs += uptimeMs - state.life.uptimeMs;
  return { ...state.life, online: "MISSING", uptimeMs };
}

/** Decides what a nara did between the last item and the next. */
function judgeSilence({ life, last }: FoldState, item: Item, context: FoldContext): Silence {
  const { lastSeenMs } = life;
  const { timeoutMs = livenessTtlMs, isContinuous = false } = item.kind === "report" ? {} : item;
  if (!isRunning(life) || isContinuous || item.atMs - lastSeenMs <= timeoutMs) return "online";
  // A witness that has reported the nara online would also have reported its absence, so the
  // observer does not time it out.
  const isReported = last?.source === "witness";
  if (!isReported && wasWatching(context, lastSeenMs, item.atMs, timeoutMs)) return "missing";
  const hasStopped = context.isGoNara
    ? (nextAbsenceMs(life, context) ?? item.atMs) < item.atMs
    : isStart(item);
  return (isReported || isPresumedOnline(life, context)) && !hasStopped ? "online" : "unknown";
}

/** Moves the fold forward to an item, and counts the uptime on the way. */
function advance(state: FoldState, item: Item, silence: Silence, context: FoldContext): void {
  const { life } = state;
  const { atMs } = item;
  const endMs = silence === "online" ? atMs : Math.min(atMs, graceEndMs(life, context));
  const upMs = uptimeUntil(life, endMs) - life.uptimeMs;
  // The uptime of a MISSING nara includes a whole grace period. If this item falls within it, which
  // can happen with another nara's summary, the rest of the period must not count twice.
  const overlapMs = life.online === "MISSING" ? Math.max(0, graceEndMs(life, context) - atMs) : 0;
  addUncertainty(state, item, basisOf(state, item, silence), upMs);
  state.last = { source: sourceOf(state, item, silence), atMs };
  state.life = { ...life, uptimeMs: Math.max(0, life.uptimeMs + upMs - overlapMs) };
}

/** How the observer knows about the uptime between the last item and the next. */
type Basis = "witnessed" | "reported" | "presumed";

function basisOf({ life, last }: FoldState, item: Item, silence: Silence): Basis {
  const isReported = last?.source === "witness" || (item.kind === "report" && isAbsent(item));
  if (isReported) return silence === "online" ? "reported" : "presumed";
  if (item.kind === "report" || last?.source !== "observer" || !isRunning(life)) return "presumed";
  return isWitnessed({ kind: "event", atMs: last.atMs }, item) ? "witnessed" : "presumed";
}

function addUncertainty(state: FoldState, item: Item, basis: Basis, upMs: number): void {
  const { life, last, uncertainty } = state;
  if (basis === "witnessed") uncertainty.witnessedMs += upMs;
  else if (basis === "presumed") uncertainty.presumedMs += upMs;
  // A witness that reports MISSING has itself only presumed the grace period.
  else if (item.kind === "report" && item.online === "MISSING")
    uncertainty.presumedMs += Math.min(upMs, livenessTtlMs);
  // From a chau to the next start, the nara was certainly down.
  if (basis === "witnessed" || (life.online === "OFFLINE" && isStart(item))) return;
  const elapsedMs = item.atMs - (last?.atMs ?? (life.startMs || item.atMs));
  uncertainty.unknownMs += Math.max(0, elapsedMs - upMs);
}

function sourceOf({ life, last }: FoldState, item: Item, silence: Silence): LifeSource {
  if (item.kind !== "report") return "observer";
  // If a nara restarts before it times out, witnesses see no change and report nothing. So its own
  // hey_there does not cancel a witness's earlier report that it is online.
  const isReportedOnline = last?.source === "witness" && isRunning(life) && silence === "online";
  return item.isSelfReported && !isReportedOnline ? "subject" : "witness";
}

/**
 * Replaces the estimate with the uptime that a checkpoint's voters have agreed on, so that small
 * errors do not accumulate. That is not done if the observer is certain of more.
 *
 * The nara proposes the figure itself, so an increase counts as claimed, and earns no trust. But if
 * the increase exceeds the time since the observer met the nara, the excess must be older history.
 * That part is credited, up to the nara's age.
 */
function applyCheckpoint(state: FoldState, agreedMs: number, context: FoldContext): void {
  const { isGoNara, metAtMs = 0 } = context;
  const { life, uncertainty } = state;
  // A Go nara's checkpoint never lowers the estimate, because Go naras undercount: they stop at the
  // first checkpoint or absence.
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

/** Records a state if it is new, is a restart, or has gone from reported to first-hand or back. */
function addChange(
  { changes, last }: FoldState,
  online: OnlineState | undefined,
  atMs: number,
  { restart = 0, isContact = false } = {},
): void {
  const previous = changes.at(-1);
  const isReported = last !== undefined && last.source !== "observer";
  const isFirstHand = !isContact && !isReported;
  // A mere contact is neither first-hand nor reported, so it never changes the source.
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
    intervalAt(context.offlineIntervals, absenceMs) !== undefined;
  return lastsUntilReport ? absenceMs : Math.min(life.lastSeenMs + livenessTtlMs, absenceMs);
}

const nextAbsenceMs = ({ lastSeenMs }: LifeSummary, context: FoldContext): number | undefined =>
  context.reportedAbsencesMs?.find((atMs) => atMs > lastSeenMs);
