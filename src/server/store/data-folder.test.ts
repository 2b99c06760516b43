import { createHash } from "node:crypto";
import * as fs from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { err } from "../../nara/base/result.ts";
import { createTemporaryDatabase } from "../testing/temporary-database.ts";
import { openDataFolder, shareDataFolder } from "./data-folder.ts";

const errorWith = (pattern: RegExp) => err(expect.stringMatching(pattern));
const sha256 = (data: string | Uint8Array) => createHash("sha256").update(data).digest("hex");

test.for(["store", "store.imported"])(
  "a folder with entry files in %s/ is an error, and stays unchanged",
  async (name) => {
    const database = createTemporaryDatabase();
    const file = join(database.folder, name, "entry");
    fs.mkdirSync(join(file, ".."));
    fs.writeFileSync(file, "her key");
    expect(await openDataFolder(database)).toEqual(errorWith(/older version/));
    expect(await shareDataFolder(database)).toEqual(errorWith(/older version/));
    expect(fs.readdirSync(database.folder)).toEqual([name]);
    expect(fs.readFileSync(file, "utf8")).toBe("her key");
  },
);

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
