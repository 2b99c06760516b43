/** The results of one search in the remembered events. They are loaded page by page, as needed. */
import { batch, createSignal } from "solid-js";
import type { Outcome } from "../../../../nara/base/outcome.ts";
import type { MemoryPage, MemoryQuery, TimelineEntry } from "../../../../nara/view/view.ts";

export interface MemorySearch {
  /** Number of events that match the filter; undefined until the first answer. */
  readonly total: () => number | undefined;
  /** Undefined if it is not loaded yet. */
  at(index: number): TimelineEntry | undefined;
  /** Whether an event with this id is among those loaded so far. */
  has(id: string): boolean;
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
  const ids = new Set<string>();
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
    for (const { id } of page.entries) ids.add(id);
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
    has: (id) => loaded() > 0 && ids.has(id),
    async loadTo(index) {
      lastWanted = Math.max(lastWanted, index);
      if (isLoading) return;
      isLoading = true;
      while (!isComplete && entries.length <= lastWanted && (await loadPage()));
      isLoading = false;
    },
  };
};
