/**
 * The SQLite adapter of `Store`, for a single server. It keeps nothing in memory, and every
 * statement uses an index. Administration commands open the same file while the server runs.
 *
 * Only an intact row can expire. A damaged one stays until it is replaced, deleted or repaired.
 */
import { setImmediate } from "node:timers/promises";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import { ignoreStoreError } from "./failures.ts";
import { createConnection, type SqliteConnection } from "./sqlite-connection.ts";
import {
  createDamageError,
  type EntryRow,
  openDatabase,
  prepareInsert,
  repairAdvice,
  type SqliteDatabase,
} from "./sqlite-file.ts";
import {
  collectUsage,
  maxKeyBytes,
  type Store,
  type StoredEntry,
  StoreError,
  type Table,
  type WriteResult,
} from "./store.ts";
import { maxEntriesOf, type TableSpec } from "./tables.ts";
import { openSchema, type SchemaAccess } from "./upgrade.ts";

export interface SqliteStoreDeps extends Pick<ServerContext, "clock" | "log"> {
  /** A file that `createDatabase` has created. */
  readonly file: string;
  readonly maxUsers: number;
}

/** Scans and expiry yield to the event loop after this many entries. */
const entriesPerTurn = 100;
/** A scan also yields once the values that it has read are this large. */
const bytesPerTurn = 256 * 1024;
/** A listing yields after this many keys. One user's segments or mail fit, and are listed atomically. */
const keysPerTurn = 1000;

/** @throws an error that `describeFailure` explains */
export function openSqliteStore(deps: SqliteStoreDeps): Store & Pick<SqliteConnection, "probe"> {
  const { clock, file } = deps;
  const database = openDatabase(file);
  let schema: SchemaAccess;
  try {
    schema = openSchema(database, file, deps.log);
  } catch (error) {
    database.close();
    throw error;
  }
  const statements = prepareStatements(database);
  const connection = createConnection(deps, database, file, schema.ensureCurrent);
  const tableDeps = { ...deps, connection, statements, isIntact: schema.isIntact };
  const tables = new Map<string, ReturnType<typeof openTable>>();

  const stopMaintenance = repeat(clock, async () => {
    // Maintenance writes, which would upgrade the schema.
    if (schema.isOld()) return;
    await connection.resumeScrub();
    if (connection.outage() !== undefined) await connection.probe();
    for (const table of tables.values()) await table.deleteExpired().catch(ignoreStoreError);
  });

  return {
    isDurable: true,
    table(spec) {
      const table = tables.get(spec.name) ?? openTable(spec, tableDeps);
      tables.set(spec.name, table);
      return table;
    },
    usage: () => collectUsage(tables),
    outage: connection.outage,
    probe: connection.probe,
    atomically: connection.atomically,
    scrub: connection.scrub,
    compact: connection.compact,
    close() {
      stopMaintenance();
      return connection.close();
    },
  };
}

/** Runs `maintain` periodically. Its failures are already logged, and the next run is the retry. */
function repeat(clock: Clock, maintain: () => Promise<void>): Cancel {
  let running: Promise<unknown> | undefined;
  const run = async (): Promise<void> => {
    cancel = clock.after(limits.hosting.expiryIntervalMs, run);
    running ??= Promise.allSettled([maintain()]);
    await running;
    running = undefined;
  };
  let cancel = clock.after(limits.hosting.expiryIntervalMs, run);
  return () => cancel();
}

/** `INDEXED BY` makes a statement fail to compile, rather than become slow, without its index. */
function prepareStatements(database: SqliteDatabase) {
  const from = (index: string) => `FROM entries INDEXED BY ${index} WHERE table_name = ?`;
  const withKey = `${from("by_key")} AND key = ifnull(?, x'')`;
  const expired = `${from("by_age")} AND written_ms <= ?`;
  return {
    get: database.prepare<EntryRow>(`SELECT * ${withKey}`),
    list: database.prepare<Pick<EntryRow, "id" | "key" | "written_ms">>(
      `SELECT id, key, written_ms ${from("by_key")} AND key >= ifnull(?, x'') AND key < ? ORDER BY key LIMIT ${keysPerTurn}`,
    ),
    next: database.prepare<EntryRow>(
      `SELECT * ${from("by_table")} AND id > ? ORDER BY id LIMIT ${entriesPerTurn}`,
    ),
    nextExpired: database.prepare<EntryRow>(
      `SELECT * ${expired} ORDER BY written_ms LIMIT 1 OFFSET ?`,
    ),
    count: database.prepare<{ entries: number }>("SELECT entries FROM counts WHERE table_name = ?"),
    countExpired: database.prepare<{ entries: number }>(`SELECT count(*) AS entries ${expired}`),
    insert: prepareInsert(database),
    delete: database.prepare(`DELETE ${withKey}`),
    deleteById: database.prepare("DELETE FROM entries WHERE id = ?"),
  };
}

interface TableDeps extends SqliteStoreDeps, Pick<SchemaAccess, "isIntact"> {
  readonly connection: SqliteConnection;
  readonly statements: ReturnType<typeof prepareStatements>;
}

/** A condition on the stored value of a key, which is undefined if there is no entry. */
type ValueCondition = (stored: Uint8Array | undefined) => boolean;

interface UncommittedOperation {
  readonly result: Promise<unknown>;
  /** Whether the operation would change the value, and not only its TTL. */
  wouldChange: ValueCondition;
}

function openTable(
  spec: TableSpec,
  { clock, maxUsers, connection, statements, isIntact }: TableDeps,
): Table & { deleteExpired(): Promise<void> } {
  const { name } = spec;
  const maxEntries = maxEntriesOf(spec, maxUsers);
  const uncommitted = new Map<string, Set<UncommittedOperation>>();
  /** Counts the operations that commits have applied. */
  let applied = 0;

  /** Entries that were written at or before this time have expired. */
  const expiryMs = (): number => msOf(clock.nowNs()) - spec.ttlMs;
  const count = (): number => statements.count.get(name)?.entries ?? 0;
  const countExpired = (): number => statements.countExpired.get(name, expiryMs())?.entries ?? 0;
  const seemsLive = (row: Pick<EntryRow, "written_ms">): boolean => row.written_ms > expiryMs();
  const hasExpired = (row: EntryRow): boolean => !seemsLive(row) && isIntact(row);

  function throwDamaged(): never {
    throw new StoreError(`an entry of the table ${name} is damaged. ${repairAdvice}`);
  }

  const valueOfRow = (row: EntryRow): Uint8Array => (isIntact(row) ? row.value : throwDamaged());

  /** Deletes the oldest expired entry after the first `skipped` ones, unless it is damaged. */
  function deleteOldest(skipped = 0): "deleted" | "damaged" | "none" {
    const row = statements.nextExpired.get(name, expiryMs(), skipped);
    if (row === undefined) return "none";
    if (!hasExpired(row)) return "damaged";
    statements.deleteById.run(row.id);
    return "deleted";
  }

  function selectRow(key: string): EntryRow | undefined {
    const row = statements.get.get(name, Buffer.from(key));
    return row && !hasExpired(row) ? row : undefined;
  }

  /** Returns the next rows of a scan. A query costs far more than a further row of its result. */
  function selectAfter(id: number): readonly EntryRow[] {
    const rows: EntryRow[] = [];
    let bytes = 0;
    for (const row of statements.next.iterate(name, id)) {
      if (!(row.id > (rows.at(-1)?.id ?? id))) throw createDamageError("its rows are out of order");
      rows.push(row);
      // A damaged value can have any type.
      bytes += row.value instanceof Uint8Array ? row.value.length : 0;
      if (bytes >= bytesPerTurn) break;
    }
    return rows;
  }

  function select(key: string): Uint8Array | undefined {
    const row = selectRow(key);
    return row && valueOfRow(row);
  }

  /**
   * To keep the call order, a read queues behind the uncommitted writes to its key. It overtakes
   * those that cannot affect its result, so that a renewal delays nobody while writes wait.
   */
  function mustQueueRead(key: string): boolean {
    const operations = uncommitted.get(key);
    if (operations === undefined) return false;
    const row = connection.read(() => selectRow(key));
    if (row !== undefined && !isIntact(row)) return true;
    return [...operations].some(({ wouldChange }) => wouldChange(row?.value));
  }

  function upsert(entry: StoredEntry): WriteResult {
    const isNew = statements.delete.run(name, Buffer.from(entry.key)).changes === 0;
    if (isNew && count() >= maxEntries && deleteOldest() !== "deleted") return "full";
    statements.insert(name, entry);
    return "stored";
  }

  async function commit<Output>(
    key: string,
    { apply, wouldChange, bytes }: { apply(): Output; wouldChange: ValueCondition; bytes?: number },
  ): Promise<Output> {
    const result: Promise<Output> = connection.write(() => {
      // From now on, a read would see a value that may not be on the disk yet.
      operation.wouldChange = () => true;
      applied += 1;
      return apply();
    }, bytes);
    const operation: UncommittedOperation = { result, wouldChange };
    const operations = uncommitted.get(key) ?? new Set();
    uncommitted.set(key, operations.add(operation));
    try {
      return await result;
    } finally {
      operations.delete(operation);
      if (operations.size === 0) uncommitted.delete(key);
    }
  }

  /** Without a condition, the stored value is not read, so a damaged one can be replaced. */
  async function write(
    key: string,
    value: Uint8Array,
    condition: ValueCondition | undefined,
    writtenMs = msOf(clock.nowNs()),
  ): Promise<WriteResult> {
    if (Buffer.byteLength(key) > maxKeyBytes) return "failed";
    const entry = { key, value: new Uint8Array(value), writtenMs };
    return commit(key, {
      apply: () => (!condition || condition(select(key)) ? upsert(entry) : "exists"),
      wouldChange: (stored) => (!condition || condition(stored)) && !isEqual(stored, entry.value),
      bytes: value.length,
    }).catch(() => "failed");
  }

  const settled = (prefix: string): Promise<unknown> =>
    Promise.allSettled(
      [...uncommitted].flatMap(([key, operations]) =>
        key.startsWith(prefix) ? [...operations].map(({ result }) => result) : [],
      ),
    );

  return {
    get: async (key) =>
      mustQueueRead(key)
        ? commit(key, { apply: () => select(key), wouldChange: () => false })
        : connection.read(() => select(key)),
    put: (key, value, writtenMs) => write(key, value, undefined, writtenMs),
    create: (key, value) => write(key, value, (stored) => stored === undefined),
    replace: (key, expected, value) => write(key, value, (stored) => isEqual(stored, expected)),
    delete: (key, expected) =>
      commit(key, {
        apply() {
          if (expected && !isEqual(select(key), expected)) return false;
          const existed = selectRow(key) !== undefined;
          statements.delete.run(name, Buffer.from(key));
          return existed;
        },
        wouldChange: (stored) => stored !== undefined,
      }),
    async list(prefix) {
      await settled(prefix);
      let start = Buffer.from(prefix);
      // The byte 0xff never occurs in UTF-8.
      const end = Buffer.concat([start, Buffer.of(0xff)]);
      const found: { readonly id: number; readonly key: string }[] = [];
      for (;;) {
        const rows = connection.read(() => statements.list.all(name, start, end));
        for (const row of rows)
          if (seemsLive(row) || connection.read(() => selectRow(keyOf(row))))
            found.push({ id: row.id, key: keyOf(row) });
        const last = rows[keysPerTurn - 1];
        if (last === undefined) break;
        start = Buffer.concat([last.key, Buffer.of(0)]);
        await setImmediate();
      }
      // No caller depends on the order, but letters then appear oldest first while they load.
      if (found.length < keysPerTurn) found.sort((a, b) => a.id - b.id);
      return found.map(({ key }) => key);
    },
    async *scan(onDamaged = () => connection.read(throwDamaged)) {
      await settled("");
      for (let id = 0; ; await setImmediate()) {
        const rows = connection.read(() => selectAfter(id));
        if (rows.length === 0) return;
        const appliedBefore = applied;
        // The consumer may wait between rows. A row that is rewritten meanwhile comes again later.
        const isStale = (row: EntryRow): boolean =>
          applied !== appliedBefore && connection.read(() => selectRow(keyOf(row)))?.id !== row.id;
        for (const row of rows) {
          id = row.id;
          if (!isIntact(row)) onDamaged(keyOf(row));
          else if (seemsLive(row) && !isStale(row))
            yield { key: keyOf(row), value: row.value, writtenMs: row.written_ms };
        }
      }
    },
    async usage() {
      const entries = connection.read(() => count() - countExpired());
      return { entries, ratio: Math.min(1, entries / maxEntries) };
    },
    async deleteExpired() {
      let damaged = 0;
      for (let left = connection.read(countExpired); left > 0; left -= entriesPerTurn)
        await connection.write(() => {
          for (let step = 0; step < Math.min(left, entriesPerTurn); step++)
            if (deleteOldest(damaged) === "damaged") damaged += 1;
        });
      // A failed read is logged with its remedy.
      if (damaged > 0) connection.read(throwDamaged);
    },
  };
}

const isEqual = (stored: Uint8Array | undefined, value: Uint8Array): boolean =>
  stored !== undefined && Buffer.compare(stored, value) === 0;

/** A damaged key can have any type. */
const keyOf = ({ key }: Pick<EntryRow, "key">): string =>
  String(key instanceof Uint8Array ? Buffer.from(key) : key);
