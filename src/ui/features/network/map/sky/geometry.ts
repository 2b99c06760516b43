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
  /** Returns SVG path data for the curve up to `share`. */
  pathTo(share: number): string;
  /** Returns the point at `share`, from 0 to 1, and the direction there in radians. */
  at(share: number): SkyPoint & { readonly angle: number };
}

const bend = 0.14;

/** Returns a curve that bends to its left, so that a request and its response do not coincide. */
export function curveBetween(from: SkyPoint, to: SkyPoint): Curve {
  const middle = mix(from, to, 0.5);
  const control = { x: middle.x + bend * (to.y - from.y), y: middle.y - bend * (to.x - from.x) };
  return {
    pathTo(share) {
      const handle = mix(from, control, share);
      const end = mix(handle, mix(control, to, share), share);
      return `M${from.x} ${from.y}Q${handle.x} ${handle.y} ${end.x} ${end.y}`;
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
