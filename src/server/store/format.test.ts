import { expect, test } from "vitest";
import { err, ok } from "../../nara/base/result.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createTemporaryDatabase } from "../testing/temporary-database.ts";
import { currentFormat, ensureFormat, previousFormat, readFormat, writeFormat } from "./format.ts";
import { createMemoryStore } from "./memory-store.ts";
import { readOwnerKey } from "./records.ts";
import { listRecoveryIds } from "./recovery-index.ts";
import { encodeJson, type Store } from "./store.ts";
import { tables } from "./tables.ts";

const value = Uint8Array.of(1);

test.for([
  [previousFormat - 1, "older version"],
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

test("an upgrade indexes recovery entries, and reserves the proven names that have no owner", async () => {
  const store = createMemoryStore(createVirtualClock());
  const [key, otherKey] = [btoa("a".repeat(32)), btoa("b".repeat(32))];
  await writeFormat(store, previousFormat);
  await store.table(tables.recovery).put("id", encodeJson({ owner: key }));
  await store
    .table(tables.registrations)
    .put("user", encodeJson({ key: otherKey, renewedAtMs: 0 }));
  const proofs = { gopher: true, user: true, replayed: false };
  for (const [name, isKeyProven] of Object.entries(proofs))
    await store.table(tables.metLooks).put(name, encodeJson({ publicKey: key, isKeyProven }));

  for (const result of [ensureFormat(store), ensureFormat(store)])
    expect(await result).toEqual(ok(undefined));
  expect(await readFormat(store)).toEqual(ok(currentFormat));
  expect(await listRecoveryIds(store, key)).toEqual(["id"]);
  const owners = Object.keys(proofs).map((name) => readOwnerKey(store, name));
  expect(await Promise.all(owners)).toEqual([key, otherKey, undefined]);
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
