/** The timers of one service. They end with the service. Exceptions in tasks are logged. */

import { errorMessage } from "../base/outcome.ts";
import type { Cancel, Clock } from "../base/ports.ts";

export interface Timers {
  after(delayMs: number, task: () => void): Cancel;
  /** Runs the task after each period. `periodMs` is called before each one. */
  every(periodMs: () => number, task: () => void): Cancel;
  cancelAll(): void;
}

export function createTimers(
  clock: Pick<Clock, "after">,
  logError: (text: string) => void,
): Timers {
  const pending = new Set<Cancel>();

  const after = (delayMs: number, task: () => void): Cancel => {
    const cancelTimer = clock.after(delayMs, () => {
      pending.delete(cancel);
      try {
        task();
      } catch (error) {
        logError(`A timer failed: ${errorMessage(error)}`);
      }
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
          task();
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
