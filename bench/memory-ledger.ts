/** Reports the speed of the ledger in Node and in Chromium, and the memory that it uses. */
import { setTimeout } from "node:timers/promises";
import { alreadyChecked } from "../src/nara/ledger/event-trust.ts";
import { createLedger, type Ledger } from "../src/nara/ledger/ledger.ts";
import { addAll } from "./add-all.ts";
import { mixWithFakeSignatures } from "./event-mix.ts";
import type { LedgerMeasurements } from "./ledger-measurements.ts";
import { printMeasurement } from "./report.ts";

const minMergesPerS = 250_000;
const minDuplicatesPerS = 500_000;
/** How much longer an addition to a long ledger may take than one to a short ledger. */
const maxLengthRatio = 1.5;
const maxMeanUs = 50;
const maxLongestMs = 10;
const maxBytesPerEvent = 600;
/**
 * Events that are added before the first measurement, so that the compiled code is not measured.
 */
const warmUpEvents = 1000;
/**
 * More events than the capacity are needed to fill a ledger, because it keeps only five pings for
 * each nara.
 */
const surplus = 1.05;

export function reportLedger(where: string, { merges, additions, full }: LedgerMeasurements): void {
  for (const [name, figure, budget] of [
    [`merge of ${merges.events} events, not verified`, merges.mergedPerS, minMergesPerS],
    ["merge of the same events again, all duplicates", merges.duplicatesPerS, minDuplicatesPerS],
  ] as const) {
    printMeasurement({
      name: `${name}, ${where}`,
      figure,
      unit: "/s",
      baseline: merges.mapOnlyPerS,
      ratio: figure / merges.mapOnlyPerS,
      budget: `≥ ${budget.toLocaleString("en-US")} /s`,
      isWithinBudget: figure >= budget,
    });
  }
  const ratio = additions.longUs / additions.shortUs;
  printMeasurement({
    name: `addition to ${additions.long} events, compared with ${additions.short}, ${where}`,
    figure: additions.longUs,
    unit: "µs",
    baseline: additions.shortUs,
    ratio,
    budget: `ratio ≤ ${maxLengthRatio}`,
    isWithinBudget: ratio <= maxLengthRatio,
  });
  printMeasurement({
    name: `addition to a full ledger of ${full.kept}, ${where}`,
    figure: full.meanUs,
    unit: "µs",
    budget: `≤ ${maxMeanUs} µs`,
    isWithinBudget: full.meanUs <= maxMeanUs,
  });
  printMeasurement({
    name: `longest of ${full.additions} such additions, ${where}`,
    figure: full.longestMs,
    unit: "ms",
    budget: `≤ ${maxLongestMs} ms`,
    isWithinBudget: full.longestMs <= maxLongestMs,
  });
}

/** Only in Node. Chromium has the same engine, with pointers of half the size. */
export async function reportHeap(capacities: readonly number[]): Promise<void> {
  createFilledLedger(warmUpEvents);
  for (const capacity of capacities) await reportHeapAt(capacity);
}

async function reportHeapAt(capacity: number): Promise<void> {
  const before = await usedBytes();
  const ledger = createFilledLedger(capacity);
  const figure = ((await usedBytes()) - before) / ledger.count();
  printMeasurement({
    name: `heap per signed event at ${ledger.count()}, Node`,
    figure,
    unit: "bytes",
    budget: `≤ ${maxBytesPerEvent} bytes`,
    isWithinBudget: figure <= maxBytesPerEvent,
  });
}

function createFilledLedger(capacity: number): Ledger {
  const ledger = createLedger({ capacity });
  const { events } = mixWithFakeSignatures({ seed: "heap", count: Math.ceil(capacity * surplus) });
  addAll(ledger, events.map(alreadyChecked));
  return ledger;
}

/**
 * Collects garbage several times, because objects that are still in use the first time can be freed
 * later.
 */
async function usedBytes(): Promise<number> {
  const collect = globalThis.gc;
  if (collect === undefined) throw new Error("this benchmark needs node --expose-gc");
  for (let turn = 0; turn < 3; turn++) {
    await setTimeout(10);
    collect();
  }
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}
