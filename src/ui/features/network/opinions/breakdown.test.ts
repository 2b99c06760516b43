import fc from "fast-check";
import { expect, test } from "vitest";
import type { OpinionExplanation } from "../../../../app/view/view.ts";
import { breakDown } from "./breakdown.ts";

const sumOf = (values: readonly number[]) => values.reduce((sum, value) => sum + value, 0);
const event = {
  id: "",
  atMs: 0,
  facts: undefined,
  isMatterOfTaste: false,
  base: 1,
  decay: 1,
};
const opinionFrom = (values: readonly number[]): OpinionExplanation => ({
  basis: "own",
  cause: "news",
  ignores: undefined,
  blindSpots: [],
  reasons: [],
  contrast: undefined,
  traits: undefined,
  points: sumOf(values.toReversed()),
  eventPoints: sumOf(values.toReversed()),
  limitPoints: 0,
  limits: [],
  eventCount: values.length,
  events: values.map((points) => ({ ...event, points })),
});

test("the rounded terms add up to the total, and each is within a hundredth of its value", () => {
  const points = fc.integer({ min: -500, max: 3000 }).map((thousandths) => thousandths / 1000);
  fc.assert(
    fc.property(fc.array(points, { maxLength: 40 }), (values) => {
      const { amounts, total } = breakDown(opinionFrom(values));
      expect(sumOf(amounts)).toBeCloseTo(total, 9);
      for (const [index, value] of values.entries())
        expect(Math.abs(10 * amounts[index]! - Math.round(1000 * value))).toBeLessThanOrEqual(10);
    }),
    // A term between a negative and a positive tie is off by exactly a hundredth.
    { examples: [[[-0.055, 0.1]]] },
  );
});

test("unlisted events, a limit and the unknown part of a report are terms of their own", () => {
  expect(
    breakDown({
      ...opinionFrom([1]),
      basis: "reported",
      eventCount: 4,
      eventPoints: 3,
      limitPoints: -1,
      points: 1.5,
    }),
  ).toEqual({
    amounts: [100],
    unlisted: { count: 3, amount: 200 },
    unexplained: -50,
    limit: -100,
    total: 150,
  });
});
