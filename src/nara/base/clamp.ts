/** Restricts a value to the range from `min` to `max`, inclusive. */
export const clamp = (value: number, min: number, max: number): number =>
  Math.min(max, Math.max(min, value));
