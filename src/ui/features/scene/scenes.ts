/** Which activities are played on the hill, for how long, and with which sentence (docs/explanation/living-scene.md). */

import type { Catalogue } from "../../../locales/catalogue.ts";
import type { Who } from "../../../locales/en/scene.ts";
import type { Activity, ActivityOf } from "../../base/activity.ts";

type SceneTexts = Catalogue["scene"];
/** What naras say in scenes. */
export type Spoken = SceneTexts["spoken"];

export interface Scene {
  readonly lastsMs: number;
  /** Until this time the scene has another sentence, which does not give the ending away. */
  readonly openingMs?: number;
  /** The sentence if several naras do it. They are played as one scene. */
  readonly crowd?: keyof SceneTexts["crowds"];
}

/** When the postcard of my nara is back from its journey, from the beginning of the scene. */
export const postcardHomeAtMs = 6700;

export const scenes = {
  howdy: { lastsMs: 5000, crowd: "greet" },
  arrival: { lastsMs: 4500, crowd: "arrive" },
  goodbye: { lastsMs: 5000, crowd: "leave" },
  restart: { lastsMs: 4000 },
  missing: { lastsMs: 4500 },
  tease: { lastsMs: 6500 },
  wave: { lastsMs: 5500 },
  stamp: { lastsMs: 5500, crowd: "answerPostcard" },
  "postcard-hop": { lastsMs: 4500, crowd: "stampPostcard" },
  "postcard-end": { lastsMs: 4500 },
  "postcard-home": { lastsMs: 9000, openingMs: postcardHomeAtMs },
  "postcard-carried": { lastsMs: 7000 },
  "note-kept": { lastsMs: 4500 },
  checkpoint: { lastsMs: 6000 },
  game: { lastsMs: 5500, openingMs: 3000 },
  trend: { lastsMs: 4500 },
  letter: { lastsMs: 6000 },
  zine: { lastsMs: 5500 },
} satisfies { readonly [Type in Activity["type"]]?: Scene };

/** An activity that has a scene. */
export type News = ActivityOf<keyof typeof scenes>;

export const hasScene = (activity: Activity): activity is News =>
  activity.type in scenes && !(activity.type === "game" && activity.game.outcome === "forfeited");

export const sceneOf = ({ type }: Pick<News, "type">): Scene => scenes[type];

/** A neighbour teases my nara, waves or writes to it. */
export const isAddressedTo = ({ type, target }: News, myName: string): boolean =>
  target === myName && (type === "tease" || type === "wave" || type === "letter");

/** The naras on the way of a postcard, and their stamps. Empty for other news. */
export const routeOf = (
  news: News,
): readonly { readonly nara: string; readonly stamp: string }[] =>
  "card" in news ? news.card.hops : [];

/** All naras that take part. */
export const narasIn = (news: News): readonly string[] => [
  news.actor,
  ...(news.target === undefined ? [] : [news.target]),
  ...routeOf(news).map(({ nara }) => nara),
];

/** Keeps only the last piece of news of each actor. */
export const onePerActor = (all: readonly News[]): readonly News[] => [
  ...new Map(all.map((news) => [news.actor, news])).values(),
];

/**
 * The sentence under the name of my nara.
 *
 * @param crowd several pieces of news of the same type
 * @param isOpening the scene has not shown its ending yet
 */
export function sentenceOf(
  { sentences, crowds }: SceneTexts,
  crowd: readonly News[],
  myName: string,
  isOpening = false,
): string {
  const [news] = crowd;
  if (news === undefined) return "";
  const crowdSentence = sceneOf(news).crowd;
  if (crowd.length > 1 && crowdSentence !== undefined) return crowds[crowdSentence](crowd.length);
  const who = (name: string): Who => (name === myName ? null : name);
  const [actor, target] = [who(news.actor), who(news.target ?? myName)];
  switch (news.type) {
    case "tease":
      return news.isOwnIdea
        ? sentences.ownIdea(news.actor, target)
        : sentences.tease(actor, target);
    case "postcard-home":
      return isOpening ? sentences.postcardTravels : sentences.postcardHome(news.card.hops.length);
    case "postcard-carried":
      if (news.card.from.role === "forwarder") return sentences.postcardPassedOn(news.actor);
      // A postcard has no address, but its text may name my nara.
      return news.card.message.split(/[^\w-]+/).includes(myName)
        ? sentences.postcardNamesMe(news.actor)
        : sentences.postcardCarried(news.actor);
    case "checkpoint":
      return sentences.checkpoint(actor, news.uptimeS * 1000);
    case "game": {
      const step = isOpening || news.game.outcome === "forfeited" ? "begins" : news.game.outcome;
      return sentences.game[step](news.actor, news.isPlayedByUser);
    }
    case "trend":
      return (
        news.words?.text ?? sentences[news.isJoined ? "joinsTrend" : "leavesTrend"](news.actor)
      );
    default:
      return sentences[news.type](actor, target);
  }
}

// Which neighbours stand on the hill, and where. Those that act take the first places.

export interface PlacedNara {
  readonly name: string;
  /** From 0. */
  readonly place: number;
}

/**
 * Lets some naras come to the hill. If it is full, those that took part in no scene for the longest
 * time make room.
 *
 * @param cast sorted by their latest scene, the most recent last.
 */
export const withNaras = (
  cast: readonly PlacedNara[],
  names: readonly string[],
  places: number,
): readonly PlacedNara[] => {
  const wanted = [...new Set(names)].slice(0, places);
  const others = cast.filter(({ name, place }) => !wanted.includes(name) && place < places);
  const staying = others.slice(Math.max(0, others.length + wanted.length - places));
  const alreadyHere = cast.filter(({ name, place }) => wanted.includes(name) && place < places);
  const taken = [...staying, ...alreadyHere].map(({ place }) => place);
  const free = freePlaces(places, taken);
  const placed = wanted.map(
    (name) => alreadyHere.find((one) => one.name === name) ?? { name, place: free.shift() ?? 0 },
  );
  return [...staying, ...placed];
};

/** These naras change places with those in the first places, if all of them fit there. */
export const withNarasFirst = (
  cast: readonly PlacedNara[],
  names: readonly string[],
  firstPlaces: number,
): readonly PlacedNara[] => {
  const theirPlaces = cast.filter(({ name }) => names.includes(name)).map(({ place }) => place);
  if (theirPlaces.length > firstPlaces) return cast;
  const free = freePlaces(firstPlaces, theirPlaces);
  const moves = new Map<number, number>();
  for (const place of theirPlaces.filter((one) => one >= firstPlaces)) {
    const first = free.shift() ?? 0;
    moves.set(place, first).set(first, place);
  }
  return cast.map((one) => {
    const place = moves.get(one.place);
    return place === undefined ? one : { ...one, place };
  });
};

const freePlaces = (places: number, taken: readonly number[]): number[] =>
  Array.from({ length: places }, (_, place) => place).filter((place) => !taken.includes(place));

/** True for news between strangers while the hill is full. They do not come to the hill. */
export const isFarAway = (
  news: News,
  cast: readonly PlacedNara[],
  places: number,
  hasGreetedMe: (name: string) => boolean,
): boolean => {
  const isNear = (name: string): boolean =>
    hasGreetedMe(name) || cast.some((one) => one.name === name);
  return !news.isMine && cast.length >= places && !narasIn(news).some(isNear);
};

/** The person has not seen this nara, so its goodbye is only told in the diary. */
export const isGoodbyeOfStranger = (
  { type, actor }: News,
  isOnHill: (name: string) => boolean,
): boolean => type === "goodbye" && !isOnHill(actor);

/** A friend does not leave the hill. It falls asleep there. */
export const isDepartureOf = ({ type, actor }: News, friends: readonly string[]): boolean =>
  (type === "goodbye" || type === "missing") && friends.includes(actor);

/** More names would cover each other. */
const maxNames = 2;

/** The naras that show their name tag. Only those in the current sentence do, because tags overlap. */
export const namedOnHill = (
  names: readonly string[],
  told: readonly Pick<News, "actor" | "target">[],
): readonly string[] => {
  const inSentence = names.filter((name) =>
    told.some(({ actor, target }) => name === actor || name === target),
  );
  return inSentence.length <= maxNames ? inSentence : [];
};
