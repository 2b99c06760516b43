import { expect, test } from "vitest";
import {
  createHowdyCoordinator,
  planReply,
  type ReplySituation,
  repliesPerMinute,
} from "./howdy-responder.ts";

const howdyFrom = (from: string, to = "bob") => ({ from, to, neighbours: [{ name: `${from}2` }] });

test("a nara in reserve replies if fewer than three others have replied", () => {
  const coordinator = createHowdyCoordinator();
  const forBob = coordinator.startGreeting("bob", 0, 3);
  coordinator.countHowdy(howdyFrom("alice"), 10);
  coordinator.countHowdy(howdyFrom("carol"), 20);
  expect(coordinator.reply(forBob, 4_500)).toBe(3);
  const forDave = coordinator.startGreeting("dave", 0, 3);
  for (const name of ["alice", "carol", "eve"]) coordinator.countHowdy(howdyFrom(name, "dave"), 10);
  expect(coordinator.reply(forDave, 4_500)).toBeUndefined();
});

test("a reply gets the next sequence number, and is sent only once", () => {
  const coordinator = createHowdyCoordinator();
  const greeting = coordinator.startGreeting("bob", 0);
  coordinator.countHowdy(howdyFrom("alice"), 10);
  coordinator.countHowdy(howdyFrom("carol"), 20);
  expect(coordinator.reply(greeting, 30)).toBe(3);
  expect(coordinator.reply(greeting, 40)).toBeUndefined();
});

test("no reply is sent after ten howdys", () => {
  const coordinator = createHowdyCoordinator();
  const greeting = coordinator.startGreeting("bob", 0);
  for (let index = 0; index < 10; index++) coordinator.countHowdy(howdyFrom(`n${index}`), 10);
  expect(coordinator.reply(greeting, 20)).toBeUndefined();
});

test("the sequence number never exceeds ten", () => {
  const coordinator = createHowdyCoordinator();
  const greeting = coordinator.startGreeting("bob", 0, Number.POSITIVE_INFINITY);
  for (let index = 0; index < 12; index++) coordinator.countHowdy(howdyFrom(`n${index}`), 10);
  expect(coordinator.reply(greeting, 20)).toBe(10);
});

test("a second howdy from the same sender is not counted", () => {
  const coordinator = createHowdyCoordinator();
  const greeting = coordinator.startGreeting("bob", 0);
  expect(coordinator.countHowdy(howdyFrom("alice"), 10)).toBe("counted");
  expect(coordinator.countHowdy(howdyFrom("alice"), 11)).toBe("duplicate");
  expect(coordinator.reply(greeting, 20)).toBe(2);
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

test("a second hey_there resets the count, and cancels the reply to the first", () => {
  const coordinator = createHowdyCoordinator();
  const first = coordinator.startGreeting("bob", 0);
  coordinator.countHowdy(howdyFrom("alice"), 10);
  const second = coordinator.startGreeting("bob", 1_000);
  expect(coordinator.reply(second, 1_500)).toBe(1);
  expect(coordinator.reply(first, 2_000)).toBeUndefined();
});

test("a replaced greeting gets no reply", () => {
  const coordinator = createHowdyCoordinator();
  const first = coordinator.startGreeting("bob", 0);
  const second = coordinator.startGreeting("bob", 1_000);
  expect(coordinator.reply(first, 1_500)).toBeUndefined();
  expect(coordinator.reply(second, 2_000)).toBe(1);
});

test("no reply is sent after 30 s", () => {
  const coordinator = createHowdyCoordinator();
  const greeting = coordinator.startGreeting("bob", 0);
  expect(coordinator.reply(greeting, 30_000)).toBeUndefined();
});

test("the number of tracked hey_theres is bounded", () => {
  const coordinator = createHowdyCoordinator();
  for (let index = 0; index < 2_001; index++) coordinator.startGreeting(`n${index}`, index);
  expect(coordinator.countHowdy(howdyFrom("alice", "n0"), 2_001)).toBe("stale");
  expect(coordinator.countHowdy(howdyFrom("alice", "n2000"), 2_001)).toBe("counted");
});

test("an unsolicited howdy also counts as the reply to a hey_there", () => {
  const coordinator = createHowdyCoordinator();
  expect(coordinator.introduce("alice", 0)).toBe(1);
  const greeting = coordinator.startGreeting("alice", 0);
  coordinator.countHowdy({ from: "bob", to: "alice", neighbours: [] }, 1);
  expect(coordinator.introduce("alice", 2)).toBe(2);
  expect(coordinator.reply(greeting, 3)).toBeUndefined();
  expect(coordinator.introduce("alice", 30_000)).toBe(1);
});

test("of the howdys that arrive for a target, each sender counts once", () => {
  const coordinator = createHowdyCoordinator();
  for (const from of ["bob", "carol", "bob"]) coordinator.howdyArrived({ from, to: "alice" }, 0);
  expect(coordinator.arrivedHowdysFor(coordinator.startGreeting("alice", 0))).toBe(2);
  expect(coordinator.arrivedHowdysFor(coordinator.startGreeting("dave", 0))).toBe(0);
});

test("howdys that arrived before a hey_there was sent do not count as replies to it", () => {
  const coordinator = createHowdyCoordinator();
  coordinator.howdyArrived({ from: "bob", to: "alice" }, 0);
  expect(coordinator.arrivedHowdysFor(coordinator.startGreeting("alice", 1))).toBe(0);
});

test("the number of targets with arrived howdys is bounded", () => {
  const coordinator = createHowdyCoordinator();
  for (let index = 0; index < 5_000; index++) {
    coordinator.howdyArrived({ from: `from-${index}`, to: `to-${index}` }, 0);
  }
  expect(coordinator.arrivedHowdysFor(coordinator.startGreeting("to-4999", 0))).toBe(1);
  expect(coordinator.arrivedHowdysFor(coordinator.startGreeting("to-0", 0))).toBe(0);
});

/** Returns a random number generator that yields the given values in order. */
const fractions = (...values: number[]) => ({ fraction: () => values.shift() ?? 0 });

/** Returns the plan of a nara that draws the given random fractions for its delay and its rank. */
const planOf = (
  [jitter, rank]: readonly [number, number],
  heyThere: Partial<ReplySituation> & Pick<ReplySituation, "onlineCount">,
) => planReply({ ageMs: 0, ...heyThere }, fractions(jitter, rank));

test("in a small village, half of all naras reply first, and the rest reply unless nine already have", () => {
  const first = { delayMs: 250, suppressAfter: Number.POSITIVE_INFINITY };
  expect(planOf([0.5, 0.49], { onlineCount: 15 })).toEqual(first);
  expect(planOf([0.5, 0.5], { onlineCount: 15 })).toEqual({ delayMs: 1750, suppressAfter: 9 });
});

test("among many naras, about four reply first, eleven volunteer, and the rest are in reserve", () => {
  const onlineCount = 150;
  const first = { delayMs: 250, suppressAfter: Number.POSITIVE_INFINITY };
  expect(planOf([0.5, 3.9 / 150], { onlineCount })).toEqual(first);
  expect(planOf([0.5, 4.1 / 150], { onlineCount })).toEqual({ delayMs: 1750, suppressAfter: 9 });
  expect(planOf([0.5, 14.9 / 150], { onlineCount })).toEqual({ delayMs: 1750, suppressAfter: 9 });
  expect(planOf([0.5, 15.1 / 150], { onlineCount })).toEqual({ delayMs: 4500, suppressAfter: 3 });
});

test("a nara that has just started never replies first", () => {
  const plan = planOf([0.5, 0], { onlineCount: 5, heyTheresBetween: 0 });
  expect(plan).toEqual({ delayMs: 1750, suppressAfter: 9 });
});

test("among naras that have just started, the last nine volunteer, regardless of chance and of the online count", () => {
  expect(planOf([0.5, 0.99], { onlineCount: 150, heyTheresBetween: 8 }).suppressAfter).toBe(9);
  expect(planOf([0.5, 0], { onlineCount: 1, heyTheresBetween: 9 }).suppressAfter).toBe(3);
  expect(
    planOf([0.5, 0], { onlineCount: 1, heyTheresBetween: 9, ageMs: 5_000 }).suppressAfter,
  ).toBe(0);
});

test("under high latency, there are few volunteers and a small reserve, which waits longer", () => {
  const situation = { onlineCount: 150, ageMs: 5_000 };
  expect(planOf([0.5, 5.9 / 150], situation)).toEqual({ delayMs: 1750, suppressAfter: 9 });
  expect(planOf([0.5, 6.1 / 150], situation)).toEqual({ delayMs: 9500, suppressAfter: 3 });
  expect(planOf([0.5, 12.1 / 150], situation).suppressAfter).toBe(0);
});

test("the rate limit per nara falls as more naras are online, but stays at least one howdy a minute", () => {
  expect(repliesPerMinute(5)).toBe(60);
  expect(repliesPerMinute(90)).toBe(10);
  expect(repliesPerMinute(2_000)).toBe(1);
});
