import { beforeEach, expect, test } from "vitest";
import { createVirtualClock, type VirtualClock } from "../../../simulation/virtual-clock.ts";
import { maxServingBurstMs } from "../../base/limits.ts";
import type { TrustTier } from "../../base/tiers.ts";
import type { Caller } from "../wire/http.ts";
import { createWorkBudget, type WorkBudget } from "./work-budget.ts";

/** The CPU time of one response. */
const responseMs = 20;
/** The number of requests that a nara with the largest ledger sends at startup. */
const startupRequests = 48;

let clock: VirtualClock;
let budget: WorkBudget;
let known: Map<string, TrustTier>;

beforeEach(() => {
  clock = createVirtualClock();
  known = new Map();
  budget = createWorkBudget({ clock, tierOf: (name) => known.get(name) ?? "new" });
});

/** Returns a caller that has a client IP of its own. */
const callerNamed = (name: string | undefined): Caller => ({ name, clientIp: name });

const meet = (name: string, tier: TrustTier = "new"): void => void known.set(name, tier);

/** Sends requests until one is rate limited, and returns the number of responses. */
function requestUntilLimited(caller: string | undefined, maxRequests = 1000): number {
  for (let responses = 0; responses < maxRequests; responses++) {
    if (budget.retryAfterS(callerNamed(caller)) !== undefined) return responses;
    budget.spend(callerNamed(caller), responseMs);
  }
  return maxRequests;
}

/** Lets a thousand naras of one trust tier send requests until each is rate limited. */
function floodFrom(tier: TrustTier): void {
  for (let count = 0; count < 1000; count++) {
    const name = `one of a crowd ${count}`;
    meet(name, tier);
    requestUntilLimited(name);
  }
}

test("a thousand new naras leave enough budget for the startup of more trusted naras", () => {
  meet("regular", "trusted");
  meet("resident", "bootstrap");
  floodFrom("new");
  expect(requestUntilLimited("one of a crowd 0")).toBe(0);
  expect(budget.retryAfterS(callerNamed("regular"))).toBeUndefined();
  expect(requestUntilLimited("resident", startupRequests)).toBe(startupRequests);
});

test("a thousand trusted naras leave enough budget for a bootstrap peer", async () => {
  meet("resident", "bootstrap");
  let responses = 0;
  for (let second = 0; second < 60; second++) {
    floodFrom("trusted");
    responses += requestUntilLimited("resident", startupRequests - responses);
    await clock.pass({ seconds: 1 });
  }
  expect(responses).toBe(startupRequests);
});

test("anonymous callers share the budget of their client IP, and cannot use the budget of known naras", () => {
  meet("newcomer");
  meet("regular", "trusted");
  requestUntilLimited(undefined);
  expect(budget.retryAfterS(callerNamed(undefined))).toBeGreaterThan(0);
  expect(budget.retryAfterS(callerNamed("newcomer"))).toBeUndefined();
  expect(requestUntilLimited("regular", 30)).toBe(30);
});

test("four new naras that start together at one client IP are not rate limited", () => {
  const callers = ["a", "b", "c", "d"].map((name) => ({ name, clientIp: "one machine" }));
  for (let count = 0; count < startupRequests; count++) {
    for (const caller of callers) {
      expect(budget.retryAfterS(caller)).toBeUndefined();
      budget.spend(caller, responseMs);
    }
  }
});

test("requests that are charged in several parts do not overdraw the budget of others", async () => {
  const keys = Array.from({ length: 100 }, (_, count) => `key ${count}`);
  for (let count = 0; count < 30_000; count++) {
    const caller = { name: keys[count % keys.length], clientIp: "attacker" };
    for (let requests = 0; requests < 3 && budget.retryAfterS(caller) === undefined; requests++) {
      budget.spend(caller, 0.1);
      budget.spend(caller, 1);
    }
    await clock.pass({ ms: 5 });
  }
  expect(budget.retryAfterS(callerNamed(undefined))).toBeUndefined();
});

test("work is rejected if its estimate exceeds the caller's remaining budget", () => {
  meet("newcomer");
  meet("regular", "trusted");
  expect(budget.retryAfterS(callerNamed("newcomer"), 0.4 * maxServingBurstMs)).toBeUndefined();
  expect(budget.retryAfterS(callerNamed("newcomer"), 0.6 * maxServingBurstMs)).toBeGreaterThan(0);
  floodFrom("new");
  expect(budget.retryAfterS(callerNamed("regular"), 0.2 * maxServingBurstMs)).toBeUndefined();
  expect(budget.retryAfterS(callerNamed("regular"), 0.4 * maxServingBurstMs)).toBeGreaterThan(0);
});

test("a caller that waits for the Retry-After time is served", async () => {
  meet("newcomer");
  for (const caller of ["newcomer", undefined]) {
    requestUntilLimited(caller);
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
    nowMs += maxServingBurstMs;
    throw new Error("no");
  };
  expect(() => slow.measure(callerNamed(undefined), fail)).toThrow("no");
  expect(slow.retryAfterS(callerNamed(undefined))).toBeGreaterThan(0);
});

test("measured time is deducted from the prepaid credit first, and the excess is charged", () => {
  let nowMs = 0;
  const clock = { monotonicMs: () => nowMs };
  const timed = createWorkBudget({ clock, tierOf: () => "new" });
  const credit = { workMs: 10_000 };
  const workFor = (workMs: number) =>
    timed.measure(callerNamed(undefined), () => (nowMs += workMs), credit);
  workFor(9_000);
  expect(timed.retryAfterS(callerNamed(undefined))).toBeUndefined();
  workFor(6_000);
  expect(timed.retryAfterS(callerNamed(undefined))).toBeDefined();
  expect(credit.workMs).toBe(0);
});
