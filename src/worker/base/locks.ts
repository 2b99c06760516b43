/** Exclusive locks across the tabs and workers of one browser profile. */
import type { Cancel } from "../../nara/base/ports.ts";

export interface Locks {
  /** Takes the lock if it is free, and resolves with its release, else with undefined. Never rejects. */
  tryTake(name: string): Promise<Cancel | undefined>;
  /**
   * Waits for the lock, then calls `onTaken` once with its release, but never before `take` returned.
   *
   * @returns stops waiting. It does nothing after `onTaken` was called.
   */
  take(name: string, onTaken: (release: Cancel) => void, options?: TakeOptions): Cancel;
}

export interface TakeOptions {
  /** Takes the lock away from its holder instead of waiting. */
  readonly steals?: boolean;
  /** Called when another tab has stolen the lock. */
  onStolen?(): void;
}

/** The Web Locks API. */
export function createWebLocks(manager: LockManager): Locks {
  return {
    tryTake: (name) =>
      new Promise((resolve) => {
        manager
          .request(name, { ifAvailable: true }, (lock) => {
            if (lock === null) return resolve(undefined);
            return held(resolve);
          })
          .catch(() => resolve(undefined));
      }),
    take: (name, onTaken, { steals = false, onStolen } = {}) => {
      const waiting = new AbortController();
      const { signal } = waiting;
      let isTaken = false;
      // A request cannot have a signal if it steals.
      manager
        .request(name, steals ? { steal: true } : { signal }, () => {
          if (signal.aborted) return undefined;
          isTaken = true;
          return held(onTaken);
        })
        .catch(() => {
          // Otherwise we stopped waiting, or the worker is ending.
          if (isTaken) onStolen?.();
        });
      return () => waiting.abort();
    },
  };
}

/**
 * For browsers without Web Locks, as on pages without HTTPS: every lock is free. With a SharedWorker
 * there is still only one nara in a profile. With dedicated workers each tab has its own.
 */
export function createOpenLocks(): Locks {
  return {
    tryTake: async () => () => {},
    take: (_name, onTaken) => {
      let waiting = true;
      queueMicrotask(() => {
        if (waiting) onTaken(() => {});
      });
      return () => {
        waiting = false;
      };
    },
  };
}

/** Uses Web Locks if the browser has them. */
export function chooseLocks(navigator: { readonly locks?: LockManager }): Locks {
  return navigator.locks === undefined ? createOpenLocks() : createWebLocks(navigator.locks);
}

function held(onTaken: (release: Cancel) => void): Promise<void> {
  return new Promise((release) => onTaken(release));
}
