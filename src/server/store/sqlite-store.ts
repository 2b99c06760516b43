/**
 * The SQLite adapter of `Store`, for a single server. It keeps nothing in memory, and every
 * statement uses an index. Administration commands open the same file while the server runs.
 */
import { setImmediate } from "node:timers/promises";
import { crc32 } from "node:zlib";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import { createConnection, type SqliteConnection } from "./sqlite-connection.ts";
import { openDatabase, prepareInsert, repairAdvice, type SqliteDatabase } from "./sqlite-file.ts";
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

export interface SqliteStoreDeps extends Pick<ServerContext, "clock" | "log"> {
  /** A file that `createDatabase` has created. */
  readonly file: string;
  readonly maxUsers: number;
}

/** Scans and expiry yield to the event loop after this many entries. */
const entriesPerTurn = 100;
/** A listing yields after this many keys. One user's segments or mail fit, and are listed atomically. */
const keysPerTurn = 1000;

/** @throws an error that `describeFailure` explains */
export function openSqliteStore(deps: SqliteStoreDeps): Store & Pick<SqliteConnection, "probe"> {
  const { clock, file } = deps;
  const database = openDatabase(file);
  const statements = prepareStatements(database);
  const connection = createConnection(deps, database, file);
  const tables = new Map<string, ReturnType<typeof openTable>>();

  const stopMaintenance = repeat(clock, async () => {
    await connection.resumeScrub();
    if (connection.outage() !== undefined) await connection.probe();
    for (const table of tables.values()) await table.deleteExpired();
  });

  return {
    isDurable: true,
    table(spec) {
      const table = tables.get(spec.name) ?? openTable(spec, { ...deps, connection, statements });
      tables.set(spec.name, table);
      return table;
    },
    usage: () => collectUsage(tables),
    outage: connection.outage,
    probe: connection.probe,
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

interface Row {
  readonly id: number;
  readonly key: Uint8Array;
  readonly written_ms: number;
  readonly checksum: number;
  readonly value: Uint8Array;
}

/** `INDEXED BY` makes a statement fail to compile, rather than become slow, without its index. */
export function prepareStatements(database: SqliteDatabase) {
  const from = (index: string) => `FROM entries INDEXED BY ${index} WHERE table_name = ?`;
  const withKey = `${from("by_key")} AND key = ifnull(?, x'')`;
  const expired = `${from("by_age")} AND written_ms <= ?`;
  return {
    get: database.prepare<Row>(`SELECT * ${withKey} AND written_ms > ?`),
    list: database.prepare<Pick<Row, "id" | "key">>(
      `SELECT id, key ${from("by_key")} AND key >= ifnull(?, x'') AND key < ? AND written_ms > ? ORDER BY key LIMIT ${keysPerTurn}`,
    ),
    next: database.prepare<Row>(
      `SELECT * ${from("by_table")} AND id > ? AND written_ms > ? ORDER BY id LIMIT 1`,
    ),
    count: database.prepare<{ entries: number }>("SELECT entries FROM counts WHERE table_name = ?"),
    countExpired: database.prepare<{ entries: number }>(`SELECT count(*) AS entries ${expired}`),
    insert: prepareInsert(database),
    delete: database.prepare<Pick<Row, "written_ms">>(`DELETE ${withKey} RETURNING written_ms`),
    deleteExpired: database.prepare(
      `DELETE FROM entries WHERE id IN (SELECT id ${expired} LIMIT ?)`,
    ),
  };
}

interface TableDeps extends SqliteStoreDeps {
  readonly connection: SqliteConnection;
  readonly statements: ReturnType<typeof prepareStatements>;
}

/** A condition on the stored value of a key, which is undefined if there is no entry. */
type ValueCondition = (stored: Uint8Array | undefined) => boolean;

interface UncommittedOperation {
  readonly result: Promise<unknown>;
  /** Whether the operation would change the value, and not only its TTL. */
  readonly wouldChange: ValueCondition;
}

function openTable(
  spec: TableSpec,
  { clock, maxUsers, connection, statements }: TableDeps,
): Table & { deleteExpired(): Promise<void> } {
  const { name } = spec;
  const maxEntries = maxEntriesOf(spec, maxUsers);
  const uncommitted = new Map<string, Set<UncommittedOperation>>();

  /** Entries that were written at or before this time have expired. */
  const expiryMs = (): number => msOf(clock.nowNs()) - spec.ttlMs;
  const count = (): number => statements.count.get(name)?.entries ?? 0;
  const countExpired = (): number => statements.countExpired.get(name, expiryMs())?.entries ?? 0;
  const deleteExpired = (max: number): number =>
    statements.deleteExpired.run(name, expiryMs(), max).changes;

  function valueOfRow(row: Row): Uint8Array {
    if (isIntact(row)) return row.value;
    throw new StoreError(`an entry of the table ${name} is damaged. ${repairAdvice}`);
  }

  const selectRow = (key: string) => statements.get.get(name, Buffer.from(key), expiryMs());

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
    const isNew = statements.delete.all(name, Buffer.from(entry.key)).length === 0;
    if (isNew && count() >= maxEntries && deleteExpired(1) === 0) return "full";
    statements.insert(name, entry);
    return "stored";
  }

  async function commit<Output>(
    key: string,
    { apply, wouldChange, bytes }: { apply(): Output; wouldChange: ValueCondition; bytes?: number },
  ): Promise<Output> {
    const operation = { result: connection.write(apply, bytes), wouldChange };
    const operations = uncommitted.get(key) ?? new Set();
    uncommitted.set(key, operations.add(operation));
    try {
      return await operation.result;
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
    delete: (key) =>
      commit(key, {
        apply: () =>
          statements.delete.all(name, Buffer.from(key)).some((row) => row.written_ms > expiryMs()),
        wouldChange: (stored) => stored !== undefined,
      }),
    async list(prefix) {
      await settled(prefix);
      let start = Buffer.from(prefix);
      // The byte 0xff never occurs in UTF-8.
      const end = Buffer.concat([start, Buffer.of(0xff)]);
      const found: { readonly id: number; readonly key: string }[] = [];
      for (;;) {
        const rows = connection.read(() => statements.list.all(name, start, end, expiryMs()));
        for (const row of rows) found.push({ id: row.id, key: keyOf(row) });
        const last = rows[keysPerTurn - 1];
        if (last === undefined) break;
        start = Buffer.concat([last.key, Buffer.of(0)]);
        await setImmediate();
      }
      // No caller depends on the order, but letters then appear oldest first while they load.
      if (found.length < keysPerTurn) found.sort((a, b) => a.id - b.id);
      return found.map(({ key }) => key);
    },
    async *scan(onDamaged) {
      await settled("");
      for (let id = 0, scanned = 1; ; scanned += 1) {
        const row = connection.read(() => statements.next.get(name, id, expiryMs()));
        if (row === undefined) return;
        id = row.id;
        if (onDamaged && !isIntact(row)) onDamaged(keyOf(row));
        else {
          const value = connection.read(() => valueOfRow(row));
          yield { key: keyOf(row), value, writtenMs: row.written_ms };
        }
        if (scanned % entriesPerTurn === 0) await setImmediate();
      }
    },
    async usage() {
      const entries = connection.read(() => count() - countExpired());
      return { entries, ratio: Math.min(1, entries / maxEntries) };
    },
    async deleteExpired() {
      for (let left = connection.read(countExpired); left > 0; left -= entriesPerTurn)
        await connection.write(() => deleteExpired(entriesPerTurn));
    },
  };
}

const isIntact = ({ checksum, value }: Row): boolean =>
  value instanceof Uint8Array && crc32(value) === checksum;

const isEqual = (stored: Uint8Array | undefined, value: Uint8Array): boolean =>
  stored !== undefined && Buffer.compare(stored, value) === 0;

const keyOf = ({ key }: Pick<Row, "key">): string => Buffer.from(key).toString();
