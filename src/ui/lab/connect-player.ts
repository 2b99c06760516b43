/** Starts the lab's worker, and returns its player. */
import { expose, wrap } from "comlink";
import type { LabFrame, PlayerApi } from "../../lab/contract/player-api.ts";
import type { LabWorkerSetup } from "../../lab/lab-worker.ts";

export interface PlayerOptions {
  onFrame(frame: LabFrame): void;
  /** The worker has failed to load, or has thrown. `detail` is technical, and not translated. */
  onError(detail: string): void;
}

export function connectPlayer({ onFrame, onError }: PlayerOptions): PlayerApi {
  const { port1, port2: frames } = new MessageChannel();
  expose((frame: LabFrame) => void onFrame(frame), port1);
  try {
    const worker = new Worker(new URL("../../lab/lab-worker.ts", import.meta.url), {
      type: "module",
    });
    worker.addEventListener("error", ({ message }) =>
      onError(message ?? "The worker did not load."),
    );
    worker.postMessage({ frames } satisfies LabWorkerSetup, [frames]);
    return wrap<PlayerApi>(worker);
  } catch (error) {
    // A sandboxed iframe may forbid workers. As after a failed download, calls get no response.
    queueMicrotask(() => onError(String(error)));
    return wrap<PlayerApi>(new MessageChannel().port1);
  }
}
