/** Chooses the text for the result of a tease or a wave. */
import type { CommandResults } from "../worker/protocol.ts";
import type { deedResultsTexts } from "./texts/en/deed-results.ts";
import type { jokeTexts } from "./texts/en/jokes.ts";
import { withJoke } from "./with-joke.ts";

export const teaseResult = (
  texts: typeof deedResultsTexts,
  jokes: typeof jokeTexts,
  { words, way, isKept }: CommandResults["tease"],
  name: string,
): string => {
  const direct = isKept ? texts.whispered : texts.notRemembered;
  const joke = withJoke(jokes, { action: "tease", detail: words });
  return { direct, plaza: texts.called, zine: texts.passedOn }[way](joke, name);
};

export const waveResult = (
  texts: typeof deedResultsTexts,
  { way }: CommandResults["wave"],
  name: string,
): string => (way === "direct" ? texts.waved(name) : texts.waveOnItsWay(name));
