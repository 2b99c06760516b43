/**
 * Tracks this nara's offline intervals: the time before it started, and the periods in which its
 * machine was suspended or its plaza connection was closed. Other naras may have left, returned or
 * restarted unnoticed in such a period (see the section "Traps" of
 * docs/reference/protocol/presence-and-life.md).
 * Overload is a special case. An overloaded nara loses messages, so it cannot conclude that a
 * silent neighbour has left. However, the nara still receives some messages, and must keep pinging
 * silent neighbours. Periods of overload therefore appear only in `intervals`, and the other
 * methods ignore them.
 *
 * A clock that jumps forward looks like a suspension, so the start times that a slow clock has
 * dated stay too early.
 * Times are Unix milliseconds.
 */
import { msOf } from "../base/nanoseconds.ts";
import type { Clock } from "../base/ports.ts";
import { livenessTtlMs } from "./evidence.ts";

/** A period in which the observer could not receive messages, in Unix milliseconds. */
export interface OfflineInterval {
  /** Undefined if the interval includes all earlier time. */
  readonly fromMs: number | undefined;
  /** Undefined if the interval has not ended. */
  readonly toMs: number | undefined;
}

/** Returns the interval that contains a time, excluding its bounds. */
export const intervalAt = (intervals: readonly OfflineInterval[], atMs: number) =>
  intervals.find(({ fromMs = -Infinity, toMs = Infinity }) => fromMs < atMs && atMs < toMs);

/**
 * Returns the longest uninterrupted time between `fromMs` and `toMs` for which the observer was
 * connected.
 */
export function longestConnectedMs(
  offlineIntervals: readonly OfflineInterval[],
  fromMs: number,
  toMs: number,
): number {
  let longestMs = 0;
  let sinceMs = fromMs;
  for (const { fromMs: lostMs = -Infinity, toMs: regainedMs = Infinity } of offlineIntervals) {
    longestMs = Math.max(longestMs, Math.min(lostMs, toMs) - sinceMs);
    sinceMs = Math.max(sinceMs, regainedMs);
  }
  return Math.max(longestMs, toMs - sinceMs);
}

/** A step by which a fast clock has been set back. */
export interface Setback {
  readonly byMs: number;
  /** When the clock became fast, by its own reading. Times from then on are `byMs` too late. */
  readonly sinceMs: number;
}

/** The intervals in which this nara could not receive messages. */
export interface OfflineTracker {
  /**
   * Returns all offline intervals, oldest first. The result is the same array until the intervals
   * change.
   * Call this at least once a second, because a long time between calls is interpreted as a
   * suspension.
   */
  intervals(): readonly OfflineInterval[];
  /** Checks the connection and the clock. Every method that returns a value does this first. */
  sample(): void;
  /** Returns the latest interval in which this nara could not receive anything. */
  lastInterval(): OfflineInterval;
  /**
   * Returns the time since the latest offline interval ended, or 0 while this nara is offline.
   */
  connectedForMs(): number;
  /**
   * Returns whether this nara was offline at any time in the last `ms` milliseconds. The time
   * before its start does not count.
   */
  wasOfflineWithin(ms: number): boolean;
  /**
   * Records that a message was dropped unread, or that an expected message did not arrive in
   * time.
   */
  recordLoss(): void;
  /** Returns the clock's setback since the last call, if any. The intervals have been moved already. */
  takeSetback(): Setback | undefined;
}

/**
 * The tracker is polled every second. If a poll is more than 10 s late, so that more than 11 s have
 * passed since the previous poll, the machine is assumed to have been suspended.
 */
const suspendThresholdMs = 11_000;
/**
 * A dead connection takes time to detect. If the connection closes within this time after an
 * offline interval, it is assumed to have died during that interval, which is then extended.
 */
const lossDetectionMs = 60_000;
/**
 * Maximum number of stored intervals. Older intervals are merged into the first interval. They are
 * at least five minutes apart, so this many cover the day for which evidence is retained.
 */
export const maxIntervals = 300;
/** An occasional lost message is normal. A second loss within this window indicates overload. */
const overloadWindowMs = livenessTtlMs;
/**
 * Lost messages within this window count as a single loss, because each change to the intervals
 * invalidates cached results for all known naras.
 */
const lossCoalesceMs = 5_000;

/** A smaller jump of the clock is ignored, because naras tolerate that much skew. */
const minStepMs = 60_000;

const beforeStart: OfflineInterval = { fromMs: undefined, toMs: undefined };

/**
 * Creates the tracker.
 *
 * @param canReceive Returns whether this nara is currently able to receive messages.
 */
export function createOfflineTracker(
  clock: Pick<Clock, "nowNs" | "monotonicMs">,
  canReceive: () => boolean,
): OfflineTracker {
  let earlier: readonly OfflineInterval[] = [];
  let last = beforeStart;
  let intervals: readonly OfflineInterval[] = [last];
  let overloads: readonly OfflineInterval[] = [];
  let lostAtMs: number | undefined;
  let checkedAtMs = msOf(clock.nowNs());
  let startedAtMs = checkedAtMs;
  /** The latest jump forward. It counts as a sleep, unless the clock is set back by as much. */
  let jump: Setback | undefined;
  let setback: Setback | undefined;
  let checkedAtMonotonicMs = clock.monotonicMs();

  const allIntervals = (): readonly OfflineInterval[] =>
    [...earlier, last, ...overloads].sort((a, b) => (a.fromMs ?? 0) - (b.fromMs ?? 0));

  const recordSetback = (byMs: number, nowMs: number): void => {
    const sinceMs = jump && Math.abs(jump.byMs - byMs) < minStepMs ? jump.sinceMs : startedAtMs;
    const moveBack = (atMs?: number) => (atMs === undefined || atMs < sinceMs ? atMs : atMs - byMs);
    earlier = [...earlier, { ...last, toMs: last.toMs ?? checkedAtMs }].map(({ fromMs, toMs }) => ({
      fromMs: moveBack(fromMs),
      toMs: moveBack(toMs),
    }));
    // Peers have rejected the messages with wrong timestamps, so treat that time as an outage.
    last = { fromMs: nowMs - minStepMs, toMs: undefined };
    startedAtMs = moveBack(startedAtMs) ?? startedAtMs;
    [overloads, jump, setback] = [[], undefined, { byMs, sinceMs }];
  };

  const sample = (): void => {
    const [nowMs, monotonicMs] = [msOf(clock.nowNs()), clock.monotonicMs()];
    // Use both clocks, because some browsers stop the monotonic clock while the machine is
    // suspended.
    const elapsedMs = Math.max(nowMs - checkedAtMs, monotonicMs - checkedAtMonotonicMs);
    const isReceiving = canReceive();
    const before = last;
    const stepMs = Math.round(nowMs - checkedAtMs - (monotonicMs - checkedAtMonotonicMs));
    if (stepMs > minStepMs) jump = { byMs: stepMs, sinceMs: checkedAtMs + 1 };
    if (stepMs < -minStepMs) recordSetback(-stepMs, nowMs);
    if (last.toMs !== undefined && (elapsedMs > suspendThresholdMs || !isReceiving)) {
      const extendsLast = !isReceiving && earlier.length > 0 && nowMs - last.toMs < lossDetectionMs;
      if (!extendsLast) earlier = withInterval(earlier, last);
      last = { fromMs: extendsLast ? last.fromMs : nowMs - elapsedMs, toMs: undefined };
    }
    if (last.toMs === undefined && isReceiving) last = { ...last, toMs: nowMs };
    if (last !== before) intervals = allIntervals();
    [checkedAtMs, checkedAtMonotonicMs] = [nowMs, monotonicMs];
  };

  return {
    intervals() {
      sample();
      return intervals;
    },
    sample,
    lastInterval() {
      sample();
      return last;
    },
    connectedForMs() {
      sample();
      return last.toMs === undefined ? 0 : Math.max(0, checkedAtMs - last.toMs);
    },
    wasOfflineWithin(ms) {
      sample();
      return earlier.length > 0 && (last.toMs === undefined || last.toMs > checkedAtMs - ms);
    },
    takeSetback() {
      sample();
      const taken = setback;
      setback = undefined;
      return taken;
    },
    recordLoss() {
      const nowMs = msOf(clock.nowNs());
      const sinceLastMs = lostAtMs === undefined ? undefined : Math.abs(nowMs - lostAtMs);
      if (sinceLastMs !== undefined && sinceLastMs < lossCoalesceMs) return;
      lostAtMs = nowMs;
      if (sinceLastMs === undefined || sinceLastMs > overloadWindowMs) return;
      overloads = withInterval(overloads, { fromMs: nowMs, toMs: nowMs });
      intervals = allIntervals();
    },
  };
}

/**
 * Appends an interval, and keeps at most `maxIntervals`.
 *
 * A silent peer times out only after this nara has been connected for at least `livenessTtlMs`
 * without a break. A shorter connection cannot cause a timeout, so the intervals before and after
 * it are merged.
 */
function withInterval(
  intervals: readonly OfflineInterval[],
  added: OfflineInterval,
): readonly OfflineInterval[] {
  const previous = intervals.at(-1);
  if (
    previous?.toMs !== undefined &&
    added.fromMs !== undefined &&
    added.fromMs - previous.toMs < livenessTtlMs
  )
    return [...intervals.slice(0, -1), { ...previous, toMs: added.toMs }];
  const [first = added, ...others] = [...intervals, added].slice(-maxIntervals);
  const isFull = others.length + 1 === maxIntervals;
  return [isFull ? { ...first, fromMs: undefined } : first, ...others];
}
