/** A key-value store on IndexedDB. It holds the soul, the device settings and the user data. */
import { get, promisifyRequest, type UseStore, update } from "idb-keyval";
import type { KeyValueStore } from "../app/base/app-ports.ts";

export type DatabaseEntry = readonly [key: string, value: unknown];

export interface Database extends Omit<KeyValueStore, "set"> {
  /** Returns all entries whose key starts with `prefix`. */
  list(prefix: string): Promise<readonly DatabaseEntry[]>;
  /** Writes all entries in one transaction; `undefined` deletes a key. */
  write(entries: readonly DatabaseEntry[]): Promise<void>;
}

const storeName = "keep";
/**
 * Timeout for opening the database. The request may never settle in Safari, or while a deletion is
 * blocked.
 */
const openTimeoutMs = 10_000;

/**
 * Creates a store with a single, lazily opened IndexedDB connection.
 *
 * @param onClosed called when the browser closes the connection, or the database is deleted
 */
export function createIndexedDbStore(name: string, onClosed = (): void => {}): Database {
  let connection: Promise<IDBDatabase> | undefined;
  const open = async (version?: number): Promise<IDBDatabase> => {
    const request = indexedDB.open(name, version);
    request.onupgradeneeded = () => request.result.createObjectStore(storeName);
    const database = await new Promise<IDBDatabase>((resolve, reject) => {
      setTimeout(() => reject(new Error("timeout opening the database")), openTimeoutMs);
      promisifyRequest(request).then(resolve, reject);
    });
    if (!database.objectStoreNames.contains(storeName)) {
      // The database is damaged and has lost its object store, which can only be recreated in a
      // version upgrade.
      database.close();
      return open(database.version + 1);
    }
    database.onclose = database.onversionchange = () => {
      database.close();
      connection = undefined;
      onClosed();
    };
    return database;
  };
  const tryOnce: UseStore = async (mode, use) => {
    connection ??= open();
    const used = connection;
    try {
      return await use((await used).transaction(storeName, mode).objectStore(storeName));
    } catch (error) {
      if (connection === used) connection = undefined;
      used.then((database) => database.close()).catch(() => {});
      throw error;
    }
  };
  // Retry once on a new connection, because Safari can drop a connection without firing an event.
  const store: UseStore = (mode, use) => tryOnce(mode, use).catch(() => tryOnce(mode, use));
  /**
   * Even a read creates the database, which fails if the quota is exhausted. A full disk can also
   * prevent opening an existing database, so rethrow unless the browser confirms that there is none.
   */
  const confirmMissing = async (error: unknown): Promise<undefined> => {
    if (!isQuotaError(error) || (await indexedDB.databases()).some((found) => found.name === name))
      throw error;
  };
  return {
    get: (key) => get<unknown>(key, store).catch(confirmMissing),
    list: (prefix) =>
      store("readonly", async (objects) => {
        const range = IDBKeyRange.bound(prefix, `${prefix}\uffff`);
        const [keys, values] = await Promise.all([
          promisifyRequest(objects.getAllKeys(range)),
          promisifyRequest<unknown[]>(objects.getAll(range)),
        ]);
        return keys.map((key, index): DatabaseEntry => [String(key), values[index]]);
      }).catch((error: unknown) => confirmMissing(error).then(() => [])),
    write: (entries) =>
      store("readwrite", (objects) => {
        try {
          for (const [key, value] of entries) {
            if (value === undefined) objects.delete(key);
            else objects.put(value, key);
          }
        } catch (error) {
          // Abort explicitly, or the requests before the failed one would be committed.
          objects.transaction.abort();
          throw error;
        }
        return promisifyRequest(objects.transaction);
      }),
    update: (key, change) => update<unknown>(key, change, store),
  };
}

/**
 * Returns entries as those of a `DeviceStore`. A damaged value that is not text is passed on
 * unchanged, so that the user data can keep and report it.
 */
export const asDeviceEntries = (entries: readonly DatabaseEntry[]) =>
  entries.filter(([, value]) => value !== undefined) as [key: string, value: string][];

export const isQuotaError = (error: unknown): boolean => /Quota/i.test(String(error));

export function createInMemoryStore(): KeyValueStore {
  const memory = new Map<string, unknown>();
  return {
    get: async (key) => memory.get(key),
    set: async (key, value) => void memory.set(key, value),
    update: async (key, change) => void memory.set(key, change(memory.get(key))),
  };
}
