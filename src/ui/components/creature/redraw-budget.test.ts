import { expect, test } from "vitest";
import { createRedrawBudget } from "./redraw-budget.ts";

const pass = (budget: ReturnType<typeof createRedrawBudget>, frames: number, ms: number) => {
  for (let frame = 0; frame < frames; frame++) budget.recordFrame(ms);
};

test("late frames lower the number of avatars, and frames in time raise it again", () => {
  const budget = createRedrawBudget();
  pass(budget, 60, 16.7);
  const easy = budget.perFrame();
  pass(budget, 30, 33);
  const hard = budget.perFrame();
  expect(hard).toBeLessThan(easy);
  pass(budget, 300, 16.7);
  expect(budget.perFrame()).toBeGreaterThan(hard);
});

test("some avatars are drawn in each frame, also on a slow machine", () => {
  const budget = createRedrawBudget();
  pass(budget, 1000, 16.7);
  pass(budget, 1000, 60);
  expect(budget.perFrame()).toBeGreaterThanOrEqual(12);
});

test("a long pause does not count as a slow frame", () => {
  const budget = createRedrawBudget();
  const before = budget.perFrame();
  budget.recordFrame(60_000);
  expect(budget.perFrame()).toBe(before);
});
