/** Listener lists with error isolation: a callback that throws does not affect the others. */

import type { Cancel } from "./ports.ts";
import { errorMessage } from "./result.ts";

export interface ErrorLog {
  error(text: string, error?: unknown): void;
}

export interface Listeners<Value> {
  add(listener: (value: Value) => void): Cancel;
  /**
   * Calls all current listeners. A listener that is added during the notification is not called.
   */
  notify(value: Value): void;
  readonly size: number;
}

/**
 * Creates a listener list. All listeners are called even if one of them throws.
 *
 * @param log receives exceptions thrown by listeners. Without a log, `notify` rethrows the first
 *   exception after it has called all listeners
 */
export function createListeners<Value>(log?: ErrorLog): Listeners<Value> {
  const listeners = new Set<(value: Value) => void>();
  return {
    add(listener) {
      // Wrap the listener, so that the set can hold the same function twice.
      const entry = log ? isolated(listener, log) : (value: Value): void => listener(value);
      listeners.add(entry);
      return () => listeners.delete(entry);
    },
    notify(value) {
      if (listeners.size === 0) return;
      const errors: unknown[] = [];
      for (const listener of [...listeners]) {
        try {
          listener(value);
        } catch (error) {
          errors.push(error);
        }
      }
      if (errors.length > 0) throw errors[0];
    },
    get size() {
      return listeners.size;
    },
  };
}

/**
 * Wraps a callback so that its exceptions and promise rejections are logged instead of propagated.
 */
export function isolated<Args extends readonly unknown[]>(
  callback: (...args: Args) => unknown,
  log: ErrorLog,
  description = "A listener",
): (...args: Args) => void {
  const logError = (error: unknown) =>
    log.error(`${description} failed: ${errorMessage(error)}`, error);
  return (...args) => {
    try {
      const result = callback(...args);
      if (result instanceof Promise) result.catch(logError);
    } catch (error) {
      logError(error);
    }
  };
}

/** Lets work continue in the background. A rejection is logged, and does not end the process. */
export const detach = (work: Promise<unknown>, log: ErrorLog): void =>
  isolated(() => work, log, "A background task")();
