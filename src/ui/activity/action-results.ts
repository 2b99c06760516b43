/**
 * Formats the result of a tease, a wave or a game of rock-paper-scissors as a sentence for the
 * user.
 */

import type { Hand } from "../../app/base/hands.ts";
import type { GameResult } from "../../app/services/rock-paper-scissors/rock-paper-scissors.ts";
import type { Catalogue } from "../../locales/catalogue.ts";
import { type CommandResults, compareHands, handIcons, hands } from "../../worker/protocol.ts";
import { withJoke } from "../naras/spoken-lines.ts";

export const teaseResult = (
  texts: Catalogue["interactionResults"],
  jokes: Catalogue["jokes"],
  { words, route, isStored }: CommandResults["tease"],
  name: string,
): string => {
  const direct = isStored ? texts.whispered : texts.notRemembered;
  const joke = withJoke(jokes, { action: "tease", detail: words });
  return { direct, plaza: texts.called, zine: texts.passedOn }[route](joke, name);
};

export const waveResult = (
  texts: Catalogue["interactionResults"],
  { route }: CommandResults["wave"],
  name: string,
): string => (route === "direct" ? texts.waved(name) : texts.waveOnItsWay(name));

export const handOf = (icon: string): Hand | undefined =>
  hands.find((hand) => handIcons[hand] === icon);

/**
 * Returns the result of a game against the nara `name`.
 * @param theirs undefined if the opponent forfeited by not revealing its hand
 */
export const gameWith = (name: string, mine: Hand, theirs: Hand | undefined): GameResult => ({
  name,
  mine,
  theirs,
  outcome: theirs ? compareHands(mine, theirs) : "forfeited",
});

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
