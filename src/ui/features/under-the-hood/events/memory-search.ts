/** The results of one search in the remembered events. They are loaded page by page, as needed. */
import { batch, createSignal } from "solid-js";
import type { Catalogue } from "../../../../locales/catalogue.ts";
import type { Outcome } from "../../../../nara/base/outcome.ts";
import { hasWords } from "../../../../nara/codec/written-text.ts";
import type { MemoryPage, MemoryQuery, TimelineEntry } from "../../../../nara/view/view.ts";
import { keyedJokes } from "../../../components/with-joke.ts";

export interface MemorySearch {
  /** Number of events that match the filter; undefined until the first answer. */
  readonly total: () => number | undefined;
  /** Undefined if it is not loaded yet. */
  at(index: number): TimelineEntry | undefined;
  /** Number of events loaded so far, from the newest on. */
  readonly loaded: () => number;
  /** Why loading failed. The next call of `loadTo` tries again. */
  readonly trouble: () => string | undefined;
  /** Loads all events down to this index. */
  loadTo(index: number): void;
}

export type MemoryFilter = Pick<MemoryQuery, "kinds" | "name" | "words">;

/** The most events that a host sends in one answer (src/nara/view/recall.ts). */
const pageLength = 500;

export const createMemorySearch = (
  askForPage: (query: MemoryQuery) => Promise<Outcome<MemoryPage>>,
  filter: MemoryFilter,
): MemorySearch => {
  const entries: TimelineEntry[] = [];
  const [loaded, setLoaded] = createSignal(0);
  const [total, setTotal] = createSignal<number>();
  const [trouble, setTrouble] = createSignal<string>();
  let cursor = "";
  let isComplete = false;
  let lastWanted = -1;
  let isLoading = false;

  const loadPage = async (): Promise<boolean> => {
    const query = { ...filter, cursor, limit: pageLength };
    const result = await askForPage(query);
    if (!result.ok) {
      setTrouble(result.refusal);
      return false;
    }
    const page = result.value;
    entries.push(...page.entries);
    cursor = page.cursor;
    isComplete = cursor === "";
    batch(() => {
      setTrouble(undefined);
      setLoaded(entries.length);
      setTotal(isComplete ? entries.length : Math.max(entries.length + 1, page.total));
    });
    return true;
  };

  return {
    total,
    loaded,
    trouble,
    at: (index) => (index < loaded() ? entries[index] : undefined),
    async loadTo(index) {
      lastWanted = Math.max(lastWanted, index);
      if (isLoading) return;
      isLoading = true;
      while (!isComplete && entries.length <= lastWanted && (await loadPage()));
      isLoading = false;
    },
  };
};

/** The nara only knows the key of a joke. The joke that people read is a text of the page. */

export type AskForPage = (query: MemoryQuery) => Promise<Outcome<MemoryPage>>;

/** Adds the keys of the jokes that contain the words to each query for words. */
export const askWithJokes =
  (jokes: Catalogue["jokes"], ask: AskForPage): AskForPage =>
  (query) => {
    if (query.words === "") return ask(query);
    const jokeKeys = keyedJokes(jokes)
      .filter(([, joke]) => hasWords(joke, query.words))
      .map(([key]) => key);
    return ask({ ...query, jokeKeys });
  };
