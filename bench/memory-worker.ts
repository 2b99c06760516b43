/** A SharedWorker that gets sizes from a page, measures, and answers (shared-worker.ts). */
import { type LedgerSizes, measureLedger } from "./ledger-measurements.ts";
import { measureVerifyMerge } from "./verify-merge-rates.ts";

export type WorkerFigures = Awaited<ReturnType<typeof measure>>;

addEventListener("connect", (event) => {
  const [port] = (event as MessageEvent).ports;
  if (port === undefined) return;
  port.onmessage = ({ data }: MessageEvent<LedgerSizes>) =>
    measure(data).then(
      (figures) => port.postMessage({ figures }),
      (error: unknown) => port.postMessage({ error: String(error) }),
    );
});

async function measure(sizes: LedgerSizes) {
  return { ledger: measureLedger(sizes), verifyMerge: await measureVerifyMerge(sizes.merged) };
}
