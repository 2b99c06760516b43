/** Prints the measurements of benchmarks. */

export interface Measurement {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
  /** The value to compare with, in the same unit and from the same run. */
  readonly baseline?: number;
  /** `value / baseline`. */
  readonly ratio?: number;
  /** A human-readable target, such as `≥ 85 % of WebCrypto`. */
  readonly budget: string;
  readonly isWithinBudget: boolean;
}

export function printMeasurement(measurement: Measurement): void {
  const { name, value, unit, baseline, ratio, budget, isWithinBudget } = measurement;
  const compared = baseline === undefined ? "" : ` (baseline ${formatValue(baseline)} ${unit})`;
  const columns = [
    `  ${name.padEnd(64)} `,
    `${formatValue(value)} ${unit}${compared} `.padEnd(44),
    (ratio === undefined ? "" : `ratio ${ratio.toPrecision(3)}`).padEnd(14),
    `budget ${budget}`.padEnd(36),
    isWithinBudget ? "ok" : "miss",
  ];
  console.log(columns.join(""));
}

/** Returns the median, or NaN for an empty list. */
export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = sorted.slice((sorted.length - 1) >> 1, (sorted.length >> 1) + 1);
  return middle.reduce((sum, value) => sum + value, 0) / middle.length;
}

/**
 * Rounds values of 100 and more to whole numbers, and smaller values to three significant digits.
 */
function formatValue(value: number): string {
  return Math.abs(value) >= 100
    ? Math.round(value).toLocaleString("en-US")
    : String(Number(value.toPrecision(3)));
}
