import { expect, test } from "vitest";
import { throwPath } from "./throw-path.ts";

const room = { left: 300, right: 300, up: 200 };

test.each([
  { from: { x: 80, y: -120 }, speed: { x: 2, y: -2 } },
  { from: { x: -290, y: -10 }, speed: { x: -9, y: 5 } },
  { from: { x: 10, y: 0 }, speed: { x: 0, y: 0 } },
])("a thrown nara stays in its room and comes home within some seconds, from $from", (thrown) => {
  const { points, lastsMs } = throwPath(thrown.from, thrown.speed, room);
  expect(points[0]).toEqual(thrown.from);
  expect(points.at(-1)).toEqual({ x: 0, y: 0 });
  expect(points.every(({ x, y }) => Math.abs(x) <= 300 && y >= -200 && y <= 0)).toBe(true);
  expect(lastsMs).toBeLessThan(6000);
});
