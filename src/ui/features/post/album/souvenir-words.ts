/** Puts the stored facts of a souvenir into words, in the language of the page and with nicknames. */
import type { Catalogue } from "../../../../locales/catalogue.ts";
import type { Souvenir } from "../../../base/album.ts";
import { gameResult } from "../../game/game-result.ts";
import { journeySummary } from "../journey.ts";
import { playedGameOf, postcardOf, stampAnswerOf } from "../souvenir.ts";

export interface CardWords {
  /** Below the card: "Postcard, 4 stops in 12 s". */
  readonly title: string;
  readonly text: string;
  readonly day: string;
  shownName(name: string): string;
}

export const wordsOf = (
  catalogue: Catalogue,
  souvenir: Souvenir,
  shownName: CardWords["shownName"],
): CardWords => {
  const texts = catalogue.album;
  const { atMs, text, nara, marks, figures } = souvenir;
  const words = (title: string, text: string): CardWords => ({
    title,
    text,
    day: catalogue.dates.shortDate(atMs),
    shownName,
  });
  if (souvenir.kind === "resident-postcard")
    return words(texts.postcardFrom(shownName(nara.name)), text);
  const card = postcardOf(souvenir);
  if (card) return words(texts.postcardTitle(journeySummary(catalogue.postcards, card)), text);
  const game = playedGameOf(souvenir);
  if (game) {
    const name = shownName(game.name);
    return words(texts.gameTitle(name), gameResult(catalogue.games, { ...game, name }));
  }
  const answer = stampAnswerOf(souvenir);
  if (answer) {
    const [from, to] = [shownName(answer.from), shownName(answer.to)];
    if (answer.from !== nara.name)
      return words(texts.stampFrom(from), texts.stampReceived(from, answer.stamp));
    const quote = souvenir.authorKey ? texts.quoteOf(to, text) : texts.anonymousQuote(text);
    const reply = texts.stampGiven(answer.stamp);
    return words(texts.stampFor(to), text === "" ? reply : `${quote}\n${reply}`);
  }
  const agreed = figures ? texts.certificateText(figures.uptimeS * 1000) : text;
  return words(texts.certificateTitle(marks.length), agreed);
};
