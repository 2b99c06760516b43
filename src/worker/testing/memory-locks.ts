/** An in-memory implementation of `Locks`, for simulated workers that share a browser profile. */
import type { AcquireOptions, Locks } from "../base/locks.ts";

/** A request that holds a lock or is waiting for it. */
interface LockRequest {
  start(): void;
  onStolen?: AcquireOptions["onStolen"];
}

export function createMemoryLocks(): Locks {
  /** The FIFO queue of each lock. The first request in a queue holds the lock. */
  const queues = new Map<string, LockRequest[]>();

  const queueOf = (name: string): LockRequest[] => {
    const known = queues.get(name) ?? [];
    queues.set(name, known);
    return known;
  };

  const releaser = (name: string, request: LockRequest) => (): void => {
    const queue = queueOf(name);
    const index = queue.indexOf(request);
    if (index >= 0) queue.splice(index, 1);
    const [next] = queue;
    if (index === 0 && next !== undefined) queueMicrotask(next.start);
  };

  return {
    tryAcquire: async (name) => {
      const queue = queueOf(name);
      if (queue.length > 0) return undefined;
      const request: LockRequest = { start: () => {} };
      queue.push(request);
      return releaser(name, request);
    },
    acquire: (name, onAcquired, { steals = false, onStolen } = {}) => {
      const queue = queueOf(name);
      let isWaiting = true;
      const request: LockRequest = {
        start: () => {
          if (!isWaiting) return;
          isWaiting = false;
          onAcquired(releaser(name, request));
        },
        onStolen,
      };
      if (steals) queue.splice(0, 1, request)[0]?.onStolen?.();
      else queue.push(request);
      if (queue[0] === request) queueMicrotask(request.start);
      return () => {
        if (!isWaiting) return;
        isWaiting = false;
        releaser(name, request)();
      };
    },
  };
}
