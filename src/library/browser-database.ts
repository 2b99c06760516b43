/** Implements the option `database`: stores a nara's identity and user data in IndexedDB. */
import { createIndexedDbStore } from "../adapters/database.ts";
import type { DeviceStore } from "../app/base/app-ports.ts";
import type { NaraStorage } from "./create-nara.ts";
import { PersistenceError } from "./persistence-error.ts";
import { type IdentityOptions, identitySlotIn, loadIdentity } from "./stored-identity.ts";

/** Keeps the library away from the website's own databases and locks. */
const namespace = "nara-tab:";
/** A page that was closed or reloaded releases its lock a moment later. */
const lockTimeoutMs = 1000;

/**
 * Opens a database, and creates it if necessary.
 *
 * @throws if the database is in use, unreadable or corrupt, or belongs to another nara
 */
export async function openDatabase(name: string, options: IdentityOptions): Promise<NaraStorage> {
  const release = await lockDatabase(name);
  let isClosed = false;
  // After a deletion, a write would create a database that has user data but no soul.
  const database = createIndexedDbStore(namespace + name, () => {
    isClosed = true;
  });
  const close = async (): Promise<void> => {
    isClosed = true;
    release();
  };
  const device: DeviceStore = {
    list: async (prefix) =>
      (await database.list(prefix)).map(([key, value]) => [key, String(value)] as const),
    async write(entries) {
      if (isClosed) throw new Error("the database is closed");
      await database.write(entries);
    },
  };
  try {
    const slot = identitySlotIn(device, `the database "${name}"`);
    return { ...(await loadIdentity(slot, { ...options, ownData: device })), device, close };
  } catch (error) {
    await close();
    throw error;
  }
}

/** Resolves with a function that releases the lock. */
function lockDatabase(name: string): Promise<() => void> {
  const locks = globalThis.navigator?.locks;
  if (locks === undefined)
    throw new PersistenceError(
      "storage-unavailable",
      'The option "database" requires a page on HTTPS or localhost.',
    );
  const signal = AbortSignal.timeout(lockTimeoutMs);
  const inUse = `The database "${name}" is in use by another nara, probably in another tab.`;
  return new Promise((resolve, reject) => {
    locks
      .request(namespace + name, { signal }, () => new Promise<void>((release) => resolve(release)))
      .catch((error: unknown) =>
        reject(signal.aborted ? new PersistenceError("storage-in-use", inUse) : error),
      );
  });
}
