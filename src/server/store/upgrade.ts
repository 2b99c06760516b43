/**
 * Upgrades what earlier versions have left in a server's store: entries in format 2, databases with
 * schema 1, and data folders with one file per entry.
 */

import { createHash } from "node:crypto";
import { cpSync, mkdirSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import pLimit from "p-limit";
import * as v from "valibot";
import { keySchema, parseJsonAs } from "../../nara/base/schemas.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { readOwnerKey } from "./records.ts";
import { addRecoveryId } from "./recovery-index.ts";
import {
  checkStructure,
  checksumOf,
  classifyFailure,
  type EntryRow,
  type InsertEntry,
  openDatabase,
  readSchemaVersion,
  schemaVersion,
  writeSchemaVersion,
} from "./sqlite-file.ts";
import type { SqliteStoreDeps } from "./sqlite-store.ts";
import { decodeJson, type Store, type StoredEntry, StoreError, type WriteResult } from "./store.ts";
import { type TableSpec, tables } from "./tables.ts";

const recoverySchema = v.object({ owner: v.string() });
const provenAppearanceSchema = v.object({ publicKey: keySchema, isKeyProven: v.literal(true) });
/** Concurrent writes share a commit. */
const concurrency = 256;

/**
 * Upgrades data from format 2 to format 3. It only adds entries, so it can be interrupted and
 * repeated, also by several servers at once.
 *
 * @throws {StoreError}
 */
export async function upgradeData(store: Store): Promise<void> {
  async function deriveFrom<Value>(
    spec: TableSpec,
    schema: v.GenericSchema<unknown, Value>,
    write: (key: string, value: Value) => Promise<WriteResult>,
  ): Promise<void> {
    const table = store.table(spec);
    await pLimit(concurrency).map(await table.list(""), async (key) => {
      const stored = await table.get(key);
      const value = stored && decodeJson(schema, stored);
      const result = value && (await write(key, value));
      if (result === "full" || result === "failed")
        throw new StoreError("the data cannot be upgraded; the storage may be full");
    });
  }

  await deriveFrom(tables.recovery, recoverySchema, (id, { owner }) =>
    addRecoveryId(store, owner, id),
  );
  // In format 2, a nara without a tunnel had no reservation, and its appearance protected its name.
  for (const spec of [tables.metLooks, tables.embeddedLooks])
    await deriveFrom(spec, provenAppearanceSchema, async (name, { publicKey }) =>
      (await readOwnerKey(store, name)) === undefined
        ? store.table(tables.names).create(name, utf8(publicKey))
        : "exists",
    );
}

/** @throws an error that `describeFailure` explains */
export function hasOldSchema(file: string): boolean {
  const database = openDatabase(file);
  try {
    return readSchemaVersion(database, file) < schemaVersion;
  } finally {
    database.close();
  }
}

/**
 * Upgrades a database from schema 1, whose checksums cover only the values, in one transaction. The
 * folder must be locked, because an older server would keep writing such checksums.
 *
 * Earlier damage stays detectable. Each checksum is extended rather than recomputed, so a wrong one
 * stays wrong, and the other columns are first compared with their copies in the indexes.
 *
 * @throws an error that `describeFailure` explains
 */
export function upgradeSchema({ file, log }: Pick<SqliteStoreDeps, "file" | "log">): void {
  log({
    level: "warn",
    service: "store",
    text: `checking and upgrading ${file}. This needs free space of its size, and can take minutes`,
  });
  const database = openDatabase(file);
  try {
    database.exec("BEGIN IMMEDIATE");
    checkStructure(database);
    const next = database.prepare<Omit<EntryRow, "value">>(`
      SELECT id, table_name, key, written_ms, checksum FROM entries
      WHERE id > ? AND checksum BETWEEN 0 AND 0xffffffff ORDER BY id LIMIT 1
    `);
    const update = database.prepare("UPDATE entries SET checksum = ? WHERE id = ?");
    for (let row = next.get(0); row !== undefined; row = next.get(row.id))
      update.run(checksumOf(row, row.checksum), row.id);
    writeSchemaVersion(database);
    database.exec("COMMIT");
  } catch (error) {
    if (database.isTransaction) database.exec("ROLLBACK");
    // The uncommitted log may be what has filled the disk.
    if (classifyFailure(error) !== "damaged") database.exec("PRAGMA wal_checkpoint(TRUNCATE)");
    throw error;
  } finally {
    database.close();
  }
}

const progressEveryMs = 2000;
const filesPerTurn = 100;

/**
 * Reads a store that has one subfolder per table and one file per entry, and passes each entry to
 * `insert`. A file is named after the SHA-256 of its key in UTF-16. It contains one line of JSON
 * (`headSchema`), followed by the value. Other files are copied to the folder `damaged`.
 *
 * @throws if a file cannot be read or copied
 */
export async function importEntryFiles(
  { entryFiles, database, damaged }: Record<"entryFiles" | "database" | "damaged", string>,
  { clock, log }: Pick<SqliteStoreDeps, "clock" | "log">,
  insert: InsertEntry,
): Promise<void> {
  const announce = (text: string): void => log({ level: "warn", service: "store", text });
  const files = listEntryFiles(entryFiles);
  let progressDueMs = clock.monotonicMs();
  let setAside = 0;
  for (const [index, file] of files.entries()) {
    if (index % filesPerTurn === 0) await setImmediate();
    if (clock.monotonicMs() >= progressDueMs) {
      progressDueMs = clock.monotonicMs() + progressEveryMs;
      announce(`importing ${entryFiles} into ${database}: ${index} of ${files.length} entries`);
    }
    const entry = readEntryFile(entryFiles, file);
    if (entry === undefined) {
      const path = join(file.tableName, file.fileName);
      mkdirSync(damaged, { recursive: true, mode: 0o700 });
      cpSync(join(entryFiles, path), join(damaged, path), { recursive: true });
      setAside += 1;
      continue;
    }
    insert(file.tableName, entry);
  }
  announce(
    `read all ${files.length - setAside} entries; the old files are deleted once the database is saved`,
  );
  if (setAside > 0)
    announce(
      `damaged or unknown files are kept in ${damaged} (${setAside}). Check and delete them`,
    );
}

interface EntryFile {
  readonly tableName: string;
  /** Empty for a stray file beside the tables' folders. */
  readonly fileName: string;
}

const headSchema = v.object({ key: v.string(), writtenMs: v.number(), sha256: v.string() });
/** Matches the temporary file of a write that was never acknowledged. */
const unfinishedWrite = /^[0-9a-f]{64}\.part$/;

/** @throws if a folder cannot be read */
const listEntryFiles = (folder: string): readonly EntryFile[] =>
  readdirSync(folder).flatMap((tableName) => {
    const path = join(folder, tableName);
    return (statSync(path).isDirectory() ? readdirSync(path) : [""])
      .filter((fileName) => !unfinishedWrite.test(fileName))
      .map((fileName) => ({ tableName, fileName }));
  });

/**
 * Returns the entry in a file, or undefined if the file is damaged or is not an entry.
 * @throws if the file cannot be read
 */
function readEntryFile(
  folder: string,
  { tableName, fileName }: EntryFile,
): StoredEntry | undefined {
  if (!/^[0-9a-f]{64}$/.test(fileName)) return undefined;
  const content = readFileSync(join(folder, tableName, fileName));
  const headBytes = content.indexOf("\n") + 1;
  const head = parseJsonAs(headSchema, content.toString("utf8", 0, headBytes));
  const value = content.subarray(headBytes);
  if (head?.sha256 !== sha256(value)) return undefined;
  // A key with a lone surrogate does not survive UTF-8, and could collide with another key.
  const key = Buffer.from(head.key).toString();
  const isIntact = fileName === sha256(Buffer.from(key, "utf16le"));
  return isIntact ? { key, value, writtenMs: head.writtenMs } : undefined;
}

const sha256 = (data: Uint8Array): string => createHash("sha256").update(data).digest("hex");
