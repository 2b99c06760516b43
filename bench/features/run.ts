/** Times each feature through each interface, on a usual input and on ten times as much. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import buildIfNeeded from "../../tests/e2e/support/build-if-needed.ts";
import { type BenchOptions, runParts } from "../support/options.ts";
import { formatValue, median, printMeasurement } from "../support/report.ts";
import { command, runNode } from "./command.ts";
import { embed } from "./embed.ts";
import { createInput, describeSize, type Input, smokeSize, tenTimes, usualSize } from "./inputs.ts";
import { library } from "./library.ts";
import { page } from "./page.ts";
import { growths, type Interface } from "./table.ts";
import { webApi } from "./web-api.ts";

/** The milliseconds of each row, on the usual input and on the large one. */
type Times = readonly (readonly (number | undefined)[])[];

export async function run(options: BenchOptions): Promise<void> {
  buildIfNeeded();
  const folder = mkdtempSync(join(tmpdir(), "nara-"));
  const usual = options.isSmall ? smokeSize : usualSize;
  const inputs = [usual, tenTimes(usual)].map((size) => createInput(folder, size));
  console.log(`  Usual: ${describeSize(usual)}. Its baseline is \`node -e 0\`.`);
  console.log("  The baseline of ten times as much is the usual input.");
  const part =
    <Session>(title: string, table: Interface<Session>) =>
    (): Promise<void> =>
      report(title, table, inputs, options);
  try {
    await runParts(options, {
      page: part("The page, with its CPU four times slower", page),
      embed: part("Embeds", embed),
      library: part("The library", library),
      command: part("Commands", command),
      "web-api": part("The web API", webApi),
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function report<Session>(
  title: string,
  table: Interface<Session>,
  inputs: readonly Input[],
  { isSmall, baseline }: BenchOptions,
): Promise<void> {
  console.log(`\n  ${title}`);
  const runs = isSmall ? 1 : 5;
  const nodeMs = (await medianOf(2 * runs, () => runNode(["-e", "0"]))) ?? NaN;
  const ours = await measure(table, ".", inputs, runs);
  const theirs = baseline === undefined ? [] : await measure(table, baseline, inputs, runs);
  for (const [row, { feature, maxRatio, growth }] of table.rows.entries()) {
    const lines = [
      { name: feature, baseline: nodeMs, budget: { maxRatio } },
      { name: "  × 10", baseline: ours[0]?.[row] ?? NaN, budget: { maxRatio: growths[growth] } },
    ];
    for (const [size, line] of lines.entries()) {
      const [value = NaN, before] = [ours[size]?.[row], theirs[size]?.[row]];
      const name = line.name + (before === undefined ? "" : ` (before: ${formatValue(before)} ms)`);
      printMeasurement({ ...line, name, value, unit: "ms" });
    }
  }
}

async function measure<Session>(
  { withSession, rows }: Interface<Session>,
  checkout: string,
  inputs: readonly Input[],
  runs: number,
): Promise<Times> {
  const times: (number | undefined)[][] = [];
  for (const input of inputs)
    await withSession(checkout, input, async (session) => {
      const column: (number | undefined)[] = [];
      for (const row of rows)
        column.push(await medianOf(row.isOnce ? 1 : runs, () => row.measure(session)));
      times.push(column);
    });
  return times;
}

async function medianOf(runs: number, measureOnce: () => Promise<number | undefined>) {
  const times: number[] = [];
  while (times.length < runs) {
    const timeMs = await measureOnce();
    if (timeMs === undefined) return undefined;
    times.push(timeMs);
  }
  return median(times);
}
