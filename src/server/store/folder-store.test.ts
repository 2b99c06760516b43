import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { createVirtualClock } from "../../nara/testing/virtual-clock.ts";
import { createFolderStore } from "./folder-store.ts";
import { bytesOf, parcels, storeAcceptance } from "./store-acceptance.ts";

function newFolder() {
  const folder = fs.mkdtempSync(join(tmpdir(), "nara-store-"));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  const clock = createVirtualClock();
  const lines: string[] = [];
  const tableFolder = join(folder, parcels.name);
  const open = () => createFolderStore({ folder, clock, log: ({ text }) => lines.push(text) });
  const files = () => fs.readdirSync(tableFolder).map((name) => join(tableFolder, name));
  async function persist(...keys: string[]): Promise<void> {
    const store = open();
    for (const key of keys) void store.table(parcels).put(key, bytesOf(key));
    await store.close();
  }
  return { clock, lines, tableFolder, open, files, persist };
}

storeAcceptance("a folder", async () => {
  const { open, clock } = newFolder();
  return { store: open(), pass: clock.advance };
});

test("entries survive a restart, and only their owner can read them", async () => {
  const { open, persist, files, tableFolder } = newFolder();
  const key = "\0".repeat(400);
  await persist(key);
  expect(await open().table(parcels).get(key)).toEqual(bytesOf(key));
  const modes = [tableFolder, ...files()].map((path) => fs.statSync(path).mode & 0o777);
  expect(modes).toEqual([0o700, 0o600]);
});

test("expired entries are deleted from disk, at startup and while the server runs", async () => {
  const { open, persist, files, clock } = newFolder();
  await persist("alice");
  await clock.advance(parcels.ttlMs);
  await persist("bob");
  expect(files()).toHaveLength(1);
  const store = open();
  expect(await store.table(parcels).list("")).toEqual(["bob"]);
  await clock.pass({ seconds: 20 });
  await store.close();
  expect(files()).toEqual([]);
});

test("corrupt and temporary files are removed with one log line", async () => {
  const { open, persist, files, lines } = newFolder();
  await persist("alice", "carol", "dylan");
  const [truncated = "", empty = "", good = ""] = files();
  fs.truncateSync(truncated, fs.statSync(truncated).size - 1);
  fs.truncateSync(empty);
  fs.copyFileSync(good, `${good}.part`);
  expect(await open().table(parcels).list("")).toHaveLength(1);
  expect(files()).toEqual([good]);
  expect(lines).toEqual([expect.stringContaining("ignored (3)")]);
});

test("a corrupt value is not returned, and is no longer listed afterwards", async () => {
  const { open, persist, files } = newFolder();
  await persist("alice");
  const [file = ""] = files();
  fs.writeFileSync(file, fs.readFileSync(file, "utf8").replace(/e$/, "a"));
  const table = open().table(parcels);
  expect(await table.get("alice")).toBeUndefined();
  expect(await table.list("")).toEqual([]);
});

test("failed writes preserve the old value, and are logged once", async () => {
  const { open, persist, files, lines } = newFolder();
  await persist("alice");
  const table = open().table(parcels);
  await table.list("");
  fs.mkdirSync(`${files()[0]}.part`);
  for (const text of ["one", "two"]) expect(await table.put("alice", bytesOf(text))).toBe("failed");
  expect(await table.get("alice")).toEqual(bytesOf("alice"));
  expect(lines).toEqual([expect.stringContaining("failed to write")]);
});
