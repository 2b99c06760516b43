/** Lists of listeners, and the isolation that keeps the failure of one callback from affecting others. */
import { errorMessage } from "./outcome.ts";
import type { Cancel } from "./ports.ts";

export interface ErrorLog {
  error(text: string): void;
}

export interface Listeners<Value> {
  add(listener: (value: Value) => void): Cancel;
  /** Calls all current listeners. Listeners that are added meanwhile are not called. */
  notify(value: Value): void;
  readonly size: number;
}

/**
 * A listener that throws never keeps the others from being called.
 *
 * @param log gets the exceptions of listeners. Without it, `notify` rethrows the first one at its end
 */
export function createListeners<Value>(log?: ErrorLog): Listeners<Value> {
  const listeners = new Set<(value: Value) => void>();
  return {
    add(listener) {
      // A new function for each call, so that one listener can be added twice.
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

/** Wraps a callback, so that an exception or a rejection is logged and does not reach its caller. */
export function isolated<Args extends readonly unknown[]>(
  callback: (...args: Args) => unknown,
  log: ErrorLog,
  description = "A listener",
): (...args: Args) => void {
  const logError = (error: unknown) => log.error(`${description} failed: ${errorMessage(error)}`);
  return (...args) => {
    try {
      const result = callback(...args);
      if (result instanceof Promise) result.catch(logError);
    } catch (error) {
      logError(error);
    }
  };
}
