/**
 * Formats the result of a tease, a wave or a game of rock-paper-scissors as a sentence for the
 * user.
 */

import type { GameResult, Hand } from "../../app/base/hands.ts";
import type { Catalogue } from "../../locales/catalogue.ts";
import { jokeOf } from "../../locales/event-wording.ts";
import { type Phrase, phrase, plain } from "../../locales/phrase.ts";
import type { NameResolver, ShownName } from "../../shared/display-name.ts";
import { type CommandResults, compareHands } from "../../worker/protocol.ts";

export const teaseResult = (
  texts: Catalogue["interactionResults"],
  jokes: Catalogue["jokes"],
  tease: CommandResults["tease"],
  name: string,
  shownName: NameResolver,
): Phrase => {
  const direct = tease.isStored ? texts.whispered : texts.notRemembered;
  const neighbour = tease.isStored ? texts.teaseLeft : texts.teaseNotLeft;
  const textOf = { direct, neighbour, plaza: texts.called, zine: texts.passedOn }[tease.route];
  return textOf(jokeOf(jokes, tease, shownName), shownName(name));
};

export const waveResult = (
  texts: Catalogue["interactionResults"],
  { route, isStored }: CommandResults["wave"],
  name: ShownName,
): Phrase => {
  if (route === "neighbour") return isStored ? texts.waveLeft(name) : texts.waveNotLeft(name);
  return route === "direct" ? texts.waved(name) : texts.waveOnItsWay(name);
};

/** Describes the result of a game against a neighbour's nara, followed by that nara's reaction. */
export function gameResult(
  texts: Catalogue["games"],
  { name, mine, theirs, outcome }: GameResult,
  shownName: NameResolver,
): Phrase {
  if (theirs === undefined || outcome === "forfeited") return texts.forfeited(shownName(name));
  return phrase`${describeHands(texts, shownName(name), mine, theirs)} ${plain(texts.reactions[outcome])}`;
}

/** Describes which hand beats which, for example "Your paper wraps Ben's rock." */
export function describeHands(
  texts: Catalogue["games"],
  name: ShownName,
  mine: Hand,
  theirs: Hand,
): Phrase {
  const outcome = compareHands(mine, theirs);
  return outcome === "drawn" ? plain(texts.drawn(mine)) : texts[outcome](name, mine, theirs);
}
