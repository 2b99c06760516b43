/**
 * `npm run bench`: runs groups of benchmarks (bench/README.md).
 *
 * Exit codes: 0 if all groups passed, even if budgets were missed; 1 if a group failed
 * (support/checks.ts); 2 for invalid options.
 */
import { parseArgs } from "node:util";
import { runChecked } from "./support/checks.ts";
import type { BenchOptions } from "./support/options.ts";

/** Groups are imported lazily, so that one group does not load the libraries of the others. */
const groups = new Map<string, () => Promise<{ run(options: BenchOptions): Promise<void> }>>([
  ["page", () => import("./page/run.ts")],
  ["features", () => import("./features/run.ts")],
  ["tasks", () => import("./tasks/run.ts")],
  ["attacks", () => import("./attacks/run.ts")],
  ["villages", () => import("./villages/run.ts")],
]);

const { names, options } = parseCommandLine();
process.exit(await runGroups());

/** Runs the selected groups, and returns the exit code. */
async function runGroups(): Promise<number> {
  if (options.isSmall) console.log("Small size: the results only show that the benchmarks run.");
  const failed: string[] = [];
  for (const [name, load] of groups) {
    if (names.length > 0 && !names.includes(name)) continue;
    console.log(`\n${name}`);
    const startMs = performance.now();
    if (!(await runChecked(async () => (await load()).run(options)))) failed.push(name);
    console.log(`  Finished in ${Math.round((performance.now() - startMs) / 1000)} s.`);
  }
  if (failed.length > 0) console.error(`\nFailed: ${failed.join(", ")}`);
  return failed.length === 0 ? 0 : 1;
}

/** Parses the command line. Exits with code 2 if it is invalid. */
function parseCommandLine() {
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: {
        small: { type: "boolean" },
        part: { type: "string" },
        baseline: { type: "string" },
        aged: { type: "string" },
      },
    });
    const unknown = positionals.find((name) => !groups.has(name));
    if (unknown !== undefined) {
      throw new Error(`There is no group "${unknown}". Groups: ${[...groups.keys()].join(", ")}.`);
    }
    const options: BenchOptions = {
      isSmall: values.small ?? false,
      part: values.part,
      baseline: values.baseline,
      aged: values.aged,
    };
    return { names: positionals, options };
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    process.exit(2);
  }
}
