/** Which neighbours stand on the hill, and where. Those that act take the first places. */
import { type News, narasIn } from "./scenes.ts";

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
