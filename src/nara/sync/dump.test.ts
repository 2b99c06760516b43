import fc from "fast-check";
import { expect, test } from "vitest";
import { newSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import { createDumpReader, dumpLines, restoreDump } from "./dump.ts";

const tease = (index: number, reason = "random") =>
  newSyncEvent("social", BigInt(index + 1), {
    type: "tease",
    actor: "alice",
    target: "río",
    reason,
  });
const textOf = (events: readonly SyncEvent[]) => [...dumpLines(events)].join("");

function readAll(...chunks: readonly string[]) {
  const reader = createDumpReader();
  const events = chunks.flatMap((chunk) => [...reader.push(chunk)]);
  events.push(...reader.end());
  return { ...reader.stats(), count: reader.stats().events, events };
}

test("a dump has one event per line, and survives a round trip", () => {
  const events = [tease(0, "<3"), tease(1), tease(2, "line\nbreak")];
  const text = textOf(events);
  expect(text.split("\n")).toHaveLength(4);
  expect(text).toContain("\\u003c3");
  expect(readAll(text)).toMatchObject({ events, lines: 3, count: 3, bad: {}, firstBad: [] });
});

test("the result does not depend on how a dump is split into chunks", () => {
  const events = [tease(0), tease(1, "日本語 🦊"), tease(2)];
  const text = `${textOf(events)}not an event\n\n${textOf([tease(3)])}`;
  const whole = readAll(text);
  fc.assert(
    fc.property(fc.array(fc.nat(text.length)), (cuts) => {
      const offsets = [0, ...cuts.toSorted((a, b) => a - b), text.length];
      const chunks = offsets.map((offset, index) =>
        text.slice(offset, offsets[index + 1] ?? offset),
      );
      expect(readAll(...chunks)).toEqual(whole);
    }),
  );
});

test("lines that are not events are counted and reported", () => {
  const good = textOf([tease(0)]);
  const text = `${good}{"id":"x"\n\n{"svc":"telepathy"}\n{"svc":"social"}\n{"ts":"x"}\n${good}`;
  expect(readAll(text)).toMatchObject({
    lines: 6,
    count: 2,
    bad: { malformed: 1, unknown_kind: 1, invalid: 1, mistyped: 1 },
    firstBad: [
      { line: 2, reason: "malformed" },
      { line: 4, reason: "unknown_kind" },
      { line: 5, reason: "invalid" },
      { line: 6, reason: "mistyped" },
    ],
  });
});

test("a byte order mark, carriage returns and a missing last line feed are allowed", () => {
  const text = textOf([tease(0), tease(1)])
    .replaceAll("\n", "\r\n")
    .trimEnd();
  expect(readAll(`\ufeff${text}`).events).toEqual([tease(0), tease(1)]);
});

test("a very long line is not stored, and does not affect the others", () => {
  const reader = createDumpReader();
  for (let chunk = 0; chunk < 50; chunk++) reader.push("x".repeat(100_000));
  expect(reader.push(`\n${textOf([tease(0)])}`)).toEqual([tease(0)]);
  expect(reader.stats()).toMatchObject({ lines: 2, bad: { too_large: 1 } });
  reader.push("y".repeat(300_000));
  expect(reader.end()).toEqual([]);
  expect(reader.stats().firstBad).toEqual([
    { line: 1, reason: "too_large" },
    { line: 3, reason: "too_large" },
  ]);
});

test("all bad lines are counted, and the first ones are reported", () => {
  const stats = readAll("?\n".repeat(100_000));
  expect(stats.bad).toEqual({ malformed: 100_000 });
  expect(stats.firstBad).toHaveLength(20);
});

test("the reader never throws, whatever a file contains", () => {
  fc.assert(
    fc.property(fc.array(fc.string({ unit: "binary" })), (chunks) => {
      expect(readAll(...chunks).count).toBe(0);
    }),
  );
});

const heyThere = (from: string) =>
  newSyncEvent("hey-there", 9n, { From: from, PublicKey: `key of ${from}` });
const chau = newSyncEvent("chau", 10n, { From: "carol", PublicKey: "key of carol" });

const chunksOf = (...texts: readonly string[]) =>
  async function* () {
    yield* texts;
  };
const dumpOf = (events: readonly SyncEvent[]) => chunksOf(...dumpLines(events));

/** Creates a fake ingestion that records each batch, and reports one duplicate in each. */
function createFakeIngestion() {
  const batches: (readonly SyncEvent[])[] = [];
  const ingest = async (events: readonly SyncEvent[]) => {
    batches.push(events);
    return { added: events.length - 1, dropped: new Map([["duplicate" as const, 1]]) };
  };
  return { batches, ingest };
}

test("events that contain keys come first, whatever the order in the file", async () => {
  const { batches, ingest } = createFakeIngestion();
  const stats = await restoreDump(dumpOf([tease(0), heyThere("alice"), tease(1), chau]), ingest);
  expect(batches).toEqual([
    [heyThere("alice"), chau],
    [tease(0), tease(1)],
  ]);
  expect(stats).toEqual({
    lines: 4,
    events: 4,
    bad: {},
    firstBad: [],
    stored: 2,
    dropped: { duplicate: 2 },
  });
});

test("a long dump is ingested in batches", async () => {
  const { batches, ingest } = createFakeIngestion();
  const events = Array.from({ length: 4500 }, (_, index) => tease(index));
  await restoreDump(dumpOf(events), ingest);
  expect(batches.map(({ length }) => length)).toEqual([2000, 2000, 500]);
});

test("bad lines are reported once, and an empty dump adds nothing", async () => {
  const { batches, ingest } = createFakeIngestion();
  expect(await restoreDump(chunksOf("?\n"), ingest)).toMatchObject({
    lines: 1,
    bad: { malformed: 1 },
  });
  expect(await restoreDump(chunksOf(), ingest)).toMatchObject({ lines: 0, stored: 0 });
  expect(batches).toEqual([]);
});

test("if reading fails, the batches before the failure stay ingested", async () => {
  const { batches, ingest } = createFakeIngestion();
  const broken = async function* () {
    for (let index = 0; index < 2000; index++) yield* dumpLines([heyThere(`n${index}`)]);
    throw new Error("the disk is gone");
  };
  await expect(restoreDump(broken, ingest)).rejects.toThrow("the disk is gone");
  expect(batches).toHaveLength(1);
});
