/** What my nara does when the user touches or throws it. Pure functions. */

import type { Catalogue } from "../../../locales/catalogue.ts";
import type { Personality } from "../../../nara/view/view.ts";
import { clamp } from "../../../shared/clamp.ts";
import { temperOf } from "../../../shared/creature/face.ts";
import type { Point } from "./stage.ts";

export type Gesture = "pat" | "stroke" | "carry" | "throw";

/** @param count how often it was touched before */
export const touchAnswer = (
  texts: Catalogue["touch"],
  personality: Personality,
  gesture: Gesture,
  count: number,
): string => {
  const answers =
    gesture === "pat" ? patAnswers(texts, personality) : texts[gesture][temperOf(personality)];
  return answers[count % answers.length] ?? "";
};

const patAnswers = (
  { pat }: Catalogue["touch"],
  { agreeableness, sociability, chill }: Personality,
): readonly string[] => [
  ...(chill >= 60 ? pat.calm : pat.restless),
  ...(sociability >= 50 ? pat.sociable : pat.shy),
  ...(agreeableness >= 50 ? pat.sweet : pat.contrary),
];

/** How far it can go from home, in pixels. Home is the ground. */
export interface Room {
  readonly left: number;
  readonly right: number;
  readonly up: number;
}

export interface ThrowPath {
  /** One every {@link stepMs}, beginning where it was thrown and ending at home. */
  readonly points: readonly Point[];
  readonly lastsMs: number;
}

const stepMs = 32;
/** Pixels per ms². */
const gravity = 0.0032;
const bounce = { wall: 0.6, ground: 0.45 } as const;
/** Pixels per ms. */
const walkSpeed = 0.45;
const maxSpeed = 2.6;
/** A slower nara stays on the ground. */
const restSpeed = 0.16;
const longestFlightMs = 4000;

/**
 * The path of a nara that a person has thrown: it falls, bounces, and walks home. Pure.
 *
 * @param speed in pixels per ms
 */
export const throwPath = (from: Point, speed: Point, room: Room): ThrowPath => {
  const points: Point[] = [from];
  let { x, y } = from;
  let speedX = clamp(speed.x, -maxSpeed, maxSpeed);
  let speedY = clamp(speed.y, -maxSpeed, maxSpeed);
  for (let ms = 0; ms < longestFlightMs; ms += stepMs) {
    speedY += gravity * stepMs;
    x += speedX * stepMs;
    y += speedY * stepMs;
    if (x < -room.left || x > room.right) speedX *= -bounce.wall;
    if (y < -room.up) speedY = Math.abs(speedY) * bounce.wall;
    if (y >= 0) {
      speedY *= -bounce.ground;
      speedX *= 0.7;
    }
    x = clamp(x, -room.left, room.right);
    y = clamp(y, -room.up, 0);
    points.push({ x, y });
    if (y === 0 && Math.abs(speedY) < restSpeed) break;
  }
  const steps = Math.ceil(Math.abs(x) / walkSpeed / stepMs) + 1;
  for (let step = 1; step <= steps; step++) {
    const partLeft = 1 - step / steps;
    const lift = step % 8 < 4 ? 5 : 0;
    points.push(partLeft === 0 ? { x: 0, y: 0 } : { x: x * partLeft, y: -lift });
  }
  return { points, lastsMs: (points.length - 1) * stepMs };
};
