/** The browser's database, which holds the soul, the device settings and the user data. */
import { get, promisifyRequest, type UseStore, update } from "idb-keyval";

/** A key-value store, such as an object store of IndexedDB. */
export interface KeyValues {
  get(key: string): Promise<unknown>;
  set(key: string, value: unknown): Promise<void>;
  /** Replaces the value by what `change` makes of it, atomically. */
  update(key: string, change: (value: unknown) => unknown): Promise<void>;
}

export type DatabaseEntry = readonly [key: string, value: unknown];

export interface Database extends Omit<KeyValues, "set"> {
  /** Returns all entries whose key starts with `prefix`. */
  list(prefix: string): Promise<readonly DatabaseEntry[]>;
  /** Writes all entries in one transaction; `undefined` deletes a key. */
  write(entries: readonly DatabaseEntry[]): Promise<void>;
}

const storeName = "keep";
/** Safari and a blocked deletion can leave a request without any answer. */
const openTimeoutMs = 10_000;

/**
 * Uses IndexedDB, with one connection that is opened when it is needed. Call it once for each worker.
 *
 * @param onClosed the browser has closed the connection, or somebody deletes the database.
 */
export function createIndexedDbValues(name: string, onClosed = (): void => {}): Database {
  let connection: Promise<IDBDatabase> | undefined;
  const open = async (version?: number): Promise<IDBDatabase> => {
    const request = indexedDB.open(name, version);
    request.onupgradeneeded = () => request.result.createObjectStore(storeName);
    const database = await new Promise<IDBDatabase>((resolve, reject) => {
      setTimeout(() => reject(new Error("the database does not open")), openTimeoutMs);
      promisifyRequest(request).then(resolve, reject);
    });
    if (!database.objectStoreNames.contains(storeName)) {
      // Only a new version can get the store that a damaged database has lost.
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
  // Safari loses connections without an event, so a new one gets a second try.
  const store: UseStore = (mode, use) => tryOnce(mode, use).catch(() => tryOnce(mode, use));
  return {
    get: (key) => get<unknown>(key, store),
    list: (prefix) =>
      store("readonly", async (objects) => {
        const range = IDBKeyRange.bound(prefix, `${prefix}\uffff`);
        const [keys, values] = await Promise.all([
          promisifyRequest(objects.getAllKeys(range)),
          promisifyRequest<unknown[]>(objects.getAll(range)),
        ]);
        return keys.map((key, at): DatabaseEntry => [String(key), values[at]]);
      }),
    write: (entries) =>
      store("readwrite", (objects) => {
        try {
          for (const [key, value] of entries) {
            if (value === undefined) objects.delete(key);
            else objects.put(value, key);
          }
        } catch (error) {
          // Otherwise the requests before the failing one would be committed.
          objects.transaction.abort();
          throw error;
        }
        return promisifyRequest(objects.transaction);
      }),
    update: (key, change) => update<unknown>(key, change, store),
  };
}

export function createValuesInMemory(): KeyValues {
  const memory = new Map<string, unknown>();
  return {
    get: async (key) => memory.get(key),
    set: async (key, value) => void memory.set(key, value),
    update: async (key, change) => void memory.set(key, change(memory.get(key))),
  };
}
