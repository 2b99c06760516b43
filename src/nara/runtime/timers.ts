/**
 * Timer scopes: groups of timers that are cancelled together. Exceptions in their tasks are logged.
 * The nara has one scope (`scopeClock`), and each service has a nested scope of its own.
 */
import { type ErrorLog, isolated } from "../base/listeners.ts";
import type { Cancel, Clock } from "../base/ports.ts";

export interface Timers {
  after(delayMs: number, task: () => void): Cancel;
  /**
   * Runs the task repeatedly. `periodMs` is called before each period, so the interval can vary.
   */
  every(periodMs: () => number, task: () => void): Cancel;
  cancelAll(): void;
}

export function createTimers(clock: Pick<Clock, "after">, log: ErrorLog): Timers {
  const pending = new Set<Cancel>();

  const after = (delayMs: number, task: () => void): Cancel => {
    const cancelTimer = clock.after(delayMs, () => {
      pending.delete(cancel);
      isolated(task, log, "A timer")();
    });
    const cancel = (): void => {
      pending.delete(cancel);
      cancelTimer();
    };
    pending.add(cancel);
    return cancel;
  };

  return {
    after,
    every(periodMs, task) {
      let cancelNext: Cancel = () => {};
      const next = (): void => {
        cancelNext = after(periodMs(), () => {
          next();
          return task();
        });
      };
      next();
      return () => cancelNext();
    },
    cancelAll() {
      for (const cancel of [...pending]) cancel();
    },
  };
}

/**
 * Wraps a clock in a timer scope. `close` cancels all pending timers and ignores new ones, so that
 * a Node process can exit.
 */
export function scopeClock(clock: Clock, log: ErrorLog): Clock & { close(): void } {
  const timers = createTimers(clock, log);
  let isClosed = false;
  return {
    ...clock,
    after: (delayMs, task) => (isClosed ? () => {} : timers.after(delayMs, task)),
    close() {
      isClosed = true;
      timers.cancelAll();
    },
  };
}
