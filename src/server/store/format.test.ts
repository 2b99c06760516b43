import { expect, test } from "vitest";
import { err, ok } from "../../nara/base/result.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createTemporaryDatabase } from "../testing/temporary-database.ts";
import { currentFormat, ensureFormat, readFormat, writeFormat } from "./format.ts";
import { createMemoryStore } from "./memory-store.ts";
import type { Store } from "./store.ts";
import { tables } from "./tables.ts";

const value = Uint8Array.of(1);

test.for([
  [2, "older version"],
  [currentFormat + 1, "newer version"],
] as const)("data in format %s is rejected, and none of it expires", async ([format, error]) => {
  const { open, clock } = createTemporaryDatabase();
  const longLivedMail = { ...tables.mail, ttlMs: 2 * tables.mail.ttlMs };
  const before = await open();
  await writeFormat(before, format);
  await before.table(longLivedMail).put("letter", value);
  const storedFormat = await readFormat(before);
  await before.close();
  await clock.advance(tables.mail.ttlMs);

  const store = await open();
  expect(await ensureFormat(store)).toEqual(err(expect.stringContaining(error)));
  await store.close();

  const after = await open();
  expect(await readFormat(after)).toEqual(storedFormat);
  expect(await after.table(longLivedMail).get("letter")).toEqual(value);
});

test("data that has lost its format version remains usable", async () => {
  const store = createMemoryStore(createVirtualClock());
  await store.table(tables.mail).put("letter", value);
  expect(await ensureFormat(store)).toEqual(ok(undefined));
  expect(await readFormat(store)).toEqual(ok(currentFormat));
  expect(await store.table(tables.mail).get("letter")).toEqual(value);
});

test("servers that start together on an empty store all accept it", async () => {
  const store = createMemoryStore(createVirtualClock());
  for (const result of [ensureFormat(store), ensureFormat(store)])
    expect(await result).toEqual(ok(undefined));
  expect(await readFormat(store)).toEqual(ok(currentFormat));
});

test("an empty store is rejected if its format version cannot be written", async () => {
  const store = createMemoryStore(createVirtualClock());
  const table: Store["table"] = (spec) => ({ ...store.table(spec), create: async () => "failed" });
  expect(await ensureFormat({ ...store, table })).toEqual(
    err(expect.stringContaining("cannot be written")),
  );
});
