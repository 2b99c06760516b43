/** Exclusive locks in memory, as if several workers shared a profile. */
import type { Locks, TakeOptions } from "../base/locks.ts";

/** Holds the lock, or waits for it. */
interface LockRequest {
  start(): void;
  onStolen?: TakeOptions["onStolen"];
}

export function createMemoryLocks(): Locks {
  /** The first claim holds the lock. */
  const claims = new Map<string, LockRequest[]>();

  const claimsOf = (name: string): LockRequest[] => {
    const known = claims.get(name) ?? [];
    claims.set(name, known);
    return known;
  };

  const releaser = (name: string, claim: LockRequest) => (): void => {
    const queue = claimsOf(name);
    const at = queue.indexOf(claim);
    if (at >= 0) queue.splice(at, 1);
    const [next] = queue;
    if (at === 0 && next !== undefined) queueMicrotask(next.start);
  };

  return {
    tryTake: async (name) => {
      const queue = claimsOf(name);
      if (queue.length > 0) return undefined;
      const claim: LockRequest = { start: () => {} };
      queue.push(claim);
      return releaser(name, claim);
    },
    take: (name, onTaken, { steals = false, onStolen } = {}) => {
      const queue = claimsOf(name);
      let isWaiting = true;
      const claim: LockRequest = {
        start: () => {
          if (!isWaiting) return;
          isWaiting = false;
          onTaken(releaser(name, claim));
        },
        onStolen,
      };
      if (steals) queue.splice(0, 1, claim)[0]?.onStolen?.();
      else queue.push(claim);
      if (queue[0] === claim) queueMicrotask(claim.start);
      return () => {
        if (!isWaiting) return;
        isWaiting = false;
        releaser(name, claim)();
      };
    },
  };
}
