import { beforeEach, expect, test } from "vitest";
import { maxAnsweringBurstMs } from "../../base/limits.ts";
import { createVirtualClock, type VirtualClock } from "../../testing/virtual-clock.ts";
import type { Caller } from "../wire/source.ts";
import { createWorkBudget, type WorkBudget } from "./work-budget.ts";

const hourMs = 3_600_000;
/** One answer. */
const answerMs = 20;
/** Work for a nara with the largest memory that starts. */
const wakingAnswers = 48;

let clock: VirtualClock;
let budget: WorkBudget;
/** For each name, the time since when it is known. */
let known: Map<string, number>;

beforeEach(() => {
  clock = createVirtualClock();
  known = new Map();
  budget = createWorkBudget({ clock, knownSinceMs: (name) => known.get(name) });
});

/** Each caller has its own source. */
const callerNamed = (name: string): Caller => ({ name, source: name });

const meet = (name: string, hoursAgo = 0): void =>
  void known.set(name, clock.monotonicMs() - hoursAgo * hourMs);

/** Sends requests until the budget refuses. @returns the number of answers */
function askUntilRefused(caller: string, most = 1000): number {
  for (let answers = 0; answers < most; answers++) {
    if (budget.retryAfterS(callerNamed(caller)) !== undefined) return answers;
    budget.spend(callerNamed(caller), answerMs);
  }
  return most;
}

/** A thousand naras, all known for the same time, send requests until they are refused. */
function askAsCrowd(hoursAgo: number): void {
  for (let count = 0; count < 1000; count++) {
    const name = `one of a crowd ${count}`;
    meet(name, hoursAgo);
    askUntilRefused(name);
  }
}

test("a thousand new naras leave enough for older naras that start", () => {
  meet("regular", 24);
  meet("veteran", 24 * 7);
  askAsCrowd(0);
  expect(askUntilRefused("one of a crowd 0")).toBe(0);
  expect(budget.retryAfterS(callerNamed("regular"))).toBeUndefined();
  expect(askUntilRefused("veteran", wakingAnswers)).toBe(wakingAnswers);
});

test("a thousand naras that waited for a day leave enough to one known for a week", async () => {
  meet("veteran", 24 * 7);
  let answers = 0;
  for (let second = 0; second < 60; second++) {
    askAsCrowd(24);
    answers += askUntilRefused("veteran", wakingAnswers - answers);
    await clock.pass({ seconds: 1 });
  }
  expect(answers).toBe(wakingAnswers);
});

test.each([0, 24 * 7])(
  "ten naras known for %i hours that ask without end leave enough to a new one",
  async (hoursAgo) => {
    const greedy = Array.from({ length: 10 }, (_, count) => `greedy ${count}`);
    for (const name of greedy) meet(name, hoursAgo);
    let answers = 0;
    for (let second = 0; second < 720; second++) {
      for (const name of greedy) askUntilRefused(name);
      if (second === 600) meet("newcomer");
      if (second >= 600) answers += askUntilRefused("newcomer", wakingAnswers - answers);
      await clock.pass({ seconds: 1 });
    }
    expect(answers).toBe(wakingAnswers);
  },
);

test("callers without a proven name share the budget of their source, and cannot use the one of known naras", () => {
  meet("newcomer");
  meet("regular", 24);
  askUntilRefused("");
  expect(budget.retryAfterS(callerNamed(""))).toBeGreaterThan(0);
  expect(budget.retryAfterS(callerNamed("newcomer"))).toBeUndefined();
  expect(askUntilRefused("regular", 30)).toBe(30);
});

test("four new naras at one source that start together get all their answers", () => {
  const callers = ["a", "b", "c", "d"].map((name) => ({ name, source: "one machine" }));
  // Go naras begin to ask half a minute after their hey_there.
  for (const { name } of callers) meet(name, 0.5 / 60);
  for (let count = 0; count < wakingAnswers; count++) {
    for (const caller of callers) {
      expect(budget.retryAfterS(caller)).toBeUndefined();
      budget.spend(caller, answerMs);
    }
  }
});

test("answers that are paid in several parts leave no debt for others", async () => {
  const keys = Array.from({ length: 100 }, (_, count) => `key ${count}`);
  for (const name of keys) meet(name, 0.1);
  for (let count = 0; count < 30_000; count++) {
    const caller = { name: keys[count % keys.length] ?? "", source: "attacker" };
    for (let asked = 0; asked < 3 && budget.retryAfterS(caller) === undefined; asked++) {
      budget.spend(caller, 0.1);
      budget.spend(caller, 1);
    }
    await clock.pass({ ms: 5 });
  }
  expect(budget.retryAfterS(callerNamed(""))).toBeUndefined();
});

test("work is refused if it takes more time than is left for this caller", () => {
  meet("newcomer");
  meet("regular", 24);
  expect(budget.retryAfterS(callerNamed("newcomer"), 0.4 * maxAnsweringBurstMs)).toBeUndefined();
  expect(budget.retryAfterS(callerNamed("newcomer"), 0.6 * maxAnsweringBurstMs)).toBeGreaterThan(0);
  askAsCrowd(0);
  expect(budget.retryAfterS(callerNamed("regular"), 0.2 * maxAnsweringBurstMs)).toBeUndefined();
  expect(budget.retryAfterS(callerNamed("regular"), 0.4 * maxAnsweringBurstMs)).toBeGreaterThan(0);
});

test("a caller that waits for the given number of seconds gets an answer", async () => {
  meet("newcomer");
  for (const caller of ["newcomer", ""]) {
    askUntilRefused(caller);
    const seconds = budget.retryAfterS(callerNamed(caller)) ?? 0;
    expect(seconds).toBeGreaterThan(0);
    await clock.pass({ seconds });
    expect(budget.retryAfterS(callerNamed(caller))).toBeUndefined();
  }
});

test("work that fails is measured, too", () => {
  let nowMs = 0;
  const slow = createWorkBudget({
    clock: { monotonicMs: () => nowMs },
    knownSinceMs: () => 0,
  });
  const fail = () => {
    nowMs += maxAnsweringBurstMs;
    throw new Error("no");
  };
  expect(() => slow.measure(callerNamed("alice"), fail)).toThrow("no");
  expect(slow.retryAfterS(callerNamed("alice"))).toBeGreaterThan(0);
});

test("measured time is taken from a credit first, and the rest is counted", () => {
  let nowMs = 0;
  const clock = { monotonicMs: () => nowMs };
  const timed = createWorkBudget({ clock, knownSinceMs: () => undefined });
  const credit = { workMs: 10_000 };
  const workFor = (workMs: number) =>
    timed.measure(callerNamed("alice"), () => (nowMs += workMs), credit);
  workFor(9_000);
  expect(timed.retryAfterS(callerNamed("alice"))).toBeUndefined();
  workFor(6_000);
  expect(timed.retryAfterS(callerNamed("alice"))).toBeDefined();
  expect(credit.workMs).toBe(0);
});
