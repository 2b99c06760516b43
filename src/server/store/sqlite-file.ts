/**
 * The SQLite database as a file: its schema, how it is created, opened and rebuilt, and what its
 * errors mean for the operator.
 */
import { once } from "node:events";
import {
  accessSync,
  closeSync,
  constants,
  fdatasync,
  openSync,
  realpathSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { createRequire } from "node:module";
import { dirname } from "node:path";
import { Worker } from "node:worker_threads";
import { crc32 } from "node:zlib";
import { errorMessage } from "../../nara/base/result.ts";
import { errorCode, errorReason } from "../../relay/base/text-file.ts";
import { limits } from "../base/limits.ts";
import { type StoredEntry, StoreError } from "./store.ts";

/** The part of `DatabaseSync` (`node:sqlite`) that the store uses. */
export interface SqliteDatabase {
  readonly isTransaction: boolean;
  exec(sql: string): void;
  prepare<Row>(sql: string): {
    get(...values: SqlValue[]): Row | undefined;
    all(...values: SqlValue[]): Row[];
    iterate(...values: SqlValue[]): Iterable<Row>;
    run(...values: SqlValue[]): { readonly changes: number };
  };
  /** Before Node 24, this takes effect only when all statements are garbage-collected. */
  close(): void;
}
export type SqlValue = string | number | Uint8Array;

/** The version of `schema`. The format of the entries themselves is versioned in format.ts. */
export const schemaVersion = 2;

/**
 * Every write gives its entry a higher `id`, which is the order of scans. Keys are BLOBs because
 * they may contain NUL. SQLite detects damage to its own structures, and `checksum` detects damage
 * to an entry. `counts` exists because `count(*)` reads a whole index.
 */
const schema = `
  CREATE TABLE entries (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    table_name TEXT NOT NULL,
    key BLOB NOT NULL,
    written_ms INTEGER NOT NULL,
    checksum INTEGER NOT NULL,
    value BLOB NOT NULL
  ) STRICT;
  CREATE UNIQUE INDEX by_key ON entries (table_name, key);
  CREATE INDEX by_age ON entries (table_name, written_ms);
  CREATE INDEX by_table ON entries (table_name);

  CREATE TABLE counts (table_name TEXT PRIMARY KEY, entries INTEGER NOT NULL) STRICT, WITHOUT ROWID;
  CREATE TRIGGER count_insert AFTER INSERT ON entries BEGIN
    INSERT INTO counts VALUES (new.table_name, 1) ON CONFLICT DO UPDATE SET entries = entries + 1;
  END;
  CREATE TRIGGER count_delete AFTER DELETE ON entries BEGIN
    UPDATE counts SET entries = entries - 1 WHERE table_name = old.table_name;
  END;
`;

/**
 * A commit is on the disk when it returns (on macOS, that takes `fullfsync`), unless `takeOverFlushing`
 * has been called. Deleted rows are overwritten with zeros, and no statement
 * needs the system's temporary folder, which may be read-only. The log grows while another program
 * reads, and later writes shrink it to about the size at which SQLite checkpoints it.
 */
const connectionSettings = `
  PRAGMA busy_timeout = ${limits.connection.deadlineMs};
  PRAGMA synchronous = FULL;
  PRAGMA fullfsync = ON;
  PRAGMA secure_delete = ON;
  PRAGMA temp_store = MEMORY;
  PRAGMA journal_size_limit = ${4 * 1024 * 1024};
`;

export interface EntryRow {
  readonly id: number;
  readonly table_name: string;
  readonly key: Uint8Array;
  readonly written_ms: number;
  readonly checksum: number;
  readonly value: Uint8Array;
}

/** Extends the CRC-32 of a value over the rest of its entry. The `id` is only a position. */
export const checksumOf = (
  { table_name, key, written_ms }: Pick<EntryRow, "table_name" | "key" | "written_ms">,
  valueChecksum: number,
): number =>
  crc32(
    Buffer.concat([Buffer.from(`${table_name} ${written_ms} ${key.length} `), key]),
    valueChecksum,
  );

/** No column may be trusted before this check, because damage can even change its type. */
export const isIntact = (row: EntryRow): boolean =>
  row.key instanceof Uint8Array &&
  row.value instanceof Uint8Array &&
  checksumOf(row, crc32(row.value)) === row.checksum;

export type InsertEntry = (tableName: string, entry: StoredEntry) => void;

/** Returns a function that inserts an entry, whose key must not exist. */
export function prepareInsert(database: SqliteDatabase): InsertEntry {
  // Some versions of `node:sqlite` bind an empty array as NULL.
  const statement = database.prepare(
    "INSERT INTO entries VALUES (NULL, ?, ifnull(?, x''), ?, ?, ifnull(?, x''))",
  );
  return (tableName, { key, value, writtenMs }) => {
    const row = { table_name: tableName, key: Buffer.from(key), written_ms: Math.floor(writtenMs) };
    statement.run(tableName, row.key, row.written_ms, checksumOf(row, crc32(value)), value);
  };
}

/**
 * Creates a database that only its owner can read, and lets `fill` insert its first entries. An
 * existing file is overwritten. The file is only usable if the promise resolves.
 */
export async function createDatabase(
  file: string,
  fill?: (insert: InsertEntry, database: SqliteDatabase) => Promise<void>,
): Promise<void> {
  writeFileSync(file, "", { mode: 0o600 });
  const database = connect(file);
  try {
    database.exec(`${connectionSettings} PRAGMA journal_mode = MEMORY; BEGIN; ${schema}`);
    await fill?.(prepareInsert(database), database);
    writeSchemaVersion(database);
    database.exec("COMMIT");
  } finally {
    if (database.isTransaction) database.exec("ROLLBACK");
    database.close();
  }
}

/**
 * Opens an existing database. A file that this version cannot use stays unchanged.
 * @throws an error that `describeFailure` explains
 */
export function openDatabase(file: string): SqliteDatabase {
  assertUsable(file);
  const database = connect(file);
  try {
    database.exec(connectionSettings);
    readSchemaVersion(database, file);
    database.exec("PRAGMA journal_mode = WAL");
    return database;
  } catch (error) {
    database.close();
    throw error;
  }
}

/**
 * Stops SQLite from waiting for the disk in each commit. A commit is then durable after `flush`.
 * SQLite still flushes around a checkpoint, which keeps the database consistent. It holds no lock
 * on the log, so closing this descriptor releases none.
 */
export function takeOverFlushing(database: SqliteDatabase, file: string) {
  // The first read creates the log, which then exists for as long as this connection.
  readSchemaVersion(database, file);
  const wal = openSync(`${realpathSync(file)}-wal`, "r+");
  database.exec("PRAGMA synchronous = NORMAL");
  return {
    /** A failure counts as damage, because the system may have discarded the unwritten pages. */
    flush: () =>
      new Promise<void>((resolve, reject) =>
        fdatasync(wal, (error) =>
          error ? reject(createDamageError(`its log cannot be flushed: ${error.code}`)) : resolve(),
        ),
      ),
    close: () => closeSync(wal),
  };
}

/** Opens a database that may be damaged. Not even closing it changes the file or its log. */
export function openReadOnly(file: string): SqliteDatabase {
  assertUsable(file);
  return connect(file, { readOnly: true, defensive: false, timeout: limits.connection.deadlineMs });
}

/** SQLite would silently open a protected file as read-only, and take an empty one for a new one. */
function assertUsable(file: string): void {
  accessSync(file, constants.R_OK | constants.W_OK);
  if (statSync(file).size === 0) throw createDamageError("it is empty");
}

/** @throws if this version can neither use nor upgrade the database */
export function readSchemaVersion(database: SqliteDatabase, file: string): number {
  const header = database.prepare<{ user_version: number }>("PRAGMA user_version").get();
  const version = header?.user_version ?? 0;
  if (version < 1) throw createDamageError("it is not a database of nara-tab");
  if (version > schemaVersion)
    throw new StoreError(`${file} was written by a newer version of nara-tab. Update nara-tab`);
  return version;
}

/**
 * Checks the schema and all of SQLite's structures, including that the indexes agree with the rows.
 * It does not check the checksums.
 * @throws an error that `describeFailure` explains
 */
export function checkStructure(database: SqliteDatabase): void {
  // A damaged schema can still be valid SQL. Backup tools may add tables of their own.
  const normalise = (sql: unknown) =>
    String(sql)
      .replace(/[\s;]+/g, " ")
      .trim();
  const rows = database.prepare<{ sql: unknown }>("SELECT sql FROM sqlite_schema").all();
  const stored = new Set(rows.map(({ sql }) => normalise(sql)));
  const expected = schema.trim().split(/(?=CREATE )/);
  if (!expected.every((sql) => stored.has(normalise(sql))))
    throw createDamageError("its schema has changed");
  const check = database.prepare<{ integrity_check: string }>("PRAGMA integrity_check(1)");
  if (check.get()?.integrity_check !== "ok") throw createDamageError("its integrity check fails");
}

/** Always writes to the file, so it also tests whether writes work. */
export const writeSchemaVersion = (database: SqliteDatabase): void =>
  database.exec(`PRAGMA user_version = ${schemaVersion}`);

/**
 * Rebuilds the database in another thread. Meanwhile, other connections can read, but not write.
 *
 * When SQLite rebalances its trees, it can leave a stale copy of a row in the unused part of a page.
 * `secure_delete` misses these copies (about one row in a thousand), and only a rebuild removes them.
 */
export async function rebuildDatabase(file: string): Promise<void> {
  const script = `
    const { driver, file, sql } = require("node:worker_threads").workerData;
    const database = new (require(driver).DatabaseSync)(file);
    try { database.exec(sql); } finally { database.close(); }
  `;
  // The temporary copy is too large for memory, so it goes beside the database. The alternative to
  // the pragma, SQLITE_TMPDIR, is read only once per process. The checkpoint must not wait for
  // readers, because it blocks writers meanwhile.
  const sql = `
    ${connectionSettings}
    PRAGMA temp_store = FILE;
    PRAGMA temp_store_directory = '${dirname(file).replaceAll("'", "''")}';
    VACUUM;
    PRAGMA busy_timeout = 0;
    PRAGMA wal_checkpoint(TRUNCATE);
  `;
  const workerData = { driver: resolveDriver(), file, sql };
  await once(new Worker(script, { eval: true, execArgv: [], workerData }), "exit");
}

const require = createRequire(import.meta.url);

const connect = (file: string, options = {}): SqliteDatabase =>
  new (require(resolveDriver()).DatabaseSync)(file, options);

/**
 * Chooses between Node's driver and a package with the same API. `node:sqlite` is missing in Node
 * 20, and experimental in Node 22. SQLite up to 3.51.2, which Node has before 24.15, can corrupt a
 * WAL database if two connections write and checkpoint at once, as a server and a command may.
 */
export function chooseDriver({
  node,
  sqlite = "0",
}: {
  node: string;
  sqlite?: string | undefined;
}): string {
  const [major = 0, minor = 0, patch = 0] = sqlite.split(".").map(Number);
  const isFixed = major * 1e6 + minor * 1e3 + patch >= 3_051_003;
  return Number.parseInt(node, 10) >= 24 && isFixed ? "node:sqlite" : "@photostructure/sqlite";
}

function resolveDriver(): string {
  const driver = chooseDriver(process.versions);
  try {
    return require.resolve(driver);
  } catch {
    throw new StoreError(
      `Node ${process.version} needs the optional dependency ${driver}. Install it, or use Node 24.15 or later`,
    );
  }
}

type SqliteFailure = "busy" | "damaged" | "full" | "forbidden" | "other";

/** The keys are system error codes, and SQLite's primary result codes (sqlite.org/rescode.html). */
const failures: Readonly<Record<string, SqliteFailure>> = {
  5: "busy",
  8: "forbidden",
  11: "damaged",
  13: "full",
  14: "forbidden",
  26: "damaged",
  EACCES: "forbidden",
  EBUSY: "busy",
  EDQUOT: "full",
  ENOSPC: "full",
  EPERM: "forbidden",
  EROFS: "forbidden",
};

/**
 * Some methods of `@photostructure/sqlite` omit the result code, which leaves SQLite's message. Our
 * statements are fixed, so one that does not fit the schema also reveals damage.
 */
const failuresByMessage: readonly (readonly [RegExp, SqliteFailure])[] = [
  [/^database is locked/, "busy"],
  [/^(database disk image is malformed|file is not a database|unsupported file format)/, "damaged"],
  [/^(malformed database schema|no such (table|index|column))/, "damaged"],
  [/^database or disk is full/, "full"],
  [/^(attempt to write a readonly database|unable to open database file)/, "forbidden"],
];

/** Creates an error like SQLite's own SQLITE_CORRUPT. */
export const createDamageError = (reason: string): Error =>
  Object.assign(new Error(reason), { errcode: 11 });

const resultCodeOf = (error: unknown): number | undefined =>
  error instanceof Error && "errcode" in error ? Number(error.errcode) & 0xff : undefined;

export const classifyFailure = (error: unknown): SqliteFailure =>
  failures[resultCodeOf(error) ?? errorCode(error) ?? ""] ??
  failuresByMessage.find(([pattern]) => pattern.test(errorMessage(error)))?.[1] ??
  "other";

export const repairAdvice = "Stop the server, and run `nara-tab repair`";

/** Describes an error of SQLite or of the file system in one line, with the remedy. */
export function describeFailure(path: string, error: unknown): string {
  if (error instanceof StoreError) return error.message;
  const isSystemError = error instanceof Error && "syscall" in error;
  const reason = (isSystemError && errorReason(error)) || errorMessage(error);
  switch (classifyFailure(error)) {
    case "busy":
      return `${path} has been locked for too long. Close other programs that use it`;
    case "damaged":
      return `${path} is damaged (${reason}), so nothing is written to it. ${repairAdvice}`;
    case "full":
      return `${path} cannot be written, because the disk is full. Free some space`;
    case "forbidden":
      return `${path} cannot be used (${reason}). Give this user write access to the data folder (chown -R ${process.getuid?.() ?? "USER"} FOLDER), or choose another folder with \`--data-dir FOLDER\``;
    case "other":
      return `${path} cannot be used (${reason}). Check the path, the disk and its free space`;
  }
}
