import { expect, test } from "vitest";
import { touch as touchTexts } from "../../../locales/en/scene.ts";
import { throwPath, touchReaction } from "./touch-rules.ts";

test("a nara cycles through eight different reactions to pats", () => {
  const character = { agreeableness: 10, sociability: 90, chill: 50 };
  const reactions = Array.from({ length: 9 }, (_, count) =>
    touchReaction(touchTexts, character, "pat", count),
  );
  expect(new Set(reactions).size).toBe(8);
  expect(reactions[8]).toBe(reactions[0]);
});

const bounds = { left: 300, right: 300, up: 200 };

test.each([
  { from: { x: 80, y: -120 }, speed: { x: 2, y: -2 } },
  { from: { x: -290, y: -10 }, speed: { x: -9, y: 5 } },
  { from: { x: 10, y: 0 }, speed: { x: 0, y: 0 } },
])("a nara thrown from $from stays within bounds and returns home within six seconds", (thrown) => {
  const { points, durationMs } = throwPath(thrown.from, thrown.speed, bounds);
  expect(points[0]).toEqual(thrown.from);
  expect(points.at(-1)).toEqual({ x: 0, y: 0 });
  expect(points.every(({ x, y }) => Math.abs(x) <= 300 && y >= -200 && y <= 0)).toBe(true);
  expect(durationMs).toBeLessThan(6000);
});
