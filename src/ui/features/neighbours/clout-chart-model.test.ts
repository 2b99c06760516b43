import { expect, test } from "vitest";
import type { CloutMoment } from "../../../app/view/view.ts";
import { findTapped, layOutChart, leadersOf, medianOf } from "./clout-chart-model.ts";

const at = (day: number, hour: number): number => new Date(2027, 0, day, hour).getTime();
const deed = { topic: "postcard", target: undefined, change: 4 } as const;
const moments: CloutMoment[] = [
  { atMs: at(3, 6), points: 4, deed },
  { atMs: at(4, 0) - 1, points: 2 },
  { atMs: at(4, 12), points: 5.5, deed },
  { atMs: at(5, 0) - 1, points: 4 },
  { atMs: at(5, 9), points: 3 },
];
const layout = layOutChart(moments, new Map());

test("a deed is a step, but nothing is drawn before the first moment", () => {
  expect(layout.line.map(({ y }) => 6 - 0.06 * y)).toEqual(
    [4, 2, 1.5, 5.5, 4, 3].map((points) => expect.closeTo(points)),
  );
  expect(layout.line.at(-1)?.x).toBe(100);
});

test("a tap selects the deed under it, or else the end of its day", () => {
  const tapped = (x: number, y: number) =>
    findTapped(moments, layout, { x, y }, { width: 300, height: 130 });
  const { x, y } = layout.spots[2]!;
  expect([tapped(x + 2, y + 5), tapped(x, 80), tapped(x, 115)]).toEqual([2, 3, 3]);
  expect([tapped(-5, 110), tapped(104, 50)]).toEqual([1, 4]);
});

test("a village without remembered clout has no median and no leader, and a tie has two", () => {
  const people = (...all: number[]) => all.map((points, index) => ({ name: `n${index}`, points }));
  expect([people(0, 0), people(3), people(9, 3, 1, 0)].map(medianOf)).toEqual([
    undefined,
    undefined,
    2,
  ]);
  expect([people(0, -1), people(5.01, 4.99, 1)].map((all) => leadersOf(all).length)).toEqual([
    0, 2,
  ]);
});
