/** What the command line tells a group of benchmarks (docs/how-to/benchmarks.md). */
export interface BenchOptions {
  /** Run all code, but with few events and short times. */
  readonly isSmall: boolean;
  /** Duration of `attacks` and `beliefs`. */
  readonly minutes: number | undefined;
  /** For `beliefs`: the plaza to join, instead of the server's own. */
  readonly plaza: string | undefined;
  /** For `beliefs`: web APIs of Go naras on that plaza. Their mistakes are the baseline. */
  readonly referenceApis: readonly string[];
}
