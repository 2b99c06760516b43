import * as fs from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { err } from "../../nara/base/result.ts";
import { unwrap } from "../../nara/testing/unwrap.ts";
import { pathsIn } from "../store/data-folder.ts";
import { bytesOf } from "../store/store-acceptance.ts";
import { tables } from "../store/tables.ts";
import { runInFolder } from "../testing/run-in-folder.ts";
import {
  backdateRow,
  createTemporaryDatabase,
  pageBytes,
  zeroPageAt,
} from "../testing/temporary-database.ts";

const errorWith = (pattern: RegExp) => err(expect.stringMatching(pattern));
const lossError = errorWith(/entries were lost/);
/** These entries fill several pages of the table, and of its index of keys. */
const keys = Array.from({ length: 40 }, (_, index) => `key ${10 + index}`.padEnd(250, "."));
const changeValue = (bytes: Buffer) =>
  bytes.fill("x", bytes.indexOf("value 20"), bytes.indexOf("value 20") + 1);
const zeroLeaf = (bytes: Buffer) => zeroPageAt(bytes, bytes.indexOf("value 20"));

async function setUp() {
  const database = createTemporaryDatabase();
  const paths = pathsIn(database.folder);
  const store = await database.open();
  // Commands use the system's clock, and the entries must not have expired on either.
  const nowMs = Math.max(Date.now(), msOf(database.clock.nowNs()));
  const mail = store.table(tables.mail);
  await Promise.all(keys.map((key, index) => mail.put(key, bytesOf(`value ${index}`), nowMs)));
  await store.close();

  return {
    ...database,
    paths,
    nowMs,
    run: (...args: string[]) => runInFolder(database.folder, ...args),
    async missingKeys() {
      const reopened = await database.open();
      const missing = new Set(keys);
      for await (const { key } of reopened.table(tables.mail).scan()) missing.delete(key);
      await reopened.close();
      return [...missing];
    },
    readKept(suffix: string) {
      const name = fs.readdirSync(paths.damaged).findLast((file) => file.endsWith(suffix));
      return fs.readFileSync(join(paths.damaged, name!));
    },
  };
}

test("an intact database is left alone, and so is one that a server is using", async () => {
  const { run, paths, open } = await setUp();
  expect(await unwrap(run("repair"))).toContain("The database is intact");
  expect([paths.damaged, paths.draft].filter(fs.existsSync)).toEqual([]);
  await open();
  expect(await run("repair")).toEqual(errorWith(/Stop it first/));
});

test.for([
  ["value", changeValue, 1],
  ["page", zeroLeaf, 14],
] as const)(
  "a damaged %s loses only its own entries, which are listed",
  async ([, change, lost]) => {
    const { run, damage, missingKeys, readKept } = await setUp();
    damage(change);
    expect(await run("repair")).toEqual(
      errorWith(new RegExp(`Lost from the table mail: ${lost}\n`)),
    );
    expect(JSON.parse(String(readKept(".lost.json")))).toEqual([
      { tableName: "mail", entries: lost, keys: await missingKeys() },
    ]);
  },
);

test("whichever page is zeroed, the repair keeps the file, and tells the truth", async () => {
  const { run, file, damage, missingKeys, readKept } = await setUp();
  const intact = fs.readFileSync(file);
  for (let offset = 0; offset < intact.length; offset += pageBytes) {
    const damaged = zeroPageAt(Buffer.from(intact), offset);
    damage(() => damaged);
    const result = await run("repair");
    const { length } = await missingKeys();
    const loss = length === 0 ? "Nothing was lost" : `mail: ${length}\n`;
    expect(result.ok).toBe(length === 0);
    expect(result.ok ? result.value : result.error).toContain(
      offset === 0 ? "An unknown number" : loss,
    );
    expect(readKept(".db").equals(damaged)).toBe(true);
  }
});

test.for([
  ["value", changeValue],
  ["page", zeroLeaf],
] as const)("an export that meets a damaged %s advises a repair", async ([, change]) => {
  const { run, damage } = await setUp();
  damage(change);
  expect(await run("export", "-")).toEqual(errorWith(/run `nara-tab repair`$/));
});

test("a damaged time fails the export, and the repair reports the loss", async () => {
  const { run, folder, damage, nowMs, missingKeys } = await setUp();
  damage((bytes) => backdateRow(bytes, keys[20]!, nowMs));
  expect(await run("export", join(folder, "backup.gz"))).toEqual(errorWith(/entry "key 30/));
  expect(await run("repair")).toEqual(lossError);
  expect(await missingKeys()).toEqual([keys[20]]);
});

test("a key that is damaged only in the index is no loss", async () => {
  const { run, damage, missingKeys } = await setUp();
  // In a row, the time follows the key, and begins with the byte 1. In the index, the row's id does.
  damage((bytes) =>
    Buffer.from(
      bytes
        .toString("latin1")
        .replace(/(key 30\.{243})\.(.)/gs, (whole, start, next) =>
          next === "\x01" ? whole : `${start}/${next}`,
        ),
      "latin1",
    ),
  );
  expect(await unwrap(run("repair"))).toContain("Nothing was lost");
  expect(await missingKeys()).toEqual([]);
});

test("an index that hides an entry fails the export, and the repair loses nothing", async () => {
  const { run, folder, damage, missingKeys } = await setUp();
  // The sixth page is the index that scans use, and its fifth byte counts its entries.
  damage((bytes) => bytes.fill(keys.length - 1, 5 * pageBytes + 4, 5 * pageBytes + 5));
  const backup = join(folder, "backup.gz");
  expect(await run("export", backup)).toEqual(errorWith(/run `nara-tab repair`$/));
  expect([backup, `${backup}.incomplete`].map(fs.existsSync)).toEqual([false, true]);
  expect(await unwrap(run("repair"))).toContain("Nothing was lost");
  expect(await missingKeys()).toEqual([]);
});

test.for([
  ["INTO counts", "INTO mounts"],
  ["entries + 1", "entries * 1"],
  ["checksum", "checksul"],
] as const)("a schema in which %s has become %s is replaced", async ([intact, damaged]) => {
  const { run, damage, missingKeys } = await setUp();
  damage((bytes) => Buffer.from(bytes.toString("latin1").replace(intact, damaged), "latin1"));
  expect(await unwrap(run("repair"))).toContain("Nothing was lost");
  expect(await missingKeys()).toEqual([]);
});

test("the remaining entries of a truncated file are saved", async () => {
  const { run, damage, missingKeys } = await setUp();
  damage((bytes) => bytes.subarray(0, bytes.indexOf("value 39")));
  expect(await run("repair")).toEqual(lossError);
  expect(await missingKeys()).toEqual(keys.slice(28));
});

test("the writes in the log of a crashed server are saved, and the log is kept", async () => {
  const { run, open, paths, damage, readKept } = await setUp();
  const store = await open();
  await store.table(tables.naras).put("alice", bytesOf("recent"));
  const [bytes, log] = [fs.readFileSync(paths.database), fs.readFileSync(paths.log)];
  await store.close();
  damage(() => zeroLeaf(bytes));
  fs.writeFileSync(paths.log, log);
  expect(await run("repair")).toEqual(lossError);
  expect(await (await open()).table(tables.naras).get("alice")).toEqual(bytesOf("recent"));
  expect([readKept(".db").equals(bytes), readKept(".db-wal").equals(log)]).toEqual([true, true]);
});

test("a repair that was interrupted after its commit is finished", async () => {
  const { file, paths, damage, share } = await setUp();
  const repaired = fs.readFileSync(file);
  damage((bytes) => bytes.fill(0));
  fs.writeFileSync(paths.repaired, repaired);
  expect(await (await share()).table(tables.mail).list("")).toEqual(keys);
});

test("the database of a newer version is not mistaken for a damaged one", async () => {
  const { run, damage } = await setUp();
  const userVersionOffset = 60;
  damage((bytes) => bytes.fill(1, userVersionOffset, userVersionOffset + 4));
  expect(await run("repair")).toEqual(errorWith(/newer version/));
});

test("a database that cannot be repaired is set aside for a backup", async () => {
  const { run, folder, file, damage, share, readKept } = await setUp();
  const backup = join(folder, "backup.gz");
  await unwrap(run("export", backup));
  damage((bytes) => bytes.fill(1, 60, 64));
  const before = fs.readFileSync(file);
  await unwrap(run("repair", "--discard"));
  await unwrap(run("import", backup, "--replace"));
  expect(await (await share()).table(tables.mail).list("")).toEqual(keys);
  expect(readKept(".db").equals(before)).toBe(true);
});

test.for([
  ["damaged", zeroLeaf],
  ["empty", () => Buffer.of()],
] as const)(
  "an import into a file that is %s changes nothing, and its advice works",
  async ([, change]) => {
    const { run, folder, file, damage, share } = await setUp();
    const backup = join(folder, "backup.gz");
    await unwrap(run("export", backup));
    damage(change);
    const before = fs.readFileSync(file);
    expect(await run("import", backup, "--replace")).toEqual(errorWith(/run `nara-tab repair`$/));
    expect(fs.readFileSync(file).equals(before)).toBe(true);
    expect(await run("repair")).toEqual(lossError);
    await unwrap(run("import", backup, "--replace"));
    expect(await (await share()).table(tables.mail).list("")).toEqual(keys);
  },
);
