/** The list of all remembered events. */
import { withThinSpaces } from "../amounts.ts";

const memories = (count: number): string =>
  count === 1 ? "1 memory" : `${withThinSpaces(count)} memories`;

export const memoryBrowserTexts = {
  topic: "memory-browser" as const,
  title: "All memories",
  loading: "Loading…",
  total: memories,
  matching: (count: number, all: number) =>
    `${withThinSpaces(count)} of ${memories(all)} ${count === 1 ? "matches" : "match"}`,
  showNewer: "Show newer ones",
  tryAgain: "Try again",
  search: "Search",
  searchHint: "A name or a word",
  nothingFound: "No memories found.",
  withOthers: (matching: string, count: number) =>
    `${matching}. ${count === 1 ? "1 other result" : `${count} other results`}.`,
  onlyOthers: (count: number) => (count === 1 ? "1 result" : `${count} results`),
  /** These words find lines of the diary that do not contain them. */
  searchWords: { game: "games", trend: "trends", postcard: "postcards" },
  inDiary: "In the diary and on postcards",
  inMemory: "In your nara's memory",
  postcardUnderWay: "your postcard is under way",
  openPostcard: <Part>(message: string, hidden: (words: string) => Part) => [
    "Open the postcard",
    hidden(` “${message}”`),
  ],
  list: "Memories, newest first",
  tooLong: "The list is too long to show the rest. Choose a kind or a name.",
  kinds: "Kinds of memories",
  allKinds: "All kinds",
};
