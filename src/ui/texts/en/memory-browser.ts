/** The list of all remembered events. */
import { withThinSpaces } from "../amounts.ts";

export const memoryBrowserTexts = {
  topic: "memory-browser" as const,
  title: "All memories",
  loading: "Loading…",
  total: (count: number) => (count === 1 ? "1 memory" : `${withThinSpaces(count)} memories`),
  matching: (count: number, all: number) =>
    `${withThinSpaces(count)} of ${withThinSpaces(all)} memories match`,
  showNewer: "Show newer ones",
  tryAgain: "Try again",
  search: "Search",
  searchHint: "A name or a word",
  nothingFound: "No memories found.",
  list: "Memories, newest first",
  tooLong: "The list is too long to show the rest. Choose a kind or a name.",
  kinds: "Kinds of memories",
  allKinds: "All kinds",
};
