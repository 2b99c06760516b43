import fc from "fast-check";
import { expect, test } from "vitest";
import { distanceBetween, moveInside, overlaps, type SkyPoint } from "./geometry.ts";
import { type LayoutInput, layOutSky, type SkyLayout } from "./layout.ts";
import type { Bearing } from "./model.ts";
import { routeBetween } from "./route.ts";

const laptop = { width: 860, height: 360, fontPx: 14 };
const phone = { width: 346, height: 354, fontPx: 14 };
const largeText = { width: 270, height: 340, fontPx: 26 };

const loopback = (): Bearing => ({ rttMs: 2, direction: 1 });
const worldwide = (index: number): Bearing => ({
  rttMs: 5 + ((37 * index) % 190),
  direction: index,
});
const unmeasured = () => undefined;

const skyOf = (
  count: number,
  bearingOf: (index: number) => Bearing | undefined,
  screen = laptop,
): LayoutInput => ({
  ...screen,
  centre: "me",
  nodes: [
    { name: "me" },
    ...Array.from({ length: count }, (_, index) => ({
      name: `n${index}`,
      bearing: bearingOf(index),
    })),
  ],
});

/** Returns a nara's radius, where 1 is the outer ring. */
function radiusOf({ slots, rings }: SkyLayout, name: string): number {
  const [{ x, y }, { radii }] = [slots.get(name)!, rings.at(-1)!];
  return Math.hypot(x / radii.x, y / radii.y);
}

test.each([0, 1, 7, 16, 30, 100])("%i neighbours fit on every screen without overlap", (count) => {
  for (const screen of [laptop, phone, largeText]) {
    for (const bearingOf of [loopback, worldwide, unmeasured]) {
      const slots = [...layOutSky(skyOf(count, bearingOf, screen)).slots.values()];
      expect(slots.filter((a) => slots.some((b) => a !== b && overlaps(a, b)))).toEqual([]);
      expect(slots.map((slot) => moveInside(slot, screen))).toEqual(slots);
      if (screen !== largeText) expect(slots).toHaveLength(count + 1);
    }
  }
});

test("a phone names those who are awake, or else the first of them, however many sleep", () => {
  const bearings = fc.constantFrom(loopback, worldwide, unmeasured);
  fc.assert(
    fc.property(fc.nat(40), fc.nat(9), bearings, (awake, asleep, bearingOf) => {
      const sky = skyOf(awake + asleep, bearingOf, phone);
      const nodes = sky.nodes.map((node, index) =>
        index > awake ? { name: node.name, isAsleep: true } : node,
      );
      const slots = [...layOutSky({ ...sky, nodes }).slots];
      const named = slots.flatMap(([name, { lines }]) => (lines > 0 ? name : []));
      expect(named.length).toBeGreaterThan(Math.min(awake, 16));
      expect(named).toEqual(nodes.slice(0, named.length).map(({ name }) => name));
      expect(slots).toHaveLength(nodes.length);
      const boxes = slots.map(([, slot]) => slot);
      expect(boxes.filter((a) => boxes.some((b) => a !== b && overlaps(a, b)))).toEqual([]);
    }),
    { seed: 1, numRuns: 60 },
  );
});

test("a full sky leaves out the last naras", () => {
  const { slots } = layOutSky(skyOf(1000, loopback, phone));
  expect(["me", "n0", "n999"].map((name) => slots.has(name))).toEqual([true, true, false]);
});

test("naras at the same coordinates spread to all sides, and keep their names and the scale", () => {
  for (const screen of [laptop, phone]) {
    const { slots, rings } = layOutSky(skyOf(7, loopback, screen));
    const [, ...others] = slots.values();
    expect(new Set(others.map(({ x, y }) => `${x > 0} ${y > 0}`)).size).toBe(4);
    expect([others[0]?.lines, rings.at(-1)?.rttMs]).toEqual([2, 2]);
  }
});

test("positions follow the direction and the round-trip time", () => {
  const bearings = [
    { rttMs: 100, direction: 3 },
    { rttMs: 10, direction: 0.2 },
  ];
  const layout = layOutSky(skyOf(3, (index) => bearings[index]));
  const [inner, outer] = layout.rings;
  expect([inner?.rttMs, outer?.rttMs]).toEqual([10, 100]);
  expect(radiusOf(layout, "n0")).toBeCloseTo(1);
  expect(radiusOf(layout, "n1")).toBeCloseTo(inner!.radii.x / outer!.radii.x);
  expect(radiusOf(layout, "n2")).toBeGreaterThan(1);
  expect(["n0", "n1"].map((name) => Math.sign(layout.slots.get(name)!.x))).toEqual([-1, 1]);
});

test("there is no scale without measurements, or if naras had to give way", () => {
  const oneIsFar = (index: number) => ({ rttMs: index === 0 ? 1000 : 1, direction: 0 });
  for (const sky of [skyOf(7, unmeasured), skyOf(100, worldwide), skyOf(15, oneIsFar, phone)])
    expect(layOutSky(sky).rings).toEqual([]);
});

test.each([7, 100])("a layout of %i is deterministic, and jitter moves few naras", (count) => {
  const sky = skyOf(count, worldwide);
  expect(layOutSky(sky)).toEqual(layOutSky(sky));
  const before = layOutSky(sky, layOutSky(sky));
  const jitter = (index: number) => ({
    rttMs: worldwide(index).rttMs + 0.3,
    direction: index + 0.01,
  });
  const moved = [...layOutSky(skyOf(count, jitter), before).slots].filter(
    ([name, slot]) => distanceBetween(slot, before.slots.get(name)!) > 1,
  );
  expect(moved.length).toBeLessThan(count / 10);
});

/** Returns whether two polylines intersect. */
function intersect(first: readonly SkyPoint[], second: readonly SkyPoint[]): boolean {
  const segmentsOf = (line: readonly SkyPoint[]) =>
    line.slice(1).map((to, index) => [line[index]!, to] as const);
  const sideOf = (a: SkyPoint, b: SkyPoint, { x, y }: SkyPoint) =>
    Math.sign((b.x - a.x) * (y - a.y) - (b.y - a.y) * (x - a.x));
  return segmentsOf(first).some(([a, b]) =>
    segmentsOf(second).some(
      ([c, d]) => sideOf(a, b, c) * sideOf(a, b, d) < 0 && sideOf(c, d, a) * sideOf(c, d, b) < 0,
    ),
  );
}

test.each([
  ["a flat sky", { width: 860, height: 206, fontPx: 14 }],
  ["a laptop", laptop],
  ["a phone", phone],
])("the arrows of a round trip do not cross on %s", (_, screen) => {
  const route = ["n3", "n0", "n5", "n1", "n6", "n2", "n4"];
  for (const bearingOf of [loopback, worldwide, unmeasured]) {
    const sky = skyOf(route.length, bearingOf, screen);
    const nodes = sky.nodes.map((node) => ({ ...node, stop: route.indexOf(node.name) }));
    const { slots } = layOutSky({ ...sky, nodes }, layOutSky(sky));
    const arrows = [...route, "me"].map((to, index) => {
      const from = route[index - 1] ?? "me";
      const { at, start, end } = routeBetween(slots.get(from)!, slots.get(to)!, slots);
      return Array.from({ length: 21 }, (_, step) => at(start + ((end - start) * step) / 20));
    });
    const crossed = arrows.filter((a) => arrows.some((b) => a !== b && intersect(a, b)));
    expect(crossed.length, bearingOf.name).toBe(0);
  }
});
