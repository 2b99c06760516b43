/**
 * A cooperative scheduler for the initial render. Each part of the page is rendered in a separate
 * event loop task, so that the browser can paint and handle input in between.
 */

/**
 * `first` is for content that the user sees first. Those tasks run before all `rest` tasks, and
 * also while the queue is paused.
 */
export type StartPriority = "first" | "rest";

export interface StartQueue {
  /**
   * Queues a task behind those of the same priority. Once the initial render is complete, tasks
   * run synchronously.
   */
  add(priority: StartPriority, task: () => void): void;
  /** Pauses or resumes the `rest` tasks. */
  setPaused(isPaused: boolean): void;
}

/**
 * Creates the queue.
 * @param scheduleTask runs its argument in a new task of the event loop
 */
export const createStartQueue = (scheduleTask: (run: () => void) => void): StartQueue => {
  const waiting: Record<StartPriority, (() => void)[]> = { first: [], rest: [] };
  let isPaused = false;
  let isScheduled = false;
  let isComplete = false;

  const runNext = (): void => {
    isScheduled = false;
    const priority = waiting.first.length > 0 || isPaused ? "first" : "rest";
    const task = waiting[priority].shift();
    if (task === undefined) return;
    // Schedule the next task first, so that an exception in this task does not stall the queue.
    schedule();
    task();
    isComplete = priority === "rest" && waiting.first.length + waiting.rest.length === 0;
  };
  const schedule = (): void => {
    if (!isScheduled) scheduleTask(runNext);
    isScheduled = true;
  };

  return {
    add(priority: StartPriority, task: () => void): void {
      if (isComplete) {
        task();
        return;
      }
      waiting[priority].push(task);
      schedule();
    },
    setPaused(isPausedNow: boolean): void {
      isPaused = isPausedNow;
      schedule();
    },
  };
};

/** Fallback timeout, because `requestAnimationFrame` does not fire in a hidden page. */
const frameTimeoutMs = 100;

/** Calls `run` after the browser has painted the next frame. */
export const afterNextFrame = (page: Window, run: () => void): void => {
  const frame = page.requestAnimationFrame(() => {
    page.clearTimeout(timer);
    page.setTimeout(run);
  });
  const timer = page.setTimeout(() => {
    page.cancelAnimationFrame(frame);
    run();
  }, frameTimeoutMs);
};
