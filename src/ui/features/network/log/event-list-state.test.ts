import { expect, test, vi } from "vitest";
import { memoryPage } from "../../../../app/services/recall/recall.ts";
import type { MemoryPage, MemoryQuery, TimelineEntry } from "../../../../app/view/view.ts";
import { jokes as jokeTexts } from "../../../../locales/en/scene.ts";
import { ok, type Result } from "../../../../nara/base/result.ts";
import { alwaysEnglish } from "../../../../nara/base/texts.ts";
import { newSyncEvent } from "../../../../nara/events/sync-event.ts";
import { createLedger } from "../../../../nara/ledger/ledger.ts";
import { addEvent } from "../../../../nara/testing/add-event.ts";
import { withJoke } from "../../../base/spoken-lines.ts";
import {
  createEventSearch,
  createHistorySignal,
  possibleRows,
  visibleRows,
  withJokeSearch,
} from "./event-list-state.ts";

const sampleEntry = (index: number): TimelineEntry => ({
  id: `m${index}`,
  kind: "ping",
  atMs: -index,
  icon: "🏓",
  text: "",
  detail: "",
  about: undefined,
  signed: true,
  isEvent: true,
  isMine: false,
});

/** Creates a fake nara with `count` events. */
function naraWith(count: number) {
  const queries: MemoryQuery[] = [];
  const responseTo = ({ cursor, limit }: MemoryQuery): Result<MemoryPage> => {
    const from = Number(cursor ?? 0);
    const entries = Array.from({ length: Math.min(limit, count - from) }, (_, index) =>
      sampleEntry(from + index),
    );
    const next = from + limit < count ? String(from + limit) : undefined;
    return { ok: true, value: { entries, cursor: next, total: count } };
  };
  return {
    queries,
    async fetchPage(query: MemoryQuery): Promise<Result<MemoryPage>> {
      queries.push(query);
      return responseTo(query);
    },
  };
}

const emptyFilter = { kinds: [], name: "", words: "" };

test("one page is loaded for the newest events, and the total is known", async () => {
  const nara = naraWith(20_000);
  const search = createEventSearch(nara.fetchPage, emptyFilter);
  expect(search.total()).toBeUndefined();
  await search.loadTo(20);
  expect([search.total(), search.loaded(), nara.queries.length]).toEqual([20_000, 500, 1]);
  expect(search.at(499)?.id).toBe("m499");
  expect(search.at(500)).toBeUndefined();
});

test("a jump to the end loads all events between, one page at a time", async () => {
  const nara = naraWith(20_000);
  const search = createEventSearch(nara.fetchPage, emptyFilter);
  const loading = [search.loadTo(0), search.loadTo(19_999)];
  expect(nara.queries).toHaveLength(1);
  await Promise.all(loading);
  expect(search.at(19_999)?.id).toBe("m19999");
  expect(nara.queries.map(({ cursor }) => Number(cursor ?? 0))).toEqual(
    Array.from({ length: 40 }, (_, page) => page * 500),
  );
});

test("every request has the filter", async () => {
  const nara = naraWith(600);
  const search = createEventSearch(nara.fetchPage, { kinds: ["ping"], words: "", name: "ann" });
  await search.loadTo(599);
  expect(nara.queries.every(({ kinds, name }) => kinds[0] === "ping" && name === "ann")).toBe(true);
  expect(nara.queries).toHaveLength(2);
});

test("loaded events are not requested again", async () => {
  const nara = naraWith(30);
  const search = createEventSearch(nara.fetchPage, emptyFilter);
  await search.loadTo(10);
  await search.loadTo(29);
  await search.loadTo(1000);
  expect(nara.queries).toHaveLength(1);
  expect(search.total()).toBe(30);
});

test("reports an error, and retries on the next call", async () => {
  const nara = naraWith(3);
  let shouldFail = true;
  const search = createEventSearch(async (query) => {
    if (shouldFail) return { ok: false, error: "asleep" };
    return nara.fetchPage(query);
  }, emptyFilter);
  await search.loadTo(0);
  expect(search.error()).toBe("asleep");
  shouldFail = false;
  await search.loadTo(0);
  expect([search.error(), search.total()]).toEqual([undefined, 3]);
});

const ledger = createLedger({ capacity: 1000 });
for (let at = 1n; at <= 200n; at++) {
  const payload = { type: "tease", actor: "ann", target: "bob", reason: "random" };
  addEvent(ledger, newSyncEvent("social", at * 1_000_000_000n, payload));
}
const fetchPage = withJokeSearch(jokeTexts, async (query) =>
  ok(memoryPage(query, { ledger, me: { name: "ann" }, texts: alwaysEnglish })),
);

/** Searches for words, and returns the results as the user would read them. */
async function searchLines(words: string): Promise<readonly string[]> {
  const result = await fetchPage({ kinds: [], name: "", words, limit: 500 });
  if (!result.ok) throw new Error("The search failed.");
  return result.value.entries.map((entry) => `${entry.text} ${withJoke(jokeTexts, entry)}`);
}

test("a search finds words that occur in several jokes", async () => {
  const expected = (await searchLines("")).filter((line) => line.includes("your"));
  expect(new Set(expected).size).toBeGreaterThan(1);
  expect(await searchLines("Your")).toEqual(expected);
});

test("a search does not match the internal keys of jokes", async () => {
  expect(await searchLines("joke-")).toEqual([]);
});

test("a query without words gets no joke keys", async () => {
  const query = { kinds: [], name: "bob", words: "", limit: 1 };
  const fetchMock = vi.fn(async () => ok({ entries: [], cursor: undefined, total: 0 }));
  await withJokeSearch(jokeTexts, fetchMock)(query);
  expect(fetchMock).toHaveBeenCalledWith(query);
});

const createHistory = (state: unknown) => ({
  state,
  replaceState(next: unknown) {
    this.state = next;
  },
});

test("restores a value from the history entry, and preserves the entry's other state", () => {
  const history = createHistory({ sheets: 1 });
  const [text, setText] = createHistorySignal(history, "search", "");
  expect(text()).toBe("");
  setText("umbrella");
  expect(history.state).toEqual({ sheets: 1, search: "umbrella" });
  const [restored] = createHistorySignal(history, "search", "");
  expect(restored()).toBe("umbrella");
});

const viewport = { topPx: 0, heightPx: 500, rowPx: 100, total: 20_000 };
const ends = (rows: readonly number[]) => [rows[0], rows.at(-1), rows.length];

test("at the top, renders the visible rows and a few below them", () => {
  expect(ends(visibleRows(viewport))).toEqual([0, 13, 14]);
});

test("in the middle, renders a few extra rows on both sides", () => {
  expect(ends(visibleRows({ ...viewport, topPx: 1_000_050 }))).toEqual([9992, 10_014, 23]);
});

test("renders no rows beyond the end, even when scrolled too far", () => {
  expect(ends(visibleRows({ ...viewport, topPx: 1_999_500 }))).toEqual([19_987, 19_999, 13]);
  expect(visibleRows({ ...viewport, total: 3, topPx: 9000 })).toEqual([2]);
});

test("the row with the focus is always rendered", () => {
  expect(visibleRows({ ...viewport, topPx: 100_000, focused: 3 })[0]).toBe(3);
  expect(visibleRows({ ...viewport, focused: 700 }).at(-1)).toBe(700);
  expect(visibleRows({ ...viewport, focused: 2 })).toEqual(visibleRows(viewport));
  expect(visibleRows({ ...viewport, focused: 30_000 })).toEqual(visibleRows(viewport));
});

test("renders no rows if the list is empty or has not been measured yet", () => {
  expect(visibleRows({ ...viewport, total: 0 })).toEqual([]);
  expect(visibleRows({ ...viewport, rowPx: 0 })).toEqual([]);
});

test("limits the height of a list to what browsers can lay out", () => {
  expect(possibleRows(320_000, 100)).toBe(150_000);
  expect(possibleRows(20_000, 100)).toBe(20_000);
  expect(possibleRows(5, 0)).toBe(5);
});
