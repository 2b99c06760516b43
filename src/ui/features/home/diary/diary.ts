/** Makes a diary of the timeline: the most important stories of each day, the latest first. */

import type { Catalogue } from "../../../../locales/catalogue.ts";
import { isPersonal } from "../../../../nara/view/personal-entries.ts";
import type { TimelineEntry } from "../../../../nara/view/view.ts";
import { hasStoryScene } from "../../scene/scenes.ts";
import { type Story, storiesOf } from "./stories.ts";

export interface DiaryDay {
  /** "Today", "Yesterday", "Monday 4 March". */
  readonly title: string;
  /** The key is the first of the joined entries, which stays the same. */
  readonly stories: ReadonlyMap<TimelineEntry, Story>;
}

export interface DiaryOptions {
  readonly storiesPerDay?: number;
  /** Whether a person may control this neighbour. */
  mayBePerson?(name: string): boolean;
}

const dayMs = 86_400_000;
/** The two latest stories of each of the ranks 0 to 3 (see `rank`) are chosen first, so that no rank fills a day. */
const reservedPerRank = 2;
const lastPersonalRank = 3;

/** @param entries the oldest first. @returns the latest day first. */
export const diaryOf = (
  texts: Catalogue["diary"],
  entries: readonly TimelineEntry[],
  myName: string,
  nowMs: number,
  { storiesPerDay = 8, mayBePerson = () => false }: DiaryOptions = {},
): readonly DiaryDay[] => {
  const days = new Map<string, TimelineEntry[]>();
  for (const entry of entries) {
    const title = titleOf(texts, entry.atMs, nowMs);
    const ofDay = days.get(title);
    if (ofDay === undefined) days.set(title, [entry]);
    else ofDay.push(entry);
  }
  return [...days].reverse().map(([title, ofDay]) => {
    const stories = [...storiesOf(ofDay, myName, dayMs)]
      // The return of somebody else's postcard is not worth a story.
      .filter(([{ action, target }]) => action !== "journey-complete" || target === myName);
    const chosen = byImportance(stories, ([entry]) => rank(entry, myName, mayBePerson)).slice(
      0,
      storiesPerDay,
    );
    // Some events arrive late, so the order of arrival is not the order of time.
    chosen.sort(([, one], [, other]) => other.latest.atMs - one.latest.atMs);
    return { title, stories: new Map(chosen) };
  });
};

/** @param stories the latest first. Those with the same rank stay in this order */
const byImportance = <Item>(stories: readonly Item[], rankOf: (story: Item) => number): Item[] => {
  const ranked = stories
    .map((story) => ({ story, rank: rankOf(story) }))
    .sort((one, other) => one.rank - other.rank);
  const reserved = new Set(
    ranked.filter(
      ({ rank }, at) => rank <= lastPersonalRank && ranked[at - reservedPerRank]?.rank !== rank,
    ),
  );
  return [...reserved, ...ranked.filter((one) => !reserved.has(one))].map(({ story }) => story);
};

/**
 * | rank | stories |
 * |---|---|
 * | 0 | postcards and checkpoints of my nara |
 * | 1 | games that the person played, and teases, waves and stamps that other people may have sent |
 * | 2 | teases, waves and stamps by my nara |
 * | 3 | teases, waves and stamps of residents for my nara |
 * | 4 | the routine of my nara |
 * | 5 | what others did among themselves |
 * | 6 | the many entries that only tell who is online, also about my nara |
 */
const rank = (
  entry: TimelineEntry,
  myName: string,
  mayBePerson: (name: string) => boolean,
): number => {
  const { kind, action = "", actor = "", isEvent, isMine, isChallenger } = entry;
  if (kind === "plaza" || (isEvent && !hasStoryScene(kind))) return 6;
  if (!isMine) return 5;
  if (action === "journey-complete" || kind === "checkpoint") return 0;
  if (!isPersonal(entry)) return 4;
  if (isChallenger || mayBePerson(actor)) return 1;
  return actor === myName ? 2 : 3;
};

const titleOf = (texts: Catalogue["diary"], atMs: number, nowMs: number): string => {
  const date = new Date(atMs).toDateString();
  if (date === new Date(nowMs).toDateString()) return texts.today;
  if (date === new Date(nowMs - dayMs).toDateString()) return texts.yesterday;
  return texts.earlierDay(atMs);
};
