import { clamp } from "../clamp.ts";

/** A trait of 0–100 as a number from 0 to 1. A trait that is not a finite number counts as 50. */
export const traitFraction = (trait: number): number =>
  Number.isFinite(trait) ? clamp(trait / 100, 0, 1) : 0.5;
