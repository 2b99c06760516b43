/** A serial queue for async tasks that reports their errors instead of rejecting. */
import pLimit from "p-limit";

/**
 * Creates the queue.
 * @param onError called with the stack trace of each failed task. Later tasks still run.
 */
export function createWorkQueue(onError: (stack: string) => void) {
  const mutex = pLimit(1);
  return {
    /** Runs a task after all earlier tasks. Resolves with undefined if the task throws. */
    run: <Output>(task: () => Promise<Output>): Promise<Output | undefined> =>
      mutex(task).catch((error: unknown) => {
        onError(error instanceof Error ? (error.stack ?? error.message) : String(error));
        return undefined;
      }),
  };
}
