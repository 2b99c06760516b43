/**
 * Finds the gaps in a nara's listening: the time before its start, while its machine slept, and while
 * the plaza was closed. Somebody may have left, come back or restarted in a gap
 * (docs/reference/protocol/presence-and-life.md, Traps).
 *
 * A nara that cannot keep up with its plaza loses messages, so a silence proves nothing then either. But it still
 * receives some, and must go on calling silent naras. So only `gaps` contains these times.
 */
import { msOf } from "../base/nanoseconds.ts";
import type { Clock } from "../base/ports.ts";
import { type ListeningGap, provenOnlineMs } from "./fold.ts";

export type Listening = ReturnType<typeof createListening>;

/** A longer pause between two checks is a sleep (presence-and-life, Traps: tick > 10 s late). */
const sleptMs = 11_000;
/** A connection that closes so soon after a gap was lost during it, so the gap goes on. */
const noticesLossMs = 60_000;
/** Older gaps count as one. By then, all evidence from their time is in the summaries. */
const maxGaps = 10;
/** Any plaza loses a message now and then. A second loss within this time shows that the nara cannot keep up. */
const behindWithinMs = provenOnlineMs;
/** Each change of the gaps makes all lives fold again, so the losses of this time count as one. */
const sameLossMs = 5_000;

/** The first of a list of gaps has no beginning. This one lets the next ones keep theirs. */
const never: ListeningGap = { fromMs: -Infinity, toMs: -Infinity };
const beforeStart: ListeningGap = { fromMs: -Infinity, toMs: Infinity };

export function createListening(
  clock: Pick<Clock, "nowNs" | "monotonicMs">,
  canReceive: () => boolean,
) {
  let earlier: readonly ListeningGap[] = [];
  let last = beforeStart;
  let gaps: readonly ListeningGap[] = [last];
  let behind: readonly ListeningGap[] = [never];
  let lostAtMs = -Infinity;
  let checkedAtMs = msOf(clock.nowNs());
  let checkedAtMonotonicMs = clock.monotonicMs();

  const allGaps = (): readonly ListeningGap[] =>
    [...earlier, last, ...behind.filter(({ toMs }) => toMs > -Infinity)].sort(
      (one, other) => Number(one.fromMs > other.fromMs) - Number(one.fromMs < other.fromMs),
    );

  const check = (): void => {
    const [nowMs, monotonicMs] = [msOf(clock.nowNs()), clock.monotonicMs()];
    // Some browsers stop the monotonic clock while the machine sleeps.
    const pauseMs = Math.max(nowMs - checkedAtMs, monotonicMs - checkedAtMonotonicMs);
    const isReceiving = canReceive();
    const before = last;
    if (last.toMs !== Infinity && (pauseMs > sleptMs || !isReceiving)) {
      const goesOn = !isReceiving && earlier.length > 0 && nowMs - last.toMs < noticesLossMs;
      if (!goesOn) earlier = withGap(earlier, last);
      last = { fromMs: goesOn ? last.fromMs : nowMs - pauseMs, toMs: Infinity };
    }
    if (last.toMs === Infinity && isReceiving) last = { ...last, toMs: nowMs };
    if (last !== before) gaps = allGaps();
    [checkedAtMs, checkedAtMonotonicMs] = [nowMs, monotonicMs];
  };

  return {
    /**
     * The oldest first. The first one has no beginning, and the last one has no end while this nara cannot
     * receive. To be called at least once a second: a longer pause between two calls is taken for a sleep.
     */
    gaps(): readonly ListeningGap[] {
      check();
      return gaps;
    },
    /** The last time in which this nara could not receive anything. */
    lastGap(): ListeningGap {
      check();
      return last;
    },
    /** The time since the last gap; 0 during one. */
    listenedForMs(): number {
      check();
      return Math.max(0, checkedAtMs - last.toMs);
    },
    /** Whether a gap has ended within this time, or goes on. The time before the start does not count. */
    hadGapWithin(ms: number): boolean {
      check();
      return earlier.length > 0 && last.toMs > checkedAtMs - ms;
    },
    /** A message was dropped unread, or has not arrived in time. */
    noteLoss(): void {
      const nowMs = msOf(clock.nowNs());
      const sinceLastMs = Math.abs(nowMs - lostAtMs);
      if (sinceLastMs < sameLossMs) return;
      lostAtMs = nowMs;
      if (sinceLastMs > behindWithinMs) return;
      behind = withGap(behind, { fromMs: nowMs, toMs: nowMs });
      gaps = allGaps();
    },
  };
}

/** Joins gaps if the time between them is too short to judge anybody. */
function withGap(gaps: readonly ListeningGap[], added: ListeningGap): readonly ListeningGap[] {
  const previous = gaps.at(-1);
  if (previous !== undefined && added.fromMs - previous.toMs < provenOnlineMs)
    return [...gaps.slice(0, -1), { ...previous, toMs: added.toMs }];
  const [first = added, ...others] = [...gaps, added].slice(-maxGaps);
  return [{ ...first, fromMs: -Infinity }, ...others];
}
