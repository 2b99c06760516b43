import fc from "fast-check";
import { expect, test } from "vitest";
import { isCompact, minGuestSize, type Place, placeNaras } from "./places.ts";

const length = fc.oneof(fc.integer({ min: 64, max: 260 }), fc.integer({ min: 64, max: 2000 }));
const stages = fc.record({ width: length, height: length });
const counts = fc.integer({ min: 1, max: 30 });
const lineHeights = fc.constantFrom(20, 40);
const options = { seed: 128, numRuns: 2000 };
const rounding = 1e-6;

/** Only the glows of two naras may overlap. */
const areApart = (a: Place, b: Place): boolean =>
  (["left", "bottom"] as const).some(
    (side) =>
      Math.abs(a[side] + a.size / 2 - b[side] - b.size / 2) >= 0.42 * (a.size + b.size) - rounding,
  );

test("on any stage, the naras are whole, apart and large enough to tap", () => {
  fc.assert(
    fc.property(stages, counts, fc.boolean(), lineHeights, (stage, count, hasHost, lineHeight) => {
      const { host, guests } = placeNaras(stage, count, hasHost, lineHeight);
      const all = host ? [host, ...guests] : guests;
      const isWhole = ({ left, bottom, size }: Place): boolean =>
        Math.min(left, bottom, stage.width - left - size, stage.height - bottom - size) >= 0;
      return (
        all.length > 0 &&
        guests.length <= count &&
        all.every(
          (place, at) =>
            isWhole(place) &&
            place.size >= minGuestSize &&
            all.slice(0, at).every((other) => areApart(place, other)),
        )
      );
    }),
    options,
  );
});

test("the host stands in the middle, larger than its guests, however many come", () => {
  fc.assert(
    fc.property(stages, counts, (stage, count) => {
      const { host, guests } = placeNaras(stage, count, true);
      expect(host).toEqual(placeNaras(stage, 0, true).host);
      expect(host!.left + host!.size / 2).toBeCloseTo(stage.width / 2);
      return guests.every(({ size }) => size < host!.size);
    }),
    options,
  );
});

test("a guest's name ends above the host's, which may be as wide as the stage", () => {
  fc.assert(
    fc.property(stages, counts, lineHeights, (stage, count, lineHeight) => {
      const { host, guests, hasNames } = placeNaras(stage, count, true, lineHeight);
      fc.pre(hasNames);
      return guests.every(({ bottom }) => bottom - lineHeight >= host!.bottom - rounding);
    }),
    options,
  );
});

test("the smallest village shows one nara, and one of the usual size a crowd", () => {
  const smallest = { width: 64, height: 64 };
  expect(isCompact(smallest)).toBe(true);
  expect(placeNaras(smallest, 30, true).guests).toHaveLength(0);
  expect(placeNaras(smallest, 30, false).guests).toHaveLength(1);
  expect(isCompact({ width: 240, height: 240 })).toBe(false);
  expect(placeNaras({ width: 227, height: 119 }, 12, false).guests).toHaveLength(12);
  expect(placeNaras({ width: 227, height: 119 }, 8, true).guests).toHaveLength(8);
});
