/**
 * `npm run bench`: runs groups of benchmarks (bench/README.md).
 *
 * Exit codes: 0 if all groups ran, even if budgets were missed; 1 if a group failed to run; 2 for
 * invalid options.
 */
import { parseArgs } from "node:util";
import type { BenchOptions } from "./support/options.ts";

/** Groups are imported lazily, so that one group does not load the libraries of the others. */
const groups = new Map<string, () => Promise<{ run(options: BenchOptions): Promise<void> }>>([
  ["memory", () => import("./memory/run.ts")],
  ["tasks", () => import("./tasks/run.ts")],
  ["mesh", () => import("./mesh/run.ts")],
  ["footprint", () => import("./footprint/run.ts")],
  ["page", () => import("./page/run.ts")],
  ["lab", () => import("./lab/run.ts")],
  ["letters", () => import("./letters/run.ts")],
  ["store", () => import("./store/run.ts")],
  ["attacks", () => import("./attacks/run.ts")],
  ["beliefs", () => import("./beliefs/run.ts")],
  ["villages", () => import("./villages/run.ts")],
]);

const { names, options, meshRole } = parseCommandLine();
if (meshRole === undefined) process.exit(await runGroups());
else await (await import("./mesh/run.ts")).serve(meshRole, options);

/** Runs the selected groups, and returns the exit code. */
async function runGroups(): Promise<number> {
  if (options.isSmall) console.log("Small size: the results only show that the benchmarks run.");
  const failed: string[] = [];
  for (const [name, load] of groups) {
    if (names.length > 0 && !names.includes(name)) continue;
    console.log(`\n${name}`);
    const startMs = performance.now();
    try {
      await (await load()).run(options);
      console.log(`  Finished in ${Math.round((performance.now() - startMs) / 1000)} s.`);
    } catch (error) {
      console.error(error);
      failed.push(name);
    }
  }
  if (failed.length > 0) console.error(`\nFailed to run: ${failed.join(", ")}`);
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
        minutes: { type: "string" },
        plaza: { type: "string" },
        "reference-api": { type: "string", multiple: true },
        // Internal option: the `mesh` group forks this program once for each of its servers.
        "mesh-role": { type: "string" },
      },
    });
    const unknown = positionals.find((name) => !groups.has(name));
    if (unknown !== undefined) {
      throw new Error(`There is no group "${unknown}". Groups: ${[...groups.keys()].join(", ")}.`);
    }
    const minutes = values.minutes === undefined ? undefined : Number(values.minutes);
    if (minutes !== undefined && !(Number.isInteger(minutes) && minutes >= 1)) {
      throw new Error(`--minutes must be a whole number from 1, not "${values.minutes}".`);
    }
    const options: BenchOptions = {
      isSmall: values.small ?? false,
      part: values.part,
      baseline: values.baseline,
      minutes,
      plaza: values.plaza,
      referenceApis: values["reference-api"] ?? [],
    };
    return { names: positionals, options, meshRole: values["mesh-role"] };
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    process.exit(2);
  }
}
