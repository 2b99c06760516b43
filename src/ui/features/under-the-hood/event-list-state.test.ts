import { expect, test, vi } from "vitest";
import { jokes as jokeTexts } from "../../../locales/en/scene.ts";
import { accept, type Outcome } from "../../../nara/base/outcome.ts";
import { alwaysEnglish } from "../../../nara/base/texts.ts";
import { newSyncEvent } from "../../../nara/events/sync-event.ts";
import { createLedger } from "../../../nara/ledger/ledger.ts";
import { memoryPage } from "../../../nara/services/recall/recall.ts";
import { addEvent } from "../../../nara/testing/add-event.ts";
import type { MemoryPage, MemoryQuery, TimelineEntry } from "../../../nara/view/view.ts";
import { withJoke } from "../../base/spoken-lines.ts";
import {
  askWithJokes,
  createMemorySearch,
  keptInHistory,
  possibleRows,
  visibleRows,
} from "./event-list-state.ts";

const memory = (at: number): TimelineEntry => ({
  id: `m${at}`,
  kind: "ping",
  atMs: -at,
  icon: "🏓",
  text: "",
  detail: "",
  about: "",
  signed: true,
  isEvent: true,
  isMine: false,
});

/** A nara with `count` events, which answers when the test calls `answerAll`. */
function naraWith(count: number) {
  const asked: MemoryQuery[] = [];
  const waiting: (() => void)[] = [];
  const answerTo = ({ cursor, limit }: MemoryQuery): Outcome<MemoryPage> => {
    const from = Number(cursor || 0);
    const entries = Array.from({ length: Math.min(limit, count - from) }, (_, at) =>
      memory(from + at),
    );
    const next = from + limit < count ? String(from + limit) : "";
    return { ok: true, value: { entries, cursor: next, total: count } };
  };
  return {
    asked,
    ask: (query: MemoryQuery): Promise<Outcome<MemoryPage>> =>
      new Promise((answer) => {
        asked.push(query);
        waiting.push(() => answer(answerTo(query)));
      }),
    async answerAll() {
      while (waiting.length > 0) {
        waiting.shift()?.();
        for (let turn = 0; turn < 10; turn++) await Promise.resolve();
      }
    },
  };
}

const anything = { kinds: [], name: "", words: "" };

test("one page is loaded for the newest events, and the total is known", async () => {
  const nara = naraWith(20_000);
  const search = createMemorySearch(nara.ask, anything);
  expect(search.total()).toBeUndefined();
  search.loadTo(20);
  await nara.answerAll();
  expect([search.total(), search.loaded(), nara.asked.length]).toEqual([20_000, 500, 1]);
  expect(search.at(499)?.id).toBe("m499");
  expect(search.at(500)).toBeUndefined();
});

test("a jump to the end loads all events between, one page at a time", async () => {
  const nara = naraWith(20_000);
  const search = createMemorySearch(nara.ask, anything);
  search.loadTo(0);
  search.loadTo(19_999);
  expect(nara.asked).toHaveLength(1);
  await nara.answerAll();
  expect(search.at(19_999)?.id).toBe("m19999");
  expect(nara.asked.map(({ cursor }) => Number(cursor))).toEqual(
    Array.from({ length: 40 }, (_, page) => page * 500),
  );
});

test("every request has the filter", async () => {
  const nara = naraWith(600);
  const search = createMemorySearch(nara.ask, { kinds: ["ping"], words: "", name: "ann" });
  search.loadTo(599);
  await nara.answerAll();
  expect(nara.asked.every(({ kinds, name }) => kinds[0] === "ping" && name === "ann")).toBe(true);
  expect(nara.asked).toHaveLength(2);
});

test("loaded events are not requested again", async () => {
  const nara = naraWith(30);
  const search = createMemorySearch(nara.ask, anything);
  search.loadTo(10);
  await nara.answerAll();
  search.loadTo(29);
  search.loadTo(1000);
  await nara.answerAll();
  expect(nara.asked).toHaveLength(1);
  expect(search.total()).toBe(30);
});

test("a refusal is reported, and the next call tries again", async () => {
  const nara = naraWith(3);
  let refuses = true;
  const search = createMemorySearch(async (query) => {
    if (refuses) return { ok: false, refusal: "asleep" };
    return nara.ask(query);
  }, anything);
  search.loadTo(0);
  await nara.answerAll();
  await Promise.resolve();
  expect(search.trouble()).toBe("asleep");
  refuses = false;
  search.loadTo(0);
  await Promise.resolve();
  await nara.answerAll();
  expect([search.trouble(), search.total()]).toEqual([undefined, 3]);
});

const ledger = createLedger({ capacity: 1000 });
for (let at = 1n; at <= 200n; at++) {
  const payload = { type: "tease", actor: "ann", target: "bob", reason: "random" };
  addEvent(ledger, newSyncEvent("social", at * 1_000_000_000n, payload));
}
const ask = askWithJokes(jokeTexts, async (query) =>
  accept(memoryPage(query, { ledger, me: { name: "ann" }, texts: alwaysEnglish })),
);

/** The lines that a person reads after a search. */
async function found(words: string): Promise<readonly string[]> {
  const answer = await ask({ kinds: [], name: "", words, cursor: "", limit: 500 });
  if (!answer.ok) throw new Error("The search failed.");
  return answer.value.entries.map((entry) => `${entry.text} ${withJoke(jokeTexts, entry)}`);
}

test("a search finds words that occur in several jokes", async () => {
  const expected = (await found("")).filter((line) => line.includes("your"));
  expect(new Set(expected).size).toBeGreaterThan(1);
  expect(await found("Your")).toEqual(expected);
});

test("a search does not find the keys of plain jokes, which nobody sees", async () => {
  expect(await found("joke-")).toEqual([]);
});

test("a query without words has no keys of jokes", async () => {
  const query = { kinds: [], name: "bob", words: "", cursor: "", limit: 1 };
  const askNara = vi.fn(async () => accept({ entries: [], cursor: "", total: 0 }));
  await askWithJokes(jokeTexts, askNara)(query);
  expect(askNara).toHaveBeenCalledWith(query);
});

const createHistory = (state: unknown) => ({
  state,
  replaceState(next: unknown) {
    this.state = next;
  },
});

test("a value is still there after going back, and the rest of the entry stays as it is", () => {
  const history = createHistory({ sheets: 1 });
  const [text, setText] = keptInHistory(history, "search", "");
  expect(text()).toBe("");
  setText("umbrella");
  expect(history.state).toEqual({ sheets: 1, search: "umbrella" });
  const [again] = keptInHistory(history, "search", "");
  expect(again()).toBe("umbrella");
});

const sight = { topPx: 0, heightPx: 500, rowPx: 100, total: 20_000, focused: -1 };
const ends = (rows: readonly number[]) => [rows[0], rows.at(-1), rows.length];

test("at the top, the visible rows and a few below them", () => {
  expect(ends(visibleRows(sight))).toEqual([0, 13, 14]);
});

test("in the middle, a few rows more on both sides", () => {
  expect(ends(visibleRows({ ...sight, topPx: 1_000_050 }))).toEqual([9992, 10_014, 23]);
});

test("at the end no rows beyond it, even if it is scrolled too far", () => {
  expect(ends(visibleRows({ ...sight, topPx: 1_999_500 }))).toEqual([19_987, 19_999, 13]);
  expect(visibleRows({ ...sight, total: 3, topPx: 9000 })).toEqual([2]);
});

test("the row with the focus is always rendered", () => {
  expect(visibleRows({ ...sight, topPx: 100_000, focused: 3 })[0]).toBe(3);
  expect(visibleRows({ ...sight, focused: 700 }).at(-1)).toBe(700);
  expect(visibleRows({ ...sight, focused: 2 })).toEqual(visibleRows(sight));
  expect(visibleRows({ ...sight, focused: 30_000 })).toEqual(visibleRows(sight));
});

test("an empty list has no rows, and neither has a list that was not measured yet", () => {
  expect(visibleRows({ ...sight, total: 0 })).toEqual([]);
  expect(visibleRows({ ...sight, rowPx: 0 })).toEqual([]);
});

test("a list is never higher than browsers can lay out", () => {
  expect(possibleRows(320_000, 100)).toBe(150_000);
  expect(possibleRows(20_000, 100)).toBe(20_000);
  expect(possibleRows(5, 0)).toBe(5);
});
