import { expect, test } from "vitest";
import { sourceOfAddress, unlimitedSource } from "../entry/sources.ts";
import { createTokenBucket } from "../entry/token-bucket.ts";
import { createAddressBudgets, createBudgets, createSharedBudgets } from "./budgets.ts";

function createTestBudgets() {
  const now = { ms: 0 };
  const nowMs = (): number => now.ms;
  const budgets = createBudgets({
    nowMs,
    fullAfterMs: 2_000,
    maxKept: 100,
    create: () => createTokenBucket(1, 2, nowMs),
  });
  return { now, budgets };
}

test("a nara that leaves and returns has the same budget as before", () => {
  const { now, budgets } = createTestBudgets();
  expect(budgets.of("alice").take(2)).toBe(true);
  expect(budgets.of("alice").take(1)).toBe(false);
  now.ms = 1_000;
  expect(budgets.of("alice").take(2)).toBe(false);
  now.ms = 3_500;
  expect(budgets.of("alice").take(2)).toBe(true);
});

test("unused budgets are forgotten, and their number is limited", () => {
  const { now, budgets } = createTestBudgets();
  for (let count = 0; count < 10_000; count++) budgets.of(`minted-${count}`);
  expect(budgets.count()).toBe(100);
  now.ms = 2_001;
  budgets.of("alice");
  expect(budgets.count()).toBe(1);
});

test("one address can use a quarter of a shared budget, and an IPv6 /48 half of it", () => {
  const shared = createSharedBudgets({ perSecond: 1, burst: 80 }, () => 0);
  const takenBy = (addressOf: (count: number) => string): number =>
    Array.from({ length: 200 }, (_, count) => sourceOfAddress(addressOf(count))).filter((source) =>
      shared.take("bob.example:7433", source),
    ).length;
  expect(takenBy(() => "203.0.113.7")).toBe(20);
  expect(takenBy((count) => `2001:db8:1:${count.toString(16)}::1`)).toBe(40);
  expect(takenBy((count) => `2001:db8:2:${count.toString(16)}::1`)).toBe(20);
  expect(takenBy(() => "203.0.113.8")).toBe(0);
  expect(shared.take("carol.example:7433", sourceOfAddress("203.0.113.8"))).toBe(true);
});

test("residents have a limited budget of their own, which others cannot use up", () => {
  const shared = createSharedBudgets({ perSecond: 1, burst: 80 }, () => 0);
  for (let count = 0; count < 200; count++)
    shared.take("bob", sourceOfAddress(`203.0.113.${count}`));
  const taken = Array.from({ length: 200 }, () => shared.take("bob", unlimitedSource));
  expect(taken.filter((isTaken) => isTaken)).toHaveLength(80);
});

test("one address cannot use up what all may send to an IPv6 /48 by asking in many of its networks", () => {
  const shared = createAddressBudgets({ perSecond: 1, burst: 20 }, () => 0);
  const take = (count: number, source: string): boolean =>
    shared.take(`2001:db8:1:${count.toString(16)}::1`, sourceOfAddress(source));
  const taken = Array.from({ length: 200 }, (_, count) => take(count, "203.0.113.7"));
  // A quarter of what the /56 gets, and the share that each address always has.
  expect(taken.filter((isTaken) => isTaken)).toHaveLength(10 + 1);
  expect(take(0, "203.0.113.8")).toBe(true);
});
