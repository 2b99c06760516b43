/** The results of a tease, a wave and a game of rock-paper-scissors, and the sentences that report them. */
import type { Catalogue } from "../../locales/catalogue.ts";
import type { Hand } from "../../nara/events/gestures.ts";
import type { GameResult } from "../../nara/services/rock-paper-scissors/rock-paper-scissors.ts";
import { type CommandResults, compareHands, handIcons, hands } from "../../worker/protocol.ts";
import { withJoke } from "./spoken-lines.ts";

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

export const handOf = (icon: string): Hand | undefined =>
  hands.find((hand) => handIcons[hand] === icon);

/** @param theirs undefined if the opponent did not show its hand */
export const gameWith = (name: string, mine: Hand, theirs: Hand | undefined): GameResult => ({
  name,
  mine,
  theirs,
  outcome: theirs ? compareHands(mine, theirs) : "forfeited",
});

/** The result of a game with a neighbour's nara, and how that nara takes it. */
export function gameResult(
  texts: Catalogue["games"],
  { name, mine, theirs, outcome }: GameResult,
): string {
  if (theirs === undefined || outcome === "forfeited") return texts.forfeited(name);
  return `${describeHands(texts, name, mine, theirs)} ${texts.reactions[outcome]}`;
}

/** "Your paper wraps Ben's rock." */
export function describeHands(
  texts: Catalogue["games"],
  name: string,
  mine: Hand,
  theirs: Hand,
): string {
  const outcome = compareHands(mine, theirs);
  return outcome === "drawn" ? texts.drawn(mine) : texts[outcome](name, mine, theirs);
}
