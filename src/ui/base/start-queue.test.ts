import { expect, onTestFinished, test, vi } from "vitest";
import { betweenFrames, createStartQueue, type StartPriority } from "./start-queue.ts";

const setUp = () => {
  const tasks: (() => void)[] = [];
  const done: string[] = [];
  const queue = createStartQueue((run) => tasks.push(run));
  const add = (priority: StartPriority, name: string): void =>
    queue.add(priority, () => done.push(name));
  return { queue, done, add, runNextTask: () => tasks.shift()?.() };
};

test("each part gets a task of its own, and what a person sees first is built first", () => {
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

test("the rest waits during a pause", () => {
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

test("a part is built immediately only when the rest of the page is there", () => {
  const { done, add, runNextTask } = setUp();
  add("first", "colours");
  runNextTask();
  add("rest", "diary");
  expect(done).toEqual(["colours"]);
  runNextTask();
  add("rest", "roster");
  expect(done).toEqual(["colours", "diary", "roster"]);
});

test("an error in one part does not stop the others", () => {
  const { queue, done, add, runNextTask } = setUp();
  queue.add("rest", () => {
    throw new Error("broken");
  });
  add("rest", "diary");
  expect(runNextTask).toThrow("broken");
  runNextTask();
  expect(done).toEqual(["diary"]);
});

/** A page that draws a frame after `frameMs`. */
const openPage = ({ cores = 4, isFirstVisit = true, frameMs = 16 }) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const page = {
    navigator: { hardwareConcurrency: cores },
    setTimeout,
    clearTimeout,
    requestAnimationFrame: (draw: () => void) => setTimeout(draw, frameMs),
    cancelAnimationFrame: clearTimeout,
  };
  const later = betweenFrames(page as unknown as Window, isFirstVisit);
  /** When a task runs, in milliseconds from now. */
  return (): readonly number[] => {
    const startMs = Date.now();
    const timesMs: number[] = [];
    later(() => timesMs.push(Date.now() - startMs));
    vi.runAllTimers();
    return timesMs;
  };
};

/** The fake clock gives a timer without a delay one millisecond. */
const afterFrameMs = 17;

test("a task runs once, after the next frame", () => {
  expect(openPage({})()).toEqual([afterFrameMs]);
});

test("in a page that draws no frames, a task runs once, after a tenth of a second", () => {
  expect(openPage({ frameMs: 60_000 })()).toEqual([100]);
});

test("with two cores, only the first task of the first visit waits for the worker", () => {
  const run = openPage({ cores: 2 });
  expect([run(), run()]).toEqual([[400], [afterFrameMs]]);
  expect(openPage({ cores: 2, isFirstVisit: false })()).toEqual([afterFrameMs]);
});
