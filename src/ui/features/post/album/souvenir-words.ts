/** Puts the stored facts of a souvenir into words, in the language of the page. */
import type { Catalogue } from "../../../../locales/catalogue.ts";
import { gameResult } from "../../neighbours/game/game-result.ts";
import { journeySummary } from "../journey.ts";
import { playedGameOf, postcardOf, type Souvenir, stampAnswerOf } from "./souvenir.ts";

/** What is written on the card. */
export interface CardWords {
  readonly text: string;
  readonly day: string;
}

export const wordsOf = (catalogue: Catalogue, souvenir: Souvenir): CardWords => ({
  text: textOf(catalogue, souvenir),
  day: catalogue.dates.shortDate(souvenir.atMs),
});

/** "Postcard, 4 stops in 12 s". */
export const titleOf = (catalogue: Catalogue, souvenir: Souvenir): string => {
  const texts = catalogue.album;
  const card = postcardOf(souvenir);
  if (card) return texts.postcardTitle(journeySummary(catalogue.postcards, card));
  const answer = stampAnswerOf(souvenir);
  if (answer) {
    return answer.from === souvenir.nara.name
      ? texts.stampFor(answer.to)
      : texts.stampFrom(answer.from);
  }
  const { kind, marks } = souvenir;
  return kind === "game"
    ? texts.gameTitle(marks[1]?.nara ?? "")
    : texts.checkpointTitle(marks.length);
};

const textOf = (catalogue: Catalogue, souvenir: Souvenir): string => {
  const game = playedGameOf(souvenir);
  if (game) return gameResult(catalogue.games, game);
  const texts = catalogue.album;
  const { figures, text, nara } = souvenir;
  const answer = stampAnswerOf(souvenir);
  if (answer) {
    return answer.from === nara.name
      ? texts.stampGiven(answer.to, text, answer.stamp)
      : texts.stampReceived(answer.from, answer.stamp);
  }
  return figures ? texts.checkpointText(catalogue.checkpoints.figures(figures)) : text;
};
