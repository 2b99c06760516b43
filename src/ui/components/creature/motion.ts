/** Computes how an avatar moves by itself and how it reacts to the pointer, like a spring. */
import { clamp } from "../../../shared/clamp.ts";
import type { AvatarTemper } from "../../../shared/creature/geometry.ts";

/** Position of the pointer, −1..1 from the centre of the avatar, and whether it is near. */
export interface Pointer {
  readonly x: number;
  readonly y: number;
  readonly near: boolean;
}

/** Offsets in parts of the size, tilt in radians. */
export interface Pose {
  x: number;
  y: number;
  scaleX: number;
  scaleY: number;
  tilt: number;
  haloX: number;
  haloY: number;
  haloScale: number;
  glint: number;
  /** How far the ripples of rim and halo turn in this step. */
  drift: number;
}

export interface Motion {
  /** Moves on by `seconds`, at most 0.5, and returns the new pose. */
  step(seconds: number, pointer: Pointer): Readonly<Pose>;
  /** Changes the temper without a jump in the movement. */
  setTemper(temper: AvatarTemper): void;
  /** Squashes the avatar, which then swings back. */
  pat(): void;
}

export const noPointer: Pointer = { x: 0, y: 0, near: false };

/** Largest offset of the spring (docs/reference/protocol/ui-and-api.md §a Avatar). */
const maxOffset = 0.12;

export const createMotion = (initialTemper: AvatarTemper, initialPhase: number): Motion => {
  let temper = initialTemper;
  let phaseRadians = initialPhase;
  let smoothedPointerX = 0;
  let smoothedPointerY = 0;
  let attention = 0;
  let x = 0;
  let y = 0;
  let speedX = 0;
  let speedY = 0;
  let squash = 0;
  let squashSpeed = 0;
  const pose: Pose = {
    x: 0,
    y: 0,
    scaleX: 1,
    scaleY: 1,
    tilt: 0,
    haloX: 0,
    haloY: 0,
    haloScale: 1,
    glint: 1,
    drift: 0,
  };

  const tick = (frames: number, pointer: Pointer): void => {
    const ease = 1 - (pointer.near ? 0.88 : 0.95) ** frames;
    smoothedPointerX += ((pointer.near ? pointer.x : 0) - smoothedPointerX) * ease;
    smoothedPointerY += ((pointer.near ? pointer.y : 0) - smoothedPointerY) * ease;
    attention += ((pointer.near ? 1 : 0) - attention) * (1 - 0.92 ** frames);
    const pull = temper.follow * temper.response * maxOffset;
    const stiffness = 0.08 + attention * 0.06;
    const dampingFactor = temper.damping ** frames;
    speedX = (speedX + (smoothedPointerX * pull - x) * stiffness * frames) * dampingFactor;
    speedY = (speedY + (smoothedPointerY * pull - y) * stiffness * frames) * dampingFactor;
    x = clamp(x + speedX * frames, -maxOffset, maxOffset);
    y = clamp(y + speedY * frames, -maxOffset, maxOffset);
    squashSpeed = (squashSpeed - squash * 0.09 * frames) * 0.9 ** frames;
    squash += squashSpeed * frames;
  };

  return {
    step(seconds, pointer) {
      const stepSeconds = clamp(seconds, 0, 0.5);
      const near = Math.min(1, Math.hypot(smoothedPointerX, smoothedPointerY)) * attention;
      const stepRadians = stepSeconds * (1 + near * 0.8) * temper.speed * Math.PI * 2;
      phaseRadians += stepRadians;
      for (let framesLeft = stepSeconds * 60; framesLeft > 0; framesLeft -= 1)
        tick(Math.min(1, framesLeft), pointer);

      const breath = 0.99 + 0.06 * Math.sin(phaseRadians);
      const startle = near * (0.04 + 0.5 * temper.bob);
      pose.x =
        x + Math.sin(phaseRadians * 0.31) * 0.01 + Math.cos(phaseRadians * 1.9) * startle * 0.2;
      pose.y =
        y +
        Math.sin(phaseRadians * 0.5 + 1.2) * temper.bob +
        Math.sin(phaseRadians * 2.3) * startle * 0.3;
      pose.scaleX = breath * (1 + squash) * (1 - Math.abs(x) * 0.3);
      pose.scaleY = (2 - breath) * 0.5 * (1 - squash) + breath * 0.5;
      pose.tilt = clamp(
        Math.sin(phaseRadians * 0.25 + 0.9) * 0.07 + x * 0.6 + squash * 0.1,
        -0.16,
        0.16,
      );
      pose.haloX = x * 0.35;
      pose.haloY = y * 0.35;
      pose.haloScale = 0.98 + 0.04 * Math.sin(phaseRadians * 0.5 + 0.4) + squash * 0.3;
      pose.glint = 1 + startle * 6 + Math.abs(squash);
      pose.drift = stepRadians * 0.16;
      return pose;
    },
    setTemper(changed) {
      temper = changed;
    },
    pat() {
      squashSpeed += 0.05;
    },
  };
};
