/**
 * The command-line options that are passed to each group of benchmarks (bench/README.md).
 */
export interface BenchOptions {
  /** Smoke-test mode: runs all code, but with few events and short durations. */
  readonly isSmall: boolean;
  /** For `mesh` and `page`: the only part to run. */
  readonly part: string | undefined;
  /** For `page`: another built checkout, with which the visits are compared. */
  readonly baseline: string | undefined;
  /** The duration of the groups `attacks` and `beliefs`. */
  readonly minutes: number | undefined;
  /** For `beliefs`: the URL of an external broker to use instead of the built-in broker. */
  readonly plaza: string | undefined;
  /**
   * For `beliefs`: the web APIs of Go naras on that broker. Their rate of wrong beliefs is the
   * baseline.
   */
  readonly referenceApis: readonly string[];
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
