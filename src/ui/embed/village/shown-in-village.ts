/**
 * Selects what a website village shows. A website village is a separate plaza on which the visitors
 * of an embedding website meet, each represented by a nara (a guest). Nobody moderates it, so it
 * shows no user-written text, such as nicknames, custom names or the jokes in teases.
 */

import type { GameResult } from "../../../app/base/hands.ts";
import type { SleepingGuest } from "../../../app/view/sleeping-guest.ts";
import type { NeighbourView } from "../../../app/view/view.ts";
import type { NaraView } from "../../../app/view/view-parts.ts";
import type { Catalogue, ViewTexts } from "../../../locales/catalogue.ts";
import type { ShownText } from "../../../locales/phrase.ts";
import { isGeneratedName, isVillageResidentName } from "../../../nara/identity/names.ts";
import type { NameResolver } from "../../../shared/display-name.ts";
import { outdatedAfterMs } from "../../features/scene/scene-queue.ts";
import { type News, narasIn, sentenceOf } from "../../features/scene/scenes.ts";

type VillageTexts = ViewTexts["village"];

/** Returns whether a name is safe to show, because no user has chosen it. */
export const isShownName = (name: string): boolean =>
  isGeneratedName(name) || isVillageResidentName(name);

/**
 * Returns whether the nara belongs to a visitor. All other naras in the village are its residents.
 */
export const isGuest = (name: string): boolean => !isVillageResidentName(name);

/** Returns whether a neighbour is shown. A host replaces the residents, and is no visitor itself. */
export const isShownBeside = (hostName: string | undefined, name: string): boolean =>
  isShownName(name) && (hostName === undefined || (isGuest(name) && name !== hostName));

/** Returns the online neighbours that are shown. */
export const neighboursIn = (
  { neighbours }: Pick<NaraView, "neighbours">,
  hostName?: string,
): readonly NeighbourView[] =>
  neighbours.filter(({ name, online }) => online === "ONLINE" && isShownBeside(hostName, name));

/**
 * Returns a sentence with the number of visitors, including the user. A lone reader also learns how many
 * have been there this week, as far as the server lists them.
 */
export function hereText(
  texts: VillageTexts,
  neighbours: readonly NeighbourView[],
  { count, mayBeMore } = { count: 1, mayBeMore: false },
): string {
  const here = neighbours.filter(({ name }) => isGuest(name)).length + 1;
  return here > 1 || count === 1 ? texts.guestsHere(here) : texts.guestsThisWeek(count, mayBeMore);
}

/** Moves visitors before residents. The sort is stable. */
export const guestsFirst = (naras: readonly NeighbourView[]): readonly NeighbourView[] =>
  naras.toSorted((a, b) => Number(isGuest(b.name)) - Number(isGuest(a.name)));

/** From this many other visitors on, no place is left for a sleeper. */
const maxSleepers = 3;

/**
 * Returns a value that changes when the recent guests must be fetched again: a guest that leaves may
 * have been kept, and then does not sleep. A busy village draws no sleepers, and asks for none.
 */
export function companyOf(myName: string, neighbours: readonly NeighbourView[]): string {
  const guests = neighbours.map(({ name }) => name).filter(isGuest);
  return guests.length < maxSleepers ? [myName, ...guests.sort()].join() : "";
}

/**
 * Returns the recent guests that are drawn asleep. They only fill the places that no visitor needs.
 *
 * @param myNames the user's guest, the nara that the user has kept, and the host
 * @param present the names of the other naras that are online or still on the stage
 * @param places sleepers are added until this many other visitors are drawn
 */
export function selectSleepers(
  recent: readonly SleepingGuest[],
  myNames: readonly string[],
  present: readonly string[],
  places: number,
): readonly SleepingGuest[] {
  const guests = new Set(present.filter(isGuest));
  return recent
    .filter(({ name }) => !myNames.includes(name) && !guests.has(name))
    .slice(0, Math.max(0, places - guests.size));
}

/**
 * The types of activity (`News`) that a village animates. The other types either contain
 * user-written text, as postcards do, or need the scenery of the app's home page.
 */
const shownTypes: readonly News["type"][] = [
  "howdy",
  "arrival",
  "goodbye",
  "tease",
  "wave",
  "game",
];

/**
 * Returns the activity as a village may show it, or undefined if it must be hidden. The joke of a
 * tease is removed, because it can be arbitrary text.
 */
export const shownPartOf = (news: News, showsNara = isShownName): News | undefined => {
  const isShown = shownTypes.includes(news.type) && narasIn(news).every((name) => showsNara(name));
  if (!isShown || news.mail !== undefined) return undefined;
  return news.type === "tease" ? { ...news, reason: "" } : news;
};

/** Returns the result of the game, or undefined if the activity is not a game. */
export const gameIn = (news: News): GameResult | undefined =>
  news.type === "game" ? news.game : undefined;

/**
 * Returns the sentence that describes the animated activities. Groups of naras are described with
 * the village's own texts, because the texts of the app's home page would call them "neighbours".
 */
export const sentenceIn = (
  texts: VillageTexts,
  scene: Catalogue["scene"],
  played: readonly News[],
  myName: string,
  shownName: NameResolver,
): ShownText => {
  const crowds = { ...scene.crowds, ...texts.crowds };
  return sentenceOf({ ...scene, crowds }, played, myName, shownName) ?? "";
};

interface VillageStatusInput {
  /** The activities of the last animation. */
  readonly played: readonly News[];
  readonly hostName?: string | undefined;
  /** The name of the nara that the user has kept. */
  readonly shownAs?: string | undefined;
}

/**
 * Returns the description of the last animation if its activity is less than a minute old, and
 * otherwise a hint about what the user can do.
 */
export const newsIn = (
  texts: VillageTexts,
  scene: Catalogue["scene"],
  { me, neighbours }: Pick<NaraView, "me" | "neighbours">,
  { played, hostName, shownAs }: VillageStatusInput,
  nowMs: number,
  shownName: NameResolver,
): ShownText => {
  if (played.some(({ atMs }) => nowMs - atMs < outdatedAfterMs))
    return sentenceIn(texts, scene, played, me.name, shownName);
  if (neighboursIn({ neighbours }, hostName).length > 0) return texts.chooseNara;
  return hostName === undefined ? texts.nobodyMet : texts.youAre(shownName(shownAs ?? me.name));
};
