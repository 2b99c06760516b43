import fc from "fast-check";
import { expect, test } from "vitest";
import { maxBatchBytes, maxBatchEvents } from "../base/limits.ts";
import { decodeGoStream, int64, text } from "../codec/go-types.ts";
import { plazaLimits } from "../codec/json-reader.ts";
import { encodeSyncEvent, newSyncEvent } from "../events/sync-event.ts";
import { runAtOnce, zineType as wireZine } from "../testing/event-lists.ts";
import { readListMessage, runCoroutine } from "./event-list.ts";

const batchLimits = { ...plazaLimits, size: maxBatchBytes, entries: maxBatchEvents };
const zineType = { from: text, created_at: int64, signature: text };
const read = (source: string) => runAtOnce(readListMessage(source, zineType));
const event = (index: number): string =>
  encodeSyncEvent(
    newSyncEvent("social", BigInt(index + 1), { type: "tease", actor: "bob", target: "carol" }),
  );
const many = (count: number): string[] => Array.from({ length: count }, (_, index) => event(index));

test("incremental parsing gives the same result as Go", () => {
  const bits = fc.constantFrom(
    ...['"from":"bob"', '"FROM":"x"', '"created_at":5', '"created_at":"5"', '"events":null'],
    ...['"events":[]', '"events":{}', `"events":[${event(1)}]`, `"Events":[${event(2)},null]`],
    ...['"events":[{"id":"a"}]', '"else":[1,{"a":[]}]', '"signature":null', '"from":', "}", ","],
  );
  fc.assert(
    fc.property(
      fc.array(bits, { maxLength: 6 }),
      fc.constantFrom("{", "", "[", " {"),
      (parts, open) => {
        const source = `${open}${parts.join(",")}}`;
        const expected = decodeGoStream(wireZine, source, batchLimits);
        const found = read(source);
        if (!expected.ok) expect(found).toEqual(expected);
        else {
          const { events, ...head } = expected.value;
          expect(found).toMatchObject({ ok: true, value: { head, events } });
        }
      },
    ),
    { numRuns: 2000 },
  );
});

test("a long message is parsed in several steps, with the same result", async () => {
  const events = many(maxBatchEvents);
  const filler = `"more":${JSON.stringify(Array(2200).fill("x".repeat(100)))}`;
  const source = `{"created_at":7,"events":[${events.join(" , ")}],${filler},"from":"bob"} and more`;
  expect(source.length).toBeGreaterThan(1_400_000);
  let steps = 0;
  const found = await runCoroutine(readListMessage(source, zineType), {
    yieldToEventLoop: async () => {
      steps++;
    },
  });
  expect(steps).toBeGreaterThanOrEqual(4);
  const expected = decodeGoStream(wireZine, source, batchLimits);
  expect(found).toMatchObject({
    ok: true,
    value: {
      head: { from: "bob", created_at: 7n },
      events: expected.ok ? expected.value.events : [],
    },
  });
});

test("events beyond the limit are counted, but not read", () => {
  const more = Array(90_000).fill('{"id":"x","social":{"type":7}}');
  const found = read(`{"events":[${[...many(maxBatchEvents), ...more].join(",")}]}`);
  expect(found.ok && found.value.events?.length).toBe(maxBatchEvents);
  expect(found.ok && found.value.ids.length).toBe(100_000);
  const tooMany = `{"events":[${Array(100_001).fill("{}").join(",")}]}`;
  expect(read(tooMany)).toEqual({ ok: false, error: "too_many_entries" });
});

test("the limits for events apply to all repetitions of their key together", () => {
  const lists = (count: number) =>
    `{${Array(count).fill(`"events":[${Array(maxBatchEvents).fill("{}")}]`)}}`;
  const twice = read(lists(2));
  expect(twice.ok && twice.value.events?.length).toBe(0);
  expect(read(lists(11)).ok).toBe(false);
});

test("a value that is longer than a chunk is rejected", () => {
  const long = `{"id":"${"x".repeat(4000)}","social":{"a":[${Array(400_000).fill("1").join(",")}]}}`;
  for (const source of [`{"events":[${long}]}`, `{"from":"bob","more":[${long},${long}]}`]) {
    expect(read(source)).toEqual({ ok: false, error: "too_large" });
  }
  expect(read(`{"from":"bob"${" ".repeat(2_000_000)}}`)).toEqual({
    ok: false,
    error: "too_large",
  });
});

test("the parser yields often while it reads ten megabytes", async () => {
  const escaped = `{"id":"x","ts":1,"svc":"social","social":{"type":"tease","reason":"${"\\u0041".repeat(680)}"}}`;
  const source = `{"events":[${Array(2400).fill(escaped).join(",")}]}`;
  expect(source.length).toBeGreaterThan(9_900_000);
  let steps = 0;
  const found = await runCoroutine(readListMessage(source, zineType), {
    yieldToEventLoop: async () => {
      steps++;
    },
  });
  expect(found.ok && found.value.ids.length).toBe(2400);
  expect(steps).toBeGreaterThan(30);
});
