/**
 * Checks a database, and copies what is readable out of a damaged one. Neither changes the file.
 * SQLite's own recovery extension is in neither driver, so this uses ordinary queries.
 */
import { isDeepStrictEqual } from "node:util";
import { crc32 } from "node:zlib";
import * as v from "valibot";
import { errorCode } from "../../relay/base/text-file.ts";
import {
  checkStructure,
  classifyFailure,
  createDatabase,
  type EntryRow,
  type InsertEntry,
  isIntact,
  openReadOnly,
  readSchemaVersion,
  type SqliteDatabase,
  type SqlValue,
  schemaVersion,
} from "./sqlite-file.ts";

export interface Salvage {
  /** The number of entries that were copied. */
  readonly saved: number;
  readonly losses: readonly TableLoss[];
  /** False if the records of what the database held are damaged too, so that more may be lost. */
  readonly areLossesKnown: boolean;
}

export interface TableLoss {
  readonly tableName: string;
  readonly entries: number;
  /** The keys of the lost entries, as far as they are readable. */
  readonly keys: readonly string[];
}

const integer = v.pipe(v.number(), v.safeInteger());
const bytes = v.instance(Uint8Array);
const idSchema = v.object({ id: integer });
const indexRowSchema = v.object({ id: integer, table_name: v.string(), key: bytes });
const rowSchema = v.object({
  ...indexRowSchema.entries,
  written_ms: integer,
  checksum: integer,
  value: bytes,
});
const countSchema = v.object({ table_name: v.string(), entries: integer });
type IndexRow = v.InferOutput<typeof indexRowSchema>;

/** Selects the columns by position, because their names may be damaged. */
const selectRow = `
  WITH named (id, table_name, key, written_ms, checksum, value) AS (SELECT * FROM entries)
  SELECT * FROM named WHERE id = ?
`;
const selectNextKey = `
  SELECT id, table_name, key FROM entries INDEXED BY by_key
  WHERE (table_name, key) > (?, ifnull(?, x'')) ORDER BY table_name, key LIMIT 1
`;

/**
 * Checks all of SQLite's structures, but not the checksums of the entries.
 * @throws an error that `describeFailure` explains
 */
export function checkDatabase(file: string): void {
  const database = openReadOnly(file);
  try {
    readSchemaVersion(database, file);
    checkStructure(database);
  } finally {
    database.close();
  }
}

/**
 * Creates the database `target` with the intact entries of `file`.
 * @throws for all failures other than damage
 */
export async function salvageDatabase(
  file: string,
  target: string,
  onProgress: (saved: number) => void,
): Promise<Salvage> {
  let salvage: Salvage = { saved: 0, losses: [], areLossesKnown: false };
  await createDatabase(target, async (insert, copy) => {
    const source = orDamaged(() => openReadOnly(file));
    if (source === "damaged") return;
    try {
      // This makes SQLite tolerate a truncated file, and damage to parts of the schema.
      source.exec("PRAGMA writable_schema = ON");
      const isCurrent = orDamaged(() => readSchemaVersion(source, file)) === schemaVersion;
      const isIntactInSchema1 = isCurrent ? () => false : createSchema1Check(source);
      const isUsable = (row: EntryRow) => isIntact(row) || isIntactInSchema1(row);
      salvage = copyEntries(source, isUsable, copy, insert, onProgress);
    } finally {
      source.close();
    }
  });
  return salvage;
}

/** Runs `read`, and returns "damaged" if it meets damage. */
export function orDamaged<Output>(read: () => Output): Output | "damaged" {
  try {
    return read();
  } catch (error) {
    // A damaged integer can be too large for JavaScript.
    if (classifyFailure(error) === "damaged" || errorCode(error) === "ERR_OUT_OF_RANGE")
      return "damaged";
    throw error;
  }
}

/**
 * In schema 1, the checksum covers only the value, but the indexes hold a copy of the other columns.
 * If the copies differ, either may be wrong, so the row counts as damaged.
 */
function createSchema1Check(source: SqliteDatabase): (row: EntryRow) => boolean {
  const readRow = prepareRead(source, rowSchema, selectRow);
  const contradicted = new Set<number>();
  for (const [index, column] of [
    ["by_key", "key"],
    ["by_age", "written_ms"],
  ] as const)
    orDamaged(() => {
      const statement = source.prepare<EntryRow>(
        `SELECT id, table_name, ${column} FROM entries INDEXED BY ${index} ORDER BY table_name, ${column}`,
      );
      for (const copy of statement.iterate()) {
        const row = readRow(copy.id);
        if (row === undefined || row === "damaged") continue;
        if (row.table_name !== copy.table_name || !isDeepStrictEqual(row[column], copy[column]))
          contradicted.add(row.id);
      }
    });
  return ({ id, checksum, value }) => crc32(value) === checksum && !contradicted.has(id);
}

/** Walks the table, and then its index, which recovers skipped rows and has the keys of lost ones. */
function copyEntries(
  source: SqliteDatabase,
  isUsable: (row: EntryRow) => boolean,
  copy: SqliteDatabase,
  insert: InsertEntry,
  onProgress: (saved: number) => void,
): Salvage {
  const readRow = prepareRead(source, rowSchema, selectRow);
  const find = copy.prepare("SELECT id FROM entries WHERE table_name = ? AND key = ifnull(?, x'')");
  const isSaved = (row: IndexRow) =>
    find.get(row.table_name, Buffer.from(keyOf(row))) !== undefined;
  let saved = 0;
  /** Returns whether the row is in the copy afterwards. */
  const save = (id: number): boolean => {
    const row = readRow(id);
    if (row === undefined || row === "damaged" || !isUsable(row)) return false;
    if (isSaved(row)) return true;
    insert(row.table_name, { key: keyOf(row), value: row.value, writtenMs: row.written_ms });
    saved += 1;
    onProgress(saved);
    return true;
  };
  for (const id of walkTable(source)) save(id);

  const lost: IndexRow[] = [];
  let isIndexIntact = true;
  for (const row of walkIndex(source, copy)) {
    if (row === "damaged") isIndexIntact = false;
    // If the index leads to an intact row with another key, only the index is damaged.
    else if (!isSaved(row) && !save(row.id)) lost.push(row);
  }

  const [before, after] = [readCounts(source), readCounts(copy)];
  const tableNames = new Set([...(before?.keys() ?? []), ...lost.map((row) => row.table_name)]);
  const losses = [...tableNames].flatMap((tableName) => {
    const keys = lost.filter((row) => row.table_name === tableName).map(keyOf);
    const missing = (before?.get(tableName) ?? 0) - (after?.get(tableName) ?? 0);
    const entries = Math.max(keys.length, missing);
    return entries > 0 ? [{ tableName, entries, keys }] : [];
  });
  return { saved, losses, areLossesKnown: isIndexIntact || before !== undefined };
}

/** Yields the ids of the rows. Ids are sparse, so damage is skipped by exponential search. */
function* walkTable(source: SqliteDatabase): Iterable<number> {
  const sql = "SELECT id FROM entries WHERE id >= ? ORDER BY id LIMIT 1";
  const seek = prepareRead(source, idSchema, sql);
  for (let id = 0, step = 1; Number.isSafeInteger(id + step); ) {
    const next = seek(id + step);
    if (next === "damaged" || (next !== undefined && next.id < id + step)) {
      id += step;
      step *= 2;
    } else if (step > 1) {
      // The step may have overshot intact rows, so search again from the last damaged id.
      step = 1;
    } else if (next === undefined) return;
    else {
      id = next.id;
      yield id;
    }
  }
}

/** Yields the rows of the index of keys. After damage, it resumes at the next key that `copy` has. */
function* walkIndex(source: SqliteDatabase, copy: SqliteDatabase): Iterable<IndexRow | "damaged"> {
  const seek = prepareRead(source, indexRowSchema, selectNextKey);
  const seekInCopy = copy.prepare<IndexRow>(selectNextKey);
  let cursor: IndexRow | undefined = { id: 0, table_name: "", key: new Uint8Array() };
  while (cursor !== undefined) {
    const next = seek(cursor.table_name, cursor.key);
    if (next === undefined) return;
    // A row that is out of order would make the walk loop.
    const row: IndexRow | "damaged" =
      next !== "damaged" && isAfter(next, cursor) ? next : "damaged";
    yield row;
    cursor = row === "damaged" ? seekInCopy.get(cursor.table_name, cursor.key) : row;
  }
}

/** Returns the number of entries by table, or undefined if that record is damaged. */
function readCounts(database: SqliteDatabase): ReadonlyMap<string, number> | undefined {
  const rows = orDamaged(() => database.prepare("SELECT * FROM counts").all());
  if (!v.is(v.array(countSchema), rows)) return undefined;
  return new Map(rows.map((row) => [row.table_name, row.entries]));
}

/** Prepares a query for one row. A damaged page can yield any value, so the row is validated. */
function prepareRead<Row>(database: SqliteDatabase, schema: v.GenericSchema<Row>, sql: string) {
  const statement = orDamaged(() => database.prepare(sql));
  return (...values: SqlValue[]): Row | "damaged" | undefined => {
    if (statement === "damaged") return statement;
    const row = orDamaged(() => statement.get(...values));
    return row === undefined || v.is(schema, row) ? row : "damaged";
  };
}

const isAfter = (row: IndexRow, other: IndexRow): boolean =>
  (Buffer.compare(Buffer.from(row.table_name), Buffer.from(other.table_name)) ||
    Buffer.compare(row.key, other.key)) > 0;

const keyOf = ({ key }: IndexRow): string => Buffer.from(key).toString();
