import { expect, test } from "vitest";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createRateLimit, perMinute, TokenBucket } from "./token-bucket.ts";

test("each key has its own allowance, refilled over a minute", async () => {
  const clock = createVirtualClock();
  const allow = createRateLimit(clock, 10);
  expect([1, 2, 3, 4].map(() => allow("alice", 3))).toEqual([true, true, true, false]);
  expect(allow("bob", 3)).toBe(true);
  await clock.pass({ seconds: 20 });
  expect([1, 2].map(() => allow("alice", 3))).toEqual([true, false]);
  await clock.pass({ hours: 1 });
  expect([1, 2, 3, 4].map(() => allow("alice", 3))).toEqual([true, true, true, false]);
});

test("beyond maxKeys, the least recently used key is evicted", () => {
  const allow = createRateLimit(createVirtualClock(), 2);
  expect(allow("alice", 1)).toBe(true);
  expect(allow("alice", 1)).toBe(false);
  allow("bob", 1);
  allow("carol", 1);
  expect(allow("alice", 1)).toBe(true);
});

test("taking more tokens than are available fails and consumes none", () => {
  const bucket = new TokenBucket({ perSecond: 1, burst: 10 }, createVirtualClock());
  expect([6, 6, 4, 1].map((amount) => bucket.take(amount))).toEqual([true, false, true, false]);
});

test("a debt is repaid before the next token is available", async () => {
  const clock = createVirtualClock();
  const bucket = new TokenBucket(perMinute(6), clock);
  bucket.charge(12);
  await clock.pass({ seconds: 60 });
  expect(bucket.take()).toBe(false);
  await clock.pass({ seconds: 10 });
  expect(bucket.take()).toBe(true);
});
