/** The page's client for the worker that transfers a nara to a new domain (handover.ts). */
import type { Result } from "../../nara/base/result.ts";
import type { HandoverInput, HandoverStep } from "./handover.ts";
import workerUrl from "./handover-worker.ts?worker&url";

export type { HandoverStep } from "./handover.ts";

/** Runs one step of the handover in a temporary worker. Never rejects. */
export function runHandoverStep(input: HandoverInput): Promise<Result<HandoverStep>> {
  const worker = new Worker(workerUrl, { type: "module" });
  return new Promise<Result<HandoverStep>>((resolve) => {
    worker.onmessage = ({ data }) => resolve(data);
    worker.onerror = () => resolve({ ok: false, error: "the worker did not start" });
    worker.postMessage(input);
  }).finally(() => worker.terminate());
}
