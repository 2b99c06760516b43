import { expect, test } from "vitest";
import { overlaps } from "./geometry.ts";
import { creatureCentre, layOutSky } from "./layout.ts";
import type { SkySignal } from "./model.ts";
import {
  cometTailPx,
  flightOf,
  paintedArea,
  rippleRadius,
  type ShownSignal,
  withSignal,
} from "./traffic.ts";

const size = { width: 860, height: 360 };
const names = Array.from({ length: 12 }, (_, index) => `n${index}`);
const { slots } = layOutSky({ ...size, fontPx: 14, nodes: names.map((name) => ({ name })) });
const stage = { ...size, slots, measure: () => ({ width: 60, height: 20 }) };

const ping = (from: string, to: string): SkySignal => ({
  type: "flight",
  from,
  to,
  tone: "ping",
  label: "ping",
  importance: "routine",
});
const flood = names.flatMap((from) => names.map((to) => ping(from, to)));
const show = (signals: readonly SkySignal[]) =>
  signals.reduce<readonly ShownSignal[]>((all, signal) => withSignal(all, signal, stage, 0), []);

test("a flood of routine signals is bounded, and does not displace a notable one", () => {
  const notable: SkySignal = { ...ping("n3", "n4"), importance: "notable" };
  const shown = show([...flood, notable]);
  expect(shown.length).toBeLessThan(10);
  expect(shown.at(-1)?.signal).toBe(notable);
});

test("the labels of traffic cover neither naras nor each other", () => {
  const labels = show(flood).flatMap(({ labelBox }) => labelBox ?? []);
  const boxes = [...labels, ...slots.values()];
  expect(labels).not.toEqual([]);
  expect(labels.filter((a) => boxes.some((b) => a !== b && overlaps(a, b)))).toEqual([]);
});

test("a response leaves when its request has arrived", () => {
  const [request, response] = show([ping("n0", "n1"), ping("n1", "n0")]);
  expect(response?.startMs).toBe(request?.endMs);
});

test("repeated signals, and those of naras that are not in the sky, are left out", () => {
  expect(show([ping("n0", "n1"), ping("n0", "n1"), ping("n0", "nobody")])).toHaveLength(1);
});

const inRow = (...xs: number[]) =>
  new Map(xs.map((x, index) => [`n${index}`, { ...slots.get("n0")!, x, y: 0 }]));

test("only a blocked flight ends at the partition, from either side", () => {
  const reachOf = (signal: SkySignal, ...xs: number[]) =>
    flightOf(signal, { slots: inRow(...xs), partitionX: 25 })?.reach;
  const blocked = { ...ping("n0", "n1"), isBlocked: true };
  expect(reachOf(blocked, 0, 100)).toBeCloseTo(0.25);
  expect(reachOf(blocked, 100, 0)).toBeCloseTo(0.75);
  expect(reachOf(ping("n0", "n1"), 0, 100)).toBe(1);
});

test.each([-150, 150])("a flight from %i px passes around a nara in its way", (x) => {
  const row = inRow(x, -x, 0).set("below", { ...slots.get("n0")!, x: 0, y: 200 });
  const middle = flightOf(ping("n0", "n1"), { slots: row })!.curve.at(0.5);
  expect(overlaps(row.get("n2")!, { ...middle, width: 0, height: 0 })).toBe(false);
});

const areaOf = (...signals: readonly SkySignal[]) =>
  paintedArea(
    signals.map((signal) => ({ signal, flight: () => flightOf(signal, stage) })),
    stage,
  );
const newspaper = (from: string): SkySignal => ({
  type: "ripple",
  from,
  tone: "presence",
  importance: "routine",
});

test("a frame repaints nothing without signals, and only its own square for a ripple", () => {
  expect(areaOf()).toMatchObject({ width: 0, height: 0 });
  for (const [name, slot] of slots) {
    const { x, width, height } = areaOf(newspaper(name));
    const diameter = 2 * rippleRadius(newspaper(name), slot, 1);
    expect(Math.max(width, height)).toBeLessThan(diameter + 4);
    const centre = creatureCentre(slot);
    expect(x - width / 2).toBeLessThanOrEqual(Math.max(-size.width / 2, centre.x - diameter / 2));
    expect(x + width / 2).toBeGreaterThanOrEqual(Math.min(size.width / 2, centre.x + diameter / 2));
  }
});

test("the repainted area cuts off no comet within the sky", () => {
  const tails = flood.slice(0, 24).flatMap((signal) => {
    const { curve } = flightOf(signal, stage)!;
    const area = areaOf(signal, newspaper("n0"));
    return Array.from({ length: 101 }, (_, step) => {
      const { x, y, angle } = curve.at(step / 100);
      const tip = { x: x - cometTailPx * Math.cos(angle), y: y - cometTailPx * Math.sin(angle) };
      return { area, tip: { ...tip, width: 0, height: 0 } };
    });
  });
  const sky = { x: 0, y: 0, ...size };
  expect(tails.filter(({ area, tip }) => overlaps(sky, tip) && !overlaps(area, tip))).toEqual([]);
});
