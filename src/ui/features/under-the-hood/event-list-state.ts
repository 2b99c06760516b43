/**
 * The state of the event list: search results that load page by page, filters that the browser history
 * restores, and the rows that must be rendered.
 */
import { batch, createSignal, type Signal } from "solid-js";
import type { Catalogue } from "../../../locales/catalogue.ts";
import type { Outcome } from "../../../nara/base/outcome.ts";
import { hasWords } from "../../../nara/codec/written-text.ts";
import type { MemoryPage, MemoryQuery, TimelineEntry } from "../../../nara/view/view.ts";
import { keyedJokes } from "../../base/spoken-lines.ts";

export type MemoryFilter = Pick<MemoryQuery, "kinds" | "name" | "words">;

/** The most events that a host sends in one answer (src/nara/services/recall/recall.ts). */
const pageLength = 500;

export const createMemorySearch = (askForPage: AskForPage, filter: MemoryFilter) => {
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
    /** Number of events that match the filter; undefined until the first answer. */
    total,
    /** Number of events loaded so far, from the newest on. */
    loaded,
    /** Why loading failed. The next call of `loadTo` tries again. */
    trouble,
    /** Undefined if it is not loaded yet. */
    at: (index: number) => (index < loaded() ? entries[index] : undefined),
    /** Loads all events down to this index. */
    async loadTo(index: number): Promise<void> {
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

type AnyHistory = Pick<History, "state" | "replaceState">;

/**
 * A signal whose value is stored in the present entry of the history.
 *
 * @param name unique among all views. @param initial for a view that is opened anew
 */
export const keptInHistory = <Value>(
  history: AnyHistory,
  name: string,
  initial: Value,
): Signal<Value> => {
  const kept = (history.state as { readonly [name: string]: Value } | null)?.[name];
  const [value, setValue] = createSignal(kept ?? initial);
  const setAndKeep = (next: never): void => {
    setValue(next);
    history.replaceState({ ...history.state, [name]: value() }, "");
  };
  return [value, setAndKeep as Signal<Value>[1]];
};

export interface Viewport {
  /** Scroll position, px. */
  readonly topPx: number;
  /** Height of the visible part, px. */
  readonly heightPx: number;
  /** Height of each row, px. */
  readonly rowPx: number;
  readonly total: number;
  /** The row that has the focus stays rendered; -1 for none. */
  readonly focused: number;
}

/** Rendered rows above and below the visible ones, so that a short scroll shows no gap. */
const extraRows = 8;

/** Browsers cannot lay out much higher elements; the limit of Firefox is 17 895 697 px. */
const maxHeightPx = 15_000_000;

/** Ascending indexes. */
export const visibleRows = (sight: Viewport): readonly number[] => {
  const { topPx, heightPx, rowPx, focused } = sight;
  const total = possibleRows(sight.total, rowPx);
  if (rowPx <= 0 || total === 0) return [];
  const first = Math.min(Math.max(0, Math.floor(topPx / rowPx) - extraRows), total - 1);
  const last = Math.min(total - 1, Math.ceil((topPx + heightPx) / rowPx) + extraRows);
  const rows = Array.from({ length: last - first + 1 }, (_, at) => first + at);
  if (focused >= 0 && focused < first) return [focused, ...rows];
  return focused > last && focused < total ? [...rows, focused] : rows;
};

/** The number of rows that a list can show. */
export const possibleRows = (total: number, rowPx: number): number =>
  rowPx <= 0 ? total : Math.min(total, Math.floor(maxHeightPx / rowPx));
