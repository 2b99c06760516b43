/**
 * This device's replica of the user data (records.ts). All records are cached in memory. Each
 * record is one entry in the `DeviceStore`, so the cost of a write does not depend on how much is
 * stored.
 *
 * Invariants:
 * - A change becomes visible only after the device has persisted it.
 * - Transactions and merges run one at a time, and only after the stored records have been loaded.
 * - An entry that cannot be read is kept and reported (unreadable-entries.ts). The values of a
 *   collection are checked from the moment that a service first uses it.
 */

import pLimit from "p-limit";
import * as v from "valibot";
import type { StorageError } from "../../nara/base/failure.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { err, errorMessage, ok, type Result } from "../../nara/base/result.ts";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import { type Service, service } from "../../nara/runtime/service.ts";
import { appPorts, type DeviceStore } from "../base/app-ports.ts";
import {
  type Collection,
  createRecord,
  type DataRecord,
  isIntact,
  maxRecordBytes,
  recordBytes,
  recordKey,
  recordSchema,
  splitKey,
  supersedes,
  syncSettingKey,
  timestampMsOf,
} from "./records.ts";
import {
  type Entry,
  trackUnreadableEntries,
  type UnreadableEntries,
} from "./unreadable-entries.ts";

/**
 * Collects changes that are persisted atomically. Reads do not see the changes until they are
 * persisted.
 *
 * @category Service storage
 */
export interface Transaction {
  /**
   * Sets a record. `timestampMs` defaults to now, and the latest timestamp wins. Pass an old
   * timestamp for a default value, which must not overwrite newer changes.
   */
  set<Value>(
    collection: Collection<Value>,
    id: string,
    value: NoInfer<Value>,
    timestampMs?: number,
  ): void;
  /** Deletes a record. */
  delete(collection: Collection<unknown>, id: string): void;
  /** Writes a value that is neither synced nor exported, such as a cache. Undefined deletes it. */
  setLocal(name: string, value: string | undefined): void;
}

/**
 * The API for reading and writing user data.
 *
 * @category Service storage
 */
export interface UserData {
  /** False if the records are in memory only, because the `DeviceStore` is missing or volatile. */
  readonly isPersistent: boolean;
  /** Loads the stored records once. After a failure, the next call tries again. */
  load(): Promise<Result<void, StorageError>>;
  /**
   * Returns a record's value; undefined if the record is absent, deleted or invalid. Do not mutate
   * the value.
   */
  get<Value>(collection: Collection<Value>, id: string): Value | undefined;
  /** Returns the valid records of a collection, in no particular order. */
  entries<Value>(collection: Collection<Value>): [id: string, value: Value][];
  /** Returns all ids of a collection, including those of deleted records. */
  ids(collection: Collection<unknown>): string[];
  /** The values that were written with `setLocal`, by name. */
  readonly local: ReadonlyMap<string, string>;
  /** Runs a transaction. Nothing is written if `run` returns an error. */
  transact<Outcome extends Result<unknown, unknown>>(
    run: (transaction: Transaction) => Outcome,
  ): Promise<Outcome | Result<never, StorageError>>;
  /** Runs a transaction that has no result of its own. */
  update(run: (transaction: Transaction) => void): Promise<Result<void, StorageError>>;
  /**
   * Calls `listener` with the ids of records that were loaded, changed locally, or merged from
   * another device.
   */
  watch(collection: Collection<unknown>, listener: (ids: readonly string[]) => void): Cancel;

  /**
   * All records by key, including tombstones, for replication and backups.
   *
   * @internal
   */
  readonly records: ReadonlyMap<string, DataRecord>;
  /** @internal */
  readonly unreadable: UnreadableEntries;
  /** @internal */
  merge(records: readonly DataRecord[]): Promise<Result<void, StorageError>>;
  /** @internal */
  onChange(listener: (changed: readonly DataRecord[]) => void): Cancel;
}

export interface UserDataDeps {
  readonly device: DeviceStore | undefined;
  /** Base64. */
  readonly publicKey: string;
  readonly clock: Pick<Clock, "nowNs">;
  warn(text: string, error?: unknown): void;
}

/** The parsed value of a record that fails its collection's schema. */
const invalid = Symbol();

/** Returns the prefix of all keys that a nara writes to the `DeviceStore`. */
export const devicePrefixOf = (publicKey: string): string => `data of ${publicKey} `;

/**
 * The user's records, which are persisted on the device and synced between devices. List it in the
 * `needs` of a service.
 *
 * @category Service storage
 */
export const userDataService: Service<UserData> = service({
  name: "user-data",
  needs: { ports: appPorts },
  setup: ({ me, clock, log }, { ports: { device } }): UserData =>
    createUserData({ device, clock, publicKey: me.publicKey, warn: log.warn }),
});

export function createUserData({ device, publicKey, clock, warn }: UserDataDeps): UserData {
  const recordPrefix = `${devicePrefixOf(publicKey)}record `;
  const localPrefix = `${devicePrefixOf(publicKey)}local `;
  const records = new Map<string, DataRecord>();
  /** The same records, by collection and id. */
  const byCollection = new Map<string, Map<string, DataRecord>>();
  const parsedValues = new WeakMap<DataRecord, unknown>();
  const collections = new Map<string, Collection<unknown>>();
  const unreadable = trackUnreadableEntries(devicePrefixOf(publicKey));
  const local = new Map<string, string>();
  const changes = createListeners<readonly DataRecord[]>({ error: warn });
  let isLoaded = false;
  const mutex = pLimit(1);

  const parse = <Value>({ schema }: Collection<Value>, record: DataRecord): Value | undefined => {
    if (record.value === null) return undefined;
    if (!parsedValues.has(record)) {
      const parsed = v.safeParse(schema, record.value);
      parsedValues.set(record, parsed.success ? parsed.output : invalid);
    }
    const value = parsedValues.get(record);
    return value === invalid ? undefined : (value as Value);
  };

  const failsSchema = (record: DataRecord): boolean => {
    const collection = collections.get(splitKey(record.key)[0]);
    if (collection !== undefined) parse(collection, record);
    return parsedValues.get(record) === invalid;
  };

  const check = (record: DataRecord | undefined): void => {
    if (record && failsSchema(record))
      unreadable.add([recordPrefix + record.key, JSON.stringify(record)]);
  };

  const register = (collection: Collection<unknown>): void => {
    if (collections.has(collection.name)) return;
    collections.set(collection.name, collection);
    for (const record of byCollection.get(collection.name)?.values() ?? []) check(record);
  };

  const publish = (changed: readonly DataRecord[]): void => {
    for (const record of changed) {
      const [name, id] = splitKey(record.key);
      records.set(record.key, record);
      byCollection.set(name, (byCollection.get(name) ?? new Map()).set(id, record));
      check(record);
    }
    if (changed.length > 0) changes.notify(changed);
  };

  /** Atomically persists the records that win the merge, together with `otherEntries`. */
  const commit = async (
    incoming: readonly DataRecord[],
    otherEntries: readonly Entry[],
    origin: "local" | "merge",
  ): Promise<Result<void, StorageError>> => {
    const winners = new Map<string, DataRecord>();
    for (const record of incoming) {
      if (!supersedes(record, winners.get(record.key) ?? records.get(record.key))) continue;
      if (recordBytes(record) > maxRecordBytes) return err({ code: "too-large" });
      winners.set(record.key, record);
    }
    const entries = [...winners]
      .map(([key, record]): Entry => [recordPrefix + key, JSON.stringify(record)])
      .concat(otherEntries);
    const written = new Map(entries);
    const moves = unreadable.planMoves(({ key, version, isInPlace }) => {
      if (!written.has(key)) return undefined;
      const winner = winners.get(key.slice(recordPrefix.length));
      if (winner === undefined) return "replaced";
      const isOlder = origin === "merge" && winner.version < (version ?? "");
      if (isOlder || !isIntact(winner)) return "replaced";
      if (winner.value === null) return "deleted";
      // A newer release may change its record many times, so keep only the latest that is unreadable here.
      const current = records.get(winner.key);
      if (isInPlace && current && isIntact(current) && failsSchema(winner)) return "deleted";
      return origin === "merge" && version !== undefined ? "superseded" : "replaced";
    });
    try {
      if (entries.length > 0) await device?.write([...new Map([...moves, ...entries])]);
    } catch (error) {
      warn(`failed to write user data: ${errorMessage(error)}`, error);
      return err({ code: "write-failed" });
    }
    unreadable.recordMoves(moves);
    cacheLocal(otherEntries);
    publish([...winners.values()]);
    return ok(undefined);
  };

  const cacheLocal = (entries: Iterable<Entry>): void => {
    for (const [key, value] of entries) {
      if (!key.startsWith(localPrefix)) continue;
      if (value === undefined) local.delete(key.slice(localPrefix.length));
      else local.set(key.slice(localPrefix.length), value);
    }
  };

  const begin = () => {
    const staged = new Map<string, DataRecord>();
    const entries: Entry[] = [];
    const set = (collection: Collection<unknown>, id: string, value: unknown, atMs?: number) => {
      register(collection);
      const key = recordKey(collection, id);
      const current = staged.get(key) ?? records.get(key);
      const isUnchanged = JSON.stringify(current?.value ?? null) === JSON.stringify(value);
      const deletesUnreadable = () => value === null && unreadable.ids(collection).includes(id);
      if (atMs === undefined && isUnchanged && !deletesUnreadable()) return;
      // Advance past the current version, so that the change wins even if this device's clock is
      // behind.
      const nextMs = Math.max(msOf(clock.nowNs()), current ? timestampMsOf(current) + 1 : 0);
      staged.set(key, createRecord(key, value, atMs ?? nextMs));
      // Turn on sync with the server at the user's first change. The timestamp 0 makes this setting
      // a default, which any explicit choice on any device overrides.
      if (!collection.isAutomatic && !staged.has(syncSettingKey))
        staged.set(syncSettingKey, createRecord(syncSettingKey, true, 0));
    };
    const transaction: Transaction = {
      set(collection, id, value, timestampMs) {
        if (collection.validatesWrites) assertStorable(collection, value);
        set(collection, id, value, timestampMs);
      },
      delete: (collection, id) => set(collection, id, null),
      setLocal: (name, value) => void entries.push([localPrefix + name, value]),
    };
    return { transaction, commit: () => commit([...staged.values()], entries, "local") };
  };

  const loadFrom = async (store: DeviceStore): Promise<void> => {
    const valid: DataRecord[] = [];
    for (const entry of await store.list(devicePrefixOf(publicKey))) {
      const [key, json] = entry;
      const record = key.startsWith(recordPrefix) ? parseJsonAs(recordSchema, json) : undefined;
      if (record) valid.push(record);
      else if (key.startsWith(localPrefix) && typeof json === "string") cacheLocal([entry]);
      else unreadable.add(entry);
    }
    publish(valid.filter((record) => supersedes(record, records.get(record.key))));
  };

  const exclusively = <Outcome>(task: () => Promise<Outcome>) =>
    mutex(async () => {
      if (isLoaded || device === undefined) return task();
      try {
        await loadFrom(device);
      } catch (error) {
        warn(`failed to read user data: ${errorMessage(error)}`, error);
        return err({ code: "read-failed" });
      }
      isLoaded = true;
      return task();
    });

  const transact: UserData["transact"] = (run) =>
    exclusively(async () => {
      const batch = begin();
      const result = assertSynchronous(run(batch.transaction));
      if (!result.ok) return result;
      const committed = await batch.commit();
      return committed.ok ? result : committed;
    });

  const get = <Value>(collection: Collection<Value>, id: string): Value | undefined => {
    register(collection);
    const record = byCollection.get(collection.name)?.get(id);
    return record && parse(collection, record);
  };
  const ids: UserData["ids"] = (collection) => {
    register(collection);
    return [...(byCollection.get(collection.name)?.keys() ?? [])];
  };

  return {
    get isPersistent() {
      return device !== undefined && !device.isVolatile;
    },
    load: () => exclusively(async () => ok(undefined)),
    get,
    ids,
    entries: <Value>(collection: Collection<Value>) =>
      ids(collection).flatMap((id): [string, Value][] => {
        const value = get(collection, id);
        return value === undefined ? [] : [[id, value]];
      }),
    local,
    transact,
    update: (run) => transact((transaction) => ok(void assertSynchronous(run(transaction)))),
    watch(collection, listener) {
      register(collection);
      return changes.add((changed) => {
        const prefix = recordKey(collection, "");
        const matching = changed.filter(({ key }) => key.startsWith(prefix));
        if (matching.length > 0) listener(matching.map(({ key }) => key.slice(prefix.length)));
      });
    },
    records,
    unreadable,
    merge: (incoming) => exclusively(() => commit(incoming, [], "merge")),
    onChange: changes.add,
  };
}

/** Returns when a record was last set or deleted, or undefined if it has never existed. */
export function changedAtMs(userData: UserData, target: Collection<unknown>, id: string) {
  const record = userData.records.get(recordKey(target, id));
  return record && timestampMsOf(record);
}

/** Replaces just this version of a record, so that a later removal on another device still wins. */
export function amend<Value>(
  userData: UserData,
  transaction: Transaction,
  target: Collection<Value>,
  id: string,
  value: NoInfer<Value>,
): void {
  const atMs = changedAtMs(userData, target, id);
  if (atMs !== undefined) transaction.set(target, id, value, atMs + 1);
}

/** @throws TypeError unless the value can be read back after it has been stored as JSON */
function assertStorable({ name, schema }: Collection<unknown>, value: unknown): void {
  const [issue] = v.safeParse(schema, JSON.parse(JSON.stringify(value) ?? "null")).issues ?? [];
  if (issue !== undefined) throw new TypeError(`Invalid record for ${name}: ${issue.message}`);
}

/** @throws TypeError for a promise, because writes after an `await` would miss the commit */
function assertSynchronous<Returned>(returned: Returned): Returned {
  if (returned instanceof Promise) throw new TypeError("A transaction must not be async.");
  return returned;
}
