/**
 * The state behind the inspector's list of events: paginated search results, filters that are
 * persisted in the browser history, and the row calculations of the virtualised list.
 */
import { batch, createSignal, type Signal } from "solid-js";
import type { MemoryPage, MemoryQuery, TimelineEntry } from "../../../../app/view/view.ts";
import type { Catalogue } from "../../../../locales/catalogue.ts";
import type { Result } from "../../../../nara/base/result.ts";
import { hasWords } from "../../../../nara/codec/written-text.ts";
import { keyedJokes } from "../../../base/spoken-lines.ts";

export type EventListFilter = Pick<MemoryQuery, "kinds" | "name" | "words">;

/** The maximum number of events in one response (see src/app/services/recall/recall.ts). */
const pageLength = 500;

/**
 * Creates a search over the nara's ledger that loads its results on demand, page by page, newest
 * first.
 */
export const createEventSearch = (fetchPage: FetchPage, filter: EventListFilter) => {
  const entries: TimelineEntry[] = [];
  const [loaded, setLoaded] = createSignal(0);
  const [total, setTotal] = createSignal<number>();
  const [error, setError] = createSignal<string>();
  let cursor: string | undefined;
  let isComplete = false;
  let lastWanted = 0;
  let isLoading = false;

  const loadPage = async (): Promise<boolean> => {
    const query = { ...filter, cursor, limit: pageLength };
    const result = await fetchPage(query);
    if (!result.ok) {
      setError(result.error);
      return false;
    }
    const page = result.value;
    entries.push(...page.entries);
    cursor = page.cursor;
    isComplete = cursor === undefined;
    batch(() => {
      setError(undefined);
      setLoaded(entries.length);
      setTotal(isComplete ? entries.length : Math.max(entries.length + 1, page.total));
    });
    return true;
  };

  return {
    /** The number of events that match the filter, or undefined until the first response. */
    total,
    /** The number of events loaded so far. */
    loaded,
    /** The error of the last request, if it failed. The next call of `loadTo` retries. */
    error,
    /** Returns the event at an index, or undefined if it is not loaded yet. */
    at: (index: number) => (index < loaded() ? entries[index] : undefined),
    /**
     * Loads pages until the event at `index` is loaded. Concurrent calls share one sequence of
     * requests.
     */
    async loadTo(index: number): Promise<void> {
      lastWanted = Math.max(lastWanted, index);
      if (isLoading) return;
      isLoading = true;
      while (!isComplete && entries.length <= lastWanted && (await loadPage()));
      isLoading = false;
    },
  };
};

export type FetchPage = (query: MemoryQuery) => Promise<Result<MemoryPage>>;

/**
 * Wraps `fetchPage` so that a text search also matches the jokes of teases. A tease event contains
 * only the key of its joke, and the text that users read is in the page's translation catalogue.
 * The wrapper therefore searches the catalogue, and adds the matching keys to the query.
 */
export const withJokeSearch =
  (jokes: Catalogue["jokes"], fetchPage: FetchPage): FetchPage =>
  (query) => {
    if (query.words === "") return fetchPage(query);
    const jokeKeys = keyedJokes(jokes)
      .filter(([, joke]) => hasWords(joke, query.words))
      .map(([key]) => key);
    return fetchPage({ ...query, jokeKeys });
  };

type AnyHistory = Pick<History, "state" | "replaceState">;

/**
 * Creates a signal whose value is stored in the current history entry, so that Back and Forward
 * restore it.
 *
 * @param name the key in `history.state`, which must be unique across all views.
 * @param initial the value to use if the entry has none.
 */
export const createHistorySignal = <Value>(
  history: AnyHistory,
  name: string,
  initial: Value,
): Signal<Value> => {
  const stored = (history.state as { readonly [name: string]: Value } | null)?.[name];
  const [value, setValue] = createSignal(stored ?? initial);
  const setAndStore = (next: never): void => {
    setValue(next);
    history.replaceState({ ...history.state, [name]: value() }, "");
  };
  return [value, setAndStore as Signal<Value>[1]];
};

export interface Viewport {
  /** The scroll position. */
  readonly topPx: number;
  /** The height of the visible area. */
  readonly heightPx: number;
  /** The height of each row. */
  readonly rowPx: number;
  readonly total: number;
  /**
   * The index of the focused row, if any. That row stays rendered even when scrolled out of view.
   */
  readonly focused?: number | undefined;
}

/**
 * The overscan: rows that are rendered above and below the visible ones, so that a short scroll
 * shows no blank area.
 */
const extraRows = 8;

/**
 * The maximum height of the list. Browsers cannot lay out much taller elements: Firefox's limit is
 * 17 895 697 px.
 */
const maxHeightPx = 15_000_000;

/** Returns the indexes of the rows to render, in ascending order. */
export const visibleRows = (viewport: Viewport): readonly number[] => {
  const { topPx, heightPx, rowPx, focused } = viewport;
  const total = possibleRows(viewport.total, rowPx);
  if (rowPx <= 0 || total === 0) return [];
  const first = Math.min(Math.max(0, Math.floor(topPx / rowPx) - extraRows), total - 1);
  const last = Math.min(total - 1, Math.ceil((topPx + heightPx) / rowPx) + extraRows);
  const rows = Array.from({ length: last - first + 1 }, (_, offset) => first + offset);
  if (focused === undefined) return rows;
  if (focused < first) return [focused, ...rows];
  return focused > last && focused < total ? [...rows, focused] : rows;
};

/** Returns how many of `total` rows fit within the maximum height of the list. */
export const possibleRows = (total: number, rowPx: number): number =>
  rowPx <= 0 ? total : Math.min(total, Math.floor(maxHeightPx / rowPx));
