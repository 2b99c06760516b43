/**
 * The command-line options that are passed to each group of benchmarks (bench/README.md).
 */
export interface BenchOptions {
  /** Smoke-test mode: runs all code, but with few events and short durations. */
  readonly isSmall: boolean;
  /** For `page`, `features` and `villages`: the only part to run. */
  readonly part: string | undefined;
  /** For `page`, `features` and `villages`: another built checkout, with which the results are compared. */
  readonly baseline: string | undefined;
  /** For `page`: the data folder of an aged village, in which the traffic is measured. */
  readonly aged: string | undefined;
}

/** Runs the parts of a group in order, or only the one that `--part` names. */
export async function runParts(
  { isSmall, part }: BenchOptions,
  parts: Readonly<Record<string, (isSmall: boolean) => Promise<void>>>,
): Promise<void> {
  if (part !== undefined && !Object.hasOwn(parts, part))
    throw new Error(`There is no part "${part}". Parts: ${Object.keys(parts).join(", ")}.`);
  for (const [name, report] of Object.entries(parts))
    if ((part ?? name) === name) await report(isSmall);
}
