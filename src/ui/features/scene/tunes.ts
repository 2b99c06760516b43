/** The tones and the vibration with which my nara answers (docs/explanation/living-scene.md). */

import type { Temper } from "../../../shared/creature/face.ts";
import type { News } from "./scenes.ts";

/** What happens to my nara. */
export type Cue = "pat" | "stroke" | "carry" | "throw" | "teased" | "greeted";

/** One tone, which glides from one pitch to another. */
export interface Tone {
  readonly fromHz: number;
  readonly toHz: number;
  readonly lastsMs: number;
}

type Tune = readonly (readonly [fromSemitones: number, toSemitones: number, lastsMs: number])[];

const tunes: Readonly<Record<Cue, Tune>> = {
  pat: [[0, 5, 130]],
  stroke: [
    [-3, 0, 170],
    [0, -3, 220],
  ],
  carry: [[2, -5, 160]],
  throw: [[0, 14, 380]],
  teased: [
    [3, 2, 130],
    [0, -3, 240],
  ],
  greeted: [
    [4, 4, 110],
    [7, 9, 200],
  ],
};

/** The speaker of a phone can hardly play lower tones. */
const voiceHz: Readonly<Record<Temper, number>> = { calm: 330, proud: 392, lively: 523, shy: 659 };

/** The tones follow each other without a pause. */
export const tonesOf = (cue: Cue, temper: Temper): readonly Tone[] => {
  const pitchHz = (semitones: number): number => voiceHz[temper] * 2 ** (semitones / 12);
  return tunes[cue].map(([from, to, lastsMs]) => ({
    fromHz: pitchHz(from),
    toHz: pitchHz(to),
    lastsMs,
  }));
};

/** Times with and without vibration, in turns. */
export const vibrationsMs: Readonly<Record<Cue, readonly number[]>> = {
  pat: [15],
  stroke: [10, 60, 10],
  carry: [20],
  throw: [45],
  teased: [30, 70, 30],
  greeted: [12, 90, 20],
};

/** Undefined unless a neighbour teases or greets my nara. */
export const cueOf = (
  { type, target, isMine }: Pick<News, "type" | "target" | "isMine">,
  myName: string,
): Cue | undefined => {
  if (type === "howdy" && isMine) return "greeted";
  if (target !== myName) return undefined;
  if (type === "tease") return "teased";
  return type === "wave" || type === "letter" ? "greeted" : undefined;
};
