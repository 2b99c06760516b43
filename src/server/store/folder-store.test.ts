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
  async function keep(...keys: string[]): Promise<void> {
    const store = open();
    for (const key of keys) void store.table(parcels).put(key, bytesOf(key));
    await store.close();
  }
  return { clock, lines, tableFolder, open, files, keep };
}

storeAcceptance("a folder", async () => {
  const { open, clock } = newFolder();
  return { store: open(), pass: clock.advance };
});

test("entries survive a restart, and only their owner can read them", async () => {
  const { open, keep, files, tableFolder } = newFolder();
  const key = "\0".repeat(400);
  await keep(key);
  expect(await open().table(parcels).get(key)).toEqual(bytesOf(key));
  const modes = [tableFolder, ...files()].map((path) => fs.statSync(path).mode & 0o777);
  expect(modes).toEqual([0o700, 0o600]);
});

test("expired entries leave the disk, at a start and while the server runs", async () => {
  const { open, keep, files, clock } = newFolder();
  await keep("alice");
  await clock.advance(parcels.keptMs);
  await keep("bob");
  expect(files()).toHaveLength(1);
  const store = open();
  expect(await store.table(parcels).list("")).toEqual(["bob"]);
  await clock.pass({ seconds: 20 });
  await store.close();
  expect(files()).toEqual([]);
});

test("damaged and unfinished files are removed with one log line", async () => {
  const { open, keep, files, lines } = newFolder();
  await keep("alice", "carol", "dylan");
  const [cut = "", empty = "", good = ""] = files();
  fs.truncateSync(cut, fs.statSync(cut).size - 1);
  fs.truncateSync(empty);
  fs.copyFileSync(good, `${good}.part`);
  expect(await open().table(parcels).list("")).toHaveLength(1);
  expect(files()).toEqual([good]);
  expect(lines).toEqual([expect.stringContaining("ignored (3)")]);
});

test("an altered value is not returned, and then no longer listed", async () => {
  const { open, keep, files } = newFolder();
  await keep("alice");
  const [file = ""] = files();
  fs.writeFileSync(file, fs.readFileSync(file, "utf8").replace(/e$/, "a"));
  const table = open().table(parcels);
  expect(await table.get("alice")).toBeUndefined();
  expect(await table.list("")).toEqual([]);
});

test("writes that fail leave the old value, and are logged once", async () => {
  const { open, keep, files, lines } = newFolder();
  await keep("alice");
  const table = open().table(parcels);
  await table.list("");
  fs.mkdirSync(`${files()[0]}.part`);
  for (const text of ["one", "two"]) expect(await table.put("alice", bytesOf(text))).toBe("failed");
  expect(await table.get("alice")).toEqual(bytesOf("alice"));
  expect(lines).toEqual([expect.stringContaining("cannot write")]);
});
