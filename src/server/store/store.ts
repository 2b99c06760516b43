/**
 * The port for everything that the server keeps: tables of keys and bytes that expire.
 * Every adapter passes store-acceptance.ts.
 */
import type * as v from "valibot";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { limits } from "../base/limits.ts";

export interface TableSpec {
  /** Letters a–z, digits and "-". It becomes the name of a folder, or of a bucket in NATS. */
  readonly name: string;
  /** How long an entry is kept after its last put or create. Then it is deleted. */
  readonly keptMs: number;
  /** A full table refuses new keys. It never evicts an entry that has not expired. */
  readonly maxEntries: number;
}

export const maxKeyBytes = 400;
/** What an operation that waits takes besides its value. */
export const bookkeepingBytes = 1024;

/** After any result but "stored", the table is as it was before. */
export type WriteResult = "stored" | "exists" | "full" | "failed";

export interface StoredEntry {
  readonly key: string;
  readonly value: Uint8Array;
  /** The Unix time of its last write. */
  readonly writtenMs: number;
}

/**
 * A key is any text of up to 400 bytes in UTF-8, and is compared exactly. Operations on one key take
 * effect in the order of their calls, also if nobody awaits them. Only `scan` can throw.
 */
export interface Table {
  /** Undefined if the entry is absent, has expired or cannot be read. */
  get(key: string): Promise<Uint8Array | undefined>;
  /**
   * Adds or replaces an entry.
   *
   * @param writtenMs backdates an imported entry, so that it expires when it would have. NATS ignores it
   */
  put(key: string, value: Uint8Array, writtenMs?: number): Promise<WriteResult>;
  /** Adds an entry only if it is absent. Of several calls at the same time, one succeeds. */
  create(key: string, value: Uint8Array): Promise<WriteResult>;
  /** Replaces an entry only if it has the expected value. Otherwise the result is "exists", also if it is absent. */
  replace(key: string, expected: Uint8Array, value: Uint8Array): Promise<WriteResult>;
  /** @returns whether this call removed the entry */
  delete(key: string): Promise<boolean>;
  /** The keys that begin with `prefix`, in any order. Without a space or a slash in `prefix`, it scans the table. */
  list(prefix: string): Promise<readonly string[]>;
  /**
   * Yields the entries in the order of their writes, including writes during the scan, until it has caught up.
   * So it has seen every entry that exists when it ends, and a key may appear again with a newer value.
   *
   * @throws if an entry cannot be read
   */
  scan(): AsyncIterable<StoredEntry>;
}

export interface TableUsage {
  readonly entries: number;
  /** From 0 to 1, measured against the nearest limit on entries or bytes. */
  readonly ratio: number;
}

export interface Store {
  /** Undefined unless this process has the store in a folder. */
  readonly folder?: string;
  /** The capacity of each table. Undefined if only the disk limits it. */
  readonly maxTableBytes?: number;
  /** The same name gives the same table, with the first spec. */
  table(spec: TableSpec): Table;
  /** The approximate usage of each open table, by name. It omits unreachable tables instead of waiting for them. */
  usage(): Promise<ReadonlyMap<string, TableUsage>>;
  /** "" or why the store cannot be reached, for /readyz. Operations wait meanwhile. */
  trouble(): string;
  /** Waits for all writes. Later writes fail. */
  close(): Promise<void>;
}

export type TableId = keyof typeof limits.store;

/**
 * The catalogue of all tables. A row in `limits.store` adds one, and export, erasure and metrics find it here.
 * The name of a table is its id in kebab case. It is part of the stored format, so renaming needs a migration.
 */
export const tables = Object.fromEntries(
  Object.entries(limits.store).map(([id, capacity]): [string, TableSpec] => [
    id,
    { name: id.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`), ...capacity },
  ]),
) as Readonly<Record<TableId, TableSpec>>;

export const encodeJson = (value: unknown): Uint8Array => utf8(JSON.stringify(value));

/** Returns undefined if the entry is absent or damaged. */
export const decodeJson = <Value>(
  schema: v.GenericSchema<unknown, Value>,
  bytes: Uint8Array | undefined,
): Value | undefined => bytes && parseJsonAs(schema, fromUtf8(bytes));

/** Writes an entry only if it still has the value that was read. `previous` is undefined if it was absent. */
export const compareAndSwap = (
  table: Table,
  key: string,
  previous: Uint8Array | undefined,
  value: Uint8Array,
): Promise<WriteResult> =>
  previous ? table.replace(key, previous, value) : table.create(key, value);

/**
 * Runs the operations on each key one after the other, as `Table` promises.
 *
 * @param opened no operation runs before it
 */
export function createKeyQueues(opened: Promise<unknown> = Promise.resolve()) {
  /** The last operation of each key that has unfinished ones. */
  const queues = new Map<string, Promise<unknown>>();
  return {
    /** @param operation never rejects */
    inOrder<Result>(key: string, operation: () => Promise<Result>): Promise<Result> {
      const result = (queues.get(key) ?? opened).then(operation).finally(() => {
        if (queues.get(key) === result) queues.delete(key);
      });
      queues.set(key, result);
      return result;
    },
    /** Waits for the operations so far on the keys that begin with `prefix`. */
    settled: (prefix = ""): Promise<unknown> =>
      Promise.all([opened, ...[...queues].map(([key, last]) => key.startsWith(prefix) && last)]),
    isIdle: () => queues.size === 0,
  };
}
