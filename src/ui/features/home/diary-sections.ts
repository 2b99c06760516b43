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

export interface SectionRows {
  readonly rows: readonly DiaryStory[];
  /** What residents and other programs did, which takes one line until it is opened. */
  readonly folded: readonly DiaryStory[];
}

/** The number of stories that a section shows after its pinned ones, and that it folds. */
const furtherCount = 11;

/**
 * Returns the non-empty sections in display order: `missed`, and then the days from today backwards.
 * Pinned stories lead their section. All other rows are in order of time. People come before
 * residents, so the stories of programs are folded, except for today's in a diary without people.
 *
 * @param stories the most important first
 */
export function groupIntoSections(
  stories: readonly DiaryStory[],
  today: number,
  cut: Cut<DiaryStory>,
): ReadonlyMap<DiarySection, SectionRows> {
  // Another nara's clock may be ahead, so a story can be dated tomorrow.
  const dayOfStory = ({ atMs }: Story): number => Math.min(dayOf(atMs), today);
  const sectionOf = (story: DiaryStory): DiarySection =>
    story.isPinned && dayOfStory(story) < today ? "missed" : dayOfStory(story);
  const hasPeople = stories.some(({ isByPerson }) => isByPerson);
  const isFolded = (story: DiaryStory) =>
    story.isByProgram && (hasPeople || dayOfStory(story) < today);
  const shorten = (some: readonly DiaryStory[]) => latestFirst(cut(some, furtherCount));
  const sections = new Map<DiarySection, SectionRows>();
  for (const section of ["missed" as const, ...new Set(latestFirst(stories).map(dayOfStory))]) {
    const all = stories.filter((story) => sectionOf(story) === section);
    if (all.length === 0) continue;
    const further = all.filter(({ isPinned }) => !isPinned);
    const unfolded = shorten(further.filter((story) => !isFolded(story)));
    sections.set(section, {
      rows: [...all.filter(({ isPinned }) => isPinned), ...unfolded],
      folded: shorten(further.filter(isFolded)),
    });
  }
  return sections;
}

export const latestFirst = (stories: readonly Story[]): readonly Story[] =>
  stories.toSorted((a, b) => b.atMs - a.atMs);
