/**
 * Computes a nara's life: its online state, start time, restarts and uptime. The computation is a
 * pure fold. It starts from a summary (a snapshot of an earlier life), and applies recent liveness
 * evidence (anything that shows the nara online) in order of time. See
 * docs/explanation/trust-and-life.md.
 *
 * The "observer" is the nara that computes the life, and a "run" lasts from a start to the next
 * stop. A "report" is an observation or a checkpoint about the nara.
 *
 * - The time between two items of evidence counts as uptime, unless it exceeds the timeout. A chau
 *   ends the run.
 * - After a timeout, a grace period of five minutes from the last evidence still counts as uptime.
 *   Any report that the nara is absent ends the grace period early, because naras of the Go
 *   implementation stop counting at that point.
 * - A timeout makes the nara MISSING only if the observer was connected throughout. Silence while
 *   the observer was offline proves nothing.
 * - A hey_there after a chau or a timeout counts as a restart.
 *
 * Invariant: folding any prefix of the evidence into the summary first does not change the result.
 */
import type { OnlineState } from "../identity/appearance.ts";
import { outlivesOurOutages } from "./go-naras.ts";

/**
 * A life up to its last evidence. Times are Unix milliseconds, and 0 means unknown or never.
 * Summaries are stored and sent to other naras, so the field names must not change.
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
  readonly lastSeenMs: number;
}

export const unknownLife: LifeSummary = {
  online: undefined,
  startMs: 0,
  restarts: 0,
  lastRestartMs: 0,
  uptimeMs: 0,
  lastSeenMs: 0,
};

/** An event or a contact that shows whether a nara was online at a certain time. */
export interface LivenessEvidence {
  /**
   * `event` is any event that the nara signed, other than a hey_there or a chau. `contact` is a
   * message without a timestamp, such as a newspaper or a ping response. A contact may therefore
   * have been sent before a chau that arrived earlier.
   */
  readonly kind: "hey-there" | "chau" | "event" | "contact";
  readonly atMs: number;
  /** The longest silence before this evidence that still counts as uptime. */
  readonly timeoutMs: number;
  /** The id of the event. Absent if the evidence does not come from an event. */
  readonly id?: string;
  /** How far the event's timestamp was in the future on arrival, which indicates clock skew. */
  readonly aheadMs?: number;
  /**
   * Set for a checkpoint: the uptime that its voters agreed on. The agreed uptime replaces the
   * observer's own count, so that errors do not accumulate.
   */
  readonly agreedUptimeMs?: number;
}

/**
 * A summary of the life until `atMs` that comes from other naras. It supersedes all earlier
 * evidence.
 */
export interface WitnessSummary {
  /**
   * The source: bootstrap peers (trusted residents of the observer's server), or reports in the
   * ledger. The page uses these values as translation keys.
   */
  readonly kind: "bootstrapPeers" | "reports";
  readonly atMs: number;
  readonly summary: LifeSummary;
}

export type Evidence = LivenessEvidence | WitnessSummary;

export const isLivenessEvidence = (evidence: Evidence): evidence is LivenessEvidence =>
  !("summary" in evidence);

/** A period in which the observer could not receive messages, in Unix milliseconds. */
export interface OfflineInterval {
  /** Undefined if the interval includes all earlier time. */
  readonly fromMs: number | undefined;
  /** Undefined if the interval has not ended. */
  readonly toMs: number | undefined;
}

/** Returns whether an interval overlaps the time from `startMs` to `endMs`, excluding its bounds. */
const overlaps = ({ fromMs, toMs }: OfflineInterval, startMs: number, endMs: number): boolean =>
  (fromMs === undefined || fromMs < endMs) && (toMs === undefined || toMs > startMs);

export const isWithin = (interval: OfflineInterval, atMs: number): boolean =>
  overlaps(interval, atMs, atMs);

export interface FoldContext {
  readonly nowMs: number;
  /** The observer's offline intervals, oldest first. */
  readonly offlineIntervals: readonly OfflineInterval[];
  /** The longest silence since the last evidence for which the nara still counts as online. */
  readonly timeoutMs: number;
  /**
   * The times of all reports, trusted or not, that the nara is absent. Unix milliseconds, oldest
   * first.
   */
  readonly reportedAbsencesMs?: readonly number[];
  /**
   * The time at which the observer classified the nara as a Go nara (the reference implementation),
   * in Unix milliseconds. Go naras keep each other online through gossip while the plaza is down. A
   * Go nara that is online before and after an offline interval is therefore presumed online
   * throughout, unless it was reported absent.
   */
  readonly goNaraSinceMs?: number | undefined;
}

/** A transition between online states. */
export interface LifeChange {
  /**
   * The new state, or undefined if the nara timed out during an offline interval of the observer.
   */
  readonly online: OnlineState | undefined;
  readonly atMs: number;
  /** The restart number if the transition is a restart, and otherwise 0. */
  readonly restart: number;
}

export interface FoldedLife {
  /** The new summary, which can replace the input summary and evidence. */
  readonly summary: LifeSummary;
  /** The uptime until `nowMs`. */
  readonly uptimeMs: number;
  /** The transitions, oldest first. The first entry is the state of the input summary, if known. */
  readonly changes: readonly LifeChange[];
}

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
/**
 * A hey_there counts as a restart only if the observer has been connected for this long. A nara
 * that merely reconnects sends a heartbeat up to 5 s before its hey_there. An observer that has
 * only just connected may have missed that heartbeat.
 */
const minConnectedForRestartMs = 10_000;

/**
 * Applies evidence to a summary, and returns the life at `context.nowMs`.
 *
 * @param evidence Sorted oldest first. No item may be older than `summary.lastSeenMs`.
 */
export function foldLife(
  summary: LifeSummary,
  evidence: readonly Evidence[],
  context: FoldContext,
): FoldedLife {
  const changes: LifeChange[] = [];
  let life = unknownLife;
  const transitionTo = (next: LifeSummary, restart = 0): void => {
    const { online, lastSeenMs } = next;
    const atMs = online === "MISSING" ? graceEndMs(next, context) : lastSeenMs;
    if (online !== undefined && online !== changes.at(-1)?.online)
      changes.push({ online, atMs, restart });
    life = next;
  };

  transitionTo(summary);
  for (const item of evidence) {
    if ("summary" in item) {
      transitionTo(item.summary);
      continue;
    }
    transitionTo(applySilence(life, item.atMs, item.timeoutMs, context));
    const absenceMs = nextAbsenceMs(life, context);
    const isPresumedOnline =
      outlivesOurOutages(context.goNaraSinceMs, life.lastSeenMs) &&
      (absenceMs === undefined || absenceMs > item.atMs);
    const hasTimedOut = isSilent(life, item.atMs, item.timeoutMs) && !isPresumedOnline;
    if (hasTimedOut)
      changes.push({ online: undefined, atMs: graceEndMs(life, context), restart: 0 });
    const next = applyEvidence(life, item, hasTimedOut, context);
    transitionTo(next, next.restarts > life.restarts ? next.restarts : 0);
  }
  transitionTo(applySilence(life, context.nowMs, context.timeoutMs, context));
  const hasTimedOut = isSilent(life, context.nowMs, context.timeoutMs);
  const uptimeMs = uptimeUntil(life, hasTimedOut ? graceEndMs(life, context) : context.nowMs);
  return { summary: life, uptimeMs, changes };
}

/**
 * Marks a running nara as MISSING if it has timed out by `untilMs` while the observer was
 * connected.
 */
function applySilence(
  life: LifeSummary,
  untilMs: number,
  timeoutMs: number,
  context: FoldContext,
): LifeSummary {
  if (!isRunning(life)) return life;
  if (longestConnectedMs(context.offlineIntervals, life.lastSeenMs, untilMs) <= timeoutMs)
    return life;
  return { ...life, online: "MISSING", uptimeMs: uptimeUntil(life, graceEndMs(life, context)) };
}

/**
 * Returns the life after one item of liveness evidence.
 *
 * @param hasTimedOut Whether the nara timed out before this evidence, but was not marked MISSING.
 *   That happens if the observer was offline for part of the silence.
 */
function applyEvidence(
  life: LifeSummary,
  { kind, atMs, agreedUptimeMs }: LivenessEvidence,
  hasTimedOut: boolean,
  context: FoldContext,
): LifeSummary {
  // A summary from another nara may include the full grace period, because that nara missed this
  // evidence. Subtract the part of the grace period after this evidence, or it would count twice.
  const overlapMs = life.online === "MISSING" ? Math.max(0, graceEndMs(life, context) - atMs) : 0;
  const countedMs = uptimeUntil(life, hasTimedOut ? graceEndMs(life, context) : atMs) - overlapMs;
  const online: LifeSummary = {
    online: "ONLINE",
    startMs: life.startMs,
    restarts: life.restarts,
    lastRestartMs: life.lastRestartMs,
    uptimeMs: agreedUptimeMs ?? Math.max(0, countedMs),
    lastSeenMs: atMs,
  };
  if (kind === "chau") return { ...online, online: "OFFLINE" };
  // A signed event after a chau marks the nara as online again, without a restart. The chau may
  // have been a last will, which the server publishes when a nara loses its connection. A contact
  // after a chau is ignored, because the contact may have been sent before the chau.
  if (kind !== "hey-there") return life.online === "OFFLINE" && kind !== "event" ? life : online;
  if (life.lastSeenMs === 0 && !isAbsent(life)) return { ...online, startMs: life.startMs || atMs };
  const wasConnected = !context.offlineIntervals.some((interval) =>
    overlaps(interval, atMs - minConnectedForRestartMs, atMs),
  );
  const isRestart =
    life.online === "OFFLINE" || ((life.online === "MISSING" || hasTimedOut) && wasConnected);
  return isRestart ? { ...online, restarts: life.restarts + 1, lastRestartMs: atMs } : online;
}

const isSilent = (life: LifeSummary, untilMs: number, timeoutMs: number): boolean =>
  isRunning(life) && untilMs - life.lastSeenMs > timeoutMs;

const uptimeUntil = (life: LifeSummary, untilMs: number): number =>
  life.uptimeMs + (isRunning(life) ? Math.max(0, untilMs - life.lastSeenMs) : 0);

/**
 * Returns the end of the grace period: five minutes after the last evidence, or at the next
 * reported absence if that is earlier.
 */
function graceEndMs(life: LifeSummary, context: FoldContext): number {
  const absenceMs = nextAbsenceMs(life, context);
  if (absenceMs === undefined) return life.lastSeenMs + livenessTtlMs;
  // A Go nara may be reported absent during an offline interval of the observer. The Go nara is
  // then presumed online until that report.
  const isPresumedOnline =
    outlivesOurOutages(context.goNaraSinceMs, life.lastSeenMs) &&
    context.offlineIntervals.some((interval) => isWithin(interval, absenceMs));
  return isPresumedOnline ? absenceMs : Math.min(life.lastSeenMs + livenessTtlMs, absenceMs);
}

const nextAbsenceMs = ({ lastSeenMs }: LifeSummary, context: FoldContext): number | undefined =>
  context.reportedAbsencesMs?.find((atMs) => atMs > lastSeenMs);

/**
 * Returns the longest uninterrupted time between `fromMs` and `toMs` for which the observer was
 * connected.
 */
function longestConnectedMs(
  offlineIntervals: readonly OfflineInterval[],
  fromMs: number,
  toMs: number,
): number {
  let longestMs = 0;
  let sinceMs = fromMs;
  for (const interval of offlineIntervals) {
    if (interval.fromMs !== undefined)
      longestMs = Math.max(longestMs, Math.min(interval.fromMs, toMs) - sinceMs);
    if (interval.toMs === undefined) return longestMs;
    sinceMs = Math.max(sinceMs, interval.toMs);
  }
  return Math.max(longestMs, toMs - sinceMs);
}

export const isAbsent = ({ online }: { readonly online: OnlineState | undefined }): boolean =>
  online === "OFFLINE" || online === "MISSING";

/**
 * Returns whether the nara was online at its last evidence, and is not known to be absent since.
 */
export const isRunning = (life: LifeSummary): boolean => life.lastSeenMs > 0 && !isAbsent(life);
