/**
 * The storage of a host: the browser's database, and an in-memory copy of all that was read or written.
 *
 * - The soul and the settings (`KeyValues`) stay usable while the database fails, and are persisted in
 *   one transaction when it works again.
 * - A write of user data (`DeviceStore`) is either persisted, or rejected and forgotten. Only where
 *   storage was denied from the start is the store volatile, and accepts user data like a setting.
 *
 * It never polls. It compares the stored soul with the one that it has seen before each write, and when
 * `check` is called. It never overwrites a soul that it has not seen.
 */

import pLimit from "p-limit";
import * as v from "valibot";
import { createListeners } from "../../nara/base/listeners.ts";
import type { DeviceStore } from "../../nara/base/ports.ts";
import { identityOf } from "../../nara/identity/identity.ts";
import type { Database, DatabaseEntry, KeyValues } from "./database.ts";

/**
 * | state | why | what ends it |
 * |---|---|---|
 * | `denied` | the browser forbids storage | a write or a check that succeeds |
 * | `full` | there is no space | the same |
 * | `damaged` | the database fails, or something else is in the place of the soul | the same, or the next start |
 * | `cleared` | the soul was deleted | only `storeAgain`, because the person may have wanted it |
 */
export type StorageState = "working" | "denied" | "full" | "damaged" | "cleared";

/** `get` rejects only for the soul: a damaged database may hold one, so no new nara is born. */
export interface HostStorage extends KeyValues, DeviceStore {
  state(): StorageState;
  onState(listener: () => void): void;
  /** Finds out whether the soul is still stored, or can be stored now. */
  check(): Promise<void>;
  /** Stores all that is in memory, also if it was deleted. */
  storeAgain(): Promise<void>;
  /** Deletes everything, in one transaction. Resolves with false if that fails. */
  clear(): Promise<boolean>;
}

export const soulKey = "soul";
export const namedSoul = v.object({ soul: v.string(), name: v.string() });

export const outboxKey = "unsent postcards";
export const storedOutbox = v.object({
  /** Id of the nara that wrote them. */
  naraId: v.string(),
  /** Those that wait. */
  messages: v.array(v.string()),
  /** All others. They cannot come home after a restart. */
  left: v.optional(v.array(v.string()), []),
});

export function createHostStorage(database: Database): HostStorage {
  const memory = new Map<string, unknown>();
  /** The keys whose value in memory is not in the database yet. */
  const dirty = new Set<string>();
  /** The soul that the database had when it was last read or written. */
  let seenSoul: unknown;
  let state: StorageState = "working";
  const changes = createListeners<void>();
  const mutex = pLimit(1);

  const enter = (next: StorageState): void => {
    if (next === state) return;
    state = next;
    changes.notify();
  };

  const remember = (key: string, stored: unknown): void => {
    if (stored === undefined) memory.delete(key);
    else memory.set(key, stored);
    if (key === soulKey) seenSoul = stored;
  };

  const defer = (key: string, value: unknown): void => {
    memory.set(key, value);
    dirty.add(key);
  };

  const isVolatile = (): boolean => state === "denied" && seenSoul === undefined;

  const isDeleted = (storedSoul: unknown): boolean =>
    storedSoul === undefined && v.is(namedSoul, seenSoul) && identityOf(seenSoul).ok;

  const read = async (key: string): Promise<unknown> => {
    if (state !== "working" && memory.has(key)) return memory.get(key);
    try {
      const stored = await database.get(key);
      if (key === soulKey && isDeleted(stored)) enter("cleared");
      else remember(key, stored);
    } catch (error) {
      if (state !== "cleared") enter(stateAfter(error));
      if (key === soulKey && state === "damaged" && !memory.has(key)) throw error;
    }
    return memory.get(key);
  };

  /** Writes the batch together with all dirty values, unless the stored soul has changed. */
  const flush = async (batch: readonly DatabaseEntry[]): Promise<StorageState> => {
    const stored = await database.get(soulKey);
    if (isDeleted(stored)) return "cleared";
    const isOther = stored !== undefined && JSON.stringify(stored) !== JSON.stringify(seenSoul);
    if (isOther && memory.has(soulKey)) return "damaged";
    // After a failure, rewriting the soul tests whether writes work again.
    if (state !== "working" && memory.has(soulKey)) dirty.add(soulKey);
    const entries = [...dirty].map((key): DatabaseEntry => [key, memory.get(key)]).concat(batch);
    if (entries.length > 0) await database.write(entries);
    dirty.clear();
    for (const [key, value] of entries) remember(key, value);
    return "working";
  };

  const check = async (batch: readonly DatabaseEntry[] = []): Promise<void> => {
    if (state !== "cleared") enter(await flush(batch).catch(stateAfter));
  };

  const list = async (prefix: string) => {
    if (state === "cleared" || isVolatile())
      return [...memory].filter(([key]) => key.startsWith(prefix)).filter(isText);
    const entries = await database.list(prefix).catch((error: unknown) => {
      enter(stateAfter(error));
      throw error;
    });
    for (const [key, value] of entries) if (!dirty.has(key)) remember(key, value);
    return entries.filter(isText);
  };

  const write = async (batch: readonly DatabaseEntry[]): Promise<void> => {
    if (isVolatile()) {
      for (const [key, value] of batch) defer(key, value);
      return;
    }
    await check(batch);
    if (state !== "working") throw new Error(`the storage is ${state}`);
  };

  const update: KeyValues["update"] = (key, change) =>
    mutex(async () => {
      await check();
      if (state === "working") {
        try {
          let changed: unknown;
          await database.update(key, (stored) => {
            changed = change(stored);
            return changed;
          });
          return remember(key, changed);
        } catch (error) {
          enter(stateAfter(error));
        }
      }
      defer(key, change(await read(key).catch(() => undefined)));
    });

  const clear = async (): Promise<boolean> => {
    try {
      if (!isVolatile())
        await database.write((await database.list("")).map(([key]) => [key, undefined]));
    } catch {
      return false;
    }
    memory.clear();
    dirty.clear();
    seenSoul = undefined;
    if (!isVolatile()) enter("working");
    return true;
  };

  return {
    clear: () => mutex(clear),
    get: (key) => mutex(() => read(key)),
    set: (key, value) => update(key, () => value),
    update,
    list: (prefix) => mutex(() => list(prefix)),
    write: (batch) => mutex(() => write(batch)),
    get isVolatile() {
      return isVolatile();
    },
    state: () => state,
    onState: changes.add,
    check: () => mutex(() => check()),
    storeAgain: () =>
      mutex(async () => {
        if (state === "cleared") seenSoul = undefined;
        for (const key of memory.keys()) dirty.add(key);
        enter(await flush([]).catch(stateAfter));
      }),
  };
}

const isText = (entry: DatabaseEntry): entry is [string, string] => typeof entry[1] === "string";

/**
 * Chromium denies with an `UnknownError`, which only its message tells from damage. A browser without
 * IndexedDB causes a `ReferenceError` or a `TypeError`.
 */
function stateAfter(error: unknown): StorageState {
  if (/Quota/i.test(String(error))) return "full";
  const denials = /SecurityError|NotAllowedError|ReferenceError|TypeError|denied|not allow/;
  return denials.test(String(error)) ? "denied" : "damaged";
}
