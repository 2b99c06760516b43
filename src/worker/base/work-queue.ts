/** Runs asynchronous work one after the other. */
import pLimit from "p-limit";

export interface WorkQueue {
  /** Runs the work after all earlier work. Undefined if it threw an error. Never rejects. */
  run<T>(work: () => Promise<T>): Promise<T | undefined>;
}

/** @param onError gets the errors of the work. The next work runs anyway. */
export function createWorkQueue(onError: (why: string) => void): WorkQueue {
  const mutex = pLimit(1);
  return {
    run: (work) =>
      mutex(work).catch((error: unknown) => {
        onError(error instanceof Error ? (error.stack ?? error.message) : String(error));
        return undefined;
      }),
  };
}
