/**
 * Runs jobs in parallel, at most `max` at the same time. Resolves with their results, in the order
 * of the jobs.
 */
export async function inParallel<Job, Result>(
  jobs: readonly Job[],
  max: number,
  run: (job: Job) => Promise<Result>,
): Promise<readonly Result[]> {
  const results: Result[] = [];
  const waiting = [...jobs.entries()];
  const worker = async (): Promise<void> => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      results[next[0]] = await run(next[1]);
    }
  };
  await Promise.all(Array.from({ length: Math.min(max, jobs.length) }, worker));
  return results;
}
