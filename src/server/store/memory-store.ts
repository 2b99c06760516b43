/** The in-memory adapter of `Store`, whose data is lost when the process exits. */

import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { limits } from "../base/limits.ts";
import {
  collectUsage,
  maxKeyBytes,
  type Store,
  type StoredEntry,
  StoreError,
  type Table,
  type WriteResult,
} from "./store.ts";
import { defaultMaxUsers, maxEntriesOf } from "./tables.ts";

const maxTableBytes = limits.hosting.memoryTableBytes;

export function createMemoryStore(clock: Clock, maxUsers = defaultMaxUsers): Store {
  const tables = new Map<string, ReturnType<typeof createTable>>();
  let isClosed = false;

  const deleteExpired = (): void => {
    for (const table of tables.values()) table.deleteExpired();
    cancelExpiry = clock.after(limits.hosting.expiryIntervalMs, deleteExpired);
  };
  let cancelExpiry = clock.after(limits.hosting.expiryIntervalMs, deleteExpired);

  return {
    isDurable: false,
    maxTableBytes,
    table(spec) {
      const table =
        tables.get(spec.name) ??
        createTable(clock, spec.ttlMs, maxEntriesOf(spec, maxUsers), () => isClosed);
      tables.set(spec.name, table);
      return table;
    },
    usage: () => collectUsage(tables),
    outage: () => undefined,
    scrub: async () => "scrubbed",
    compact: async () => {},
    async close() {
      isClosed = true;
      cancelExpiry();
    },
  };
}

function createTable(
  clock: Clock,
  ttlMs: number,
  maxEntries: number,
  isClosed: () => boolean,
): Table & { deleteExpired(): void } {
  /** In write order. */
  const entries = new Map<string, StoredEntry>();
  /** An index for `list`: the keys, grouped by their prefix up to the first space or slash. */
  const groups = new Map<string, Set<string>>();
  let bytes = 0;

  const isLive = ({ writtenMs }: StoredEntry): boolean => msOf(clock.nowNs()) < writtenMs + ttlMs;

  function read(key: string): Uint8Array | undefined {
    const entry = entries.get(key);
    return entry && isLive(entry) ? entry.value : undefined;
  }

  function remove(key: string): void {
    bytes -= entries.get(key)?.value.length ?? 0;
    entries.delete(key);
    const group = groupOf(key);
    if (group === undefined) return;
    groups.get(group)?.delete(key);
    if (groups.get(group)?.size === 0) groups.delete(group);
  }

  function deleteExpired(): void {
    for (const entry of entries.values()) {
      if (isLive(entry)) return;
      remove(entry.key);
    }
  }

  function write(key: string, value: Uint8Array, writtenMs = msOf(clock.nowNs())): WriteResult {
    if (isClosed() || Buffer.byteLength(key) > maxKeyBytes) return "failed";
    deleteExpired();
    const previous = entries.get(key);
    if (previous === undefined && entries.size >= maxEntries) return "full";
    if (bytes + value.length - (previous?.value.length ?? 0) > maxTableBytes) return "full";
    remove(key);
    entries.set(key, { key, value: new Uint8Array(value), writtenMs });
    bytes += value.length;
    const group = groupOf(key);
    if (group !== undefined) groups.set(group, (groups.get(group) ?? new Set<string>()).add(key));
    return "stored";
  }

  function assertOpen(): void {
    if (isClosed()) throw new StoreError("the store is closed");
  }

  return {
    deleteExpired,
    async get(key) {
      assertOpen();
      return read(key)?.slice();
    },
    put: async (key, value, writtenMs) => write(key, value, writtenMs),
    create: async (key, value) => (read(key) ? "exists" : write(key, value)),
    async replace(key, expected, value) {
      const stored = read(key);
      return stored && Buffer.compare(stored, expected) === 0 ? write(key, value) : "exists";
    },
    async delete(key, expected) {
      assertOpen();
      const stored = read(key);
      if (stored && expected && Buffer.compare(stored, expected) !== 0) return false;
      remove(key);
      return stored !== undefined;
    },
    async list(prefix) {
      assertOpen();
      const group = groupOf(prefix);
      const candidates = group === undefined ? entries.keys() : (groups.get(group) ?? []);
      return [...candidates].filter((key) => key.startsWith(prefix) && read(key));
    },
    async *scan() {
      assertOpen();
      for (const entry of entries.values())
        if (isLive(entry)) yield { ...entry, value: entry.value.slice() };
    },
    async usage() {
      assertOpen();
      deleteExpired();
      const ratio = Math.max(entries.size / maxEntries, bytes / maxTableBytes);
      return { entries: entries.size, ratio };
    },
  };
}

const groupOf = (key: string): string | undefined => /^[^ /]*[ /]/.exec(key)?.[0];
