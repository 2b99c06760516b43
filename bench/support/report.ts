/**
 * Prints the measurements of benchmarks, and checks them against their budgets.
 *
 * Times and rates depend on the machine, so their budgets are ratios to a baseline of the same run.
 * The types allow an absolute budget only for sizes and counts, and for promised deadlines.
 */

type TimeUnit = "ms" | "s" | "% of a core";
type AmountUnit = "KB" | "points";

type RatioBudget = { readonly maxRatio: number };
type AmountBudget = { readonly max: number } | { readonly min: number };
/** A time that the threat model or the protocol promises on any machine. */
type Deadline = { readonly deadline: number };

type Measurement = {
  readonly name: string;
  readonly value: number;
  /** The value to compare with, in the same unit and from the same run. */
  readonly baseline?: number;
} & (
  | {
      readonly unit: TimeUnit | AmountUnit;
      readonly budget: RatioBudget;
      readonly baseline: number;
    }
  | { readonly unit: AmountUnit; readonly budget: AmountBudget }
  | { readonly unit: TimeUnit; readonly budget: Deadline }
);

/** A missed budget is only printed. The run fails if nothing was measured. */
export function printMeasurement(measurement: Measurement): void {
  console.log(formatMeasurement(measurement));
  const { name, value, baseline = value } = measurement;
  if (![value, baseline].every((result) => Number.isFinite(result) && result > 0))
    console.error(`Nothing was measured for "${name.trim()}".`);
}

/** Returns a line that ends in "ok" or "miss". A result that is NaN or infinite is a miss. */
export function formatMeasurement(measurement: Measurement): string {
  const { name, value, unit, baseline, budget } = measurement;
  const ratio = value / (baseline ?? NaN);
  const { of, relation, limit } = boundOf(budget);
  const actual = { value, ratio }[of];
  const isMet =
    [value, baseline ?? 0, actual].every(Number.isFinite) &&
    (relation === "≤" ? actual <= limit : actual >= limit);
  const withUnit = (amount: number): string => `${formatValue(amount)} ${unit}`.trim();
  const compared = baseline === undefined ? "" : ` (baseline ${withUnit(baseline)})`;
  return [
    `  ${name}`.padEnd(66),
    `${withUnit(value)}${compared}`.padEnd(43),
    (Number.isFinite(ratio) ? `ratio ${formatValue(ratio)}` : "").padEnd(13),
    `budget ${relation} ${of === "ratio" ? `${formatValue(limit)} × baseline` : withUnit(limit)}`.padEnd(
      28,
    ),
    isMet ? "ok" : "miss",
  ].join(" ");
}

interface Bound {
  readonly of: "value" | "ratio";
  readonly relation: "≤" | "≥";
  readonly limit: number;
}

function boundOf(budget: Measurement["budget"]): Bound {
  if ("maxRatio" in budget) return { of: "ratio", relation: "≤", limit: budget.maxRatio };
  if ("min" in budget) return { of: "value", relation: "≥", limit: budget.min };
  return { of: "value", relation: "≤", limit: "max" in budget ? budget.max : budget.deadline };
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
export function formatValue(value: number): string {
  return Math.abs(value) >= 100
    ? Math.round(value).toLocaleString("en-US")
    : String(Number(value.toPrecision(3)));
}
