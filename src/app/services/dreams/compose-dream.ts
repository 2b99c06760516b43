/**
 * Composes the dream of a day, as a pure function of the soul, the date and the user's history
 * (docs/explanation/interface.md). A dream is a picture of the nara at a place, with companions and
 * a caption. Some places are unlocked by an occasion, such as a first game or a Sunday. Days are
 * counted from 1970-01-01 in the user's time zone. A visit is a day on which the user opens the
 * app. If a Sunday, full moon or birthday passes without a visit, its place is still unlocked for
 * one later dream.
 */

import * as v from "valibot";
import { textBy } from "../../../nara/base/schemas.ts";
import { sha256Hex } from "../../../nara/codec/sha256.ts";
import { isGeneratedName } from "../../../nara/identity/names.ts";
import {
  dreamPictureSchema,
  maxCompanions,
  portraitSchema,
} from "../../user-data/dream-picture.ts";
import { captionsPerKind, type Occasion, type Place, placeNames, places } from "./places.ts";

export const companionSchema = v.object({
  ...portraitSchema.entries,
  /** Set only for friends and residents, because a stranger's nickname is unmoderated text. */
  nickname: v.optional(textBy("subject")),
});
export type Companion = v.InferOutput<typeof companionSchema>;

export const dreamSchema = v.object({
  ...dreamPictureSchema.entries,
  companions: v.array(companionSchema),
  day: v.number(),
  /**
   * An index into the captions of the place. The first `captionsPerKind` captions mention no name,
   * and the others mention the first companion.
   */
  caption: v.number(),
  /** Whether this is a nap: the dream that the user can request on the first day. */
  isNap: v.boolean(),
});
export type Dream = v.InferOutput<typeof dreamSchema>;

export interface DreamSources {
  /** Seeds the shuffle, so that each nara discovers the places in its own order. */
  readonly publicKey: string;
  readonly dreamer: Dream["dreamer"];
  readonly day: number;
  /** The day of the user's first visit. */
  readonly firstDay: number;
  /** All earlier dreams, oldest first. */
  readonly earlierDreams: readonly Pick<Dream, "place" | "caption">[];
  /**
   * The occasions that the user's actions have unlocked. `composeDream` adds the calendar
   * occasions.
   */
  readonly occasions: readonly Occasion[];
  /** The user's friends, most recently active first. */
  readonly friends: readonly Companion[];
  /** The neighbours that the nara met during the user's last visit. */
  readonly company: readonly Companion[];
}

const friendOccasions: readonly (Occasion | undefined)[] = ["friend", "two-friends", "letter"];

export function composeDream(sources: DreamSources): Dream {
  const { publicKey, dreamer, day, firstDay, earlierDreams, friends, company } = sources;
  /** Sorts by ascending rank, and breaks ties with a deterministic shuffle. */
  const ranked = <Item>(items: readonly Item[], rank: (item: Item) => number = () => 0): Item[] =>
    items
      .map((item) => ({ item, hash: sha256Hex(JSON.stringify([publicKey, day, item])) }))
      .sort((a, b) => rank(a.item) - rank(b.item) || (a.hash < b.hash ? -1 : 1))
      .map(({ item }) => item);

  const today = calendarOccasions(day, firstDay);
  const missed = pastOccasions(day, firstDay);
  const dreamsAt = (place: Place) => earlierDreams.filter((dream) => dream.place === place);
  const isUnlocked = (place: Place): boolean => {
    const occasion = places[place];
    return (
      occasion === undefined ||
      sources.occasions.includes(occasion) ||
      today.includes(occasion) ||
      (missed.includes(occasion) && dreamsAt(place).length === 0)
    );
  };
  /**
   * Returns a place's sort key. Places that the nara has never dreamt of come first: those with an
   * occasion today, then those with any occasion, then the rest. The other places follow, starting
   * with the one that was dreamt of longest ago.
   */
  const rankOf = (place: Place): number => {
    const occasion = places[place];
    const lastIndex = earlierDreams.findLastIndex((dream) => dream.place === place);
    if (lastIndex !== -1) return lastIndex;
    return occasion === undefined ? -1 : today.includes(occasion) ? -3 : -2;
  };
  const [place = "moon-fishing"] = ranked(placeNames.filter(isUnlocked), rankOf);

  const closestFriends = friends.slice(0, maxCompanions);
  const candidates = friendOccasions.includes(places[place])
    ? [...closestFriends, ...ranked(company)]
    : ranked([...closestFriends, ...company]);
  const companions = candidates
    .filter(({ id }, index) => candidates.findIndex((other) => other.id === id) === index)
    .slice(0, maxCompanions);

  // The user can send the caption in a letter. A caption therefore never contains a stranger's
  // custom name, which could be offensive.
  const [first] = companions;
  const mayBeNamed =
    first !== undefined &&
    (first.nickname !== undefined || friends.includes(first) || isGeneratedName(first.name));
  const captionCount = captionsPerKind * (mayBeNamed ? 2 : 1);
  const timesUsed = (caption: number): number =>
    dreamsAt(place).filter((dream) => dream.caption === caption).length;
  const [caption = 0] = ranked(
    Array.from({ length: captionCount }, (_, index) => index),
    (index) => 2 * timesUsed(index) + Number(index < captionsPerKind),
  );

  return { day, place, caption, dreamer, companions, isNap: day <= firstDay };
}

/** Naras celebrate their birthday monthly. */
const birthdayIntervalDays = 30;
const synodicMonthDays = 29.530588853;
/** The mean full moon of 2000-01-21, in days since 1970 (Meeus, Astronomical Algorithms, ch. 49). */
const referenceFullMoonDay = 10_977.363;

const fullMoonsBefore = (day: number): number =>
  Math.floor((day - referenceFullMoonDay) / synodicMonthDays);

function calendarOccasions(day: number, firstDay: number): Occasion[] {
  const occasions: Occasion[] = [];
  // 1970-01-04 was a Sunday.
  if (day % 7 === 3) occasions.push("sunday");
  if (fullMoonsBefore(day + 1) > fullMoonsBefore(day)) occasions.push("full-moon");
  if (day > firstDay && (day - firstDay) % birthdayIntervalDays === 0) occasions.push("birthday");
  return occasions;
}

/**
 * Returns the calendar occasions since the first visit. Each recurs within a month, so only the
 * last 30 days are examined.
 */
const pastOccasions = (day: number, firstDay: number): Occasion[] =>
  Array.from({ length: Math.min(day - firstDay, birthdayIntervalDays) }, (_, daysAgo) =>
    calendarOccasions(day - daysAgo - 1, firstDay),
  ).flat();
