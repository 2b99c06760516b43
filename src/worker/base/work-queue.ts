/** A serial queue that reports errors instead of rejecting. */
import pLimit from "p-limit";

/** @param onError gets the errors of the work. The next work runs anyway. */
export function createWorkQueue(onError: (why: string) => void) {
  const mutex = pLimit(1);
  return {
    /** Runs the work after all earlier work. Undefined if it threw an error. */
    run: <Result>(work: () => Promise<Result>): Promise<Result | undefined> =>
      mutex(work).catch((error: unknown) => {
        onError(error instanceof Error ? (error.stack ?? error.message) : String(error));
        return undefined;
      }),
  };
}
