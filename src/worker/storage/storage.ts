/**
 * The storage of the worker that hosts a nara: the browser's database, plus an in-memory copy of
 * every value that was read or written.
 *
 * - The soul and the settings (`KeyValueStore`) remain usable while the database fails. They are
 *   marked dirty, and flushed in one transaction when it recovers.
 * - A write of user data (`DeviceStore`) is either persisted, or rejected and discarded. The
 *   exception is a browser that denies storage from the start: user data is then held in memory
 *   only.
 * - A failed read rejects, unless the value is in memory or the nara has never been in the
 *   database. No value that could not be read is reported as absent.
 *
 * Before each write and on `check`, the stored soul is compared with the soul that was last seen.
 * This detects eviction without polling, and ensures that an unknown soul is never overwritten.
 */

import pLimit from "p-limit";
import * as v from "valibot";
import {
  asDeviceEntries,
  type Database,
  type DatabaseEntry,
  isQuotaError,
} from "../../adapters/database.ts";
import { NewerFormatError, withStorageFormat } from "../../adapters/storage-format.ts";
import type { DeviceStore, KeyValueStore } from "../../app/base/app-ports.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import { identityOf } from "../../nara/identity/identity.ts";

/**
 * The health of the storage.
 *
 * | state | cause | returns to `working` after |
 * |---|---|---|
 * | `denied` | the browser forbids storage | a successful write or check |
 * | `full` | the quota is exceeded | a successful write or check |
 * | `damaged` | the database fails, or holds an unexpected soul | a successful write or check, or a restart |
 * | `unreadable` | writes work, but reading user data has failed | a successful read of that data |
 * | `newer` | a newer release has upgraded the data | an update of the app |
 * | `cleared` | the soul was deleted | only `storeAgain`, because the user may have deleted it on purpose |
 */
export type StorageState =
  | "working"
  | "denied"
  | "full"
  | "damaged"
  | "unreadable"
  | "newer"
  | "cleared";

/**
 * The worker's storage for the soul, the settings and the user data, with health monitoring.
 * `get` and `update` reject if the value cannot be read. `set` never rejects.
 */
export interface HostStorage extends KeyValueStore, DeviceStore {
  state(): StorageState;
  onState(listener: () => void): Cancel;
  /** Verifies that the soul is still stored, flushes dirty values, and updates the state. */
  check(): Promise<void>;
  /** Persists everything that is in memory, even if the database was cleared. */
  storeAgain(): Promise<void>;
  /** Deletes all keys except the retained ones in one transaction. Resolves with false on failure. */
  clear(isRetained?: (key: string) => boolean): Promise<boolean>;
}

export const soulKey = "soul";
export const namedSoul = v.object({ soul: v.string(), name: v.string() });

export function createHostStorage(unchecked: Database): HostStorage {
  const database = withStorageFormat(unchecked);
  /** Undefined marks a key that is known to be absent. An absent soul is never cached. */
  const memory = new Map<string, unknown>();
  /** The keys whose in-memory value has not been persisted yet. */
  const dirty = new Set<string>();
  /** The prefixes whose latest `list` has failed. */
  const unreadablePrefixes = new Set<string>();
  /** The soul that was last read from or written to the database. */
  let seenSoul: unknown;
  let state: StorageState = "working";
  const changes = createListeners<void>();
  const mutex = pLimit(1);

  const enter = (next: StorageState): void => {
    if (next === state) return;
    state = next;
    changes.notify();
  };

  const cache = (key: string, stored: unknown): void => {
    if (key === soulKey && stored === undefined) memory.delete(key);
    else memory.set(key, stored);
    if (key === soulKey) seenSoul = stored;
  };

  const defer = (key: string, value: unknown): void => {
    memory.set(key, value);
    dirty.add(key);
  };

  const isVolatile = (): boolean => state === "denied" && seenSoul === undefined;

  /** Returns whether the nara has never been in the database, so that all it has is in memory. */
  const isOnlyInMemory = (): boolean =>
    isVolatile() || (seenSoul === undefined && dirty.has(soulKey));

  const isDeleted = (storedSoul: unknown): boolean =>
    storedSoul === undefined && v.is(namedSoul, seenSoul) && identityOf(seenSoul).ok;

  const read = async (key: string): Promise<unknown> => {
    if (state !== "working" && memory.has(key)) return memory.get(key);
    try {
      const stored = await database.get(key);
      if (key === soulKey && isDeleted(stored)) enter("cleared");
      else cache(key, stored);
    } catch (error) {
      if (state !== "cleared") enter(classifyError(error));
      if (!memory.has(key) && !isOnlyInMemory()) throw error;
    }
    return memory.get(key);
  };

  /**
   * Writes the batch and all dirty values, unless the stored soul has changed. Returns the new
   * state.
   */
  const flush = async (batch: readonly DatabaseEntry[]): Promise<StorageState> => {
    const stored = await database.get(soulKey);
    if (isDeleted(stored)) return "cleared";
    const isOther = stored !== undefined && JSON.stringify(stored) !== JSON.stringify(seenSoul);
    if (isOther && memory.has(soulKey)) return "damaged";
    // After a failure, rewrite the soul to probe whether writes work again.
    if (state !== "working" && memory.has(soulKey)) dirty.add(soulKey);
    const entries = [...dirty].map((key): DatabaseEntry => [key, memory.get(key)]).concat(batch);
    if (entries.length > 0) await database.write(entries);
    dirty.clear();
    for (const [key, value] of entries) cache(key, value);
    return "working";
  };

  const check = async (batch: readonly DatabaseEntry[] = []): Promise<void> => {
    if (state !== "cleared") enter(await flush(batch).catch(classifyError));
  };

  const list = async (prefix: string) => {
    if (state === "cleared" || isVolatile())
      return asDeviceEntries([...memory].filter(([key]) => key.startsWith(prefix)));
    const entries = await database.list(prefix).catch((error: unknown) => {
      unreadablePrefixes.add(prefix);
      enter(classifyError(error));
      throw error;
    });
    if (unreadablePrefixes.delete(prefix)) changes.notify();
    for (const [key, value] of entries) if (!dirty.has(key)) cache(key, value);
    return asDeviceEntries(entries);
  };

  const write = async (batch: readonly DatabaseEntry[]): Promise<void> => {
    if (isVolatile()) {
      for (const [key, value] of batch) defer(key, value);
      return;
    }
    await check(batch);
    if (state !== "working") throw new Error(`the storage is ${state}`);
  };

  const update: KeyValueStore["update"] = (key, change) =>
    mutex(async () => {
      await check();
      if (state === "working") {
        try {
          let changed: unknown;
          await database.update(key, (stored) => {
            changed = change(stored);
            return changed;
          });
          return cache(key, changed);
        } catch (error) {
          enter(classifyError(error));
        }
      }
      defer(key, change(await read(key)));
    });

  const clear = async (isRetained: (key: string) => boolean): Promise<boolean> => {
    try {
      const stored = isVolatile() ? [] : await database.list("");
      const deleted = stored.filter(([key]) => !isRetained(key));
      if (!isVolatile()) await database.write(deleted.map(([key]) => [key, undefined]));
    } catch {
      return false;
    }
    for (const key of memory.keys()) {
      if (isRetained(key)) continue;
      memory.delete(key);
      dirty.delete(key);
    }
    unreadablePrefixes.clear();
    seenSoul = undefined;
    if (!isVolatile()) enter("working");
    return true;
  };

  return {
    clear: (isRetained = () => false) => mutex(() => clear(isRetained)),
    get: (key) => mutex(() => read(key)),
    set: (key, value) =>
      mutex(() => {
        defer(key, value);
        return check();
      }),
    update,
    list: (prefix) => mutex(() => list(prefix)),
    write: (batch) => mutex(() => write(batch)),
    get isVolatile() {
      return isVolatile();
    },
    state: () => (state === "working" && unreadablePrefixes.size > 0 ? "unreadable" : state),
    onState: changes.add,
    check: () => mutex(() => check()),
    storeAgain: () =>
      mutex(async () => {
        if (state === "cleared") seenSoul = undefined;
        for (const [key, value] of memory) if (value !== undefined) dirty.add(key);
        enter(await flush([]).catch(classifyError));
      }),
  };
}

/**
 * Classifies a database error. Chromium reports both denial and corruption as `UnknownError`, so
 * the message must be inspected. A browser without IndexedDB throws a `ReferenceError` or a
 * `TypeError`.
 */
function classifyError(error: unknown): StorageState {
  if (error instanceof NewerFormatError) return "newer";
  if (isQuotaError(error)) return "full";
  const denials = /SecurityError|NotAllowedError|ReferenceError|TypeError|denied|not allow/;
  return denials.test(String(error)) ? "denied" : "damaged";
}
