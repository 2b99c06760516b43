/** Boxes and curves in the sky. All lengths are CSS pixels, and the origin is the sky's centre. */

export interface SkyPoint {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** A rectangle, given by its centre. */
export type Box = SkyPoint & Size;

export const overlaps = (a: Box, b: Box): boolean =>
  2 * Math.abs(a.x - b.x) < a.width + b.width && 2 * Math.abs(a.y - b.y) < a.height + b.height;

export const distanceBetween = (a: SkyPoint, b: SkyPoint): number =>
  Math.sqrt((a.x - b.x) ** 2 + (a.y - b.y) ** 2);

/** Returns the nearest box that lies within the sky. */
export function moveInside(box: Box, sky: Size): Box {
  const limit = (value: number, slack: number) => Math.max(-slack / 2, Math.min(slack / 2, value));
  return {
    ...box,
    x: limit(box.x, sky.width - box.width),
    y: limit(box.y, sky.height - box.height),
  };
}

/** A quadratic Bézier curve. */
export interface Curve {
  /** Returns SVG path data for the part of the curve between two shares. */
  path(start: number, end: number): string;
  /** Returns the point at `share`, from 0 to 1, and the direction there in radians. */
  at(share: number): SkyPoint & { readonly angle: number };
}

/** @param bend How far the control point lies to the left, as a share of the distance. */
export function curveBetween(from: SkyPoint, to: SkyPoint, bend: number): Curve {
  const middle = mix(from, to, 0.5);
  const control = { x: middle.x + bend * (to.y - from.y), y: middle.y - bend * (to.x - from.x) };
  const blossom = (s: number, t: number) => mix(mix(from, control, s), mix(control, to, s), t);
  return {
    path(start, end) {
      const [a, handle, b] = [blossom(start, start), blossom(start, end), blossom(end, end)];
      return `M${a.x} ${a.y}Q${handle.x} ${handle.y} ${b.x} ${b.y}`;
    },
    at(share) {
      const [a, b] = [mix(from, control, share), mix(control, to, share)];
      return { ...mix(a, b, share), angle: Math.atan2(b.y - a.y, b.x - a.x) };
    },
  };
}

const mix = (a: SkyPoint, b: SkyPoint, share: number): SkyPoint => ({
  x: a.x + (b.x - a.x) * share,
  y: a.y + (b.y - a.y) * share,
});
