import { expect, test } from "vitest";
import type { Outcome } from "../../../../nara/base/outcome.ts";
import type { MemoryPage, MemoryQuery, TimelineEntry } from "../../../../nara/view/view.ts";
import { createMemorySearch } from "./memory-search.ts";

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
