/** Repeats a download that has failed (docs/explanation/loading.md). */

const firstWaitMs = 1000;
const longestWaitMs = 120_000;

/**
 * Calls `attempt` until it succeeds, with growing pauses.
 *
 * @param signal ends the wait at once, also if an attempt hangs. Then the result is undefined.
 */
export function keepTrying<Result>(
  attempt: () => Promise<Result>,
  signal: AbortSignal,
): Promise<Result | undefined> {
  return new Promise((resolve) => {
    signal.addEventListener("abort", () => resolve(undefined));
    void repeat(attempt, signal).then(resolve);
  });
}

async function repeat<Result>(
  attempt: () => Promise<Result>,
  signal: AbortSignal,
): Promise<Result | undefined> {
  for (let waitMs = firstWaitMs; !signal.aborted; waitMs = Math.min(1.5 * waitMs, longestWaitMs)) {
    try {
      return await attempt();
    } catch {
      await new Promise((resolve) => setTimeout(resolve, waitMs));
    }
  }
  return undefined;
}
