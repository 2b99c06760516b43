/**
 * Searches what a person can read on the page, although the nara does not remember it in these words:
 * postcards, teases that the nara ignored, and the other lines of the diary.
 */

import type { Catalogue } from "../../../../locales/catalogue.ts";
import { hasWords } from "../../../../nara/base/has-words.ts";
import type { PostcardHome, PostcardHop, TimelineEntry } from "../../../../nara/view/view.ts";
import type { NaraView } from "../../../../nara/view/view-parts.ts";
import { withJoke } from "../../../components/with-joke.ts";
import { forgottenGames, returnedCards } from "../../home/diary/album-entries.ts";
import { diaryOf } from "../../home/diary/diary.ts";
import { postcardEntries, withPostcards } from "../../home/diary/postcard-entries.ts";
import { entryOf } from "../../home/diary/stories.ts";
import type { Souvenir } from "../../post/album/souvenir.ts";
import { answerLink } from "../../post/answers.ts";
import type { MemoryFilter } from "./memory-search.ts";

export interface DiaryAndPostcards extends Pick<NaraView, "timeline" | "postcards"> {
  readonly myName: string;
  /** Only the souvenirs of my nara. */
  readonly album: readonly Souvenir[];
  readonly nowMs: number;
}

export interface DiaryResult {
  readonly entry: TimelineEntry;
  /** Only postcards have it: where the card can be read. */
  readonly link?:
    | ReturnType<typeof answerLink>
    | { readonly view: "postcard"; readonly subject: string };
}

interface Searchable extends DiaryResult {
  /** Texts that find it, besides the words of its entry. */
  readonly otherTexts: readonly string[];
}

/** Finds nothing without a name or words. @returns the latest first */
export const searchDiaryAndPostcards = (
  catalogue: Catalogue,
  contents: DiaryAndPostcards,
  { kinds, name, words }: MemoryFilter,
): readonly DiaryResult[] => {
  const wanted = name || words;
  if (wanted === "") return [];
  const jokes = catalogue.jokes;
  const { searchWords } = catalogue.memoryBrowser;
  const wordForKind = ({ entry: { kind }, link }: DiaryResult): string => {
    if (link) return searchWords.postcard;
    return kind === "game" || kind === "trend" ? searchWords[kind] : "";
  };
  return [...postcardsIn(catalogue, contents), ...storiesIn(catalogue, contents)]
    .filter(({ entry }) => kinds.length === 0 || kinds.includes(entry.kind))
    .filter((one) => {
      const texts = [
        one.entry.text,
        withJoke(jokes, one.entry),
        wordForKind(one),
        ...one.otherTexts,
      ];
      return hasWords(texts.join(" "), wanted);
    })
    .sort((one, other) => other.entry.atMs - one.entry.atMs);
};

/** All stories, also those for which a day of the diary has no room. Without postcards. */
const storiesIn = (
  catalogue: Catalogue,
  { timeline, postcards, album, myName, nowMs }: DiaryAndPostcards,
): readonly Searchable[] => {
  const texts = catalogue.diary;
  const cards = postcardEntries(postcards, myName);
  const entries = withPostcards(timeline, cards).filter((entry) => !cards.includes(entry));
  // The diary joins games, and then does not tell their hands.
  const games = [
    ...entries.filter(({ kind }) => kind === "game"),
    ...forgottenGames(catalogue, album, timeline),
  ];
  const others = entries.filter(({ kind }) => kind !== "game");
  const stories = diaryOf(texts, others, myName, nowMs, { storiesPerDay: Number.POSITIVE_INFINITY })
    .flatMap(({ stories }) => [...stories.values()])
    .map((story) => ({
      entry: entryOf(texts, story, myName),
      // The diary says "you", and the event names my nara.
      otherTexts: story.naras.length === 1 ? [story.latest.text] : [],
    }));
  return [...stories, ...games.map((entry) => ({ entry, otherTexts: [] }))];
};

const postcardsIn = (
  catalogue: Catalogue,
  { postcards: { home, underWay, carriedCards }, album, myName }: DiaryAndPostcards,
): readonly Searchable[] => {
  const { aboutYou, toYou } = catalogue.diary;
  const { postcardUnderWay } = catalogue.memoryBrowser;
  const own = (card: SearchedCard, text: string, atMs: number): Searchable => ({
    ...postcard(card, myName, text, atMs),
    link: { view: "postcard", subject: card.id },
  });
  return [
    ...returnedCards(album, home).map((card) =>
      own(card, toYou["social journey-complete"](), card.homeAtMs),
    ),
    ...underWay.map((card) =>
      own(card, card.isLost ? toYou["social journey-timeout"]() : postcardUnderWay, card.sentAtMs),
    ),
    ...carriedCards.map((card) => ({
      ...postcard(card, card.from, aboutYou["social journey-pass"](card.from), card.atMs),
      link: answerLink(card.from),
    })),
  ];
};

interface SearchedCard extends Pick<PostcardHome, "id" | "message"> {
  readonly hops?: readonly PostcardHop[];
}

const postcard = (
  { id, message, hops = [] }: SearchedCard,
  writer: string,
  text: string,
  atMs: number,
): Searchable => ({
  entry: {
    id,
    kind: "social",
    icon: "💌",
    text,
    detail: message,
    atMs,
    about: writer,
    signed: true,
    isEvent: false,
    isMine: true,
  },
  otherTexts: [writer, ...hops.flatMap(({ nara, stamp }) => [nara, stamp])],
});
