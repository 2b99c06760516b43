import { expect, test } from "vitest";
import { arrowsAlong, mapPositions, middle, radiusOf } from "./map-layout.ts";

const nara = (name: string, rttMs: number, direction: number) => ({
  name,
  rttMs,
  direction,
  isEstimated: false,
});

test("a longer round-trip time places a nara further from the centre, but always on the map", () => {
  const places = mapPositions([nara("near", 1, 2), nara("far", 90, 1), nara("moon", 1e6, 0)]);
  const radii = ["near", "far", "moon"].map((name) => {
    const { x, y } = places.get(name) ?? middle;
    return Math.hypot(x - middle.x, y - middle.y);
  });
  expect(radii).toEqual([...radii].sort((a, b) => a - b));
  expect(radii[2]).toBeLessThan(50);
  expect(radii[0]).toBeCloseTo(radiusOf(1), 9);
});

test("naras in the same direction do not cover each other", () => {
  const crowd = Array.from({ length: 12 }, (_, index) => nara(`n${index}`, 1, 0));
  const places = [...mapPositions(crowd).values()];
  const [first = middle, second = middle] = places;
  expect(Math.hypot(first.x - second.x, first.y - second.y)).toBeGreaterThan(5);
});

test("each segment of a route has an arrow towards the next position, clear of the user's nara", () => {
  const [right, left] = [
    { x: 77, y: 50 },
    { x: 23, y: 50 },
  ];
  const arrows = arrowsAlong([middle, right, left, middle, middle]);
  expect(arrows.map(({ degrees }) => degrees)).toEqual([0, 180, 0]);
  for (const { x } of arrows) expect(Math.abs(x - middle.x)).toBeGreaterThan(12);
});
