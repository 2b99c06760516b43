/**
 * A mean that a few false values cannot change much: values that differ from the median by more
 * than a factor of five are ignored (docs/reference/protocol/events-and-ledger.md §8, M and T). All divisions
 * round toward zero.
 */

export interface TrimmedMean {
  /** 0 if there are no values. */
  readonly mean: number;
  /** Values below `lowest` or above `highest` are outliers. */
  readonly lowest: number;
  readonly highest: number;
}

/**
 * The largest allowed ratio between a value and the median, and the largest distance from a median
 * of 0 (§8).
 */
const factor = 5;
const bandAroundZero = 10;

/** @param values safe integers, in any order. */
export function trimmedMean(values: readonly number[]): TrimmedMean {
  const sorted = sortedCopy(values);
  const median = sorted[sorted.length >> 1];
  if (median === undefined) return { mean: 0, lowest: 0, highest: 0 };
  const { lowest, highest } = bandAround(median);
  let sum = 0;
  let kept = 0;
  for (const value of sorted) {
    if (value < lowest || value > highest) continue;
    sum += value;
    kept++;
  }
  if (!Number.isSafeInteger(sum))
    return { mean: meanOfLarge(sorted, lowest, highest), lowest, highest };
  return { mean: truncate(sum / kept), lowest, highest };
}

/** The mean of the positive values. The others mean that nothing is known. */
export const trimmedMeanPositive = (values: readonly number[]): TrimmedMean =>
  trimmedMean(values.filter((value) => value > 0));

/** The median is always within its own band, so at least one value is kept. */
function bandAround(median: number): { lowest: number; highest: number } {
  if (median === 0) return { lowest: -bandAroundZero, highest: bandAroundZero };
  const near = truncate(median / factor);
  return median > 0
    ? { lowest: near, highest: median * factor }
    : { lowest: median * factor, highest: near };
}

function meanOfLarge(values: readonly number[], lowest: number, highest: number): number {
  const kept = values.filter((value) => value >= lowest && value <= highest);
  const sum = kept.reduce((total, value) => total + BigInt(value), 0n);
  return Number(sum / BigInt(kept.length));
}

/** Rounds toward zero, and never returns -0. */
const truncate = (quotient: number): number => Math.trunc(quotient) + 0;

/** Up to this length, insertion sort is several times faster than the engine's sort. */
const maxInsertionSort = 32;

function sortedCopy(values: readonly number[]): readonly number[] {
  const sorted = [...values];
  if (sorted.length > maxInsertionSort) return sorted.sort((left, right) => left - right);
  for (let next = 1; next < sorted.length; next++) {
    const value = sorted[next] as number;
    let index = next;
    for (; index > 0 && (sorted[index - 1] as number) > value; index--) {
      sorted[index] = sorted[index - 1] as number;
    }
    sorted[index] = value;
  }
  return sorted;
}
