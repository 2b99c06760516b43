import { expect, test } from "vitest";
import { sampleNeighbour } from "../testing/sample-view.ts";
import { sortNeighbours } from "./neighbour-list.ts";

test("online neighbours come first, and then the others, most recently seen first", () => {
  const now = 1e12;
  const sorted = sortNeighbours(Array.from({ length: 14 }, (_, at) => sampleNeighbour(at, now)));
  const states = sorted.map(({ online }) => online);
  expect(states.slice(0, 8)).toEqual(Array(8).fill("ONLINE"));
  const seen = sorted.slice(8).map(({ lastSeenAtMs }) => lastSeenAtMs);
  expect(new Set(seen).size).toBeGreaterThan(1);
  expect(seen).toEqual(seen.toSorted((a, b) => b - a));
});

test("a newspaper does not change the order of neighbours", () => {
  const now = 1e12;
  const before = Array.from({ length: 6 }, (_, at) => sampleNeighbour(at, now));
  const after = before.map((neighbour, at) =>
    at === 2 ? { ...neighbour, lastSeenAtMs: now + 5000 } : neighbour,
  );
  expect(sortNeighbours(after).map(({ name }) => name)).toEqual(
    sortNeighbours(before).map(({ name }) => name),
  );
});
