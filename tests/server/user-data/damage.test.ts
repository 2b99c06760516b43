/** Tests that neither an upgrade, an export nor a repair hides damage to the database. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { crc32, gunzipSync } from "node:zlib";
import fc from "fast-check";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { err } from "../../../src/nara/base/result.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { lockFile } from "../../../src/server/base/file-system.ts";
import { openDataFolder, pathsIn } from "../../../src/server/store/data-folder.ts";
import { openDatabase } from "../../../src/server/store/sqlite-file.ts";
import { runInFolder } from "../../../src/server/testing/run-in-folder.ts";
import {
  backdateRow,
  createTemporaryDatabase,
  pageBytes,
} from "../../../src/server/testing/temporary-database.ts";
import { createVirtualClock } from "../../../src/simulation/virtual-clock.ts";

const errorWith = (text: string) => err(expect.stringContaining(text));
const readFixture = (name: string) =>
  gunzipSync(readFileSync(new URL(`../../fixtures/server/${name}.gz`, import.meta.url)));
const linesOf = (bytes: Buffer) => String(bytes).trim().split("\n");
/** The rows of names are written by the upgrade, so their time of writing varies. */
const entriesOf = (bytes: Buffer) =>
  linesOf(bytes)
    .slice(1, -1)
    .map((line) => line.replace(/("table":"naras".*)"writtenMs":\d+,/, "$1"))
    .sort();
/** A row is made of several old entries. If one of them is lost, it must not get a wrong key. */
const withoutTerms = (lines: readonly string[]): string[] =>
  lines.flatMap((line) => {
    const { table, key, value } = JSON.parse(line);
    if (table !== "naras") return line;
    const row = JSON.parse(atob(value));
    return row.key === undefined ? [] : `${key} ${row.key}`;
  });

const exportedMs = Date.parse(JSON.parse(linesOf(readFixture("export"))[0]!).createdAt);
const oldEntries = entriesOf(readFixture("export"));
/** The entries after an upgrade of the intact fixture. */
let allEntries: string[] = [];
beforeEach(async () => {
  if (allEntries.length === 0) allEntries = await createOldFolder().entries();
});
const recoveryLine = oldEntries.find((line) => line.includes('"table":"recovery"'))!;
const recovery: { key: string; value: string; writtenMs: number } = JSON.parse(recoveryLine);

function flipBit(bytes: Buffer, offset: number, bit = 0): Buffer {
  bytes.writeUInt8(bytes.readUInt8(offset) ^ (1 << bit), offset);
  return bytes;
}

/** Creates the data folder of the fixture, at the time of its export. */
function createOldFolder() {
  vi.setSystemTime(exportedMs);
  onTestFinished(() => void vi.useRealTimers());
  const clock = createVirtualClock({ startNs: BigInt(exportedMs) * 1_000_000n });
  const database = createTemporaryDatabase(clock);
  const { folder, file } = database;
  for (const name of ["store.db", "store.db-wal"])
    writeFileSync(join(folder, name), readFixture(name));
  const backup = join(folder, "backup.gz");
  const exported = () => entriesOf(gunzipSync(readFileSync(backup)));
  return {
    ...database,
    exported,
    runExport: () => runInFolder(folder, "export", backup),
    runRepair: () => runInFolder(folder, "repair"),
    entries: () => unwrap(runInFolder(folder, "export", backup)).then(exported),
    /** Upgrades the schema, as the first write does. */
    async upgradeSchema(method: "open" | "share" = "open") {
      const store = await database[method]();
      await store.probe?.();
      await store.close();
    },
    /** Runs `sql` without an upgrade, and moves the log into the database file. */
    checkpoint(sql = "") {
      const connection = openDatabase(file);
      connection.exec(`${sql}; PRAGMA wal_checkpoint(TRUNCATE)`);
      connection.close();
    },
  };
}

test.for(["open", "share"] as const)(
  "a write after %s upgrades schema 1 once, with all data",
  async (method) => {
    const old = createOldFolder();
    for (let starts = 0; starts < 2; starts++) await old.upgradeSchema(method);
    expect(old.lines).toEqual([expect.stringContaining("upgrading")]);
    const isConverted = (line: string) =>
      /"table":"(names|homes|[a-z]+-looks|naras|guests)"|\/signers\//.test(line);
    const unconverted = (lines: string[]) => lines.filter((line) => !isConverted(line));
    expect(unconverted(await old.entries())).toEqual(unconverted(oldEntries));
    expect(await unwrap(old.runRepair())).toContain("The database is intact");
  },
);

test("a database in an older format is rejected, and is not upgraded", async () => {
  const old = createOldFolder();
  old.checkpoint(
    `UPDATE entries SET value = x'32', checksum = ${crc32("2")} WHERE key = CAST('format' AS BLOB)`,
  );
  const before = readFileSync(old.file);
  expect(await runInFolder(old.folder, "block", "eve")).toEqual(errorWith("older version"));
  expect(await old.runExport()).toEqual(errorWith("older version"));
  expect(readFileSync(old.file).equals(before)).toBe(true);
});

test("a command does not upgrade the database of a running server", async () => {
  const old = createOldFolder();
  const lock = await lockFile(pathsIn(old.folder).lock);
  expect(await old.runExport().finally(lock!.release)).toEqual(errorWith("Stop it first"));
});

test("wherever a crash cuts the upgrade short, the next start has all data", async () => {
  const old = createOldFolder();
  old.checkpoint();
  const before = readFileSync(old.file);
  // A reader keeps the writes of the upgrade in the log.
  const reader = openDatabase(old.file);
  reader.exec("BEGIN; SELECT * FROM counts");
  await old.upgradeSchema();
  const log = readFileSync(pathsIn(old.folder).log);
  reader.exec("COMMIT");
  reader.close();
  expect(log.length).toBeGreaterThan(3 * pageBytes);
  for (let length = log.length; length > 0; length -= pageBytes) {
    old.damage(() => before);
    writeFileSync(pathsIn(old.folder).log, log.subarray(0, length));
    expect(await old.entries()).toEqual(allEntries);
  }
});

/** In a row, the table's name is followed by the key and the time, and finally by the value. */
const valueOffset = (bytes: Buffer) => bytes.indexOf(Buffer.from(recovery.value, "base64"));
const keyOffset = (bytes: Buffer) => bytes.lastIndexOf(recovery.key, valueOffset(bytes));

test.for<[string, (bytes: Buffer) => Buffer]>([
  ["table", (bytes) => flipBit(bytes, keyOffset(bytes) - 1)],
  ["key", (bytes) => flipBit(bytes, keyOffset(bytes))],
  ["time", (bytes) => backdateRow(bytes, `recovery${recovery.key}`, recovery.writtenMs)],
  ["value", (bytes) => flipBit(bytes, valueOffset(bytes))],
])("a row whose %s was damaged before the upgrade is reported", async ([column, change]) => {
  const old = createOldFolder();
  old.checkpoint("VACUUM");
  old.damage(change);
  if (column === "value") await old.upgradeSchema();
  else expect(await openDataFolder(old)).toEqual(errorWith("nara-tab repair"));
  expect(await old.runExport()).toEqual(errorWith("nara-tab repair"));
  expect(await old.runRepair()).toEqual(errorWith("Lost from the table recovery: 1\n"));
  expect(await old.entries()).toEqual(allEntries.filter((line) => line !== recoveryLine));
});

test.for(["before", "after"])(
  "if a bit flips %s the upgrade, export and repair preserve everything or fail",
  async (when) => {
    const old = createOldFolder();
    // Both commands write, and together they leave the entries as they were.
    for (const command of when === "after" ? ["block", "unblock"] : [])
      await unwrap(runInFolder(old.folder, command, "nobody"));
    old.checkpoint();
    const intact = readFileSync(old.file);
    // Most of the file is values and free space, so most flips aim at the rest.
    const near = (starts: number[], min: number, max: number) =>
      fc
        .tuple(fc.constantFrom(...starts), fc.integer({ min, max }))
        .map(([start, distance]) => (start + distance) % intact.length);
    const pages = Array.from({ length: intact.length / pageBytes }, (_, page) => page * pageBytes);
    const tableNames = new RegExp(
      [...oldEntries, ...allEntries].map((line) => JSON.parse(line).table).join("|"),
      "g",
    );
    const rows = [...intact.toString("latin1").matchAll(tableNames)].map(({ index }) => index);
    const offsets = fc.oneof(fc.nat(intact.length - 1), near(pages, 0, 24), near(rows, -10, 60));

    const outcomes = new Set<boolean>();
    const property = fc.asyncProperty(offsets, fc.nat(7), async (offset, bit) => {
      const damaged = flipBit(Buffer.from(intact), offset, bit);
      old.damage(() => damaged);
      if ((await old.runExport()).ok) expect(old.exported()).toEqual(allEntries);
      old.damage(() => damaged);
      const repair = await old.runRepair();
      outcomes.add(repair.ok);
      if (repair.ok) expect(await old.entries()).toEqual(allEntries);
      else if (repair.error.includes("Rebuilt"))
        expect(withoutTerms(allEntries)).toEqual(
          expect.arrayContaining(withoutTerms(await old.entries())),
        );
    });
    await fc.assert(property, { seed: 1, numRuns: 60, unbiased: true, endOnFailure: true });
    expect(outcomes).toEqual(new Set([true, false]));
  },
);
