/** The SharedWorker script of the memory benchmark. */
import { serveMeasurement } from "../support/serve-measurement.ts";
import { type LedgerSizes, measureLedger } from "./ledger-measurements.ts";
import { measureVerifyMerge } from "./verify-merge-rates.ts";

export type WorkerResults = Awaited<ReturnType<typeof measure>>;

async function measure(sizes: LedgerSizes) {
  return { ledger: measureLedger(sizes), verifyMerge: await measureVerifyMerge(sizes.merged) };
}

serveMeasurement(measure);
