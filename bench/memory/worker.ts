/**
 * The SharedWorker script of the memory benchmark. It receives the ledger sizes from a page, runs
 * the measurements, and posts the results back (shared-worker.ts).
 */
import { type LedgerSizes, measureLedger } from "./ledger-measurements.ts";
import { measureVerifyMerge } from "./verify-merge-rates.ts";

export type WorkerResults = Awaited<ReturnType<typeof measure>>;

addEventListener("connect", (event) => {
  const [port] = (event as MessageEvent).ports;
  if (port === undefined) return;
  port.onmessage = ({ data }: MessageEvent<LedgerSizes>) =>
    measure(data).then(
      (results) => port.postMessage({ results }),
      (error: unknown) => port.postMessage({ error: String(error) }),
    );
});

async function measure(sizes: LedgerSizes) {
  return { ledger: measureLedger(sizes), verifyMerge: await measureVerifyMerge(sizes.merged) };
}
