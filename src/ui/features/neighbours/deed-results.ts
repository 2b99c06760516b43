/** Chooses the text for the result of a tease or a wave. */

import type { Catalogue } from "../../../locales/catalogue.ts";
import type { CommandResults } from "../../../worker/protocol.ts";
import { withJoke } from "../../base/spoken-lines.ts";

export const teaseResult = (
  texts: Catalogue["deedResults"],
  jokes: Catalogue["jokes"],
  { words, way, isKept }: CommandResults["tease"],
  name: string,
): string => {
  const direct = isKept ? texts.whispered : texts.notRemembered;
  const joke = withJoke(jokes, { action: "tease", detail: words });
  return { direct, plaza: texts.called, zine: texts.passedOn }[way](joke, name);
};

export const waveResult = (
  texts: Catalogue["deedResults"],
  { way }: CommandResults["wave"],
  name: string,
): string => (way === "direct" ? texts.waved(name) : texts.waveOnItsWay(name));
