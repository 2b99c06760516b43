/** Measures the ledger, the projections and sampling at the capacity of the largest memory mode. */
import { mixWithFakeSignatures } from "../support/event-mix.ts";
import type { BenchOptions } from "../support/options.ts";
import { measureInSharedWorker } from "../support/shared-worker.ts";
import { reportHeap, reportLedger } from "./ledger.ts";
import { measureLedger } from "./ledger-measurements.ts";
import { reportProjections } from "./projections.ts";
import { reportSampling } from "./sampling.ts";
import { reportVerifyMerge } from "./verify-merge.ts";
import { measureVerifyMerge } from "./verify-merge-rates.ts";
import type { WorkerResults } from "./worker.ts";

/** Capacities of the memory modes (docs/reference/protocol/identity.md §7). */
const capacities = { short: 20_000, medium: 80_000, hog: 320_000 };
const nowNs = 1_800_000_000_000_000_000n;

export async function run({ isSmall }: BenchOptions): Promise<void> {
  const sizes = isSmall
    ? { capacity: capacities.short, merged: 5_000 }
    : { capacity: capacities.hog, merged: 50_000 };
  await reportHeap(Object.values(capacities).filter((capacity) => capacity <= sizes.capacity));
  reportLedger("Node", measureLedger(sizes));
  reportVerifyMerge("Node", await measureVerifyMerge(sizes.merged));
  const inWorker = await measureInSharedWorker<WorkerResults>("bench/memory/worker.ts", sizes);
  reportLedger("SharedWorker", inWorker.ledger);
  reportVerifyMerge("SharedWorker", inWorker.verifyMerge);
  const mix = mixWithFakeSignatures({ seed: "memory", count: sizes.capacity, untilNs: nowNs });
  reportProjections(mix, nowNs);
  reportSampling(sizes.capacity, nowNs);
}
