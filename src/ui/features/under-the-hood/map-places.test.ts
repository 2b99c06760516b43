import { expect, test } from "vitest";
import { arrowsAlong, mapPlaces, middle, radiusOf } from "./map-places.ts";

const nara = (name: string, rttMs: number, direction: number) => ({
  ...{ name, rttMs, direction, isEstimated: false },
});

test("a nara with a longer round trip stands further from the middle, but always on the map", () => {
  const places = mapPlaces([nara("near", 1, 2), nara("far", 90, 1), nara("moon", 1e6, 0)]);
  const radii = ["near", "far", "moon"].map((name) => {
    const { x, y } = places.get(name) ?? middle;
    return Math.hypot(x - middle.x, y - middle.y);
  });
  expect(radii).toEqual([...radii].sort((one, other) => one - other));
  expect(radii[2]).toBeLessThan(50);
  expect(radii[0]).toBeCloseTo(radiusOf(1), 9);
});

test("naras in the same direction do not cover each other", () => {
  const crowd = Array.from({ length: 12 }, (_, at) => nara(`n${at}`, 1, 0));
  const places = [...mapPlaces(crowd).values()];
  const [first = middle, second = middle] = places;
  expect(Math.hypot(first.x - second.x, first.y - second.y)).toBeGreaterThan(5);
});

test("each step of a way has an arrow that points to the next place, and my nara covers none", () => {
  const [right, left] = [
    { x: 77, y: 50 },
    { x: 23, y: 50 },
  ];
  const arrows = arrowsAlong([middle, right, left, middle, middle]);
  expect(arrows.map(({ degrees }) => degrees)).toEqual([0, 180, 0]);
  for (const { x } of arrows) expect(Math.abs(x - middle.x)).toBeGreaterThan(12);
});
