import { createHash } from "node:crypto";
import * as fs from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { err } from "../../nara/base/result.ts";
import { requirePosix } from "../testing/platform.ts";
import { createTemporaryDatabase } from "../testing/temporary-database.ts";
import { openDataFolder, pathsIn, shareDataFolder } from "./data-folder.ts";
import { bytesOf } from "./store-acceptance.ts";
import { tables } from "./tables.ts";

const errorWith = (pattern: RegExp) => err(expect.stringMatching(pattern));
const sha256 = (data: string | Uint8Array) => createHash("sha256").update(data).digest("hex");

/** Creates a data folder of version 0, in which alice's name expires in five seconds. */
function createOldFolder() {
  const database = createTemporaryDatabase();
  const paths = pathsIn(database.folder);
  const writtenMs = msOf(database.clock.nowNs()) - tables.names.ttlMs + 5000;
  function writeEntry(tableName: string, key: string, text: string): string {
    const file = join(paths.entryFiles, tableName, sha256(Buffer.from(key, "utf16le")));
    const head = { key, writtenMs, bytes: text.length, sha256: sha256(text) };
    fs.mkdirSync(join(file, ".."), { recursive: true });
    fs.writeFileSync(file, `${JSON.stringify(head)}\n${text}`);
    return file;
  }
  writeEntry("names", "alice", "her key");
  async function expectImported(): Promise<void> {
    const store = await database.open();
    expect(await store.table(tables.names).get("alice")).toEqual(bytesOf("her key"));
    await store.close();
    expect([paths.entryFiles, paths.imported, paths.draft].filter(fs.existsSync)).toEqual([]);
  }
  return { ...database, paths, writeEntry, expectImported };
}

test("entry files are imported once, with progress, and keep their expiry times", async () => {
  const { expectImported, lines, open, clock } = createOldFolder();
  await expectImported();
  expect(lines.splice(0)).toContainEqual(expect.stringContaining("0 of 1 entries"));
  await clock.advance(5000);
  expect(await (await open()).table(tables.names).list("")).toEqual([]);
  expect(lines).toEqual([]);
});

test("a command imports the entry files too", async () => {
  const store = await createOldFolder().share();
  expect(await store.table(tables.names).list("")).toEqual(["alice"]);
});

test("an import that was interrupted while it wrote is repeated", async () => {
  const { paths, expectImported } = createOldFolder();
  fs.writeFileSync(paths.draft, "half a database");
  await expectImported();
});

test.for(["draft", "database"] as const)(
  "an import that was interrupted with a complete %s is finished",
  async (complete) => {
    const { paths, expectImported, writeEntry } = createOldFolder();
    await expectImported();
    writeEntry("names", "alice", "a leftover");
    fs.renameSync(paths.entryFiles, paths.imported);
    fs.renameSync(paths.database, paths[complete]);
    await expectImported();
  },
);

test("an unreadable file stops the import, and nothing is lost", async (context) => {
  requirePosix(context, "unprivileged symlinks");
  const old = createOldFolder();
  const file = old.writeEntry("names", "bob", "his key");
  fs.rmSync(file);
  fs.symlinkSync(file, file);
  expect(await openDataFolder(old)).toEqual(err(expect.stringContaining(file)));
  fs.rmSync(file);
  await old.expectImported();
});

test("damaged and unknown files are set aside, and the rest is imported", async () => {
  const { paths, writeEntry, open, lines } = createOldFolder();
  const file = writeEntry("names", "bob", "his key");
  fs.copyFileSync(file, `${file}.part`);
  fs.appendFileSync(file, "!");
  fs.writeFileSync(join(paths.entryFiles, "notes"), "mine");
  expect(await (await open()).table(tables.names).list("")).toEqual(["alice"]);
  expect(lines.at(-1)).toContain(`${paths.damaged} (2)`);
  expect(fs.readFileSync(file.replace(paths.entryFiles, paths.damaged), "utf8")).toContain("key!");
  expect(fs.readFileSync(join(paths.damaged, "notes"), "utf8")).toBe("mine");
});

test("entry files in another format stay as they are", async () => {
  const old = createOldFolder();
  const file = old.writeEntry("meta", "format", "1");
  expect(await openDataFolder(old)).toEqual(errorWith(/older version/));
  expect([file, old.file].map(fs.existsSync)).toEqual([true, false]);
});

test("entry files that appear beside a database are neither ignored nor deleted", async () => {
  const old = createOldFolder();
  await old.expectImported();
  const file = old.writeEntry("names", "bob", "his key");
  expect(await openDataFolder(old)).toEqual(errorWith(/both .* hold data/));
  expect(fs.existsSync(file)).toBe(true);
});

const userVersionOffset = 60;
test.for<[string, (bytes: Buffer) => Uint8Array, RegExp]>([
  ["empty", () => Buffer.of(), /damaged.*nara-tab repair/],
  ["truncated", (bytes) => bytes.subarray(0, bytes.length / 2), /damaged.*nara-tab repair/],
  ["overwritten", (bytes) => bytes.fill("garbage"), /damaged.*nara-tab repair/],
  ["foreign", (bytes) => bytes.fill(0, userVersionOffset, userVersionOffset + 4), /not a database/],
  ["newer", (bytes) => bytes.fill(1, userVersionOffset, userVersionOffset + 4), /newer version/],
])("a database that is %s is an error, and stays unchanged", async ([, change, error]) => {
  const database = createTemporaryDatabase();
  await (await database.open()).close();
  database.damage(change);
  const before = sha256(fs.readFileSync(database.file));
  expect(await openDataFolder(database)).toEqual(errorWith(error));
  expect(await shareDataFolder(database)).toEqual(errorWith(error));
  expect(sha256(fs.readFileSync(database.file))).toBe(before);
});

test("a write-ahead log without its database is not mistaken for a new folder", async () => {
  const database = createTemporaryDatabase();
  fs.writeFileSync(`${database.file}-wal`, "recent writes");
  expect(await openDataFolder(database)).toEqual(errorWith(/store.db is missing/));
  expect(fs.readdirSync(database.folder)).toEqual(["store.db-wal"]);
});
