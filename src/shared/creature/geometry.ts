/**
 * Computes the shape of an avatar (docs/reference/protocol/ui-and-api.md §a Avatar, the table of inputs and
 * features). The silhouette follows from the id and never changes; the temper follows from the
 * personality. Pure functions.
 */

import type { NaraLooks } from "../../nara/view/view.ts";
import { clamp } from "../clamp.ts";
import { avatarSeed, createAvatarRandom, latticeNoise, valueNoise } from "./seeds.ts";
import { traitFraction } from "./trait-fraction.ts";

export type Shape = "round" | "tall" | "wide" | "ring" | "cluster";

export interface Silhouette {
  readonly shape: Shape;
  /** Depth of the ripples at the edge, 0.08–0.20 of the radius. */
  readonly wobble: number;
  /** Vertical offset, downwards, −0.2 to 0.2. That is at most 4 % of the size. */
  readonly bias: number;
  /** Lobes of a cluster, 3–6. */
  readonly lobes: number;
  /** Hole of a ring, .35–.55 of the body; 0 for the others. */
  readonly hole: number;
  /** Half width and half height, in parts of the size. */
  readonly halfWidth: number;
  readonly halfHeight: number;
  /** Seed of the noise that shapes the halo. */
  readonly haloSeed: number;
  /** Seed of the grain on the body. */
  readonly grainSeed: number;
  /** Phase of the breathing at the start, radians. */
  readonly phase: number;
}

export interface AvatarTemper {
  /** Breaths a second, .45 (restless) to .12 (calm). */
  readonly speed: number;
  /** The part of the velocity that remains after 1/60 s, 0.72–0.90. */
  readonly damping: number;
  /** How far it floats up and down, in parts of the size. */
  readonly bob: number;
  readonly bodyBlur: number;
  readonly haloBlur: number;
  /** Parts of the radius. */
  readonly haloDepth: number;
  readonly haloFrequency: number;
  /** −1 moves away from the pointer, +1 towards it. */
  readonly follow: number;
  /** How strongly it reacts to the pointer, 0–1. */
  readonly response: number;
}

/** `[x0, y0, x1, y1, …]` round the origin, in parts of the size. */
export type Outline = readonly number[];

export interface Lobe {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

const shapes: readonly Shape[] = ["round", "tall", "wide", "ring", "cluster"];
const stretch: Readonly<Record<Shape, readonly [number, number]>> = {
  round: [1, 1],
  tall: [0.8, 1.35],
  wide: [1.35, 0.75],
  ring: [1.1, 1.1],
  cluster: [1.1, 1.05],
};
const halfSize = 0.34;
const haloRadius = 0.38;

/** `seed` is the nara's id, or its name while the id is unknown. */
export const silhouetteOf = (seed: string): Silhouette => {
  const random = createAvatarRandom(avatarSeed("geometry", seed));
  const shape = shapes[Math.floor(random() * shapes.length)] ?? "round";
  const wobble = 0.08 + random() * 0.12;
  const bias = random() * 0.4 - 0.2;
  const lobes = 3 + Math.floor(random() * 4);
  const hole = shape === "ring" ? 0.35 + random() * 0.2 : 0;
  const [wide, high] = stretch[shape];
  return {
    shape,
    wobble,
    bias,
    lobes,
    hole,
    halfWidth: halfSize * wide,
    halfHeight: halfSize * high,
    haloSeed: avatarSeed("field", seed),
    grainSeed: avatarSeed("noise", seed),
    phase: latticeNoise(1, 2, avatarSeed("motion", seed)) * Math.PI * 2,
  };
};

/** Buzz above 12 counts as 12. A trait that is not a finite number counts as 50. */
export const avatarTemperOf = ({
  personality,
  buzz,
}: Pick<NaraLooks, "personality" | "buzz">): AvatarTemper => {
  const chill = traitFraction(personality.chill);
  const sociable = traitFraction(personality.sociability);
  const agreeable = traitFraction(personality.agreeableness);
  const liveliness = (sociable + clamp(buzz, 0, 12) / 12) / 2;
  const follow = (0.7 * sociable + 0.3 * agreeable) * 2 - 1;
  return {
    speed: interpolate(0.45, 0.12, chill),
    damping: interpolate(0.72, 0.9, chill),
    bob: interpolate(0.04, 0.02, chill),
    bodyBlur: interpolate(0.28, 0.18, chill),
    haloBlur: interpolate(0.16, 0.26, liveliness),
    haloDepth: interpolate(0.04, 0.09, liveliness) + 0.03 * chill,
    haloFrequency: interpolate(1.2, 1.8, liveliness),
    follow,
    response: (0.35 + 0.65 * Math.abs(follow)) * interpolate(1, 0.3, chill),
  };
};

/** The edge of all shapes except clusters. Its ripples move with `drift`. */
export const rimOf = (silhouette: Silhouette, drift: number, points = 36): Outline => {
  const ripples = 3 + silhouette.wobble * 8;
  const whole = Math.floor(ripples);
  const rest = ripples - whole;
  const depth = silhouette.shape === "ring" ? 0 : silhouette.wobble;
  // The ripples swing back and forth and do not rotate, so the shape stays recognizable.
  const sway = Math.sin(drift) * 0.4;
  const outline: number[] = [];
  for (let at = 0; at < points; at++) {
    const angle = (at / points) * Math.PI * 2;
    // Mixes two whole numbers of ripples, so that the edge has no gap where it closes.
    const ripple =
      (1 - rest) * Math.sin(angle * whole + silhouette.phase + sway) +
      rest * Math.sin(angle * (whole + 1) + silhouette.phase * 2.3 - sway);
    outline.push(
      Math.cos(angle) * silhouette.halfWidth * (1 + ripple * depth),
      Math.sin(angle) * silhouette.halfHeight * (1 + ripple * depth * 0.7),
    );
  }
  return outline;
};

/** The lobes of a cluster, swaying with `drift`. */
export const lobesOf = (silhouette: Silhouette, drift: number): readonly Lobe[] =>
  Array.from({ length: silhouette.lobes }, (_, at) => {
    const angle = (at / silhouette.lobes) * Math.PI * 2 + silhouette.phase;
    const reach = silhouette.halfWidth * (0.42 + 0.06 * Math.sin(drift + at));
    const radius = silhouette.halfWidth * (0.5 + 0.06 * Math.sin(drift * 0.8 + at * 1.7));
    return {
      x: Math.cos(angle) * reach,
      y: Math.sin(angle) * reach * 0.8,
      width: radius,
      height: radius * 0.92,
    };
  });

/** The edge of the halo: 48 points with smooth noise. */
export const haloOf = (silhouette: Silhouette, temper: AvatarTemper, drift: number): Outline => {
  const outline: number[] = [];
  for (let at = 0; at < 48; at++) {
    const angle = (at / 48) * Math.PI * 2;
    const noise = valueNoise(
      Math.cos(angle) * temper.haloFrequency + drift,
      Math.sin(angle) * temper.haloFrequency + drift,
      silhouette.haloSeed,
    );
    const radius = haloRadius * (1 + (noise - 0.5) * 2 * temper.haloDepth);
    outline.push(Math.cos(angle) * radius, Math.sin(angle) * radius);
  }
  return outline;
};

const interpolate = (from: number, to: number, amount: number): number =>
  from + (to - from) * amount;
