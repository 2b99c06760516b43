/**
 * Pure functions for the reactions of the user's nara to being touched or thrown: what it says, and
 * its trajectory.
 */

import type { Personality } from "../../../app/view/view.ts";
import type { Catalogue } from "../../../locales/catalogue.ts";
import { clamp } from "../../../nara/base/clamp.ts";
import { temperOf } from "../../../shared/creature/face.ts";
import type { Point } from "./stage.ts";

export type TouchType = "pat" | "stroke" | "carry" | "throw";

/**
 * Returns the line with which the nara reacts to a gesture. The lines depend on its personality and
 * are used in rotation.
 *
 * @param count the number of earlier touches.
 */
export const touchReaction = (
  texts: Catalogue["touch"],
  personality: Personality,
  gesture: TouchType,
  count: number,
): string => {
  const lines =
    gesture === "pat" ? patReactions(texts, personality) : texts[gesture][temperOf(personality)];
  return lines[count % lines.length] ?? "";
};

const patReactions = (
  { pat }: Catalogue["touch"],
  { agreeableness, sociability, chill }: Personality,
): readonly string[] => [
  ...(chill >= 60 ? pat.calm : pat.restless),
  ...(sociability >= 50 ? pat.sociable : pat.shy),
  ...(agreeableness >= 50 ? pat.sweet : pat.contrary),
];

/** How far the nara can move from its home position on the ground, in pixels. */
export interface Bounds {
  readonly left: number;
  readonly right: number;
  readonly up: number;
}

export interface ThrowPath {
  /**
   * The positions relative to home, one every {@link stepMs}, from the point of release to (0, 0).
   */
  readonly points: readonly Point[];
  readonly durationMs: number;
}

const stepMs = 32;
/** In pixels per ms². */
const gravity = 0.0032;
const bounce = { wall: 0.6, ground: 0.45 } as const;
/** This speed and the following ones are in pixels per ms. */
const walkSpeed = 0.45;
const maxSpeed = 2.6;
/** Below this vertical speed, the nara stops bouncing. */
const restSpeed = 0.16;
const maxFlightMs = 4000;

/**
 * Simulates a throw: the nara falls, bounces, and then walks home.
 *
 * @param speed the initial velocity, in pixels per ms.
 */
export const throwPath = (from: Point, speed: Point, bounds: Bounds): ThrowPath => {
  const points: Point[] = [from];
  let { x, y } = from;
  let speedX = clamp(speed.x, -maxSpeed, maxSpeed);
  let speedY = clamp(speed.y, -maxSpeed, maxSpeed);
  for (let ms = 0; ms < maxFlightMs; ms += stepMs) {
    speedY += gravity * stepMs;
    x += speedX * stepMs;
    y += speedY * stepMs;
    if (x < -bounds.left || x > bounds.right) speedX *= -bounce.wall;
    if (y < -bounds.up) speedY = Math.abs(speedY) * bounce.wall;
    if (y >= 0) {
      speedY *= -bounce.ground;
      speedX *= 0.7;
    }
    x = clamp(x, -bounds.left, bounds.right);
    y = clamp(y, -bounds.up, 0);
    points.push({ x, y });
    if (y === 0 && Math.abs(speedY) < restSpeed) break;
  }
  const steps = Math.ceil(Math.abs(x) / walkSpeed / stepMs) + 1;
  for (let step = 1; step <= steps; step++) {
    const partLeft = 1 - step / steps;
    const lift = step % 8 < 4 ? 5 : 0;
    points.push(partLeft === 0 ? { x: 0, y: 0 } : { x: x * partLeft, y: -lift });
  }
  return { points, durationMs: (points.length - 1) * stepMs };
};
