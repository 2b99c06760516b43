/** Groups the diary's stories into sections, so that every row is below the heading that applies to it. */
import type { Cut } from "../../base/cut.ts";
import { dayOf } from "../../context/time.ts";
import type { Story } from "./diary-stories.ts";

export interface DiaryStory extends Story {
  /** True if the story is unread or needs an action. Pinned stories come before all others. */
  readonly isPinned?: boolean;
}

/** A day, or `missed` for the pinned stories of earlier days, which today's rows would bury. */
export type DiarySection = number | "missed";

/** The number of stories that a section shows after its pinned ones. */
const furtherCount = 11;

/**
 * Returns the non-empty sections in display order: `missed`, and then the days from today backwards.
 * Pinned stories lead their section. All other rows are in order of time.
 *
 * @param stories the most important first
 */
export function groupIntoSections(
  stories: readonly DiaryStory[],
  today: number,
  cut: Cut<DiaryStory>,
): ReadonlyMap<DiarySection, readonly DiaryStory[]> {
  // Another nara's clock may be ahead, so a story can be dated tomorrow.
  const dayOfStory = ({ atMs }: Story): number => Math.min(dayOf(atMs), today);
  const sectionOf = (story: DiaryStory): DiarySection =>
    story.isPinned && dayOfStory(story) < today ? "missed" : dayOfStory(story);
  const sections = new Map<DiarySection, readonly DiaryStory[]>();
  for (const section of ["missed" as const, ...new Set(latestFirst(stories).map(dayOfStory))]) {
    const all = stories.filter((story) => sectionOf(story) === section);
    const further = cut(
      all.filter(({ isPinned }) => !isPinned),
      furtherCount,
    );
    if (all.length > 0)
      sections.set(section, [...all.filter(({ isPinned }) => isPinned), ...latestFirst(further)]);
  }
  return sections;
}

export const latestFirst = (stories: readonly Story[]): readonly Story[] =>
  stories.toSorted((a, b) => b.atMs - a.atMs);
