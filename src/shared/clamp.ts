/** The value, or the nearer limit if it is outside the limits. */
export const clamp = (value: number, least: number, most: number): number =>
  Math.min(most, Math.max(least, value));
