import { expect, onTestFinished, test, vi } from "vitest";
import { afterNextFrame, createStartQueue, type StartPriority } from "./start-queue.ts";

const setUp = () => {
  const tasks: (() => void)[] = [];
  const done: string[] = [];
  const queue = createStartQueue((run) => tasks.push(run));
  const add = (priority: StartPriority, name: string): void =>
    queue.add(priority, () => done.push(name));
  return { queue, done, add, runNextTask: () => tasks.shift()?.() };
};

test("each task runs separately, and high-priority tasks run first", () => {
  const { queue, done, add, runNextTask } = setUp();
  queue.add("first", () => {
    add("rest", "diary");
    add("first", "nara");
  });
  runNextTask();
  expect(done).toEqual([]);
  runNextTask();
  expect(done).toEqual(["nara"]);
  runNextTask();
  expect(done).toEqual(["nara", "diary"]);
});

test("low-priority tasks wait while the queue is paused", () => {
  const { queue, done, add, runNextTask } = setUp();
  add("rest", "diary");
  queue.setPaused(true);
  add("first", "nara");
  runNextTask();
  runNextTask();
  expect(done).toEqual(["nara"]);
  queue.setPaused(false);
  runNextTask();
  expect(done).toEqual(["nara", "diary"]);
});

test("a task runs synchronously only after the queue has drained", () => {
  const { done, add, runNextTask } = setUp();
  add("first", "colours");
  runNextTask();
  add("rest", "diary");
  expect(done).toEqual(["colours"]);
  runNextTask();
  add("rest", "roster");
  expect(done).toEqual(["colours", "diary", "roster"]);
});

test("an error in one task does not stop the others", () => {
  const { queue, done, add, runNextTask } = setUp();
  queue.add("rest", () => {
    throw new Error("broken");
  });
  add("rest", "diary");
  expect(runNextTask).toThrow("broken");
  runNextTask();
  expect(done).toEqual(["diary"]);
});

/**
 * Schedules a task in a page that renders a frame after `frameMs`, and returns the delays after
 * which the task ran, in milliseconds.
 */
const delaysOfTask = (frameMs: number): readonly number[] => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const page = {
    setTimeout,
    clearTimeout,
    requestAnimationFrame: (draw: () => void) => setTimeout(draw, frameMs),
    cancelAnimationFrame: clearTimeout,
  };
  const startMs = Date.now();
  const timesMs: number[] = [];
  afterNextFrame(page as unknown as Window, () => timesMs.push(Date.now() - startMs));
  vi.runAllTimers();
  return timesMs;
};

/** One frame of 16 ms, plus the 1 ms that fake timers give a timeout without a delay. */
const afterFrameMs = 17;

test("a task runs once, after the next frame", () => {
  expect(delaysOfTask(16)).toEqual([afterFrameMs]);
});

test("in a page that draws no frames, a task runs once, after a tenth of a second", () => {
  expect(delaysOfTask(60_000)).toEqual([100]);
});
