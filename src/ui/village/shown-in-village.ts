/** What a reader of a website sees of the naras of the others. Nothing of it is text that somebody wrote. */
import type { NeighbourView, TimelineEntry } from "../../nara/view/view.ts";
import type { NaraView } from "../../nara/view/view-parts.ts";
import { isGeneratedName, isVillageResidentName } from "../../worker/generated-names.ts";
import { latestNews } from "../scene/read-news.ts";
import { outdatedAfterMs } from "../scene/scene-queue.ts";
import { sentenceOf } from "../scene/scenes.ts";
import type { sceneTexts } from "../texts/en/scene.ts";
import type { villageTexts } from "../texts/en/village.ts";

type VillageTexts = typeof villageTexts;

const isShownName = (name: string): boolean => isGeneratedName(name) || isVillageResidentName(name);

/** Leaves out names that somebody has chosen. */
export const neighboursIn = ({
  neighbours,
}: Pick<NaraView, "neighbours">): readonly NeighbourView[] =>
  neighbours.filter(({ name, online }) => online === "ONLINE" && isShownName(name));

/** Says how many readers are here, my own nara included. */
export const hereText = (texts: VillageTexts, neighbours: readonly NeighbourView[]): string =>
  texts.readersHere(neighbours.filter(({ name }) => !isVillageResidentName(name)).length + 1);

export const offerTo = (texts: VillageTexts, name: string): string =>
  isVillageResidentName(name) ? texts.residentChosen(name) : texts.readerChosen(name);

/** The names of trends are free text. */
const hasFixedText = ({ kind, about, actor = about }: TimelineEntry): boolean =>
  kind !== "trend" && [about, actor].every(isShownName);

/** The news of the last minute. Without any, what the reader can do. */
export const newsIn = (
  texts: VillageTexts,
  scene: typeof sceneTexts,
  { me, neighbours, plaza, timeline }: Pick<NaraView, "me" | "neighbours" | "plaza" | "timeline">,
  nowMs: number,
): string => {
  if (plaza.state === "offline") return texts.offline;
  const recent = timeline.filter(
    (entry) => hasFixedText(entry) && nowMs - entry.atMs < outdatedAfterMs,
  );
  const news = sentenceOf(scene, latestNews({ me, timeline: recent }), me.name);
  if (news !== "") return news;
  return neighboursIn({ neighbours }).length === 0 ? scene.noNews : texts.chooseNara;
};

const shownKinds: readonly TimelineEntry["kind"][] = ["hey-there", "howdy", "social"];
/** How long the icon is shown. */
const iconMs = 8000;

/** The icon of what a neighbour has just done; "" if it did nothing. */
export const latestIconOf = (
  name: string,
  { timeline }: Pick<NaraView, "timeline">,
  nowMs: number,
): string =>
  timeline.findLast(
    ({ about, kind, atMs }) => about === name && shownKinds.includes(kind) && nowMs - atMs < iconMs,
  )?.icon ?? "";
