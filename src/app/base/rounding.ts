/** Rounds half away from zero. Discards floating-point noise first, so that equal sums round alike. */
export const roundSum = (value: number): number =>
  Math.sign(value) * Math.round(Number(Math.abs(value).toFixed(6)));

/** Converts clout points to whole tenths, the precision that pages display. */
export const tenthsOf = (points: number): number => roundSum(points * 10);

/**
 * Rounds terms to integers that add up to their rounded sum. Each is the difference of two rounded
 * running totals (cascade rounding), so it is off by at most one, and never has the wrong sign.
 */
export function roundTerms(terms: readonly number[]): readonly number[] {
  let sum = 0;
  return terms.map((term) => {
    const before = roundSum(sum);
    sum += term;
    return roundSum(sum) - before;
  });
}
