/**
 * Defines the scenes: short animations in which the naras on the hill of the Home page act out an
 * activity. This module says which activities have a scene, how long it lasts, which sentence
 * describes it, and which neighbours stand on the hill (docs/explanation/interface.md).
 */

import { type Activity, type ActivityOf, isOneOf } from "../../../app/activity/activity.ts";
import type { Catalogue } from "../../../locales/catalogue.ts";
import type { Who } from "../../../locales/en/scene.ts";
import type { ShownText } from "../../../locales/phrase.ts";
import type { NameResolver } from "../../../shared/display-name.ts";

type SceneTexts = Catalogue["scene"];
/** The lines that naras say in speech bubbles. */
export type Spoken = SceneTexts["spoken"];

export interface Scene {
  readonly durationMs: number;
  /**
   * Set if the scene builds up to an outcome, such as the winner of a game. This is the time until
   * the outcome is shown. Until then, the scene's sentence must not reveal the outcome.
   */
  readonly openingMs?: number;
  /**
   * Set if the activities of several naras can be merged into one scene. It is the key of the
   * sentence that describes the merged scene.
   */
  readonly crowd?: keyof SceneTexts["crowds"];
}

export const scenes = {
  howdy: { durationMs: 5000, crowd: "greet" },
  arrival: { durationMs: 4500, crowd: "arrive" },
  goodbye: { durationMs: 5000, crowd: "leave" },
  restart: { durationMs: 4000 },
  missing: { durationMs: 4500 },
  tease: { durationMs: 6500 },
  wave: { durationMs: 5500 },
  stamp: { durationMs: 5500, crowd: "answerPostcard" },
  postcard: { durationMs: 4500 },
  "postcard-home": { durationMs: 9000 },
  "postcard-carried": { durationMs: 7000 },
  "note-kept": { durationMs: 4500 },
  checkpoint: { durationMs: 6000 },
  game: { durationMs: 5500, openingMs: 3000 },
  trend: { durationMs: 4500 },
  letter: { durationMs: 6000 },
  zine: { durationMs: 5500 },
} satisfies { readonly [Type in Activity["type"]]?: Scene };

/** An activity that has a scene. */
export type News = ActivityOf<keyof typeof scenes>;

export const hasScene = (activity: Activity): activity is News =>
  activity.type in scenes &&
  !(activity.type === "game" && activity.game.outcome === "forfeited") &&
  !(activity.type === "postcard" && activity.state === "lost");

export const sceneOf = ({ type }: Pick<News, "type">): Scene => scenes[type];

/** Returns true if the news is a tease, a wave or a letter for the user's nara. */
export const isAddressedTo = ({ type, target }: News, myName: string): boolean =>
  target === myName && (type === "tease" || type === "wave" || type === "letter");

/** Returns true if the user may be offered a button with which to reply to the news. */
export const invitesReply = (news: News, myName: string): boolean =>
  news.isMine &&
  news.actor !== myName &&
  isOneOf(news, ["tease", "wave", "game", "postcard-carried"]);

/** Returns the naras on a postcard's route, with their stamps. The list is empty for other news. */
export const routeOf = (
  news: News,
): readonly { readonly nara: string; readonly stamp: string }[] =>
  "card" in news ? news.card.hops : [];

/** Returns the names of all naras that take part in the news. */
export const narasIn = (news: News): readonly string[] => [
  news.actor,
  ...(news.target === undefined ? [] : [news.target]),
  ...(news.type === "postcard" ? news.carriers.slice(-1) : []),
  ...routeOf(news).map(({ nara }) => nara),
];

/** Returns only the latest news of each actor. */
export const onePerActor = (all: readonly News[]): readonly News[] => [
  ...new Map(all.map((news) => [news.actor, news])).values(),
];

/**
 * Returns the sentence that describes a scene, or undefined if there is no news.
 *
 * @param crowd the activities of the scene, which all have the same type.
 * @param isOpening true while the scene has not yet shown its outcome.
 */
export function sentenceOf(
  { sentences, crowds }: SceneTexts,
  crowd: readonly News[],
  myName: string,
  shownName: NameResolver,
  isOpening = false,
): ShownText | undefined {
  const [news] = crowd;
  if (news === undefined) return undefined;
  const crowdSentence = sceneOf(news).crowd;
  if (crowd.length > 1 && crowdSentence !== undefined) return crowds[crowdSentence](crowd.length);
  const who = (name: string): Who => (name === myName ? null : shownName(name));
  const actorName = shownName(news.actor);
  const [actor, target] = [who(news.actor), who(news.target ?? myName)];
  switch (news.type) {
    case "tease":
      return news.isOwnIdea ? sentences.ownIdea(actorName, target) : sentences.tease(actor, target);
    case "postcard": {
      const [carrier, ...others] = news.carriers;
      if (news.state === "home" || carrier === undefined) return sentences.postcardEnd(actor);
      if (others.length > 0) return crowds.stampPostcard(news.carriers.length);
      return sentences.postcardHop(who(carrier), actor);
    }
    case "postcard-home":
      return sentences.postcardHome(news.card.hops.length);
    case "postcard-carried":
      if (news.card.from.role === "forwarder") return sentences.postcardPassedOn(actorName);
      // A postcard has no recipient, but its text may mention the user's nara.
      return news.card.message.split(/[^\w-]+/).includes(myName)
        ? sentences.postcardNamesMe(actorName)
        : sentences.postcardCarried(actorName);
    case "checkpoint":
      return sentences.checkpoint(actor, news.uptimeS * 1000);
    case "game": {
      const step = isOpening || news.game.outcome === "forfeited" ? "begins" : news.game.outcome;
      return sentences.game[step](actorName, news.isPlayedByUser);
    }
    case "trend":
      if (news.isMine)
        return sentences.ownTrend[news.step](news.founder ? shownName(news.founder) : undefined);
      return sentences[news.step === "leave" ? "leavesTrend" : "joinsTrend"](actorName);
    default:
      return sentences[news.type](actor, target);
  }
}

// The cast is the list of neighbours on the hill, each in a numbered slot. The naras that act in
// the current scene move to the first slots.

export interface PlacedNara {
  readonly name: string;
  /** The zero-based index of the slot. */
  readonly slot: number;
}

/**
 * Returns the cast with the named naras added, or marked as most recently used. If the hill is
 * full, the naras that least recently took part in a scene are evicted (LRU).
 *
 * @param cast the current cast, least recently used first.
 */
export const withNaras = (
  cast: readonly PlacedNara[],
  names: readonly string[],
  slotCount: number,
): readonly PlacedNara[] => {
  const wanted = [...new Set(names)].slice(0, slotCount);
  const others = cast.filter(({ name, slot }) => !wanted.includes(name) && slot < slotCount);
  const staying = others.slice(Math.max(0, others.length + wanted.length - slotCount));
  const alreadyHere = cast.filter(({ name, slot }) => wanted.includes(name) && slot < slotCount);
  const taken = [...staying, ...alreadyHere].map(({ slot }) => slot);
  const free = freeSlots(slotCount, taken);
  const placed = wanted.map(
    (name) =>
      alreadyHere.find((member) => member.name === name) ?? { name, slot: free.shift() ?? 0 },
  );
  return [...staying, ...placed];
};

/**
 * Returns the cast with the named naras swapped into the first `firstSlots` slots. Returns the cast
 * unchanged if the named naras do not all fit there.
 */
export const withNarasFirst = (
  cast: readonly PlacedNara[],
  names: readonly string[],
  firstSlots: number,
): readonly PlacedNara[] => {
  const theirSlots = cast.filter(({ name }) => names.includes(name)).map(({ slot }) => slot);
  if (theirSlots.length > firstSlots) return cast;
  const free = freeSlots(firstSlots, theirSlots);
  const moves = new Map<number, number>();
  for (const slot of theirSlots.filter((theirs) => theirs >= firstSlots)) {
    const first = free.shift() ?? 0;
    moves.set(slot, first).set(first, slot);
  }
  return cast.map((member) => {
    const slot = moves.get(member.slot);
    return slot === undefined ? member : { ...member, slot };
  });
};

const freeSlots = (slotCount: number, taken: readonly number[]): number[] =>
  Array.from({ length: slotCount }, (_, slot) => slot).filter((slot) => !taken.includes(slot));

/**
 * Returns true if the hill is full and the news involves only strangers, who then stay off the
 * hill. A stranger is a nara that is not on the hill and has not greeted the user's nara.
 */
export const isFarAway = (
  news: News,
  cast: readonly PlacedNara[],
  slotCount: number,
  hasGreetedMe: (name: string) => boolean,
): boolean => {
  const isNear = (name: string): boolean =>
    hasGreetedMe(name) || cast.some((member) => member.name === name);
  return !news.isMine && cast.length >= slotCount && !narasIn(news).some(isNear);
};

/**
 * Returns true for the goodbye of a nara that was not on the hill. Such a goodbye gets no scene,
 * because the user has never seen that nara.
 */
export const isGoodbyeOfStranger = (
  { type, actor }: News,
  isOnHill: (name: string) => boolean,
): boolean => type === "goodbye" && !isOnHill(actor);

/**
 * Returns true if the news says that a friend has gone offline. Such news gets no scene, because an
 * offline friend stays on the hill, asleep.
 */
export const isDepartureOf = ({ type, actor }: News, friends: readonly string[]): boolean =>
  (type === "goodbye" || type === "missing") && friends.includes(actor);

/** The maximum number of visible name tags. More would overlap. */
const maxNames = 2;

/**
 * Returns the naras that show a name tag: the actors and targets of the news. Returns none if there
 * are more than `maxNames`.
 */
export const namedOnHill = (
  names: readonly string[],
  news: readonly Pick<News, "actor" | "target">[],
): readonly string[] => {
  const inSentence = names.filter((name) =>
    news.some(({ actor, target }) => name === actor || name === target),
  );
  return inSentence.length <= maxNames ? inSentence : [];
};
