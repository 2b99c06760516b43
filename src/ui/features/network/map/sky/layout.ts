/**
 * Places naras in the sky, deterministically, in three steps:
 *
 * 1. A force simulation arranges them in the unit disc. The radius is the round-trip time. The
 *    angle follows the Vivaldi direction, as far as the naras stay well spread.
 * 2. The disc is stretched over the sky, and each nara takes the nearest free box. Boxes include
 *    the labels, and never overlap. If they do not fit, smaller ones are tried. Sleepers lose their
 *    labels first, and then the last of those who are awake.
 * 3. While a round trip is shown, its stops swap boxes, so that its arrows form a loop.
 *
 * The layout has a scale only if every nara with a bearing has ended up where the scale says.
 */
import { forceCollide, forceRadial, forceSimulation, forceX, forceY } from "d3-force";
import { scaleSqrt } from "d3-scale";
import { roundUp } from "../../base/round-up.ts";
import {
  type Box,
  distanceBetween,
  moveInside,
  overlaps,
  type Size,
  type SkyPoint,
} from "./geometry.ts";
import type { SkyNode } from "./model.ts";

type LayoutNode = Pick<SkyNode, "name" | "bearing" | "stop" | "isSeparated" | "isAsleep">;

export interface LayoutInput extends Size {
  /** The most important first, because the last ones are left out if the sky is full. */
  readonly nodes: readonly LayoutNode[];
  /** The name of the node from which the bearings were taken. */
  readonly centre?: string | undefined;
  readonly fontPx: number;
}

interface Footprint extends Size {
  readonly creaturePx: number;
  /** The number of text lines below the creature. */
  readonly lines: number;
}

export type Slot = Footprint & SkyPoint;

/** An ellipse through the creatures with this round-trip time. */
export interface ScaleRing {
  readonly rttMs: number;
  readonly radii: SkyPoint;
  readonly centreY: number;
  /** A free place on the ring, if there is one. */
  readonly label: Box | undefined;
}

export interface SkyLayout {
  readonly slots: ReadonlyMap<string, Slot>;
  /** Empty if the layout is not to scale. */
  readonly rings: readonly ScaleRing[];
  /** The positions in the unit disc, from which the next layout starts. */
  readonly disc: ReadonlyMap<string, SkyPoint>;
  /** The position of the vertical line between the two sides of a partition. */
  readonly partitionX?: number | undefined;
}

/** The sizes of a nara with a label, from the largest to the smallest. */
const densities = [
  { creaturePx: 56, widthEm: 7.5, lines: 2 },
  { creaturePx: 42, widthEm: 5.6, lines: 2 },
  { creaturePx: 32, widthEm: 7.5, lines: 1 },
] as const;
/** The minimum size of a touch target. */
const unlabelled = { creaturePx: 24, widthEm: 0, lines: 0 };
const crowded = { creaturePx: 24, widthEm: 4.8, lines: 1 };
/** Matches sky.css. */
const lineHeightEm = 1.2;
/** The share of the sky that boxes may cover, so that traffic remains visible between them. */
const maxCoverage = 0.46;
/** In a crowd, names matter more than the space for traffic. */
const maxCrowdCoverage = 0.62;
/** The radius for 0 ms, which leaves space around the centre. */
const innerRadius = 0.64;
/** Naras without a bearing stay outside the scale, in the corners. */
const outsideRadius = 1.35;
/** More naras than this do not fit on one ring, so only the order of their distances is shown. */
const maxToScale = 16;
/** How far from its true radius a nara may be while the scale is shown. */
const scaleTolerance = 0.1;
/** Shorter moves are skipped, so that jitter in the measurements moves nothing. */
const deadBand = { toScale: 0.05, crowd: 0.3 };
const turn = 2 * Math.PI;
const goldenAngle = Math.PI * (3 - Math.sqrt(5));
const ticks = { toScale: 60, crowd: 20 };
const origin: SkyPoint = { x: 0, y: 0 };

/** @param previous The layout on the screen, which the new one stays close to. */
export function layOutSky(input: LayoutInput, previous?: SkyLayout): SkyLayout {
  const capacity = Math.floor((input.width * input.height) / unlabelled.creaturePx ** 2);
  const others = input.nodes.filter(({ name }) => name !== input.centre).slice(0, capacity);
  const rtts = others.flatMap(({ bearing }) => bearing?.rttMs ?? []);
  const maxMs = roundUp(Math.max(1, ...rtts));
  const scale =
    rtts.length > 0 && others.length <= maxToScale
      ? scaleSqrt([0, maxMs], [innerRadius, 1])
      : undefined;
  const disc = arrangeInDisc(others, scale, previous?.disc);
  const { slots: packed, radii, footprint } = packLargest(input, disc);
  const slots = orderStops(others, packed);

  const matchesScale = ({ name, bearing }: LayoutNode): boolean => {
    const slot = slots.get(name);
    if (scale === undefined || slot === undefined) return false;
    const radius = Math.hypot(slot.x / radii.x, slot.y / radii.y);
    return bearing === undefined || Math.abs(radius - scale(bearing.rttMs)) <= scaleTolerance;
  };
  if (!scale || !others.every(matchesScale)) return { slots, rings: [], disc };

  const centreY = creatureCentre({ ...footprint, ...origin }).y;
  // The margin keeps a label from looking like the note of a nara.
  const labelSize = { width: 3.2 * input.fontPx, height: 3 * input.fontPx };
  const rings = [maxMs / 10, maxMs].map((rttMs): ScaleRing => {
    const ring = times(radii, scale(rttMs));
    const label = Array.from({ length: 31 }, (_, step) => unitVector(2.4 - step / 5))
      .map(({ x, y }) => ({ ...labelSize, x: x * ring.x, y: centreY + y * ring.y }))
      .find((box) => ![...slots.values()].some((slot) => overlaps(slot, box)));
    return { rttMs, radii: ring, centreY, label };
  });
  return { slots, rings, disc };
}

/** Returns the centre of the creature, which is at the top of its slot. */
export const creatureCentre = ({ x, y, height, creaturePx }: Slot): SkyPoint => ({
  x,
  y: y - (height - creaturePx) / 2,
});

function arrangeInDisc(
  nodes: readonly LayoutNode[],
  scale: ((rttMs: number) => number) | undefined,
  previous: ReadonlyMap<string, SkyPoint> | undefined,
): ReadonlyMap<string, SkyPoint> {
  const isCrowd = nodes.length > maxToScale;
  const rttOf = ({ bearing }: LayoutNode) => bearing?.rttMs ?? Number.MAX_VALUE;
  const nearestFirst = nodes.toSorted((a, b) => rttOf(a) - rttOf(b));
  const radiusOf = (node: LayoutNode): number => {
    if (scale) return node.bearing ? scale(node.bearing.rttMs) : outsideRadius;
    const share = (nearestFirst.indexOf(node) + 1) / nodes.length;
    return isCrowd ? 0.15 + 0.9 * Math.sqrt(share) : 0.75 + 0.2 * share;
  };
  const bodies = nodes.map((node, index) => {
    const radius = radiusOf(node);
    const target = times(unitVector(node.bearing?.direction ?? index * goldenAngle), radius);
    const start = times(unitVector(index * goldenAngle), radius);
    return { ...node, radius, target, ...(previous?.get(node.name) ?? start) };
  });
  type Body = (typeof bodies)[number];
  // Seen from the edge of a network, all naras lie in one direction, which then says nothing.
  const variance = circularVariance(nodes.flatMap(({ bearing }) => bearing?.direction ?? []));
  const pull = ({ bearing }: Body): number => (bearing ? 0.4 * variance ** 2 : 0);
  forceSimulation(bodies)
    .stop()
    .alphaDecay(0)
    .force("x", forceX<Body>(({ target }) => target.x).strength(pull))
    .force("y", forceY<Body>(({ target }) => target.y).strength(pull))
    .force("radius", forceRadial<Body>(({ radius }) => radius).strength(isCrowd ? 0.1 : 0.3))
    .force("spread", forceCollide(1 / Math.sqrt(nodes.length + 1)).strength(0.7))
    .tick(isCrowd ? ticks.crowd : ticks.toScale);
  return new Map(
    bodies.map(({ name, x, y, radius }) => {
      const next = isCrowd ? { x, y } : times(unitVector(Math.atan2(y, x)), radius);
      const before = previous?.get(name) ?? next;
      const isNear = distanceBetween(before, next) < deadBand[isCrowd ? "crowd" : "toScale"];
      return [name, isNear ? before : next];
    }),
  );
}

/** Hands out the stops' slots clockwise. The widest gap lies between the last and the first stop. */
function orderStops(
  nodes: readonly LayoutNode[],
  slots: ReadonlyMap<string, Slot>,
): ReadonlyMap<string, Slot> {
  const placed = nodes.filter(({ name, stop }) => stop !== undefined && slots.has(name));
  // A label stays with its nara, so stops without one swap only if no stop has one.
  const withLabel = placed.filter(({ name }) => slots.get(name)?.lines);
  const stops = (withLabel.length > 0 ? withLabel : placed).sort(
    (a, b) => Number(a.stop) - Number(b.stop),
  );
  const angleOf = ({ x, y }: Slot) => Math.atan2(y, x);
  const clockwise = stops
    .flatMap(({ name }) => slots.get(name) ?? [])
    .sort((a, b) => angleOf(a) - angleOf(b));
  const gaps = clockwise.map(
    (slot, index) => (angleOf(slot) - angleOf(clockwise.at(index - 1) ?? slot) + turn) % turn,
  );
  const first = gaps.indexOf(Math.max(...gaps));
  const ordered = new Map(
    stops.map(({ name }, index) => [name, clockwise[(first + index) % stops.length]]),
  );
  return new Map([...slots].map(([name, slot]) => [name, ordered.get(name) ?? slot]));
}

type Density = Readonly<Record<"creaturePx" | "widthEm" | "lines", number>>;

/** The size of the labelled naras, and their names. All others are `unlabelled`. */
type Plan = readonly [density: Density, labelled: readonly string[]];

/** Packs the naras by the first plan with which all fit, or as many as fit without labels. */
function packLargest(input: LayoutInput, disc: ReadonlyMap<string, SkyPoint>) {
  for (const plan of listPlans(input)) {
    const packed = pack(input, disc, plan);
    if (packed.slots.size === input.nodes.length) return packed;
  }
  return pack(input, disc, [unlabelled, []]);
}

/** Lists the plans that leave enough of the sky free, from the best to the worst. */
function* listPlans({ nodes, width, height, fontPx }: LayoutInput): Generator<Plan> {
  const areaOf = (density: Density): number => {
    const footprint = footprintOf(density, fontPx);
    return footprint.width * footprint.height;
  };
  const maxLabels = (density: Density, coverage: number): number =>
    (coverage * width * height - nodes.length * areaOf(unlabelled)) /
    (areaOf(density) - areaOf(unlabelled));
  const all = nodes.map(({ name }) => name);
  const awake = nodes.flatMap(({ name, isAsleep }) => (isAsleep ? [] : name));
  for (const labelled of awake.length < all.length ? [all, awake] : [all])
    for (const density of densities)
      if (labelled.length <= maxLabels(density, maxCoverage)) yield [density, labelled];
  const most = Math.min(awake.length, maxLabels(crowded, maxCrowdCoverage));
  for (let count = most; count >= 2; count *= 0.85) yield [crowded, awake.slice(0, count)];
}

function pack(input: LayoutInput, disc: ReadonlyMap<string, SkyPoint>, [density, labelled]: Plan) {
  const footprint = footprintOf(density, input.fontPx);
  const radii = radiiOf(footprint, input);
  const slots = new Map<string, Slot>();
  if (input.centre !== undefined) {
    const larger = {
      creaturePx: 1.25 * density.creaturePx,
      widthEm: Math.max(7, 1.25 * density.widthEm),
      lines: Math.max(1, density.lines),
    };
    slots.set(input.centre, { ...footprintOf(larger, input.fontPx), ...origin });
  }
  /** Gives each nara the free box that is nearest to its position in the disc. */
  const place = (names: readonly string[], size: Footprint): void => {
    const isFree = (box: Box): boolean => ![...slots.values()].some((slot) => overlaps(slot, box));
    let free = names.length > 0 ? latticeOf(size, radiiOf(size, input)).filter(isFree) : [];
    for (const name of names) {
      const position = disc.get(name) ?? origin;
      const wanted = moveInside(
        { ...size, x: position.x * radii.x, y: position.y * radii.y },
        input,
      );
      // Prefer sliding along the ring to leaving it, because the radius is the measurement.
      const costOf = (box: SkyPoint): number => {
        const inDisc = { x: box.x / radii.x, y: box.y / radii.y };
        const radialError = distanceBetween(inDisc, origin) - distanceBetween(position, origin);
        return (
          distanceBetween(inDisc, position) + (Math.abs(radialError) > scaleTolerance / 2 ? 0.6 : 0)
        );
      };
      const box = isFree(wanted) ? wanted : cheapest(free, costOf);
      if (box === undefined) continue;
      slots.set(name, { ...size, ...box });
      free = free.filter((other) => !overlaps(other, box));
    }
  };
  const names = [...disc.keys()];
  place(
    names.filter((name) => labelled.includes(name)),
    footprint,
  );
  place(
    names.filter((name) => !labelled.includes(name)),
    footprintOf(unlabelled, input.fontPx),
  );
  return { slots, radii, footprint };
}

/** Returns how far from the centre a box can be. */
const radiiOf = (box: Size, sky: Size): SkyPoint => ({
  x: (sky.width - box.width) / 2,
  y: (sky.height - box.height) / 2,
});

export const footprintOf = (
  { creaturePx, widthEm, lines }: Density,
  fontPx: number,
): Footprint => ({
  creaturePx,
  lines,
  width: Math.ceil(Math.max(creaturePx, widthEm * fontPx)),
  height: Math.ceil(creaturePx + lines * lineHeightEm * fontPx),
});

const latticeStepPx = 8;

/** Returns the boxes to which a nara can move if its own place is taken. */
function latticeOf({ width, height }: Size, radii: SkyPoint): readonly Box[] {
  const boxes: Box[] = [];
  for (let x = -radii.x; x <= radii.x; x += latticeStepPx)
    for (let y = -radii.y; y <= radii.y; y += latticeStepPx) boxes.push({ x, y, width, height });
  return boxes;
}

function cheapest(boxes: readonly Box[], costOf: (box: Box) => number): Box | undefined {
  let best: { box: Box; cost: number } | undefined;
  for (const box of boxes) {
    const cost = costOf(box);
    if (best === undefined || cost < best.cost) best = { box, cost };
  }
  return best?.box;
}

/** Returns 0 if all angles are equal, and up to 1 if they are spread evenly. */
function circularVariance(angles: readonly number[]): number {
  const mean = (part: (angle: number) => number) =>
    angles.reduce((sum, angle) => sum + part(angle) / angles.length, 0);
  return 1 - Math.hypot(mean(Math.cos), mean(Math.sin));
}

const unitVector = (angle: number): SkyPoint => ({ x: Math.cos(angle), y: Math.sin(angle) });
const times = ({ x, y }: SkyPoint, factor: number): SkyPoint => ({ x: x * factor, y: y * factor });
