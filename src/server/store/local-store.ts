/**
 * The `Store` of a single process. This module implements ordering, capacity and expiry, and holds
 * all keys and their write times in memory. The values are delegated to a `TableMedium`, which is
 * either memory or a folder.
 */

import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { limits } from "../base/limits.ts";
import {
  bookkeepingBytes,
  createKeyQueues,
  maxKeyBytes,
  type Store,
  type Table,
  type TableSpec,
  type WriteResult,
} from "./store.ts";

/** The storage backend of one table. Calls for the same key never overlap. No method may reject. */
export interface TableMedium {
  /**
   * Returns the keys from earlier runs, each with the time of its last write in Unix milliseconds.
   */
  load(): Promise<[key: string, writtenMs: number][]>;
  /** Returns whether `load` has skipped entries that it could not read. */
  isIncomplete?(): boolean;
  /**
   * Returns the value, `lost` if it is permanently corrupt or missing, or undefined after a
   * transient error.
   */
  read(key: string): Promise<Uint8Array | "lost" | undefined>;
  /** Returns false if the write failed, in which case the old value is unchanged. */
  write(key: string, value: Uint8Array, writtenMs: number): Promise<boolean>;
  /** Returns false if the deletion failed. */
  remove(key: string): Promise<boolean>;
  /** Returns the used fraction (0 to 1) of the medium's byte limit, if it has one. */
  usedRatio?(): number;
}

const sweepEveryMs = 10_000;

const groupOf = (key: string): string | undefined => /^[^ /]*[ /]/.exec(key)?.[0];

export function createLocalStore(clock: Clock, mediumOf: (name: string) => TableMedium): Store {
  const tables = new Map<string, ReturnType<typeof openTable>>();
  let isClosed = false;
  return {
    table(spec) {
      const table = tables.get(spec.name) ?? openTable(spec, mediumOf(spec.name), clock);
      tables.set(spec.name, table);
      if (isClosed) void table.close();
      return table;
    },
    isDurable: true,
    usage: async () =>
      new Map(
        await Promise.all(
          [...tables].map(async ([name, table]) => [name, await table.usage()] as const),
        ),
      ),
    scrub: async () => {},
    outage: () => undefined,
    async close() {
      isClosed = true;
      await Promise.all([...tables.values()].map((table) => table.close()));
    },
  };
}

function openTable(
  { name, ttlMs, maxEntries }: TableSpec,
  medium: TableMedium,
  clock: Clock,
): Table & Pick<Store, "close"> {
  /** The time of the last write of each key, oldest first. */
  const times = new Map<string, number>();
  /** An index for `list`: all keys, grouped by their prefix up to the first space or slash. */
  const groups = new Map<string, Set<string>>();
  let pendingBytes = 0;
  let isClosed = false;
  let cancelSweep: Cancel = () => {};

  const nowMs = (): number => msOf(clock.nowNs());
  const has = (key: string, atMs = nowMs()): boolean => {
    const writtenMs = times.get(key);
    return writtenMs !== undefined && atMs < writtenMs + ttlMs;
  };

  function addToIndex(key: string, writtenMs: number): void {
    times.delete(key);
    times.set(key, writtenMs);
    const group = groupOf(key);
    if (group !== undefined) groups.set(group, (groups.get(group) ?? new Set<string>()).add(key));
  }

  function removeFromIndex(key: string): void {
    times.delete(key);
    const group = groupOf(key);
    if (group === undefined) return;
    groups.get(group)?.delete(key);
    if (groups.get(group)?.size === 0) groups.delete(group);
  }

  const loaded = medium.load().then((entries) => {
    const startMs = nowMs();
    entries.sort((a, b) => a[1] - b[1]);
    for (const [key, writtenMs] of entries) addToIndex(key, Math.min(writtenMs, startMs));
    sweep();
  });
  const { enqueue, settled, isIdle } = createKeyQueues(loaded);

  function expire(key: string): void {
    removeFromIndex(key);
    void enqueue(key, async () => times.has(key) || medium.remove(key));
  }

  function sweep(): void {
    const atMs = nowMs();
    for (const [key, writtenMs] of times) if (writtenMs + ttlMs <= atMs) expire(key);
    if (!isClosed) cancelSweep = clock.after(sweepEveryMs, sweep);
  }

  function ensureCapacity(): boolean {
    for (const key of times.keys()) {
      if (times.size < maxEntries || has(key)) break;
      expire(key);
    }
    return times.size < maxEntries;
  }

  async function writeNow(
    key: string,
    value: Uint8Array,
    writtenMs = nowMs(),
  ): Promise<WriteResult> {
    const oldMs = times.get(key);
    if (oldMs === undefined && !ensureCapacity()) return "full";
    // Reserve the slot before writing, because concurrent writes to other keys could exceed the
    // capacity.
    addToIndex(key, writtenMs);
    if (await medium.write(key, value, writtenMs)) return "stored";
    if (oldMs === undefined) removeFromIndex(key);
    else times.set(key, oldMs);
    return "failed";
  }

  const read = async (key: string): Promise<Uint8Array | undefined> => {
    const value = has(key) ? await medium.read(key) : undefined;
    // Drop a lost entry from the index, so that the caller sees the entry as missing and can store
    // it again.
    return value === "lost" ? void expire(key) : value;
  };
  const hasValue = async (key: string, expected: Uint8Array): Promise<boolean> => {
    const value = await read(key);
    return value !== undefined && Buffer.compare(value, expected) === 0;
  };

  async function write(
    key: string,
    value: Uint8Array,
    mayWrite: () => Promise<boolean>,
    writtenMs?: number,
  ) {
    if (isClosed || pendingBytes > limits.server.backlogBytes) return "failed";
    if (Buffer.byteLength(key) > maxKeyBytes) return "failed";
    const copy = new Uint8Array(value);
    pendingBytes += copy.length + bookkeepingBytes;
    const result = await enqueue(key, async () =>
      (await mayWrite()) ? writeNow(key, copy, writtenMs) : "exists",
    );
    pendingBytes -= copy.length + bookkeepingBytes;
    return result;
  }

  return {
    usage: async () => ({
      entries: times.size,
      ratio: Math.max(times.size / maxEntries, medium.usedRatio?.() ?? 0),
    }),
    get: (key) => enqueue(key, () => read(key)),
    put: (key, value, writtenMs) => write(key, value, async () => true, writtenMs),
    create: (key, value) => write(key, value, async () => !has(key)),
    replace: (key, expected, value) => write(key, value, () => hasValue(key, expected)),
    async delete(key) {
      if (isClosed) return false;
      return enqueue(key, async () => {
        const isRemoved = has(key) && (await medium.remove(key));
        if (isRemoved) removeFromIndex(key);
        return isRemoved;
      });
    },
    async list(prefix) {
      await settled(prefix);
      const atMs = nowMs();
      const group = groupOf(prefix);
      const candidates = group === undefined ? times.keys() : (groups.get(group) ?? []);
      return [...candidates].filter((key) => key.startsWith(prefix) && has(key, atMs));
    },
    async *scan() {
      await settled();
      if (medium.isIncomplete?.())
        throw new Error(`some files of the table ${name} cannot be read`);
      // A write moves its key to the end of the map, so this iterator also visits keys that are
      // rewritten during the scan.
      for (const key of times.keys()) {
        const entry = await enqueue(key, async () => {
          const writtenMs = times.get(key);
          return writtenMs !== undefined && has(key)
            ? { writtenMs, value: await read(key) }
            : undefined;
        });
        if (entry?.value) yield { key, writtenMs: entry.writtenMs, value: entry.value };
        else if (entry && nowMs() < entry.writtenMs + ttlMs)
          throw new Error(`an entry of the table ${name} is damaged or cannot be read`);
      }
    },
    async close() {
      isClosed = true;
      cancelSweep();
      // Loop, because a load or write that is still pending can enqueue deletions of expired
      // entries.
      do await settled();
      while (!isIdle());
    },
  };
}

/** Creates an in-memory store, whose data is lost when the process exits. */
export function createMemoryStore(clock: Clock): Store {
  const maxTableBytes = limits.server.memoryTableBytes;
  const store = createLocalStore(clock, () => {
    const values = new Map<string, Uint8Array>();
    let bytes = 0;
    const sizeOf = (key: string): number => values.get(key)?.length ?? 0;
    return {
      load: async () => [],
      usedRatio: () => bytes / maxTableBytes,
      read: async (key) => values.get(key)?.slice(),
      async write(key, value) {
        const total = bytes + value.length - sizeOf(key);
        if (total > maxTableBytes) return false;
        bytes = total;
        values.set(key, value);
        return true;
      },
      async remove(key) {
        bytes -= sizeOf(key);
        return values.delete(key);
      },
    };
  });
  return { ...store, isDurable: false, maxTableBytes };
}
