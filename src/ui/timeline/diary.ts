/** Makes a diary of the timeline: the most important stories of each day, the latest first. */

import { isPersonal } from "../../nara/view/personal-entries.ts";
import type { TimelineEntry } from "../../nara/view/view.ts";
import { hasStoryScene } from "../scene/scenes.ts";
import type { diaryTexts } from "../texts/en/diary.ts";
import { type Story, storiesOf } from "./stories.ts";

export interface DiaryDay {
  /** "Today", "Yesterday", "Monday 4 March". */
  readonly title: string;
  /** The key is the first of the joined entries, which stays the same. */
  readonly stories: ReadonlyMap<TimelineEntry, Story>;
}

const dayMs = 86_400_000;

/** @param entries the oldest first. @returns the latest day first. */
export const diaryOf = (
  texts: typeof diaryTexts,
  entries: readonly TimelineEntry[],
  myName: string,
  nowMs: number,
  storiesPerDay = 8,
): readonly DiaryDay[] => {
  const days = new Map<string, TimelineEntry[]>();
  for (const entry of entries) {
    const title = titleOf(texts, entry.atMs, nowMs);
    const ofDay = days.get(title);
    if (ofDay === undefined) days.set(title, [entry]);
    else ofDay.push(entry);
  }
  return [...days].reverse().map(([title, ofDay]) => {
    // Sorting keeps the order of stories with the same rank, so the latest of them are chosen.
    const chosen = [...storiesOf(ofDay, myName, dayMs)]
      // The return of somebody else's postcard is not worth a story.
      .filter(([{ action, target }]) => action !== "journey-complete" || target === myName)
      .sort(([one], [other]) => rank(one, myName) - rank(other, myName))
      .slice(0, storiesPerDay);
    // Some events arrive late, so the order of arrival is not the order of time.
    chosen.sort(([, one], [, other]) => other.latest.atMs - one.latest.atMs);
    return { title, stories: new Map(chosen) };
  });
};

/**
 * | rank | stories |
 * |---|---|
 * | 0 | postcards and checkpoints of my nara |
 * | 1 | games that the person played, and teases, waves and stamps by my nara |
 * | 2 | teases, waves and stamps for my nara |
 * | 3 | the routine of my nara |
 * | 4 | what others did among themselves |
 * | 5 | the many entries that only tell who is online, also about my nara |
 */
const rank = (entry: TimelineEntry, myName: string): number => {
  const { kind, action = "", actor, isEvent, isMine, isChallenger } = entry;
  if (kind === "plaza" || (isEvent && !hasStoryScene(kind))) return 5;
  if (!isMine) return 4;
  if (action === "journey-complete" || kind === "checkpoint") return 0;
  if (!isPersonal(entry)) return 3;
  return isChallenger || actor === myName ? 1 : 2;
};

const titleOf = (texts: typeof diaryTexts, atMs: number, nowMs: number): string => {
  const date = new Date(atMs).toDateString();
  if (date === new Date(nowMs).toDateString()) return texts.today;
  if (date === new Date(nowMs - dayMs).toDateString()) return texts.yesterday;
  return texts.earlierDay(atMs);
};
