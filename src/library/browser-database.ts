/** Implements the option `database`: stores a nara's identity and user data in IndexedDB. */
import { asDeviceEntries, createIndexedDbStore } from "../adapters/database.ts";
import { formatKey, withStorageFormat } from "../adapters/storage-format.ts";
import type { DeviceStore } from "../app/base/app-ports.ts";
import type { NaraStorage } from "./create-nara.ts";
import { PersistenceError } from "./persistence-error.ts";
import { type IdentityOptions, identitySlotIn, loadIdentity } from "./stored-identity.ts";

/** Keeps the library away from the website's own databases and locks. */
const namespace = "nara-tab:";
/** The prefix of the lock that a tab holds while it opens a database. */
const openingNamespace = "nara-tab opening:";

/**
 * Opens a database, and creates it if necessary. Takes it over from the nara that is using it.
 *
 * @throws if the database is unreadable, corrupt or newer, or belongs to another nara
 */
export async function openDatabase(name: string, options: IdentityOptions): Promise<NaraStorage> {
  const locks = globalThis.navigator?.locks;
  if (locks === undefined)
    throw new PersistenceError(
      "storage-unavailable",
      'The option "database" requires a page on HTTPS or localhost.',
    );
  // Tabs open in turn, because each could otherwise store its own soul in an empty database.
  return locks.request(openingNamespace + name, () => takeDatabase(locks, name, options));
}

async function takeDatabase(
  locks: LockManager,
  name: string,
  options: IdentityOptions,
): Promise<NaraStorage> {
  let isClosed = false;
  // After a deletion, a write would create a database that has user data but no soul.
  const database = withStorageFormat(
    createIndexedDbStore(namespace + name, () => {
      isClosed = true;
    }),
  );
  // This rejects newer data before the nara that is using it has been stopped.
  await database.get(formatKey);
  const { release, stolen } = await stealLock(locks, namespace + name);
  const close = async (): Promise<void> => {
    isClosed = true;
    release();
  };
  const device: DeviceStore = {
    list: async (prefix) => asDeviceEntries(await database.list(prefix)),
    async write(entries) {
      if (isClosed) throw new Error("the database is closed");
      await database.write(entries);
    },
  };
  try {
    const slot = identitySlotIn(device, `the database "${name}"`);
    const hasOwnData = async () => (await database.list("")).some(([key]) => key !== formatKey);
    const identity = await loadIdentity(slot, { ...options, hasOwnData });
    return { ...identity, device, takenOver: stolen.then(close), close };
  } catch (error) {
    await close();
    throw error;
  }
}

/** Takes a lock from its holder, if it has one. `stolen` resolves if another tab does the same. */
const stealLock = (locks: LockManager, name: string) =>
  new Promise<{ release(): void; stolen: Promise<void> }>((resolve, reject) => {
    const hold = () => new Promise<void>((release) => resolve({ release, stolen }));
    const request = locks.request(name, { steal: true }, hold);
    // The request rejects if the lock cannot be granted, or when it is stolen.
    const stolen = new Promise<void>((markStolen) => void request.catch(() => markStolen()));
    request.catch(reject);
  });
