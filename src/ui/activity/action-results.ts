/**
 * Formats the result of a tease, a wave or a game of rock-paper-scissors as a sentence for the
 * user.
 */

import type { GameResult, Hand } from "../../app/base/hands.ts";
import type { Catalogue } from "../../locales/catalogue.ts";
import { jokeOf } from "../../locales/event-wording.ts";
import { type CommandResults, compareHands } from "../../worker/protocol.ts";

export const teaseResult = (
  texts: Catalogue["interactionResults"],
  jokes: Catalogue["jokes"],
  tease: CommandResults["tease"],
  name: string,
): string => {
  const direct = tease.isStored ? texts.whispered : texts.notRemembered;
  const joke = jokeOf(jokes, tease);
  return { direct, plaza: texts.called, zine: texts.passedOn }[tease.route](joke, name);
};

export const waveResult = (
  texts: Catalogue["interactionResults"],
  { route }: CommandResults["wave"],
  name: string,
): string => (route === "direct" ? texts.waved(name) : texts.waveOnItsWay(name));

/** Describes the result of a game against a neighbour's nara, followed by that nara's reaction. */
export function gameResult(
  texts: Catalogue["games"],
  { name, mine, theirs, outcome }: GameResult,
): string {
  if (theirs === undefined || outcome === "forfeited") return texts.forfeited(name);
  return `${describeHands(texts, name, mine, theirs)} ${texts.reactions[outcome]}`;
}

/** Describes which hand beats which, for example "Your paper wraps Ben's rock." */
export function describeHands(
  texts: Catalogue["games"],
  name: string,
  mine: Hand,
  theirs: Hand,
): string {
  const outcome = compareHands(mine, theirs);
  return outcome === "drawn" ? texts.drawn(mine) : texts[outcome](name, mine, theirs);
}
