/**
 * Prints our side of the comparison with Go (docs/reference/performance.md). The baseline is the
 * reference, which is not part of this repository, so there are no budgets to check here.
 */
import type { BenchOptions } from "../support/options.ts";
import { formatValue } from "../support/report.ts";
import { measureInSharedWorker } from "../support/shared-worker.ts";
import { measureBytesPerEvent } from "./heap.ts";
import { measureTasks, type TaskSizes, type TaskTimes } from "./tasks.ts";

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
}

const printRow = (name: string, ...cells: readonly string[]): void =>
  console.log(`  ${name.padEnd(48)}${cells.map((cell) => cell.padStart(14)).join("")}`);
