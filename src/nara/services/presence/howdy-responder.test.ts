import { expect, test } from "vitest";
import {
  type AnswerSituation,
  answersPerMinute,
  createHowdyCoordinator,
  drawTurn,
} from "./howdy-responder.ts";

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

/** A generator that returns these fractions, one after the other. */
const fractions = (...values: number[]) => ({ fraction: () => values.shift() ?? 0 });

/** The turn of a nara that draws this moment and this rank. */
const turnOf = (
  [moment, rank]: readonly [number, number],
  heyThere: Partial<AnswerSituation> & Pick<AnswerSituation, "onlineCount">,
) => drawTurn({ ageMs: 0, ...heyThere }, fractions(moment, rank));

test("in a small village, half of all naras answer first, and the others unless nine have answered", () => {
  const first = { delayMs: 250, enough: Number.POSITIVE_INFINITY };
  expect(turnOf([0.5, 0.49], { onlineCount: 15 })).toEqual(first);
  expect(turnOf([0.5, 0.5], { onlineCount: 15 })).toEqual({ delayMs: 1750, enough: 9 });
});

test("among many naras, about four answer first, eleven volunteer, and the others are in reserve", () => {
  const onlineCount = 150;
  const first = { delayMs: 250, enough: Number.POSITIVE_INFINITY };
  expect(turnOf([0.5, 3.9 / 150], { onlineCount })).toEqual(first);
  expect(turnOf([0.5, 4.1 / 150], { onlineCount })).toEqual({ delayMs: 1750, enough: 9 });
  expect(turnOf([0.5, 14.9 / 150], { onlineCount })).toEqual({ delayMs: 1750, enough: 9 });
  expect(turnOf([0.5, 15.1 / 150], { onlineCount })).toEqual({ delayMs: 4500, enough: 3 });
});

test("a nara that has just started never answers first", () => {
  const turn = turnOf([0.5, 0], { onlineCount: 5, heyTheresBetween: 0 });
  expect(turn).toEqual({ delayMs: 1750, enough: 9 });
});

test("of naras that have just started, the last nine volunteer, whatever they draw and whomever they know", () => {
  expect(turnOf([0.5, 0.99], { onlineCount: 150, heyTheresBetween: 8 }).enough).toBe(9);
  expect(turnOf([0.5, 0], { onlineCount: 1, heyTheresBetween: 9 }).enough).toBe(3);
  expect(turnOf([0.5, 0], { onlineCount: 1, heyTheresBetween: 9, ageMs: 5_000 }).enough).toBe(0);
});

test("when messages are late, there are few volunteers and a small reserve, which waits longer", () => {
  const heard = { onlineCount: 150, ageMs: 5_000 };
  expect(turnOf([0.5, 5.9 / 150], heard)).toEqual({ delayMs: 1750, enough: 9 });
  expect(turnOf([0.5, 6.1 / 150], heard)).toEqual({ delayMs: 9500, enough: 3 });
  expect(turnOf([0.5, 12.1 / 150], heard).enough).toBe(0);
});

test("with more naras online, each sends fewer howdys, but at least one a minute", () => {
  expect(answersPerMinute(5)).toBe(60);
  expect(answersPerMinute(90)).toBe(10);
  expect(answersPerMinute(2_000)).toBe(1);
});
