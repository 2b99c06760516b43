import { expect, test } from "vitest";
import { possibleRows, visibleRows } from "./visible-rows.ts";

const sight = { topPx: 0, heightPx: 500, rowPx: 100, total: 20_000, focused: -1 };
const ends = (rows: readonly number[]) => [rows[0], rows.at(-1), rows.length];

test("at the top, the visible rows and a few below them", () => {
  expect(ends(visibleRows(sight))).toEqual([0, 13, 14]);
});

test("in the middle, a few rows more on both sides", () => {
  expect(ends(visibleRows({ ...sight, topPx: 1_000_050 }))).toEqual([9992, 10_014, 23]);
});

test("at the end no rows beyond it, even if it is scrolled too far", () => {
  expect(ends(visibleRows({ ...sight, topPx: 1_999_500 }))).toEqual([19_987, 19_999, 13]);
  expect(visibleRows({ ...sight, total: 3, topPx: 9000 })).toEqual([2]);
});

test("the row with the focus is always rendered", () => {
  expect(visibleRows({ ...sight, topPx: 100_000, focused: 3 })[0]).toBe(3);
  expect(visibleRows({ ...sight, focused: 700 }).at(-1)).toBe(700);
  expect(visibleRows({ ...sight, focused: 2 })).toEqual(visibleRows(sight));
  expect(visibleRows({ ...sight, focused: 30_000 })).toEqual(visibleRows(sight));
});

test("an empty list has no rows, and neither has a list that was not measured yet", () => {
  expect(visibleRows({ ...sight, total: 0 })).toEqual([]);
  expect(visibleRows({ ...sight, rowPx: 0 })).toEqual([]);
});

test("a list is never higher than browsers can lay out", () => {
  expect(possibleRows(320_000, 100)).toBe(150_000);
  expect(possibleRows(20_000, 100)).toBe(20_000);
  expect(possibleRows(5, 0)).toBe(5);
});
