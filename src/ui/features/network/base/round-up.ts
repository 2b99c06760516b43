/** Rounds up to 1, 2, 5, 10, 20, 50 and so on, so that a scale rarely changes. */
export const roundUp = (value: number): number =>
  [1, 2, 5].find((step) => step >= value) ?? 10 * roundUp(value / 10);
