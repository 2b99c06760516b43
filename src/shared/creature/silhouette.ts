/**
 * The shape of a creature. It follows from the nara's id as in the reference, and never changes
 * (docs/reference/protocol/ui-and-api.md §a Avatar). Lengths are in the units of drawing.ts.
 */

export type Shape = "round" | "tall" | "wide" | "ring" | "cluster";

export interface Silhouette {
  readonly shape: Shape;
  /** The outline as an SVG path, around (0, 0). */
  readonly path: string;
  readonly halfWidth: number;
  /** Distances from (0, 0) to the top of the head, and to the lowest point. */
  readonly top: number;
  readonly bottom: number;
  /** Radius of the light disc that is the hole of a ring in the reference; 0 for other shapes. */
  readonly hole: number;
  /** From −1 to 1. The reference moves the body up or down by it. Here it moves the eyes. */
  readonly bias: number;
}

const shapes: readonly Shape[] = ["round", "tall", "wide", "ring", "cluster"];
/** Half width and half height. */
const sizes: Readonly<Record<Shape, readonly [number, number]>> = {
  round: [37, 36],
  tall: [30, 43],
  wide: [46, 29],
  ring: [38, 38],
  cluster: [42, 39],
};
const pointCount = 60;

/** @param seed the nara's id, or its name while the id is unknown */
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
  const points = Array.from({ length: pointCount }, (_, at): Corner => {
    const angle = (at / pointCount) * Math.PI * 2;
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

/** The ripples are flatter than those of the reference, whose edge is blurred. */
function rippled(angle: number, wobble: number, phase: number): number {
  const ripples = 3 + wobble * 8;
  const whole = Math.floor(ripples);
  const rest = ripples - whole;
  // Mixes two whole numbers of ripples, so that the edge has no gap where it closes.
  const ripple =
    (1 - rest) * Math.sin(angle * whole + phase) +
    rest * Math.sin(angle * (whole + 1) + phase * 2.3);
  return 1 + ripple * wobble * 0.36;
}

/** How far a ray from the middle reaches through a wreath of circles. */
function lobed(angle: number, lobes: number, phase: number): number {
  const reaches = Array.from({ length: lobes }, (_, at) => {
    const radius = 0.56 + 0.04 * Math.sin(phase + at * 1.7) - 0.025 * (lobes - 4);
    const distance = 1 - radius;
    const turn = angle - (at / lobes) * Math.PI * 2 - phase;
    const squaredHalfChord = radius ** 2 - (distance * Math.sin(turn)) ** 2;
    return squaredHalfChord < 0 ? 0 : distance * Math.cos(turn) + Math.sqrt(squaredHalfChord);
  });
  return Math.max(...reaches);
}

type Corner = readonly [x: number, y: number];

/** Joins the middles between the points with curves, so that the outline has no corners. */
function smoothPath(points: readonly Corner[]): string {
  const write = (corner: readonly number[]): string => corner.map((n) => n.toFixed(1)).join(" ");
  const middleAfter = (at: number): string => {
    const [[x, y], [nextX, nextY]] = [
      points.at(at) ?? [0, 0],
      points[(at + 1) % points.length] ?? [0, 0],
    ];
    return write([(x + nextX) / 2, (y + nextY) / 2]);
  };
  const curves = points.map((corner, at) => `Q${write(corner)} ${middleAfter(at)}`);
  return `M${middleAfter(-1)}${curves.join("")}Z`;
}

/**
 * Seeds one random stream (`geometry`, `noise`, `field`, `motion`) from the id of a nara, so that it looks
 * the same everywhere: FNV-1a 32 over the UTF-16 units of `label:id`.
 */
export const avatarSeed = (label: string, id: string): number => {
  const text = `${label}:${id}`;
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) {
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  }
  return hash >>> 0;
};

/** mulberry32: each call returns the next number in [0, 1). */
export const createAvatarRandom = (seed: number): (() => number) => {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    const first = Math.imul(state ^ (state >>> 15), state | 1);
    const second = first ^ (first + Math.imul(first ^ (first >>> 7), first | 61));
    return ((second ^ (second >>> 14)) >>> 0) / 2 ** 32;
  };
};

/** The height, 0–1, of lattice point (x, y); integers. */
export const latticeNoise = (x: number, y: number, seed: number): number => {
  let hash = seed ^ Math.imul(x, 374761393) ^ Math.imul(y, 668265263);
  hash = Math.imul(hash ^ (hash >>> 13), 1274126177);
  return ((hash ^ (hash >>> 16)) >>> 0) / 4294967295;
};
