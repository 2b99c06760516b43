import { expect, test } from "vitest";
import { createHowdyCoordinator } from "./howdy-coordinator.ts";

const howdyFrom = (from: string, to = "bob") => ({ from, to, neighbours: [{ name: `${from}2` }] });

test("a nara in reserve answers if fewer than three others have answered", () => {
  const coordinator = createHowdyCoordinator();
  const forBob = coordinator.startGreeting("bob", 0, 3);
  coordinator.countHowdy(howdyFrom("alice"), 10);
  coordinator.countHowdy(howdyFrom("carol"), 20);
  expect(coordinator.answer(forBob, 4_500)).toBe(3);
  const forDave = coordinator.startGreeting("dave", 0, 3);
  for (const name of ["alice", "carol", "eve"]) coordinator.countHowdy(howdyFrom(name, "dave"), 10);
  expect(coordinator.answer(forDave, 4_500)).toBeUndefined();
});

test("an answer has the next number, and is sent once", () => {
  const coordinator = createHowdyCoordinator();
  const greeting = coordinator.startGreeting("bob", 0);
  coordinator.countHowdy(howdyFrom("alice"), 10);
  coordinator.countHowdy(howdyFrom("carol"), 20);
  expect(coordinator.answer(greeting, 30)).toBe(3);
  expect(coordinator.answer(greeting, 40)).toBeUndefined();
});

test("after ten howdys no answer is sent", () => {
  const coordinator = createHowdyCoordinator();
  const greeting = coordinator.startGreeting("bob", 0);
  for (let index = 0; index < 10; index++) coordinator.countHowdy(howdyFrom(`n${index}`), 10);
  expect(coordinator.answer(greeting, 20)).toBeUndefined();
});

test("the number of an answer is never higher than ten", () => {
  const coordinator = createHowdyCoordinator();
  const greeting = coordinator.startGreeting("bob", 0, Number.POSITIVE_INFINITY);
  for (let index = 0; index < 12; index++) coordinator.countHowdy(howdyFrom(`n${index}`), 10);
  expect(coordinator.answer(greeting, 20)).toBe(10);
});

test("a second howdy of the same sender is not counted", () => {
  const coordinator = createHowdyCoordinator();
  const greeting = coordinator.startGreeting("bob", 0);
  expect(coordinator.countHowdy(howdyFrom("alice"), 10)).toBe("counted");
  expect(coordinator.countHowdy(howdyFrom("alice"), 11)).toBe("duplicate");
  expect(coordinator.answer(greeting, 20)).toBe(2);
});

test("senders and the neighbours that they named count as mentioned", () => {
  const coordinator = createHowdyCoordinator();
  const greeting = coordinator.startGreeting("bob", 0);
  coordinator.countHowdy(howdyFrom("alice"), 10);
  expect([...greeting.mentioned]).toEqual(["alice", "alice2"]);
});

test("a howdy without a hey_there is stale", () => {
  const coordinator = createHowdyCoordinator();
  coordinator.startGreeting("bob", 0);
  expect(coordinator.countHowdy(howdyFrom("alice", "dave"), 10)).toBe("stale");
  expect(coordinator.countHowdy(howdyFrom("alice"), 30_000)).toBe("stale");
});

test("a second hey_there starts a new count, and the first one is not answered after it", () => {
  const coordinator = createHowdyCoordinator();
  const first = coordinator.startGreeting("bob", 0);
  coordinator.countHowdy(howdyFrom("alice"), 10);
  const second = coordinator.startGreeting("bob", 1_000);
  expect(coordinator.answer(second, 1_500)).toBe(1);
  expect(coordinator.answer(first, 2_000)).toBeUndefined();
});

test("a replaced greeting cannot be answered", () => {
  const coordinator = createHowdyCoordinator();
  const first = coordinator.startGreeting("bob", 0);
  const second = coordinator.startGreeting("bob", 1_000);
  expect(coordinator.answer(first, 1_500)).toBeUndefined();
  expect(coordinator.answer(second, 2_000)).toBe(1);
});

test("after half a minute no answer is sent", () => {
  const coordinator = createHowdyCoordinator();
  const greeting = coordinator.startGreeting("bob", 0);
  expect(coordinator.answer(greeting, 30_000)).toBeUndefined();
});

test("the number of remembered hey_theres is limited", () => {
  const coordinator = createHowdyCoordinator();
  for (let index = 0; index < 2_001; index++) coordinator.startGreeting(`n${index}`, index);
  expect(coordinator.countHowdy(howdyFrom("alice", "n0"), 2_001)).toBe("stale");
  expect(coordinator.countHowdy(howdyFrom("alice", "n2000"), 2_001)).toBe("counted");
});

test("a howdy that nobody asked for also answers a hey_there", () => {
  const coordinator = createHowdyCoordinator();
  expect(coordinator.introduce("alice", 0)).toBe(1);
  const greeting = coordinator.startGreeting("alice", 0);
  coordinator.countHowdy({ from: "bob", to: "alice", neighbours: [] }, 1);
  expect(coordinator.introduce("alice", 2)).toBe(2);
  expect(coordinator.answer(greeting, 3)).toBeUndefined();
  expect(coordinator.introduce("alice", 30_000)).toBe(1);
});

test("of the howdys that arrive for a target, each sender counts once", () => {
  const coordinator = createHowdyCoordinator();
  for (const from of ["bob", "carol", "bob"]) coordinator.howdyArrived({ from, to: "alice" }, 0);
  expect(coordinator.arrivedHowdysFor(coordinator.startGreeting("alice", 0))).toBe(2);
  expect(coordinator.arrivedHowdysFor(coordinator.startGreeting("dave", 0))).toBe(0);
});

test("an arrived howdy is forgotten after half a minute", () => {
  const coordinator = createHowdyCoordinator();
  coordinator.howdyArrived({ from: "bob", to: "alice" }, 0);
  coordinator.howdyArrived({ from: "carol", to: "dave" }, 30_000);
  expect(coordinator.arrivedHowdysFor(coordinator.startGreeting("alice", 0))).toBe(0);
  expect(coordinator.arrivedHowdysFor(coordinator.startGreeting("dave", 0))).toBe(1);
});

test("howdys that arrived before a hey_there was sent are no answers to it", () => {
  const coordinator = createHowdyCoordinator();
  coordinator.howdyArrived({ from: "bob", to: "alice" }, 0);
  expect(coordinator.arrivedHowdysFor(coordinator.startGreeting("alice", 1))).toBe(0);
});

test("the number of names with arrived howdys is limited", () => {
  const coordinator = createHowdyCoordinator();
  for (let index = 0; index < 5_000; index++) {
    coordinator.howdyArrived({ from: `from-${index}`, to: `to-${index}` }, 0);
  }
  expect(coordinator.arrivedHowdysFor(coordinator.startGreeting("to-4999", 0))).toBe(1);
  expect(coordinator.arrivedHowdysFor(coordinator.startGreeting("to-0", 0))).toBe(0);
});
