/** Groups timers, so that their owner can cancel them together when it stops. */
import type { Cancel, Clock } from "./ports.ts";

export interface TimerScope {
  /** Cancels the pending timers. New ones still run. */
  cancelAll(): void;
  /** Cancels the pending timers and ignores new ones, so that a Node process can exit. */
  close(): void;
}

/** Returns a clock whose timers belong to a new scope. Scopes can be nested. */
export function scopeClock<Parent extends Pick<Clock, "after">>(
  clock: Parent,
): Parent & TimerScope {
  const pending = new Set<Cancel>();
  let isClosed = false;

  const after: Clock["after"] = (delayMs, task) => {
    if (isClosed) return () => {};
    const cancel = clock.after(delayMs, () => {
      pending.delete(cancel);
      return task();
    });
    pending.add(cancel);
    return () => {
      pending.delete(cancel);
      cancel();
    };
  };

  const cancelAll = (): void => {
    for (const cancel of pending) cancel();
    pending.clear();
  };

  return {
    ...clock,
    after,
    cancelAll,
    close() {
      isClosed = true;
      cancelAll();
    },
  };
}
