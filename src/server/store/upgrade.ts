/** Reads and upgrades a database with schema 1, whose checksums cover only the values. */

import { crc32 } from "node:zlib";
import type { Log } from "../../nara/base/ports.ts";
import {
  checkStructure,
  checksumOf,
  classifyFailure,
  type EntryRow,
  isIntact,
  openDatabase,
  readSchemaVersion,
  type SqliteDatabase,
  schemaVersion,
  writeSchemaVersion,
} from "./sqlite-file.ts";

/** @throws an error that `describeFailure` explains */
export function hasOldSchema(file: string): boolean {
  const database = openDatabase(file);
  try {
    return readSchemaVersion(database, file) < schemaVersion;
  } finally {
    database.close();
  }
}

/** Hides the schema of an open database from the store. */
export interface SchemaAccess {
  isOld(): boolean;
  isIntact(row: EntryRow): boolean;
  /**
   * Call it before each write. Until then, the version that wrote the database can still open it.
   * @throws an error that `describeFailure` explains
   */
  ensureCurrent(): void;
}

/**
 * With schema 1, the folder must be locked, because an older server would keep writing its checksums.
 * The columns that these do not cover are first compared with their copies in the indexes.
 *
 * @throws an error that `describeFailure` explains
 */
export function openSchema(database: SqliteDatabase, file: string, log: Log): SchemaAccess {
  let mayBeOld = true;
  const isOld = (): boolean => {
    if (!mayBeOld) return false;
    const isStillOld = readSchemaVersion(database, file) < schemaVersion;
    // An upgrade can be rolled back together with the transaction around it.
    mayBeOld = isStillOld || database.isTransaction;
    return isStillOld;
  };
  if (isOld()) checkStructure(database);
  return {
    isOld,
    isIntact: (row) => (isOld() ? crc32(row.value) === row.checksum : isIntact(row)),
    ensureCurrent() {
      if (isOld()) upgradeSchema(database, file, log);
    },
  };
}

/**
 * Upgrades in one transaction, which is the open one if there is any. Each checksum is extended rather
 * than recomputed, so a wrong one stays wrong, and earlier damage stays detectable.
 */
function upgradeSchema(database: SqliteDatabase, file: string, log: Log): void {
  log({
    level: "warn",
    service: "store",
    text: `upgrading ${file}. This needs free space of its size, and can take minutes`,
  });
  try {
    database.exec("SAVEPOINT upgrade");
    const next = database.prepare<Omit<EntryRow, "value">>(`
      SELECT id, table_name, key, written_ms, checksum FROM entries
      WHERE id > ? AND checksum BETWEEN 0 AND 0xffffffff ORDER BY id LIMIT 1
    `);
    const update = database.prepare("UPDATE entries SET checksum = ? WHERE id = ?");
    for (let row = next.get(0); row !== undefined; row = next.get(row.id))
      update.run(checksumOf(row, row.checksum), row.id);
    writeSchemaVersion(database);
    database.exec("RELEASE upgrade");
  } catch (error) {
    if (database.isTransaction) database.exec("ROLLBACK");
    // The uncommitted log may be what has filled the disk.
    if (classifyFailure(error) !== "damaged") database.exec("PRAGMA wal_checkpoint(TRUNCATE)");
    throw error;
  }
}
