/** Chooses the text for the result of a tease or a wave. */
import type { CommandResults } from "../worker/protocol.ts";
import type { deedResultsTexts } from "./texts/en/deed-results.ts";

export const teaseResult = (
  texts: typeof deedResultsTexts,
  { words, way, isKept }: CommandResults["tease"],
  name: string,
): string => {
  const direct = isKept ? texts.whispered : texts.notRemembered;
  return { direct, plaza: texts.called, zine: texts.passedOn }[way](words, name);
};

export const waveResult = (
  texts: typeof deedResultsTexts,
  { way }: CommandResults["wave"],
  name: string,
): string => (way === "direct" ? texts.waved(name) : texts.waveOnItsWay(name));
