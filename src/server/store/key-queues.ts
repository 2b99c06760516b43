/** Runs the operations on each key one after the other, as `Table` promises. */

export interface KeyQueues {
  /** @param operation never rejects */
  inOrder<Result>(key: string, operation: () => Promise<Result>): Promise<Result>;
  /** Waits for the operations so far on the keys that begin with `prefix`. */
  settled(prefix?: string): Promise<unknown>;
  isIdle(): boolean;
}

/** @param opened no operation runs before it */
export function createKeyQueues(opened: Promise<unknown> = Promise.resolve()): KeyQueues {
  /** The last operation of each key that has unfinished ones. */
  const queues = new Map<string, Promise<unknown>>();
  return {
    inOrder(key, operation) {
      const result = (queues.get(key) ?? opened).then(operation).finally(() => {
        if (queues.get(key) === result) queues.delete(key);
      });
      queues.set(key, result);
      return result;
    },
    settled: (prefix = "") =>
      Promise.all([opened, ...[...queues].map(([key, last]) => key.startsWith(prefix) && last)]),
    isIdle: () => queues.size === 0,
  };
}
