/**
 * Measures the CPU time of asynchronous tasks on the main thread.
 *
 * A promise belongs to the task during which it was created, and V8's promise hooks time its
 * continuation. A task is therefore charged for its code after each `await`, but not for waiting,
 * nor for other tasks that run meanwhile.
 *
 * A task can start work that serves everybody, such as a group commit or a resident. So, unlike an
 * `AsyncLocalStorage` context, it does not extend to the callbacks of timers and sockets, and it
 * ends when its promise settles.
 */
import { promiseHooks } from "node:v8";

export interface CpuMeter {
  /** Runs a task, and calls `charge` after each uninterrupted step. */
  run(charge: (ms: number) => void, work: () => unknown): void;
  /** Extends the current task until `work` has settled. Does nothing outside a task. */
  extend(work: Promise<unknown>): void;
}

/** Starts a measurement, and returns a function that reads the CPU time since then. */
export type Stopwatch = () => () => number;

interface Task {
  charge(ms: number): void;
  /** A reference count. The task has ended when it is zero. */
  references: number;
}

export function createCpuMeter(startStopwatch: Stopwatch): CpuMeter {
  // A property is much cheaper than an entry in a `WeakMap`.
  const owner = Symbol("task");
  type OwnedPromise = Promise<unknown> & { [owner]?: Task };
  let step: { readonly task: Task; readonly elapsedMs: () => number } | undefined;
  let totalReferences = 0;
  let removeHooks: ReturnType<typeof promiseHooks.createHook> | undefined;

  const switchTo = (task: Task | undefined): void => {
    const next = task !== undefined && task.references > 0 ? task : undefined;
    if (next === step?.task) return;
    step?.task.charge(step.elapsedMs());
    step = next && { task: next, elapsedMs: startStopwatch() };
  };

  /**
   * Consecutive continuations of a task are timed as one step. It ends with the continuation of
   * another task, or with the microtask queue, after which Node runs its `nextTick` callbacks.
   */
  const beforeContinuation = (promise: OwnedPromise): void => {
    const previous = step;
    switchTo(promise[owner]);
    if (previous === undefined && step !== undefined) process.nextTick(switchTo, undefined);
  };

  /** The hooks slow down all promises of the process, so they exist only while a task does. */
  const retain = (task: Task): void => {
    task.references += 1;
    totalReferences += 1;
    removeHooks ??= promiseHooks.createHook({
      init: (promise: OwnedPromise) => {
        if (step !== undefined) promise[owner] = step.task;
      },
      before: beforeContinuation,
    });
  };
  const release = (task: Task): void => {
    task.references -= 1;
    totalReferences -= 1;
    if (totalReferences > 0) return;
    switchTo(undefined);
    removeHooks?.();
    removeHooks = undefined;
  };

  const extend: CpuMeter["extend"] = (work) => {
    if (step === undefined) return;
    const { task } = step;
    retain(task);
    // `finally` passes a rejection on, so that it is still reported as unhandled.
    void work.finally(() => release(task));
  };

  return {
    run(charge, work) {
      const [outer, task] = [step?.task, { charge, references: 0 }];
      retain(task);
      switchTo(task);
      try {
        const output = work();
        if (output instanceof Promise) extend(output);
      } finally {
        switchTo(outer);
        release(task);
      }
    },
    extend,
  };
}

/**
 * Below this duration, wall time is used as CPU time. Preemption is unlikely in such a short time,
 * and reading the real CPU time needs a comparatively slow system call.
 */
const shortStepMs = 0.5;

/**
 * Creates a stopwatch that estimates the main thread's CPU time as the lower of two overestimates:
 * wall time includes other processes and blocking I/O, and process CPU time includes other threads.
 */
export function createStopwatch(): Stopwatch {
  let sample = { atMs: performance.now(), usage: process.cpuUsage() };
  return () => {
    const beganMs = performance.now();
    // Reuse a recent sample, because the system call is expensive compared with a small request.
    if (beganMs - sample.atMs > shortStepMs) sample = { atMs: beganMs, usage: process.cpuUsage() };
    const { usage } = sample;
    return () => {
      const elapsedMs = performance.now() - beganMs;
      if (elapsedMs < shortStepMs) return elapsedMs;
      const { user, system } = process.cpuUsage(usage);
      return Math.min(elapsedMs, (user + system) / 1000);
    };
  };
}
