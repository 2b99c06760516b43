import { expect, test } from "vitest";
import { createSubjectLimiter } from "./intake.ts";

const limits = { events: 2, windowS: 300, subjects: 3 };

test("the limit applies to each subject, and starts again after the window", () => {
  const limiter = createSubjectLimiter(limits);
  expect([limiter.allow("bob", 0), limiter.allow("bob", 300), limiter.allow("bob", 300)]).toEqual([
    true,
    true,
    false,
  ]);
  expect(limiter.allow("carol", 300)).toBe(true);
  expect(limiter.allow("bob", 301)).toBe(true);
});

test("only a limited number of subjects is remembered, the latest ones", () => {
  const counted = new Map<string, readonly number[]>();
  const limiter = createSubjectLimiter(limits, counted);
  limiter.allow("bob", 0);
  limiter.allow("bob", 0);
  for (let index = 0; index < 1000; index++) limiter.allow(`ghost-${index}`, 0);
  expect(counted.size).toBe(3);
  expect(limiter.allow("bob", 0)).toBe(true);
});
