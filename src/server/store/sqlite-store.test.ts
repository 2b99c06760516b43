import fs, { readFileSync, statSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { setImmediate } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { sha256Hex } from "../../nara/codec/sha256.ts";
import { limits } from "../base/limits.ts";
import { expectMode } from "../testing/platform.ts";
import { backdateRow, createTemporaryDatabase, pageBytes } from "../testing/temporary-database.ts";
import { openDatabase } from "./sqlite-file.ts";
import { StoreError, type Table } from "./store.ts";
import { bytesOf, parcels, storeAcceptance } from "./store-acceptance.ts";
import { tables } from "./tables.ts";

const value = bytesOf("value");
const textOf = (file: string): string =>
  readFileSync(file, "latin1") + readFileSync(`${file}-wal`, "latin1");

/** Holds back the next flush of a file. Resolves with the file's inode, and the callback that ends it. */
const holdNextFlush = () =>
  new Promise<{ inode: number; end: fs.NoParamCallback }>((resolve) => {
    const spy = vi.spyOn(fs, "fdatasync").mockImplementation((descriptor, end) => {
      spy.mockRestore();
      syncBuiltinESMExports();
      resolve({ inode: fs.fstatSync(descriptor).ino, end });
    });
    syncBuiltinESMExports();
  });

storeAcceptance("SQLite", async () => {
  const { open, clock } = createTemporaryDatabase();
  return { store: await open(), pass: clock.advance };
});

test("entries survive a restart, and only their owner can read the files", async () => {
  const { open, file } = createTemporaryDatabase();
  const before = await open();
  void before.table(parcels).put("alice", value);
  await before.close();
  expect(await (await open()).table(parcels).get("alice")).toEqual(value);
  for (const path of [file, `${file}-wal`]) expectMode(path, 0o600);
});

test("a server and a command see each other's writes, and only one of them creates a key", async () => {
  const { open, share } = createTemporaryDatabase();
  const [server, command] = [(await open()).table(parcels), (await share()).table(parcels)];
  const results = await Promise.all([
    server.create("alice", value),
    command.create("alice", value),
  ]);
  expect(results.toSorted()).toEqual(["exists", "stored"]);
  expect(await command.delete("alice")).toBe(true);
  expect(await server.usage()).toEqual({ entries: 0, ratio: 0 });
});

test("a long listing is complete, and lets other tasks run", async () => {
  const table = (await createTemporaryDatabase().open()).table(tables.blocks);
  const keys = Array.from({ length: 1100 }, (_, index) => String(index));
  await Promise.all(keys.map((key) => table.put(key, value)));
  const listing = table.list("");
  expect(await Promise.race([listing, setImmediate("other task")])).toBe("other task");
  expect((await listing).toSorted()).toEqual(keys.toSorted());
});

test("a lower capacity deletes nothing, and a higher one admits more", async () => {
  const { open } = createTemporaryDatabase();
  const putWith = async (maxUsers: number, ...names: string[]) => {
    const store = await open(maxUsers);
    const writes = names.map((name) => store.table(tables.registrations).put(name, value));
    return Promise.all(writes).finally(store.close);
  };
  expect(await putWith(2, "a", "b", "c")).toEqual(["stored", "stored", "full"]);
  expect(await putWith(1, "a", "b", "c")).toEqual(["stored", "stored", "full"]);
  expect(await putWith(3, "c", "d")).toEqual(["stored", "full"]);
});

test("expired entries are deleted from the file, however many there are", async () => {
  const { open, file, clock } = createTemporaryDatabase();
  const table = (await open()).table({ ...parcels, maxEntries: 1000 });
  await Promise.all(Array.from({ length: 700 }, (_, index) => table.put(`${index}`, value)));
  const database = openDatabase(file);
  onTestFinished(() => database.close());
  await clock.advance(limits.hosting.expiryIntervalMs);
  await expect.poll(() => database.prepare("SELECT id FROM entries").all()).toEqual([]);
});

test("while another program holds the lock, reads work, and writes wait and finally fail", async () => {
  const { open, file, clock } = createTemporaryDatabase();
  const store = await open();
  const table = store.table(tables.naras);
  const other = openDatabase(file);
  onTestFinished(() => other.close());

  other.exec("BEGIN IMMEDIATE");
  const waiting = table.put("alice", value);
  await setImmediate();
  expect(await table.get("bob")).toBeUndefined();
  other.exec("COMMIT");
  expect(await waiting).toBe("stored");

  other.exec("BEGIN IMMEDIATE");
  const failing = table.put("alice", bytesOf("other"));
  await expect
    .poll(() => clock.advance(limits.hosting.databaseLockMs).then(store.outage))
    .toContain("locked for too long");
  expect(await failing).toBe("failed");
  other.exec("COMMIT");
  await expect
    .poll(() => clock.advance(limits.hosting.expiryIntervalMs).then(store.outage))
    .toBeUndefined();
  expect(await table.get("alice")).toEqual(value);
});

test("a read overtakes waiting writes only if they cannot change its result", async () => {
  const { open, file } = createTemporaryDatabase();
  const table = (await open()).table(tables.naras);
  await table.put("alice", value);
  const other = openDatabase(file);
  onTestFinished(() => other.close());
  other.exec("BEGIN IMMEDIATE");
  void table.put("alice", value);
  void table.replace("alice", value, value);
  expect(await table.get("alice")).toEqual(value);
  other.exec("COMMIT");

  void table.replace("alice", value, bytesOf("other"));
  void table.replace("alice", value, value);
  expect(await table.get("alice")).toEqual(bytesOf("other"));
});

test("a write is neither confirmed nor read before it is on the disk, and other reads go on", async () => {
  const { open, file } = createTemporaryDatabase();
  const table = (await open()).table(tables.naras);
  await table.put("bob", value);
  const flushing = holdNextFlush();
  const written = table.put("alice", value);
  const flush = await flushing;
  expect(flush.inode).toBe(statSync(`${file}-wal`).ino);

  const waiting = [written, table.get("alice"), table.list("a"), table.create("alice", value)];
  expect(await table.get("bob")).toEqual(value);
  expect(await Promise.race([...waiting, setImmediate("waiting")])).toBe("waiting");
  flush.end(null);
  expect(await Promise.all(waiting)).toEqual(["stored", value, ["alice"], "exists"]);
});

test("after a failed flush, the store reports an outage and confirms nothing", async () => {
  const store = await createTemporaryDatabase().open();
  const table = store.table(tables.naras);
  const flushing = holdNextFlush();
  const written = table.put("alice", value);
  (await flushing).end(Object.assign(new Error("i/o error"), { code: "EIO" }));
  expect(await written).toBe("failed");
  expect(store.outage()).toMatch(/cannot be flushed: EIO.*nara-tab repair/);
  expect(await table.create("alice", value)).toBe("failed");
  await expect(table.get("alice")).rejects.toThrow(StoreError);
});

test("a damaged value is an error that affects no other entry", async () => {
  const { open, damage, lines } = createTemporaryDatabase();
  const before = await open();
  await before.table(parcels).put("alice", bytesOf("precious"));
  await before.close();
  damage((bytes) => bytes.fill("x", bytes.indexOf("precious"), bytes.indexOf("precious") + 1));

  const store = await open();
  const table = store.table(parcels);
  await expect(table.get("alice")).rejects.toThrow(StoreError);
  const writes = [table.create("alice", value), table.create("bob", value)];
  expect(await Promise.all(writes)).toEqual(["failed", "stored"]);
  expect(await table.list("")).toEqual(["alice", "bob"]);
  expect(lines).toEqual([expect.stringMatching(/parcels is damaged.*nara-tab repair/)]);
  expect(store.outage()).toBeUndefined();
  expect(await table.delete("alice")).toBe(true);
});

test("an entry with a damaged time is not mistaken for an expired one", async () => {
  const { open, damage, clock } = createTemporaryDatabase();
  const before = await open();
  await before.table(parcels).put("alice", value);
  await before.close();
  damage((bytes) => backdateRow(bytes, "alice", msOf(clock.nowNs())));

  const table = (await open()).table(parcels);
  await expect(table.get("alice")).rejects.toThrow(StoreError);
  await expect(table.scan()[Symbol.asyncIterator]().next()).rejects.toThrow(StoreError);
  expect(await table.create("alice", value)).toBe("failed");
  expect(await table.list("")).toEqual(["alice"]);
});

test("expiry keeps and reports a damaged entry, and still deletes the others", async () => {
  const { open, file, clock, lines } = createTemporaryDatabase();
  const store = await open();
  await store.table(parcels).put("alice", value);
  for (const spec of [parcels, tables.mail]) await store.table(spec).put("bob", value, 2);
  const database = openDatabase(file);
  onTestFinished(() => database.close());
  database.exec("UPDATE entries SET written_ms = 1 WHERE id = 1");
  await clock.advance(limits.hosting.expiryIntervalMs);
  await expect.poll(() => database.prepare("SELECT id FROM entries").all()).toEqual([{ id: 1 }]);
  expect(lines).toEqual([expect.stringContaining("parcels is damaged")]);
  expect(await store.table(parcels).delete("alice")).toBe(true);
});

test("the write-ahead log shrinks again after a long reader", async () => {
  const { open, file } = createTemporaryDatabase();
  const table = (await open()).table(parcels);
  const reader = openDatabase(file);
  onTestFinished(() => reader.close());
  reader.exec("BEGIN; SELECT * FROM counts");
  await table.put("large", new Uint8Array(6_000_000));
  expect(statSync(`${file}-wal`).size).toBeGreaterThan(6_000_000);
  reader.exec("COMMIT");
  for (let writes = 0; writes < 2; writes++) await table.put("alice", value);
  expect(statSync(`${file}-wal`).size).toBeLessThan(5_000_000);
});

test.for<[string, (table: Table) => Promise<unknown>]>([
  ["get", (table) => table.get("alice")],
  ["list", (table) => table.list("")],
  ["scan", (table) => table.scan()[Symbol.asyncIterator]().next()],
  ["usage", (table) => table.usage()],
  ["put", (table) => table.put("alice", value)],
  ["delete", (table) => table.delete("alice")],
])(
  "after %s finds a damaged page, the store reports an outage and writes nothing",
  async ([, operate]) => {
    const { open, damage, file, clock } = createTemporaryDatabase();
    const before = await open();
    await before.table(tables.naras).put("alice", bytesOf("precious"));
    await before.close();
    damage((bytes) => bytes.fill(0, pageBytes));

    const store = await open();
    expect(await operate(store.table(tables.naras)).catch(() => "failed")).toBe("failed");
    expect(store.outage()).toMatch(/is damaged \(database disk image.*nara-tab repair/);
    const content = textOf(file);
    await clock.advance(limits.hosting.expiryIntervalMs);
    expect(await store.table(tables.mail).put("letter", value)).toBe("failed");
    await expect(store.compact()).rejects.toThrow(StoreError);
    expect(store.outage()).toContain("is damaged");
    expect(textOf(file)).toBe(content);
  },
);

test("scrubbing removes a deleted entry from the database and its write-ahead log", async () => {
  const { open, file } = createTemporaryDatabase();
  const store = await open();
  await store.table(parcels).put("secret key", bytesOf("secret value".repeat(2000)));
  await store.table(parcels).delete("secret key");
  expect(textOf(file)).toContain("secret");
  await store.scrub();
  expect(textOf(file)).not.toContain("secret");
});

test("a reader defers scrubbing, the operator is warned once, and the store finishes by itself", async () => {
  const { open, file, clock, lines } = createTemporaryDatabase();
  const store = await open();
  await store.table(parcels).put("secret", value);
  const reader = openDatabase(file);
  onTestFinished(() => reader.close());
  reader.exec("BEGIN; SELECT * FROM counts");
  await store.table(parcels).delete("secret");
  expect(await store.scrub()).toBe("deferred");
  await store.compact();
  expect(lines).toEqual([]);

  await clock.pass({ minutes: 3 });
  expect(lines.splice(0)).toEqual([expect.stringContaining("such as a backup tool")]);
  expect(store.outage()).toBeUndefined();
  reader.exec("COMMIT");
  await clock.advance(limits.hosting.expiryIntervalMs);
  expect(textOf(file)).not.toContain("secret");
  expect(lines).toEqual([expect.stringContaining("has now been removed")]);
});

test("compacting removes the stale copies that scrubbing misses, and loses no concurrent write", async () => {
  const { open, file } = createTemporaryDatabase();
  const store = await open();
  const table = store.table(tables.naras);
  // Entries of different sizes in scattered order make SQLite rebalance its trees.
  const keys = Array.from({ length: 3000 }, (_, index) => {
    const hash = sha256Hex(`${index}`);
    return `${hash} ${index % 3 === 0 ? "kept" : "secret"}`.padEnd(
      Number.parseInt(hash.slice(-2), 16),
    );
  });
  await Promise.all(keys.map((key) => table.put(key, value)));
  await Promise.all(keys.filter((key) => key.includes("secret")).map((key) => table.delete(key)));
  await store.scrub();
  expect(textOf(file).includes("secret")).toBe(true);

  await Promise.all([store.compact(), table.put("meanwhile", value)]);
  expect(textOf(file).includes("secret")).toBe(false);
  expect(await table.list("")).toHaveLength(1001);
});
