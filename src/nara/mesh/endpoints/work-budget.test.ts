import { beforeEach, expect, test } from "vitest";
import { maxAnsweringBurstMs } from "../../base/limits.ts";
import type { TrustTier } from "../../base/tiers.ts";
import { createVirtualClock, type VirtualClock } from "../../testing/virtual-clock.ts";
import type { Caller } from "../wire/http.ts";
import { createWorkBudget, type WorkBudget } from "./work-budget.ts";

/** One answer. */
const answerMs = 20;
/** Work for a nara with the largest memory that starts. */
const wakingAnswers = 48;

let clock: VirtualClock;
let budget: WorkBudget;
let known: Map<string, TrustTier>;

beforeEach(() => {
  clock = createVirtualClock();
  known = new Map();
  budget = createWorkBudget({ clock, tierOf: (name) => known.get(name) ?? "new" });
});

/** Each caller has its own source. */
const callerNamed = (name: string): Caller => ({ name, source: name });

const meet = (name: string, tier: TrustTier = "new"): void => void known.set(name, tier);

/** Sends requests until the budget refuses. @returns the number of answers */
function askUntilRefused(caller: string, most = 1000): number {
  for (let answers = 0; answers < most; answers++) {
    if (budget.retryAfterS(callerNamed(caller)) !== undefined) return answers;
    budget.spend(callerNamed(caller), answerMs);
  }
  return most;
}

/** A thousand naras, all of one tier, send requests until they are refused. */
function askAsCrowd(tier: TrustTier): void {
  for (let count = 0; count < 1000; count++) {
    const name = `one of a crowd ${count}`;
    meet(name, tier);
    askUntilRefused(name);
  }
}

test("a thousand new naras leave enough for older naras that start", () => {
  meet("regular", "trusted");
  meet("resident", "guide");
  askAsCrowd("new");
  expect(askUntilRefused("one of a crowd 0")).toBe(0);
  expect(budget.retryAfterS(callerNamed("regular"))).toBeUndefined();
  expect(askUntilRefused("resident", wakingAnswers)).toBe(wakingAnswers);
});

test("a thousand trusted naras leave enough to a guide", async () => {
  meet("resident", "guide");
  let answers = 0;
  for (let second = 0; second < 60; second++) {
    askAsCrowd("trusted");
    answers += askUntilRefused("resident", wakingAnswers - answers);
    await clock.pass({ seconds: 1 });
  }
  expect(answers).toBe(wakingAnswers);
});

test("callers without a proven name share the budget of their source, and cannot use the one of known naras", () => {
  meet("newcomer");
  meet("regular", "trusted");
  askUntilRefused("");
  expect(budget.retryAfterS(callerNamed(""))).toBeGreaterThan(0);
  expect(budget.retryAfterS(callerNamed("newcomer"))).toBeUndefined();
  expect(askUntilRefused("regular", 30)).toBe(30);
});

test("four new naras at one source that start together get all their answers", () => {
  const callers = ["a", "b", "c", "d"].map((name) => ({ name, source: "one machine" }));
  for (let count = 0; count < wakingAnswers; count++) {
    for (const caller of callers) {
      expect(budget.retryAfterS(caller)).toBeUndefined();
      budget.spend(caller, answerMs);
    }
  }
});

test("answers that are paid in several parts leave no debt for others", async () => {
  const keys = Array.from({ length: 100 }, (_, count) => `key ${count}`);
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
  meet("regular", "trusted");
  expect(budget.retryAfterS(callerNamed("newcomer"), 0.4 * maxAnsweringBurstMs)).toBeUndefined();
  expect(budget.retryAfterS(callerNamed("newcomer"), 0.6 * maxAnsweringBurstMs)).toBeGreaterThan(0);
  askAsCrowd("new");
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
    tierOf: () => "new",
  });
  const fail = () => {
    nowMs += maxAnsweringBurstMs;
    throw new Error("no");
  };
  expect(() => slow.measure(callerNamed(""), fail)).toThrow("no");
  expect(slow.retryAfterS(callerNamed(""))).toBeGreaterThan(0);
});

test("measured time is taken from a credit first, and the rest is counted", () => {
  let nowMs = 0;
  const clock = { monotonicMs: () => nowMs };
  const timed = createWorkBudget({ clock, tierOf: () => "new" });
  const credit = { workMs: 10_000 };
  const workFor = (workMs: number) =>
    timed.measure(callerNamed(""), () => (nowMs += workMs), credit);
  workFor(9_000);
  expect(timed.retryAfterS(callerNamed(""))).toBeUndefined();
  workFor(6_000);
  expect(timed.retryAfterS(callerNamed(""))).toBeDefined();
  expect(credit.workMs).toBe(0);
});
