/** Exclusive locks that are shared by all tabs and workers of one browser profile. */
import type { Cancel } from "../../nara/base/ports.ts";

export interface Locks {
  /**
   * Acquires the lock without waiting. Resolves with a function that releases it, or with undefined
   * if the lock is held. Never rejects.
   */
  tryAcquire(name: string): Promise<Cancel | undefined>;
  /**
   * Waits for the lock, and then calls `onAcquired` with a function that releases it. The callback
   * runs at most once, and never synchronously.
   *
   * @returns a function that cancels the wait. It has no effect once the lock has been acquired.
   */
  acquire(name: string, onAcquired: (release: Cancel) => void, options?: AcquireOptions): Cancel;
}

export interface AcquireOptions {
  /** Steals the lock from its current holder instead of waiting. */
  readonly steals?: boolean;
  /** Called if another tab steals the lock. */
  onStolen?(): void;
}

/** Implements `Locks` with the Web Locks API. */
export function createWebLocks(manager: LockManager): Locks {
  return {
    tryAcquire: (name) =>
      new Promise((resolve) => {
        manager
          .request(name, { ifAvailable: true }, (lock) => {
            if (lock === null) return resolve(undefined);
            return holdUntilReleased(resolve);
          })
          .catch(() => resolve(undefined));
      }),
    acquire: (name, onAcquired, { steals = false, onStolen } = {}) => {
      const controller = new AbortController();
      const { signal } = controller;
      let isAcquired = false;
      // The API does not allow `signal` together with `steal`.
      manager
        .request(name, steals ? { steal: true } : { signal }, () => {
          if (signal.aborted) return undefined;
          isAcquired = true;
          return holdUntilReleased(onAcquired);
        })
        .catch(() => {
          // A rejection before the lock was acquired only means that the wait was cancelled or that
          // the worker is terminating.
          if (isAcquired) onStolen?.();
        });
      return () => controller.abort();
    },
  };
}

/**
 * Returns locks that can always be acquired. They are the fallback where Web Locks are unavailable,
 * such as on pages without HTTPS.
 */
export function createNoopLocks(): Locks {
  return {
    tryAcquire: async () => () => {},
    acquire: (_name, onAcquired) => {
      let waiting = true;
      queueMicrotask(() => {
        if (waiting) onAcquired(() => {});
      });
      return () => {
        waiting = false;
      };
    },
  };
}

/** Returns Web Locks if the browser supports them, and no-op locks otherwise. */
export function chooseLocks(navigator: { readonly locks?: LockManager }): Locks {
  return navigator.locks === undefined ? createNoopLocks() : createWebLocks(navigator.locks);
}

/**
 * Returns a promise that stays pending until the lock is released. The Web Locks API holds the lock
 * for that long.
 */
function holdUntilReleased(onAcquired: (release: Cancel) => void): Promise<void> {
  return new Promise((release) => onAcquired(release));
}
