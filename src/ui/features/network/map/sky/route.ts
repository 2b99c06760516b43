/** Finds a way between two naras that passes no other, so that nobody else seems to be involved. */
import { type Curve, curveBetween, distanceBetween, overlaps, type SkyPoint } from "./geometry.ts";
import { creatureCentre, type Slot } from "./layout.ts";

export interface Route extends Curve {
  /** The shares of the curve at which it leaves the sender, and meets the recipient. */
  readonly start: number;
  readonly end: number;
}

/** The best first. A curve prefers its left, so that a request and its response do not coincide. */
const bends = [0.1, -0.05, 0.25, -0.2, 0.4, -0.35, 0.6, -0.55, 0.9, -0.85];
const shares = Array.from({ length: 49 }, (_, index) => index / 48);
const marginPx = 4;
/** Between neighbours, a route takes a detour, so that an arrow is more than its head. */
const minLengthPx = 40;

/** In a crowd, there may be no free way. The route then touches as little as it can. */
export function routeBetween(from: Slot, to: Slot, slots: ReadonlyMap<string, Slot>): Route {
  const all = [...slots.values()];
  const bystanders = all.filter((slot) => slot !== from && slot !== to);
  const routeWith = (bend: number): Route => {
    const curve = curveBetween(creatureCentre(from), creatureCentre(to), bend);
    const start = shares.findLast((share) => covers(from, curve.at(share))) ?? 0;
    const end = shares.find((share) => covers(to, curve.at(share))) ?? 1;
    return { ...curve, start: Math.min(start, end), end };
  };
  const maxX = Math.max(...all.map(({ x, width }) => Math.abs(x) + width / 2));
  const maxY = Math.max(...all.map(({ y, height }) => Math.abs(y) + height / 2));
  // Beyond the outermost naras, the sky may end.
  const isBlocked = (point: SkyPoint) =>
    Math.abs(point.x) > maxX ||
    Math.abs(point.y) > maxY ||
    bystanders.some((slot) => covers(slot, point));
  let best = { bend: 0, cost: Infinity };
  for (const bend of bends) {
    const { at, start, end } = routeWith(bend);
    // The shortfall is at most 1, so it never outweighs a blocked point.
    const shortfall = Math.max(0, 1 - distanceBetween(at(start), at(end)) / minLengthPx);
    const cost = shares.map(at).filter(isBlocked).length + shortfall;
    if (cost < best.cost) best = { bend, cost };
    if (cost === 0) break;
  }
  return routeWith(best.bend);
}

/** Returns whether a point is on the creature or on the text below it. */
function covers(slot: Slot, { x, y }: SkyPoint): boolean {
  if (!overlaps(slot, { x, y, width: 2 * marginPx, height: 2 * marginPx })) return false;
  const [centre, radius] = [creatureCentre(slot), slot.creaturePx / 2];
  return y > centre.y + radius || distanceBetween(centre, { x, y }) < radius + marginPx;
}
