import fc from "fast-check";
import { expect, test } from "vitest";
import { areInSameBarrio, barrioOf, cellIndex, gridSize, monthAt, vibeOf } from "./barrio.ts";

const march = { year: 2026, month: 3 };
const coordinateAt = (x: number, y: number) => ({ x, y, height: 0, error: 1 });

test("the side of a cell is the median round trip, within limits", () => {
  expect(gridSize([70, 30, 50])).toBe(50);
  expect(gridSize([])).toBe(50);
  expect(gridSize([0, -5, Number.NaN])).toBe(50);
  expect(gridSize([100, 9])).toBe(54.5);
  expect(gridSize([1e300])).toBe(200);
});

test("naras in the same cell have the same barrio", () => {
  const barrios = [coordinateAt(60, 60), coordinateAt(70, 80), coordinateAt(90, 65)].map(
    (coordinate) => barrioOf({ name: "x", coordinate }, { gridMs: 50, month: march }),
  );
  expect(new Set(barrios).size).toBe(1);
});

test("a coordinate has a barrio if and only if it is finite", () => {
  fc.assert(
    fc.property(fc.double(), fc.double(), fc.double(), (x, y, height) => {
      const index = cellIndex({ x, y, height, error: 1 }, 50);
      const isFinite3d = [x, y, height].every(Number.isFinite);
      expect(index === undefined).toBe(!isFinite3d);
      expect(index ?? 0).toBeLessThan(16);
    }),
  );
});

test("coordinates that overflow int64 share one cell, as in Go", () => {
  expect(cellIndex(coordinateAt(1e300, 0), 50)).toBe(cellIndex(coordinateAt(-1e300, 0), 50));
  expect(cellIndex(coordinateAt(1e300, 0), 50)).toBe(cellIndex(coordinateAt(-(2 ** 63), 0), 1));
});

test("a nara without a coordinate is in the barrio of its monthly vibe", () => {
  const map = { gridMs: 50, month: march };
  const alice = { name: "alice", coordinate: undefined };
  expect(areInSameBarrio(alice, { ...alice }, map)).toBe(true);
  expect(areInSameBarrio({ ...alice, coordinate: coordinateAt(0, 0) }, alice, map)).toBe(true);
  expect(vibeOf("alice", march)).toBe(vibeOf("alice", { year: 2026, month: 3 }));
  expect(vibeOf("alice", march)).not.toBe(vibeOf("alice", { year: 2026, month: 4 }));
  expect(vibeOf("alice", march)).not.toBe(vibeOf("alice", { year: 2027, month: 3 }));
  expect(vibeOf("alice", march)).not.toBe(vibeOf("bob", march));
});

test("a year that is not a valid code point is hashed as the replacement character", () => {
  const replacementVibe = vibeOf("alice", { year: 0xfffd, month: 1 });
  for (const year of [0xd800, 0xdfff, 0x110000, -1]) {
    expect(vibeOf("alice", { year, month: 1 })).toBe(replacementVibe);
  }
});

test("the month changes at midnight in the time zone of the observer", () => {
  const lastMinuteNs = 1_767_225_540_000_000_000n;
  expect(monthAt(lastMinuteNs, 0)).toEqual({ year: 2025, month: 12 });
  expect(monthAt(lastMinuteNs, 60)).toEqual({ year: 2026, month: 1 });
  expect(monthAt(lastMinuteNs + 60_000_000_000n, -60)).toEqual({ year: 2025, month: 12 });
});
