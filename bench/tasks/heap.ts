/**
 * Measures the memory that a full ledger uses. This runs only in Node: Chromium also runs V8, but
 * with pointer compression, which halves the size of pointers.
 */
import { setTimeout } from "node:timers/promises";
import { alreadyChecked } from "../../src/nara/ledger/event-trust.ts";
import { createLedger, type Ledger } from "../../src/nara/ledger/ledger.ts";
import { mixWithFakeSignatures } from "../support/event-mix.ts";
import { countToFill, fillLedger } from "../support/fill-ledger.ts";

/** Returns the bytes per signed event in a full ledger of this capacity. */
export async function measureBytesPerEvent(capacity: number): Promise<number> {
  const before = await usedBytes();
  const ledger = createFilledLedger(capacity);
  return ((await usedBytes()) - before) / ledger.count();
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
