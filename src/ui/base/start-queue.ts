/**
 * Builds the page part by part when it starts, each part in a task of its own. So the browser can draw
 * and answer in between (docs/explanation/loading.md).
 */

/** `first` is what a person sees first. It is built before the rest, and also during a pause. */
export type StartPriority = "first" | "rest";

/** @param later calls its argument in a new task of the event loop. */
export const createStartQueue = (later: (run: () => void) => void) => {
  const waiting: Record<StartPriority, (() => void)[]> = { first: [], rest: [] };
  let isPaused = false;
  let isScheduled = false;
  let isComplete = false;

  const runNext = (): void => {
    isScheduled = false;
    const priority = waiting.first.length > 0 || isPaused ? "first" : "rest";
    const task = waiting[priority].shift();
    if (task === undefined) return;
    // Before the task, so that an error in one part does not stop the others.
    schedule();
    task();
    isComplete = priority === "rest" && waiting.first.length + waiting.rest.length === 0;
  };
  const schedule = (): void => {
    if (!isScheduled) later(runNext);
    isScheduled = true;
  };

  return {
    /** Runs the task after the earlier ones of its priority. Once the page is complete, it runs immediately. */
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

/** A hidden page draws no frames. */
const longestWaitMs = 100;

/** For this time after its first answer, the worker loads mqtt.js and sends its hey_there. */
const workerBusyMs = 400;

/**
 * Runs each task after the next frame. With only two cores, the first task waits for the worker, because
 * both would be slow together.
 */
export const betweenFrames = (page: Window, isFirstVisit: boolean): ((run: () => void) => void) => {
  let waitsForWorker = isFirstVisit && page.navigator.hardwareConcurrency <= 2;
  return (run) => {
    if (waitsForWorker) page.setTimeout(run, workerBusyMs);
    else afterNextFrame(page, run);
    waitsForWorker = false;
  };
};

/** Calls `run` when the browser has drawn what was built so far. */
const afterNextFrame = (page: Window, run: () => void): void => {
  const frame = page.requestAnimationFrame(() => {
    page.clearTimeout(timer);
    page.setTimeout(run);
  });
  const timer = page.setTimeout(() => {
    page.cancelAnimationFrame(frame);
    run();
  }, longestWaitMs);
};
