/**
 * An exponential histogram: it counts timestamps in buckets that widen with age, so its size grows
 * only with the logarithm of the time that it covers. Widths double, and each bucket is aligned to
 * its width. As time passes, buckets therefore merge but never split, and the counts stay exact.
 */

/** The number of timestamps from `fromMs` up to, but excluding, `toMs` (Unix milliseconds). */
export interface AgeBucket {
  readonly fromMs: number;
  readonly toMs: number;
  readonly count: number;
}

export interface AgeHistogram {
  /** Counts a timestamp, or with -1, removes one that was counted before. */
  count(atMs: number, change: 1 | -1, nowMs: number): void;
  /** Returns the buckets that are not empty, oldest first. */
  buckets(): readonly AgeBucket[];
}

const minWidthMs = 2000;
/** A merged bucket is at least this many times as old as it is wide. */
const agePerWidth = 4;
const mergeIntervalMs = 60_000;

export function createAgeHistogram(): AgeHistogram {
  /** The counts, by the start of their bucket. */
  let counts = new Map<number, number>();
  /** The time from which ages are measured. It never decreases, even if the clock does. */
  let mergedAtMs = 0;

  const widthAt = (atMs: number): number => {
    let widerMs = 2 * minWidthMs;
    while (mergedAtMs - floorTo(atMs, widerMs) >= (agePerWidth + 1) * widerMs) widerMs *= 2;
    return widerMs / 2;
  };
  const add = (atMs: number, change: number): void => {
    const fromMs = floorTo(atMs, widthAt(atMs));
    const count = (counts.get(fromMs) ?? 0) + change;
    if (count === 0) counts.delete(fromMs);
    else counts.set(fromMs, count);
  };

  return {
    count(atMs, change, nowMs) {
      if (nowMs - mergedAtMs >= mergeIntervalMs) {
        const unmerged = counts;
        counts = new Map();
        mergedAtMs = nowMs;
        for (const [fromMs, count] of unmerged) add(fromMs, count);
      }
      add(atMs, change);
    },
    buckets: () =>
      [...counts]
        .map(([fromMs, count]) => ({ fromMs, toMs: fromMs + widthAt(fromMs), count }))
        .sort((a, b) => a.fromMs - b.fromMs),
  };
}

const floorTo = (value: number, step: number): number => Math.floor(value / step) * step;
