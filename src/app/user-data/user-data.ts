/**
 * This device's replica of the user data (records.ts). All records are cached in memory. Each
 * record is one entry in the `DeviceStore`, so the cost of a write does not depend on how much is
 * stored.
 *
 * Invariants:
 * - A change becomes visible only after the device has persisted it.
 * - Transactions and merges run one at a time, and only after the stored records have been loaded.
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
  maxRecordBytes,
  recordBytes,
  recordKey,
  recordSchema,
  splitKey,
  supersedes,
  syncSettingKey,
  timestampMsOf,
} from "./records.ts";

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

type Entry = readonly [key: string, value: string | undefined];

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
  const idsByCollection = new Map<string, Set<string>>();
  const parsedValues = new WeakMap<DataRecord, unknown>();
  const local = new Map<string, string>();
  const changes = createListeners<readonly DataRecord[]>({ error: warn });
  let isLoaded = false;
  const mutex = pLimit(1);

  const publish = (changed: readonly DataRecord[]): void => {
    for (const record of changed) {
      const [name, id] = splitKey(record.key);
      records.set(record.key, record);
      idsByCollection.set(name, (idsByCollection.get(name) ?? new Set()).add(id));
    }
    if (changed.length > 0) changes.notify(changed);
  };

  /** Atomically persists the records that win the merge, together with `otherEntries`. */
  const commit = async (
    incoming: readonly DataRecord[],
    otherEntries: readonly Entry[] = [],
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
    try {
      if (entries.length > 0) await device?.write(entries);
    } catch (error) {
      warn(`failed to write user data: ${errorMessage(error)}`, error);
      return err({ code: "write-failed" });
    }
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
      const key = recordKey(collection, id);
      const current = staged.get(key) ?? records.get(key);
      if (atMs === undefined && JSON.stringify(current?.value ?? null) === JSON.stringify(value))
        return;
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
    return { transaction, commit: () => commit([...staged.values()], entries) };
  };

  const loadFrom = async (store: DeviceStore): Promise<void> => {
    const entries = [...(await store.list(devicePrefixOf(publicKey)))];
    const stored = entries.filter(([key]) => key.startsWith(recordPrefix));
    const valid = stored.flatMap(([, json]) => parseJsonAs(recordSchema, json) ?? []);
    if (valid.length < stored.length) warn(`${stored.length - valid.length} records are corrupt`);
    cacheLocal(entries);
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
    const record = records.get(recordKey(collection, id));
    if (record === undefined || record.value === null) return undefined;
    if (!parsedValues.has(record)) {
      const parsed = v.safeParse(collection.schema, record.value);
      parsedValues.set(record, parsed.success ? parsed.output : undefined);
    }
    return parsedValues.get(record) as Value | undefined;
  };
  const ids: UserData["ids"] = ({ name }) => [...(idsByCollection.get(name) ?? [])];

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
    watch: (collection, listener) =>
      changes.add((changed) => {
        const prefix = recordKey(collection, "");
        const matching = changed.filter(({ key }) => key.startsWith(prefix));
        if (matching.length > 0) listener(matching.map(({ key }) => key.slice(prefix.length)));
      }),
    records,
    merge: (incoming) => exclusively(() => commit(incoming)),
    onChange: changes.add,
  };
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
