/**
 * The interface to all of the server's persistent data: key-value tables whose entries have a TTL.
 * There are adapters for memory, SQLite and NATS, and each must pass store-acceptance.ts.
 */

import type * as v from "valibot";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { UnavailableError } from "../../relay/base/failures.ts";
import type { TableSpec } from "./tables.ts";

export const maxKeyBytes = 400;
/** The estimated memory overhead of a pending operation, in addition to its value. */
export const bookkeepingBytes = 1024;

/**
 * The store could not answer, so nothing is known about the entry. The adapter has already logged
 * the cause, and the message never contains a key or a value.
 */
export class StoreError extends UnavailableError {}

/**
 * The result of a write. "stored" means that it survives a crash. "exists" and "full" leave the
 * table unchanged. After "failed", the write may or may not have been applied.
 */
export type WriteResult = "stored" | "exists" | "full" | "failed";

export type ScrubResult = "scrubbed" | "deferred";

export interface StoredEntry {
  readonly key: string;
  readonly value: Uint8Array;
  /** The time of the entry's last write, in Unix milliseconds. */
  readonly writtenMs: number;
}

/**
 * A key-value table. A key is any string of up to 400 UTF-8 bytes, and is compared exactly.
 * Operations on the same key take effect in call order, even if they are not awaited.
 *
 * A failure never looks like a missing entry. Methods with a `WriteResult` return "failed", and all
 * others reject with a `StoreError`.
 */
export interface Table {
  /** Returns the value, or undefined if the entry is missing or has expired. */
  get(key: string): Promise<Uint8Array | undefined>;
  /**
   * Adds or replaces an entry.
   * @param writtenMs backdates an imported entry, so that it keeps its original expiry time. The
   *   NATS adapter ignores it
   */
  put(key: string, value: Uint8Array, writtenMs?: number): Promise<WriteResult>;
  /**
   * Adds an entry only if the key does not exist. Of several concurrent calls, only one succeeds.
   */
  create(key: string, value: Uint8Array): Promise<WriteResult>;
  /**
   * Compare-and-swap: replaces an entry only if it has the expected value. Returns "exists" if the
   * value differs or the entry is missing.
   */
  replace(key: string, expected: Uint8Array, value: Uint8Array): Promise<WriteResult>;
  /**
   * Deletes an entry, and returns whether it existed. Either way, it is gone.
   * @param expected makes it a compare-and-swap: an entry with another value stays, and gives false
   */
  delete(key: string, expected?: Uint8Array): Promise<boolean>;
  /**
   * Returns the keys that start with `prefix`, in any order. The lookup is indexed if `prefix`
   * contains a space or a slash, and otherwise scans all keys.
   */
  list(prefix: string): Promise<readonly string[]>;
  /**
   * Yields all entries in write order, including those that are written during the scan. Every
   * entry that exists when the scan ends has therefore been yielded, and a key may appear again
   * with a newer value.
   *
   * @param onDamaged is called for each entry whose checksum is wrong, which is then skipped. Without
   *   it, such an entry fails the scan
   */
  scan(onDamaged?: (key: string) => void): AsyncIterable<StoredEntry>;
  /** Returns how full the table is, without scanning it. */
  usage(): Promise<TableUsage>;
}

export interface TableUsage {
  readonly entries: number;
  /** The utilisation from 0 to 1, by entries or by bytes, whichever is higher. */
  readonly ratio: number;
  /** The size of one replica. Only NATS knows it, because SQLite stores all tables in one file. */
  readonly bytes?: number;
}

export interface Store {
  /** Whether the data survives a restart of the server. */
  readonly isDurable: boolean;
  /** The byte limit of each table. Undefined if only the disk limits the size. */
  readonly maxTableBytes?: number;
  /** Opens a table. Later calls with the same name return the same table, and ignore the spec. */
  table(spec: TableSpec): Table;
  /** Returns the approximate usage of each open table, by name. Unreachable tables are omitted. */
  usage(): Promise<ReadonlyMap<string, TableUsage>>;
  /**
   * Describes the current outage for /readyz, or returns undefined if the store is available.
   * Operations block or fail during an outage.
   */
  outage(): string | undefined;
  /**
   * Tests whether writes work, in an adapter that cannot tell otherwise. It counts as a write.
   *
   * @throws {StoreError} with the cause, which a "failed" write lacks
   */
  probe?(): Promise<void>;
  /**
   * Commits all writes to the store together when `run` resolves, or none if it rejects, in an adapter
   * that has transactions. Meanwhile, reads see uncommitted data, and other processes cannot write.
   *
   * @throws {StoreError}
   */
  atomically?<Output>(run: () => Promise<Output>): Promise<Output>;
  /**
   * Removes the bytes of deleted and replaced entries from the store's files, where the adapter
   * controls them. This is cheap, but can miss stale copies in unused space.
   *
   * It neither waits nor fails. If it cannot finish, as while another program reads the files, the
   * store keeps trying for as long as it is open, and warns the operator.
   */
  scrub(): Promise<ScrubResult>;
  /**
   * Rewrites the whole store without stale copies, and then scrubs it. Writes wait meanwhile.
   *
   * @throws {StoreError}
   */
  compact(): Promise<void>;
  /** Waits for all pending writes. Later operations fail. */
  close(): Promise<void>;
}

/** Implements `Store.usage` for the given tables. */
export async function collectUsage(
  tables: ReadonlyMap<string, Pick<Table, "usage">>,
): ReturnType<Store["usage"]> {
  const results = await Promise.allSettled(
    [...tables].map(async ([name, table]) => [name, await table.usage()] as const),
  );
  return new Map(
    results.flatMap((result) => (result.status === "fulfilled" ? [result.value] : [])),
  );
}

export const encodeJson = (value: unknown): Uint8Array => utf8(JSON.stringify(value));

/** Parses and validates JSON. Returns undefined if it is invalid. */
export const decodeJson = <Value>(
  schema: v.GenericSchema<unknown, Value>,
  bytes: Uint8Array,
): Value | undefined => parseJsonAs(schema, fromUtf8(bytes));

/** An entry exists, but cannot be decoded. The adapter cannot know that, and has logged nothing. */
export class DamagedEntryError extends StoreError {
  constructor(table: Pick<TableSpec, "name">) {
    super(`an entry of the table ${table.name} is damaged. Restore the data from a backup`);
  }
}

/**
 * Decodes the result of `get` as JSON. Returns undefined only if the entry is missing.
 *
 * @throws {DamagedEntryError}
 */
export function decodeEntry<Value>(
  table: Pick<TableSpec, "name">,
  schema: v.GenericSchema<unknown, Value>,
  stored: Uint8Array | undefined,
): Value | undefined {
  if (stored === undefined) return undefined;
  const value = decodeJson(schema, stored);
  if (value === undefined) throw new DamagedEntryError(table);
  return value;
}

/**
 * Writes an entry only if it still has the value `previous`. If `previous` is undefined, the entry
 * must not exist.
 */
export const compareAndSwap = (
  table: Table,
  key: string,
  previous: Uint8Array | undefined,
  value: Uint8Array,
): Promise<WriteResult> =>
  previous ? table.replace(key, previous, value) : table.create(key, value);

/**
 * Creates one serial queue per key (a keyed mutex): operations on the same key run one at a time,
 * in call order.
 */
export function createKeyQueues() {
  /** The tail of each non-empty queue. */
  const queues = new Map<string, Promise<unknown>>();
  return {
    /** Runs `operation` after all earlier operations on the key have succeeded or failed. */
    enqueue<Output>(key: string, operation: () => Promise<Output>): Promise<Output> {
      const result = (queues.get(key) ?? Promise.resolve()).then(operation);
      const dequeue = (): void => {
        if (queues.get(key) === tail) queues.delete(key);
      };
      const tail = result.then(dequeue, dequeue);
      queues.set(key, tail);
      return result;
    },
    /** Waits for the operations that are already queued for keys that start with `prefix`. */
    settled: (prefix = ""): Promise<unknown> =>
      Promise.all([...queues].map(([key, last]) => key.startsWith(prefix) && last)),
  };
}
