/** Decides what my nara does when a person touches it. */

import type { Catalogue } from "../../../locales/catalogue.ts";
import type { Personality } from "../../../nara/view/view.ts";
import { temperOf } from "../../../shared/creature/face.ts";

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
