/**
 * Tells what happened in everyday words. Each story is one row of the diary. Events that need knowledge
 * of the protocol have no story; they are under the hood.
 */

import type { Catalogue } from "../../../../locales/catalogue.ts";
import type { PostcardsView, TimelineEntry } from "../../../../nara/view/view.ts";
import type { ViewName } from "../../../../shared/addresses.ts";
import type { Souvenir } from "../../../base/album.ts";
import { isNotableOwnIdea, type NaraKind } from "../../../base/names.ts";
import { withJoke } from "../../../components/with-joke.ts";
import { answerLink } from "../../post/answers.ts";
import { playedGameOf, returnedCards } from "../../post/souvenir.ts";

export interface Story {
  /** Stories with the same id tell the same thing, and only the latest one is shown. */
  readonly id: string;
  readonly atMs: number;
  /** Who takes part. The row shows the face of the first one. */
  readonly naras: readonly string[];
  /** It contains real names. */
  readonly text: string;
  /** The second line, in the words of the page or of a nara. */
  readonly detail: string;
  /** The second line, if a person may have written it. */
  readonly message?: string;
  readonly link: { readonly view: ViewName; readonly subject?: string; readonly search?: string };
  readonly isAboutMe: boolean;
  /** Another person did it, and not a nara by itself. */
  readonly isByPerson: boolean;
}

export interface StorySources {
  readonly myName: string;
  readonly startedAtMs: number;
  readonly timeline: readonly TimelineEntry[];
  readonly postcards: Pick<PostcardsView, "home" | "carriedCards">;
  /** Those of my nara. It forgets its games and postcards when it stops, but the album does not. */
  readonly souvenirs: readonly Souvenir[];
  kindOf(name: string): NaraKind;
}

/** The latest first. There is always at least one: my nara has woken up. */
export const storiesOf = (catalogue: Catalogue, sources: StorySources): readonly Story[] => {
  const all = [
    ...ownStories(catalogue, sources),
    ...sources.timeline.flatMap((entry) => storyOf(catalogue, entry, sources) ?? []),
    ...presenceStories(catalogue, sources),
  ].sort((one, other) => one.atMs - other.atMs);
  return [...new Map(all.map((story) => [story.id, story])).values()].sort(
    (one, other) => other.atMs - one.atMs,
  );
};

const hourMs = 3_600_000;

/**
 * The most important first. A story about my nara or from a person counts as one hour later than it was,
 * and one that is both as a day later. So a person who returns first reads what friends have done.
 */
export const byImportance = (stories: readonly Story[]): readonly Story[] => {
  const weight = ({ atMs, isAboutMe, isByPerson }: Story): number =>
    atMs + (isAboutMe && isByPerson ? 24 * hourMs : isAboutMe || isByPerson ? hourMs : 0);
  return stories.toSorted((one, other) => weight(other) - weight(one));
};

export const dayOf = (atMs: number): string => new Date(atMs).toDateString();

/** Teases, waves, stamps, games and trends. */
function storyOf(
  { diary: texts, jokes }: Catalogue,
  entry: TimelineEntry,
  { myName, kindOf }: StorySources,
): Story | undefined {
  const { id, kind, atMs, action, about, actor = "", target = "", text, detail } = entry;
  if (kind === "game") {
    return gameStory(texts, about, entry, kindOf(about) === "person");
  }
  if (kind === "trend") {
    const naras = [myName, about];
    const link = { view: "me" } as const;
    return { id, atMs, naras, text, detail, link, isAboutMe: false, isByPerson: false };
  }
  if (action !== "tease" && action !== "wave" && action !== "stamp") return undefined;
  const isOwnIdea = isNotableOwnIdea(entry, kindOf);
  const toWhom = target === myName ? null : target;
  const joke = texts.quoted(withJoke(jokes, entry));
  return {
    id: action === "wave" ? `wave ${actor} ${target} ${dayOf(atMs)}` : id,
    atMs,
    naras: [actor, target],
    text:
      actor === myName && !isOwnIdea
        ? texts.byYou[action](target)
        : texts.byOther[action](actor, toWhom),
    detail: { tease: isOwnIdea ? texts.ownIdea(joke) : joke, wave: detail, stamp: entry.icon }[
      action
    ],
    link: { view: "nara", subject: actor === myName ? target : actor },
    isAboutMe: entry.isMine,
    isByPerson: !isOwnIdea && kindOf(actor) === "person",
  };
}

const gameStory = (
  texts: Catalogue["diary"],
  opponent: string,
  { atMs, detail }: Pick<TimelineEntry, "atMs" | "detail">,
  isByPerson: boolean,
): Story => ({
  id: `game ${opponent} ${dayOf(atMs)}`,
  atMs,
  naras: [opponent],
  text: texts.gameWith(opponent),
  detail,
  link: { view: "game", subject: opponent },
  isAboutMe: true,
  isByPerson,
});

/** What is not in the timeline: the start, the messages of postcards, and the games of earlier visits. */
function ownStories(catalogue: Catalogue, sources: StorySources): readonly Story[] {
  const { diary: texts } = catalogue;
  const { myName, postcards, souvenirs, kindOf } = sources;
  const mine = { naras: [myName], detail: "", isAboutMe: true, isByPerson: false };
  return [
    {
      ...texts.start(myName),
      id: "start",
      atMs: sources.startedAtMs,
      naras: [myName],
      link: { view: "me" },
      isAboutMe: false,
      isByPerson: false,
    },
    ...returnedCards(souvenirs, postcards.home).map(({ id, message, homeAtMs }) => ({
      ...mine,
      id,
      atMs: homeAtMs,
      text: texts.postcardHome,
      message,
      link: { view: "postcard", subject: id } as const,
    })),
    ...postcards.carriedCards.map(({ from, message, atMs }) => ({
      ...mine,
      // The page "Post" opens the latest one of each writer.
      id: `postcard ${from}`,
      atMs,
      naras: [from],
      text: texts.postcardFrom(from),
      message,
      link: answerLink(from),
      // My nara carries every postcard, also those for others.
      isAboutMe: message.includes(myName) || kindOf(from) === "person",
      isByPerson: kindOf(from) === "person",
    })),
    ...souvenirs.flatMap((souvenir) => {
      const game = playedGameOf(souvenir);
      if (game === undefined) return [];
      const words = texts.game(game.name, game.mine, game.theirs, game.outcome);
      return gameStory(
        texts,
        game.name,
        { ...words, atMs: souvenir.atMs },
        kindOf(game.name) === "person",
      );
    }),
  ];
}

/** Who greeted, came or left. Each person has a row. What all others did on one day is one row. */
function presenceStories(
  { diary: texts, common }: Catalogue,
  { timeline, myName, kindOf }: StorySources,
): readonly Story[] {
  const groups = new Map<string, Story>();
  for (const { kind, about, atMs } of timeline) {
    if ((kind !== "howdy" && kind !== "hey-there" && kind !== "chau") || about === myName) continue;
    const isByPerson = kindOf(about) === "person";
    const id = isByPerson ? `presence ${about} ${dayOf(atMs)}` : `${kind} ${dayOf(atMs)}`;
    const naras = [...new Set([about, ...(groups.get(id)?.naras ?? [])])];
    const { one, many, detail } = texts.presence[kind];
    groups.set(id, {
      id,
      atMs,
      naras,
      ...(naras.length === 1
        ? { text: one(about), detail, link: { view: "nara", subject: about } }
        : {
            text: many(naras.length),
            detail: common.listNames(naras),
            link: { view: "neighbours" },
          }),
      isAboutMe: false,
      isByPerson,
    });
  }
  return [...groups.values()];
}
