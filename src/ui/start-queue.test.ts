import { expect, test } from "vitest";
import { createStartQueue, type Turn } from "./start-queue.ts";

const setUp = () => {
  const tasks: (() => void)[] = [];
  const done: string[] = [];
  const queue = createStartQueue((run) => tasks.push(run));
  const add = (turn: Turn, name: string): void => queue.add(turn, () => done.push(name));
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
