/** Puts the stored facts of a souvenir into words, in the language of the page. */
import { gameResult } from "../games/game-result.ts";
import { journeySummary } from "../postcards/journey.ts";
import { albumTexts } from "../texts/en/album.ts";
import { checkpointTexts } from "../texts/en/checkpoints.ts";
import { dateTexts } from "../texts/en/dates.ts";
import { gameTexts } from "../texts/en/games.ts";
import { postcardTexts } from "../texts/en/postcards.ts";
import type { Translation } from "../texts/languages.ts";
import { playedGameOf, postcardOf, type Souvenir, stampAnswerOf } from "./souvenir.ts";

/** What is written on the card. */
export interface CardWords {
  readonly text: string;
  readonly day: string;
}

export const wordsOf = (translation: Translation, souvenir: Souvenir): CardWords => ({
  text: textOf(translation, souvenir),
  day: translation.of(dateTexts).shortDate(souvenir.atMs),
});

/** "Postcard, 4 stops in 12 s". */
export const titleOf = (translation: Translation, souvenir: Souvenir): string => {
  const texts = translation.of(albumTexts);
  const card = postcardOf(souvenir);
  if (card) return texts.postcardTitle(journeySummary(translation.of(postcardTexts), card));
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

const textOf = (translation: Translation, souvenir: Souvenir): string => {
  const game = playedGameOf(souvenir);
  if (game) return gameResult(translation.of(gameTexts), game);
  const texts = translation.of(albumTexts);
  const { figures, text, nara } = souvenir;
  const answer = stampAnswerOf(souvenir);
  if (answer) {
    return answer.from === nara.name
      ? texts.stampGiven(answer.to, text, answer.stamp)
      : texts.stampReceived(answer.from, answer.stamp);
  }
  return figures ? texts.checkpointText(translation.of(checkpointTexts).figures(figures)) : text;
};
