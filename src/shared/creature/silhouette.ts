/**
 * Computes the outline of a nara's avatar. The shape is derived deterministically from the nara's
 * id, with the same random numbers as the reference implementation
 * (docs/reference/protocol/ui-and-api.md §a, "Avatar"). Lengths are SVG user units, as in
 * drawing.ts.
 */

export type Shape = "round" | "tall" | "wide" | "ring" | "cluster";

export interface Silhouette {
  readonly shape: Shape;
  /** The outline as an SVG path, centred on (0, 0). */
  readonly path: string;
  readonly halfWidth: number;
  /**
   * `top` and `bottom` are the distances from (0, 0) to the top of the head and to the lowest
   * point.
   */
  readonly top: number;
  readonly bottom: number;
  /**
   * For a ring, the radius of the pale central disc, which the reference implementation draws as a
   * hole. 0 for other shapes.
   */
  readonly hole: number;
  /** A random offset from −1 to 1 that shifts the eyes. */
  readonly bias: number;
}

const shapes: readonly Shape[] = ["round", "tall", "wide", "ring", "cluster"];
/** The half width and half height of each shape. */
const sizes: Readonly<Record<Shape, readonly [number, number]>> = {
  round: [37, 36],
  tall: [30, 43],
  wide: [46, 29],
  ring: [38, 38],
  cluster: [42, 39],
};
const pointCount = 60;

/**
 * Returns the silhouette of a nara.
 * @param seed the nara's id, or its name while the id is unknown
 */
export function silhouetteOf(seed: string): Silhouette {
  const random = createAvatarRandom(avatarSeed("geometry", seed));
  const shape = shapes[Math.floor(random() * shapes.length)] ?? "round";
  const wobble = 0.08 + random() * 0.12;
  const bias = random() * 2 - 1;
  const lobes = 3 + Math.floor(random() * 4);
  const hole = shape === "ring" ? 24 + random() * 4 : 0;
  const phase = latticeNoise(1, 2, avatarSeed("motion", seed)) * Math.PI * 2;
  const [halfWidth, halfHeight] = sizes[shape];

  const radiusAt = (angle: number): number => {
    if (shape === "ring") return 1;
    return shape === "cluster" ? lobed(angle, lobes, phase) : rippled(angle, wobble, phase);
  };
  const points = Array.from({ length: pointCount }, (_, index): Corner => {
    const angle = (index / pointCount) * Math.PI * 2;
    const radius = radiusAt(angle);
    return [Math.cos(angle) * radius * halfWidth, Math.sin(angle) * radius * halfHeight];
  });
  return {
    shape,
    path: smoothPath(points),
    halfWidth,
    top: radiusAt(1.5 * Math.PI) * halfHeight,
    bottom: Math.max(...points.map(([, y]) => y)),
    hole,
    bias,
  };
}

/** Returns the relative radius of a rippled outline at an angle. */
function rippled(angle: number, wobble: number, phase: number): number {
  const ripples = 3 + wobble * 8;
  const whole = Math.floor(ripples);
  const rest = ripples - whole;
  // Blend two integer frequencies, because a fractional one would leave a seam where the outline
  // closes.
  const ripple =
    (1 - rest) * Math.sin(angle * whole + phase) +
    rest * Math.sin(angle * (whole + 1) + phase * 2.3);
  return 1 + ripple * wobble * 0.36;
}

/**
 * Returns the relative radius of a cluster at an angle: the distance from the centre to the outer
 * edge of a ring of overlapping circles.
 */
function lobed(angle: number, lobes: number, phase: number): number {
  const reaches = Array.from({ length: lobes }, (_, index) => {
    const radius = 0.56 + 0.04 * Math.sin(phase + index * 1.7) - 0.025 * (lobes - 4);
    const distance = 1 - radius;
    const turn = angle - (index / lobes) * Math.PI * 2 - phase;
    const squaredHalfChord = radius ** 2 - (distance * Math.sin(turn)) ** 2;
    return squaredHalfChord < 0 ? 0 : distance * Math.cos(turn) + Math.sqrt(squaredHalfChord);
  });
  return Math.max(...reaches);
}

type Corner = readonly [x: number, y: number];

/**
 * Returns a smooth, closed SVG path of quadratic Bézier curves through the midpoints between
 * consecutive points.
 *
 * Each control point is the reflection of the one before, so `T` commands need only the midpoints.
 * Those must be exact, or errors would add up, so the points are rounded to tenths first.
 */
function smoothPath(points: readonly Corner[]): string {
  const tenths = points.map(([x, y]): Corner => [Math.round(10 * x), Math.round(10 * y)]);
  const middles = tenths.map(([x, y], index) => {
    const [nextX, nextY] = tenths[(index + 1) % tenths.length] ?? [x, y];
    return `${(x + nextX) / 20} ${(y + nextY) / 20}`;
  });
  const [firstX, firstY] = tenths[0] ?? [0, 0];
  return `M${middles.at(-1)}Q${firstX / 10} ${firstY / 10} ${middles.join("T")}Z`;
}

/**
 * Returns the seed of one of a nara's random streams (`geometry`, `noise`, `field` or `motion`):
 * the 32-bit FNV-1a hash of the UTF-16 code units of `label:id`. All implementations must agree on
 * it, so that a nara looks the same everywhere.
 */
export const avatarSeed = (label: string, id: string): number => {
  const text = `${label}:${id}`;
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) {
    hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  }
  return hash >>> 0;
};

/** Creates a mulberry32 PRNG, which returns numbers in [0, 1). */
export const createAvatarRandom = (seed: number): (() => number) => {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    const first = Math.imul(state ^ (state >>> 15), state | 1);
    const second = first ^ (first + Math.imul(first ^ (first >>> 7), first | 61));
    return ((second ^ (second >>> 14)) >>> 0) / 2 ** 32;
  };
};

/** Returns the value noise, from 0 to 1, at the integer lattice point (x, y). */
export const latticeNoise = (x: number, y: number, seed: number): number => {
  let hash = seed ^ Math.imul(x, 374761393) ^ Math.imul(y, 668265263);
  hash = Math.imul(hash ^ (hash >>> 13), 1274126177);
  return ((hash ^ (hash >>> 16)) >>> 0) / 4294967295;
};
