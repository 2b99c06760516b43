/** Decides which signals the sky shows, and where their labels go. */
import {
  type Box,
  curveBetween,
  moveInside,
  overlaps,
  type Size,
  type SkyPoint,
} from "./geometry.ts";
import { creatureCentre, type Slot } from "./layout.ts";
import type { SkySignal } from "./model.ts";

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
    ? labelSpots(from, to, size, reachOf(signal, from, to, stage.partitionX)).map((spot) =>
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

/** Returns the share of its curve that a flight covers, which is 1 unless it is blocked. */
export function reachOf(signal: SkySignal, from: Slot, to: Slot, partitionX?: number): number {
  if (signal.type !== "flight" || !signal.isBlocked || partitionX === undefined) return 1;
  const { at } = curveBetween(creatureCentre(from), creatureCentre(to));
  let share = 0;
  while (share < 1 && at(share).x < partitionX === from.x < partitionX) share += 1 / 256;
  return share;
}

/** Returns the possible centres of a label, the best first. */
function labelSpots(from: Slot, to: Slot, { height }: Size, reach: number): readonly SkyPoint[] {
  if (from === to) {
    const offset = (from.height + height) / 2 + 1;
    return [-offset, offset].map((dy) => ({ x: from.x, y: from.y + dy }));
  }
  const curve = curveBetween(creatureCentre(from), creatureCentre(to));
  return [0.5, 0.4, 0.6]
    .map((share) => curve.at(share * reach))
    .flatMap(({ x, y }) => [-0.9, 0.9].map((side) => ({ x, y: y + side * height })));
}
