/** Decides which signals the sky shows, and where their labels go. */
import {
  type Box,
  type Curve,
  moveInside,
  overlaps,
  type Size,
  type SkyPoint,
} from "./geometry.ts";
import { creatureCentre, type Slot } from "./layout.ts";
import type { SkySignal } from "./model.ts";
import { routeBetween } from "./route.ts";

export interface ShownSignal {
  readonly signal: SkySignal;
  readonly startMs: number;
  readonly endMs: number;
  /** Undefined if the signal has no label, or there is no space for it. */
  readonly labelBox: Box | undefined;
}

export interface TrafficStage extends Size {
  readonly slots: ReadonlyMap<string, Slot>;
  readonly partitionX?: number | undefined;
  measure(label: string): Size;
}

const durationsMs = { ripple: 2800, flight: 1700, remark: 5000 };
/** The limits for each importance, which bound the cost of a frame whatever the traffic is. */
const maxShown = { ripple: 3, flight: 7, remark: 4 };

/** Returns `shown` with the signal, or unchanged if the signal is redundant or cannot be shown. */
export function withSignal(
  shown: readonly ShownSignal[],
  signal: SkySignal,
  stage: TrafficStage,
  nowMs: number,
): readonly ShownSignal[] {
  const [from, to] = [stage.slots.get(signal.from), stage.slots.get(destinationOf(signal))];
  const rivals = shown
    .map((other) => other.signal)
    .filter(({ type, importance }) => type === signal.type && importance === signal.importance);
  const isRedundant = rivals.some(
    (rival) =>
      rival.from === signal.from &&
      destinationOf(rival) === destinationOf(signal) &&
      (signal.type !== "remark" || rival.label === signal.label),
  );
  if (!from || !to || isRedundant || rivals.length >= maxShown[signal.type]) return shown;

  const size = signal.label === undefined ? undefined : stage.measure(signal.label);
  const candidates = size
    ? labelSpots(from, size, flightOf(signal, stage)).map((spot) =>
        moveInside({ ...spot, ...size }, stage),
      )
    : [];
  const taken = [...stage.slots.values(), ...shown.flatMap(({ labelBox }) => labelBox ?? [])];
  // A remark is nothing but its label, so it is shown even where it has to cover something.
  const labelBox =
    candidates.find((box) => !taken.some((other) => overlaps(box, other))) ??
    (signal.type === "remark" ? candidates[0] : undefined);
  const yieldSpace = (other: ShownSignal): ShownSignal =>
    labelBox && other.labelBox && overlaps(labelBox, other.labelBox)
      ? { ...other, labelBox: undefined }
      : other;
  // Flights are much slower than the network, so a response waits for its request to arrive.
  const request = shown.find(
    (other) =>
      from !== to &&
      other.signal.from === destinationOf(signal) &&
      destinationOf(other.signal) === signal.from,
  );
  const startMs = request?.endMs ?? nowMs;
  const endMs = startMs + durationsMs[signal.type];
  return [...shown.map(yieldSpace), { signal, startMs, endMs, labelBox }];
}

export const destinationOf = (signal: SkySignal): string =>
  signal.type === "flight" ? signal.to : signal.from;

export interface Flight {
  readonly curve: Curve;
  /** The share of the curve that the flight covers, which is 1 unless it is blocked. */
  readonly reach: number;
}

/** Returns undefined for a signal that stays with its sender. */
export function flightOf(
  signal: SkySignal,
  { slots, partitionX }: Pick<TrafficStage, "slots" | "partitionX">,
): Flight | undefined {
  const [from, to] = [slots.get(signal.from), slots.get(destinationOf(signal))];
  if (signal.type !== "flight" || !from || !to) return undefined;
  const curve = routeBetween(from, to, slots);
  if (!signal.isBlocked || partitionX === undefined) return { curve, reach: 1 };
  let reach = 0;
  while (reach < 1 && curve.at(reach).x < partitionX === from.x < partitionX) reach += 1 / 256;
  return { curve, reach };
}

export const cometTailPx = 40;

/** @param age from 0, when a wave leaves the creature, to 1, when it has faded */
export const rippleRadius = ({ importance }: SkySignal, from: Slot, age: number): number =>
  from.creaturePx * (0.5 + (importance === "notable" ? 2.2 : 1.3) * age);

/**
 * Returns the part of the sky that these ripples and comets ever touch. Its edges are whole pixels
 * from the sky's corner, so that lines stay sharp.
 */
export function paintedArea(
  moving: readonly { readonly signal: SkySignal; flight(): Flight | undefined }[],
  { slots, width, height }: Omit<TrafficStage, "measure">,
): Box {
  const discs = moving.flatMap(({ signal, flight }) => {
    const [from, way] = [slots.get(signal.from), flight()];
    if (way === undefined)
      return from ? { ...creatureCentre(from), radius: rippleRadius(signal, from, 1) + 1 } : [];
    return Array.from({ length: 17 }, (_, step) => ({
      ...way.curve.at((way.reach * step) / 16),
      radius: cometTailPx + 2,
    }));
  });
  const extentAlong = (axis: "x" | "y", size: number): readonly [centre: number, size: number] => {
    const start = Math.min(size, ...discs.map((disc) => size / 2 + disc[axis] - disc.radius));
    const end = Math.max(start, ...discs.map((disc) => size / 2 + disc[axis] + disc.radius));
    const [first, last] = [
      Math.floor(Math.max(0, start)),
      Math.min(Math.ceil(end), Math.floor(size)),
    ];
    return [(first + last - size) / 2, last - first];
  };
  const [[x, areaWidth], [y, areaHeight]] = [extentAlong("x", width), extentAlong("y", height)];
  return { x, y, width: areaWidth, height: areaHeight };
}

/** Returns the possible centres of a label, the best first. */
function labelSpots(from: Slot, { height }: Size, flight: Flight | undefined): readonly SkyPoint[] {
  if (flight === undefined) {
    const offset = (from.height + height) / 2 + 1;
    return [-offset, offset].map((dy) => ({ x: from.x, y: from.y + dy }));
  }
  return [0.5, 0.4, 0.6]
    .map((share) => flight.curve.at(share * flight.reach))
    .flatMap(({ x, y }) => [-0.9, 0.9].map((side) => ({ x, y: y + side * height })));
}
