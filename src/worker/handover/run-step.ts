/** The page's access to the handover worker. */
import type { Outcome } from "../../nara/base/outcome.ts";
import type { HandoverInput, HandoverStep } from "./handover.ts";
import workerUrl from "./handover-worker.ts?worker&url";

export type { HandoverStep } from "./handover.ts";

/** Never rejects. */
export function runHandoverStep(input: HandoverInput): Promise<Outcome<HandoverStep>> {
  const worker = new Worker(workerUrl, { type: "module" });
  return new Promise<Outcome<HandoverStep>>((resolve) => {
    worker.onmessage = ({ data }) => resolve(data);
    worker.onerror = () => resolve({ ok: false, refusal: "the worker did not start" });
    worker.postMessage(input);
  }).finally(() => worker.terminate());
}
