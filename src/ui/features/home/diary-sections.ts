/** Groups the diary's stories into sections, so that every row is below the heading that applies to it. */
import { dayOf } from "../../context/time.ts";
import type { Story } from "./diary-stories.ts";

export interface DiaryStory extends Story {
  /** True if the story happened while the user was away. */
  readonly isMissed?: boolean;
  /** True if the story is unread or needs an action. Pinned stories come before all others. */
  readonly isPinned?: boolean;
}

/** A day, or `missed` for the personal news of earlier days, which today's rows would bury. */
export type DiarySection = number | "missed";

/** Missed news leads its section if it is among this many of the most important stories. */
const leadingCount = 3;
/** The number of stories that a section shows after its leading ones. */
const furtherCount = 11;

/**
 * Returns the non-empty sections in display order: `missed`, and then the days from today backwards.
 * Pinned stories and missed personal news lead their section. All other rows are in order of time.
 *
 * @param stories the most important first
 */
export function groupIntoSections(
  stories: readonly DiaryStory[],
  today: number,
): ReadonlyMap<DiarySection, readonly DiaryStory[]> {
  const leading = new Set(
    stories.filter((story, rank) => story.isPinned || (isMissedNews(story) && rank < leadingCount)),
  );
  // Another nara's clock may be ahead, so a story can be dated tomorrow.
  const dayOfStory = ({ atMs }: Story): number => Math.min(dayOf(atMs), today);
  const sectionOf = (story: DiaryStory): DiarySection =>
    leading.has(story) && dayOfStory(story) < today ? "missed" : dayOfStory(story);
  const sections = new Map<DiarySection, readonly DiaryStory[]>();
  for (const section of ["missed" as const, ...new Set(latestFirst(stories).map(dayOfStory))]) {
    const all = stories.filter((story) => sectionOf(story) === section);
    const further = all.filter((story) => !leading.has(story)).slice(0, furtherCount);
    if (all.length > 0)
      sections.set(section, [
        ...all.filter((story) => leading.has(story)),
        ...latestFirst(further),
      ]);
  }
  return sections;
}

export const latestFirst = (stories: readonly Story[]): readonly Story[] =>
  stories.toSorted((a, b) => b.atMs - a.atMs);

const isMissedNews = ({ isMissed = false, isAboutMe, isByUser }: DiaryStory): boolean =>
  isMissed && isAboutMe && isByUser;
