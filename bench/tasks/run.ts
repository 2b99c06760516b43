/**
 * Prints our side of the comparison with Go (docs/reference/performance.md). The reference is not part
 * of this repository, so the budgets express its times in signature verifications of the same run.
 */

import { measureVerificationS } from "../support/cpu-baseline.ts";
import type { BenchOptions } from "../support/options.ts";
import { formatValue, printMeasurement } from "../support/report.ts";
import { measureInSharedWorker } from "../support/shared-worker.ts";
import { measureBytesPerEvent } from "./heap.ts";
import { measureTasks, type TaskSizes, type TaskTimes } from "./tasks.ts";

/** As multiples of the time for 1,000 verifications. Reading clout must be 20 times as fast as in Go. */
const budgets = {
  "encode them": 0.55,
  "full ledger: build clout, and read it once": 0.5,
  "full ledger: read clout again": 0.015,
};

export async function run({ isSmall }: BenchOptions): Promise<void> {
  const sizes: TaskSizes = isSmall
    ? { shortHistory: 100, history: 1000, capacity: 5000 }
    : { shortHistory: 5000, history: 50_000, capacity: 320_000 };
  const inNode = await measureTasks(sizes);
  const inWorker = await measureInSharedWorker<TaskTimes>("bench/tasks/worker.ts", sizes);
  printRow("milliseconds", "Node", "SharedWorker");
  for (const [task, ms] of Object.entries(inNode))
    printRow(task, formatValue(ms), formatValue(inWorker[task] ?? Number.NaN));
  printRow("full ledger: bytes per event", formatValue(await measureBytesPerEvent(sizes.capacity)));
  const baseline = 1000 * 1000 * measureVerificationS();
  for (const [task, maxRatio] of Object.entries(budgets))
    for (const [host, times] of Object.entries({ Node: inNode, SharedWorker: inWorker })) {
      const [name, value] = [`${task} (${host})`, times[task] ?? Number.NaN];
      printMeasurement({ name, value, unit: "ms", baseline, budget: { maxRatio } });
    }
}

const printRow = (name: string, ...cells: readonly string[]): void =>
  console.log(`  ${name.padEnd(48)}${cells.map((cell) => cell.padStart(14)).join("")}`);
