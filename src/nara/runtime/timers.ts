/**
 * Scoped timers (base/scoped-clock.ts) that log the exceptions of their tasks.
 * The nara has one scope, and each service has a nested scope of its own.
 */
import { type ErrorLog, isolated } from "../base/listeners.ts";
import type { Cancel, Clock } from "../base/ports.ts";
import { scopeClock, type TimerScope } from "../base/scoped-clock.ts";

export interface Timers extends TimerScope {
  after(delayMs: number, task: () => void): Cancel;
  /**
   * Runs the task repeatedly. `periodMs` is called before each period, so the interval can vary.
   */
  every(periodMs: () => number, task: () => void): Cancel;
}

export function createTimers(clock: Pick<Clock, "after">, log: ErrorLog): Timers {
  const scope = scopeClock(clock);
  const after: Timers["after"] = (delayMs, task) =>
    scope.after(delayMs, isolated(task, log, "A timer"));

  return {
    cancelAll: scope.cancelAll,
    close: scope.close,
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
  };
}
