/**
 * Runs the request handlers of one client IP in order, within its share of the event loop and of
 * the CPU.
 *
 * A client IP that has used up its CPU budget is throttled, and never banned: its next task waits
 * until the budget has refilled. A task may include work that also serves others, such as filling
 * a cache, so its cost is no proof of abuse.
 */
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { type Rate, TokenBucket } from "../../nara/base/token-bucket.ts";
import type { CpuMeter } from "./cpu-meter.ts";

export interface Scheduler {
  /**
   * Runs `work` in a later iteration of the event loop, and charges its CPU time. If it returns a
   * promise, it is charged until that has settled. It must neither throw nor reject.
   *
   * @returns a function that removes the task from the queue
   */
  schedule(work: () => unknown): Cancel;
  /** Schedules `work`, and passes on its result or rejection. */
  run<Output>(work: () => Promise<Output>): Promise<Output>;
  /** Charges background work that the current task has started. `work` must not reject. */
  chargeUntil(work: Promise<unknown> | undefined): void;
}

interface SchedulerDeps {
  readonly limits: {
    readonly handlerMs: Rate;
    readonly tasksPerTurn: number;
    readonly turnMs: number;
  };
  readonly clock: Pick<Clock, "monotonicMs" | "after">;
  readonly meter: CpuMeter;
  onThrottled(): void;
}

export function createScheduler({ limits, clock, meter, onThrottled }: SchedulerDeps): Scheduler {
  const budget = new TokenBucket(limits.handlerMs, clock);
  const charge = (ms: number): void => budget.charge(ms);
  const queue = new Set<{ readonly work: () => unknown }>();
  let pendingImmediates = 0;
  let sliceEndMs: number | undefined;
  let isThrottled = false;

  /**
   * Node drains the microtask queue between immediates. With one immediate per task, a task's
   * continuations therefore count before the next task is admitted.
   */
  const requestImmediates = (): void => {
    while (!isThrottled && pendingImmediates < Math.min(queue.size, limits.tasksPerTurn)) {
      pendingImmediates += 1;
      setImmediate(runNext);
    }
  };

  const isWithinSlice = (): boolean => {
    if (sliceEndMs !== undefined) return clock.monotonicMs() < sliceEndMs;
    sliceEndMs = clock.monotonicMs() + limits.turnMs;
    setImmediate(() => {
      sliceEndMs = undefined;
    });
    return true;
  };

  const throttle = (debtMs: number): void => {
    isThrottled = true;
    onThrottled();
    clock.after(Math.ceil((1000 * debtMs) / limits.handlerMs.perSecond), () => {
      isThrottled = false;
      requestImmediates();
    });
  };

  const runNext = (): void => {
    pendingImmediates -= 1;
    const [task] = queue;
    if (task === undefined || isThrottled) return;
    const availableMs = budget.available();
    if (availableMs < 0) throttle(-availableMs);
    else if (isWithinSlice()) {
      queue.delete(task);
      meter.run(charge, task.work);
    }
    requestImmediates();
  };

  const schedule: Scheduler["schedule"] = (work) => {
    const task = { work };
    queue.add(task);
    requestImmediates();
    return () => void queue.delete(task);
  };

  return {
    schedule,
    run: (work) =>
      new Promise((resolve, reject) =>
        schedule(async () => {
          try {
            resolve(await work());
          } catch (error) {
            reject(error);
          }
        }),
      ),
    chargeUntil: (work) => work && meter.extend(work),
  };
}
