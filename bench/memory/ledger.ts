/** Reports the speed of the ledger in Node and in Chromium, and the memory that it uses. */
import { setTimeout } from "node:timers/promises";
import { alreadyChecked } from "../../src/nara/ledger/event-trust.ts";
import { createLedger, type Ledger } from "../../src/nara/ledger/ledger.ts";
import { mixWithFakeSignatures } from "../support/event-mix.ts";
import { countToFill, fillLedger } from "../support/fill-ledger.ts";
import { printMeasurement } from "../support/report.ts";
import type { LedgerMeasurements } from "./ledger-measurements.ts";

/** Minimum rates, relative to the rate of parsing (parse-baseline.ts). */
const minMergeRatio = 0.65;
const minDuplicateRatio = 1.3;
/** Maximum ratio between the cost of an insertion into a large ledger and into a small ledger. */
const maxLengthRatio = 1.5;
/** Maximum mean cost of an insertion with eviction, relative to parsing one event. */
const maxMeanRatio = 19;
/** Maximum cost of the slowest such insertion, relative to parsing a page. */
const maxLongestRatio = 0.75;
const maxBytesPerEvent = 600;
/**
 * The number of events that are added before the first heap measurement, so that JIT-compiled code
 * does not count towards the result.
 */
const warmUpEvents = 1000;

export function reportLedger(
  where: string,
  { parsing, merges, additions, full }: LedgerMeasurements,
): void {
  for (const [name, value, minRatio] of [
    [`merge of ${merges.events} events, not verified`, merges.mergedPerS, minMergeRatio],
    ["merge of the same events again, all duplicates", merges.duplicatesPerS, minDuplicateRatio],
  ] as const) {
    printMeasurement({
      name: `${name}, ${where}`,
      value,
      unit: "/s",
      baseline: 1e6 / parsing.eventUs,
      budget: { minRatio },
    });
  }
  printMeasurement({
    name: `insertion into ${additions.long} events, compared with ${additions.short}, ${where}`,
    value: additions.longUs,
    unit: "µs",
    baseline: additions.shortUs,
    budget: { maxRatio: maxLengthRatio },
  });
  printMeasurement({
    name: `insertion into a full ledger of ${full.stored}, ${where}`,
    value: full.meanUs,
    unit: "µs",
    baseline: parsing.eventUs,
    budget: { maxRatio: maxMeanRatio },
  });
  printMeasurement({
    name: `slowest of ${full.additions} such insertions, ${where}`,
    value: full.longestMs,
    unit: "ms",
    baseline: parsing.pageMs,
    budget: { maxRatio: maxLongestRatio },
  });
}

/**
 * Reports the heap usage per event. It is measured only in Node: Chromium also runs V8, but with
 * pointer compression, which halves the size of pointers.
 */
export async function reportHeap(capacities: readonly number[]): Promise<void> {
  createFilledLedger(warmUpEvents);
  for (const capacity of capacities) await reportHeapAt(capacity);
}

async function reportHeapAt(capacity: number): Promise<void> {
  const before = await usedBytes();
  const ledger = createFilledLedger(capacity);
  const value = ((await usedBytes()) - before) / ledger.count();
  printMeasurement({
    name: `heap per signed event at ${ledger.count()}, Node`,
    value,
    unit: "bytes",
    budget: { max: maxBytesPerEvent },
  });
}

function createFilledLedger(capacity: number): Ledger {
  const ledger = createLedger({ capacity });
  const { events } = mixWithFakeSignatures({ seed: "heap", count: countToFill(capacity) });
  fillLedger(ledger, events.map(alreadyChecked));
  return ledger;
}

/**
 * Returns the bytes used by the heap and by array buffers. Runs the garbage collector several
 * times, because some objects become unreachable only after an earlier collection.
 */
async function usedBytes(): Promise<number> {
  const collect = globalThis.gc;
  if (collect === undefined) throw new Error("this benchmark needs node --expose-gc");
  for (let pass = 0; pass < 3; pass++) {
    await setTimeout(10);
    collect();
  }
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}
