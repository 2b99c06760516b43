/** Prints the measurements of benchmarks. */

export interface Measurement {
  readonly name: string;
  readonly figure: number;
  readonly unit: string;
  /** The figure for comparison, in the same unit and from the same run. */
  readonly baseline?: number;
  /** `figure / baseline`. */
  readonly ratio?: number;
  /** A text for people: `≥ 85 % of WebCrypto`. */
  readonly budget: string;
  readonly isWithinBudget: boolean;
}

export function printMeasurement(measurement: Measurement): void {
  const { name, figure, unit, baseline, ratio, budget, isWithinBudget } = measurement;
  const compared = baseline === undefined ? "" : ` (baseline ${formatFigure(baseline)} ${unit})`;
  const columns = [
    `  ${name.padEnd(64)} `,
    `${formatFigure(figure)} ${unit}${compared} `.padEnd(44),
    (ratio === undefined ? "" : `ratio ${ratio.toPrecision(3)}`).padEnd(14),
    `budget ${budget}`.padEnd(36),
    isWithinBudget ? "ok" : "miss",
  ];
  console.log(columns.join(""));
}

/** The middle one, or the mean of the middle two. NaN of none. */
export function median(figures: readonly number[]): number {
  const sorted = figures.toSorted((a, b) => a - b);
  const middle = sorted.slice((sorted.length - 1) >> 1, (sorted.length >> 1) + 1);
  return middle.reduce((sum, figure) => sum + figure, 0) / middle.length;
}

/** Figures from 100 are rounded to whole numbers, smaller ones to three digits. */
function formatFigure(figure: number): string {
  return Math.abs(figure) >= 100
    ? Math.round(figure).toLocaleString("en-US")
    : String(Number(figure.toPrecision(3)));
}
