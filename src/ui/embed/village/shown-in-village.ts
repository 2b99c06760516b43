/** What a reader of a website sees of the naras of the others. Nothing of it is text that somebody wrote, so no nickname. */

import type { Catalogue } from "../../../locales/catalogue.ts";
import { isGeneratedName, isVillageResidentName } from "../../../nara/identity/names.ts";
import type { GameResult } from "../../../nara/services/rock-paper-scissors/rock-paper-scissors.ts";
import type { NeighbourView } from "../../../nara/view/view.ts";
import type { NaraView } from "../../../nara/view/view-parts.ts";
import { outdatedAfterMs } from "../../features/scene/scene-queue.ts";
import { type News, narasIn, sentenceOf } from "../../features/scene/scenes.ts";

type VillageTexts = Catalogue["village"];

export const isShownName = (name: string): boolean =>
  isGeneratedName(name) || isVillageResidentName(name);

/** The others are the residents of the village. */
export const isReader = (name: string): boolean => !isVillageResidentName(name);

/** Leaves out names that somebody has chosen. */
export const neighboursIn = ({
  neighbours,
}: Pick<NaraView, "neighbours">): readonly NeighbourView[] =>
  neighbours.filter(({ name, online }) => online === "ONLINE" && isShownName(name));

/** Says how many readers are here, my own nara included. */
export const hereText = (texts: VillageTexts, neighbours: readonly NeighbourView[]): string =>
  texts.readersHere(neighbours.filter(({ name }) => isReader(name)).length + 1);

/** Readers come before residents. The order within both groups stays. */
export const readersFirst = (naras: readonly NeighbourView[]): readonly NeighbourView[] =>
  naras.toSorted((one, other) => Number(isReader(other.name)) - Number(isReader(one.name)));

/** All other scenes show what somebody wrote, such as a trend or a postcard, or need a landscape. */
const shownTypes: readonly News["type"][] = [
  "howdy",
  "arrival",
  "goodbye",
  "tease",
  "wave",
  "game",
];

/** What a village plays of a piece of news; undefined for nothing. The joke of a tease can be any text. */
export const shownPartOf = (news: News): News | undefined => {
  const isShown = shownTypes.includes(news.type) && narasIn(news).every(isShownName);
  if (!isShown || news.mail !== undefined) return undefined;
  return news.type === "tease" ? { ...news, joke: "" } : news;
};

/** Undefined if the news is not about a game. */
export const gameIn = (news: News): GameResult | undefined =>
  news.type === "game" ? news.game : undefined;

/** The sentence of a scene. Unlike the first screen, a village does not speak of neighbours. */
export const sentenceIn = (
  texts: VillageTexts,
  scene: Catalogue["scene"],
  played: readonly News[],
  myName: string,
): string => {
  const crowds = { ...scene.crowds, ...texts.crowds };
  return sentenceOf({ ...scene, crowds }, played, myName);
};

interface Happenings {
  /** The last scene. */
  readonly played: readonly News[];
  /** What follows from a click of the reader; "" for nothing. */
  readonly told: string;
}

/** The sentence of the last scene, for a minute. Then a hint about what the reader can do. */
export const newsIn = (
  texts: VillageTexts,
  scene: Catalogue["scene"],
  { me, neighbours }: Pick<NaraView, "me" | "neighbours">,
  { played, told }: Happenings,
  nowMs: number,
): string => {
  if (told !== "") return told;
  if (played.some(({ atMs }) => nowMs - atMs < outdatedAfterMs))
    return sentenceIn(texts, scene, played, me.name);
  return neighboursIn({ neighbours }).length === 0 ? texts.nobodyMet : texts.chooseNara;
};
