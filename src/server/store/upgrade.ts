/** Upgrades a database with schema 1. */

import { crc32 } from "node:zlib";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { formatKey, validateFormat } from "./format.ts";
import {
  checkStructure,
  checksumOf,
  classifyFailure,
  type EntryRow,
  openDatabase,
  readSchemaVersion,
  type SqliteDatabase,
  schemaVersion,
  writeSchemaVersion,
} from "./sqlite-file.ts";
import type { SqliteStoreDeps } from "./sqlite-store.ts";
import { StoreError } from "./store.ts";
import { tables } from "./tables.ts";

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
    assertFormat(database);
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

/**
 * Data in another format keeps its schema, so that the version that wrote it can still use it. A
 * damaged format entry is reported after the upgrade, like any other.
 */
function assertFormat(database: SqliteDatabase): void {
  const row = database
    .prepare<EntryRow>("SELECT * FROM entries WHERE table_name = ? AND key = ?")
    .get(tables.meta.name, utf8(formatKey));
  if (row === undefined || crc32(row.value) !== row.checksum) return;
  const format = Number(fromUtf8(row.value));
  const error = Number.isInteger(format) ? validateFormat(format) : undefined;
  if (error !== undefined) throw new StoreError(error);
}
