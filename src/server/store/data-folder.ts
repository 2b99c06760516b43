/**
 * The data folder of a single server (`--data-dir`).
 *
 * | path | content |
 * |---|---|
 * | `store.db`, `store.db-wal`, `store.db-shm` | the SQLite database |
 * | `store.lock` | the socket with which a server, an import or a repair locks the folder |
 * | `store.damaged/` | databases that a repair has replaced |
 *
 * A new database is written as `store.db.part`, so `store.db` is always complete. Renaming it to
 * `store.db.repaired` commits a repair. If the repair is interrupted afterwards, the next start
 * finishes it.
 */

import {
  accessSync,
  constants,
  lstatSync,
  mkdirSync,
  readdirSync,
  statfsSync,
  statSync,
} from "node:fs";
import { link, rm, writeFile } from "node:fs/promises";
import type { Socket } from "node:net";
import { dirname, join, resolve } from "node:path";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { errorCode } from "../../relay/base/text-file.ts";
import { connectToHolder, flushFolder, lockFile, renameDurably } from "../base/file-system.ts";
import { createDatabase, describeFailure } from "./sqlite-file.ts";
import { checkDatabase, orDamaged, type Salvage, salvageDatabase } from "./sqlite-salvage.ts";
import { openSqliteStore, type SqliteStoreDeps } from "./sqlite-store.ts";
import { type Store, StoreError } from "./store.ts";
import { hasOldSchema } from "./upgrade.ts";

export interface DataFolderDeps extends Omit<SqliteStoreDeps, "file"> {
  readonly folder: string;
  /** Runs when `openDataFolder` has locked the folder, before it creates or opens the database. */
  prepare?(): Promise<void>;
}

export interface Repair extends Salvage {
  /** Where the damaged database is kept. */
  readonly damagedFile: string;
  /** A JSON file with the `losses`. */
  readonly lossFile: string;
}

export const pathsIn = (folder: string) => ({
  database: resolve(folder, "store.db"),
  log: resolve(folder, "store.db-wal"),
  logIndex: resolve(folder, "store.db-shm"),
  draft: resolve(folder, "store.db.part"),
  repaired: resolve(folder, "store.db.repaired"),
  /** `lockFile` adds the extension. */
  lock: resolve(folder, "store"),
  damaged: resolve(folder, "store.damaged"),
});

/** Returns the size of the store's files, with damaged copies, and the free space of their disk. */
export function measureDataFolder(folder: string): Record<"usedBytes" | "freeBytes", number> {
  const { bavail, bsize } = statfsSync(folder);
  return { usedBytes: sizeOf(Object.values(pathsIn(folder))), freeBytes: bavail * bsize };
}

const sizeOf = (paths: readonly string[]): number =>
  paths.reduce((sum, path) => {
    const stats = statSync(path, { throwIfNoEntry: false });
    if (!stats?.isDirectory()) return sum + (stats?.size ?? 0);
    return sum + sizeOf(readdirSync(path).map((name) => join(path, name)));
  }, 0);

/**
 * Locks the data folder and opens its store, which is created if necessary. An existing one is not
 * written to. Closing the store releases the lock. An error is one line, with the remedy.
 *
 * @param onConnection serves a process that has called `connectToServer`
 */
export async function openDataFolder(
  deps: DataFolderDeps,
  onConnection?: (connection: Socket) => void,
): Promise<Result<Store>> {
  const folder = resolve(deps.folder);
  const paths = pathsIn(folder);
  try {
    const created = mkdirSync(folder, { recursive: true, mode: 0o700 });
    if (created !== undefined) await flushFolder(dirname(created));
    accessSync(folder, constants.W_OK);
  } catch (error) {
    return err(describeFailure(folder, error));
  }
  const lock = await lockFile(paths.lock, onConnection);
  if (lock === undefined)
    return err(
      `another server or an import is using ${folder}. Stop it first, or choose another folder with \`--data-dir FOLDER\``,
    );
  if (!lock.protects)
    return err(
      `${folder} cannot be locked, because its disk is full or does not support Unix sockets. Free some space, or choose a folder on a local disk with \`--data-dir FOLDER\``,
    );

  let store: Store | undefined;
  const close = async (): Promise<void> => {
    await store?.close();
    lock.release();
  };
  try {
    assertNoOldLayout(folder);
    await finishRepair(folder);
    await deps.prepare?.();
    await ensureDatabase(folder);
    store = openSqliteStore({ ...deps, file: paths.database });
    return ok({ ...store, close });
  } catch (error) {
    await close();
    return err(describeFailure(pathOf(error) ?? paths.database, error));
  }
}

export interface SharedStore extends Store {
  /** Set if the store needed the folder's lock, so that no server can be running. */
  readonly holdsLock?: true;
}

/** Opens the existing store of a data folder for a command, whether or not a server is using it. */
export async function shareDataFolder(deps: DataFolderDeps): Promise<Result<SharedStore>> {
  const paths = pathsIn(deps.folder);
  try {
    assertNoOldLayout(deps.folder);
    const needsLock =
      exists(paths.repaired) || (exists(paths.database) && hasOldSchema(paths.database));
    if (needsLock) {
      const locked = await openDataFolder(deps);
      return locked.ok
        ? ok({ ...locked.value, holdsLock: true })
        : err(`the data must be upgraded first, but ${locked.error}`);
    }
    if (exists(paths.database)) return ok(openSqliteStore({ ...deps, file: paths.database }));
    return err(
      `there is no data in ${resolve(deps.folder)}. Select the server's data with \`--data-dir FOLDER\` or \`--nats URL\``,
    );
  } catch (error) {
    if (errorCode(error) !== "EACCES") return err(describeFailure(paths.database, error));
    return err(
      `${resolve(deps.folder)} cannot be read (permission denied). Run the command as the server's user, or as root`,
    );
  }
}

/** Connects to the server that uses a data folder. Resolves with undefined if none is running. */
export const connectToServer = (folder: string): Promise<Socket | undefined> =>
  connectToHolder(pathsIn(folder).lock);

/** @throws if the folder has a database whose structure is damaged */
export async function assertUndamaged(folder: string): Promise<void> {
  const { database } = pathsIn(folder);
  if (exists(database)) checkDatabase(database);
}

/**
 * Returns whether the folder has a database whose structure is damaged. Reads do not always notice
 * that, because a damaged index can hide entries.
 */
export function hasDamagedStructure(folder: string): boolean {
  const { database } = pathsIn(folder);
  return exists(database) && orDamaged(() => checkDatabase(database)) === "damaged";
}

/**
 * Replaces a damaged database with a copy of its intact entries. The folder must be locked.
 *
 * @returns undefined if the database is intact, and has not been changed
 * @throws an error that `describeFailure` explains
 */
export async function repairDatabase(
  { folder, clock }: Pick<DataFolderDeps, "folder" | "clock">,
  onProgress: (saved: number) => void,
): Promise<Repair | undefined> {
  const { database, draft } = pathsIn(folder);
  assertExists(database);
  const isDamaged = hasDamagedStructure(folder);
  try {
    const salvage = await salvageDatabase(database, draft, onProgress);
    if (!isDamaged && salvage.losses.length === 0) return undefined;

    const name = await keepDatabase({ folder, clock });
    const [damagedFile, lossFile] = [`${name}.db`, `${name}.lost.json`];
    await writeFile(lossFile, `${JSON.stringify(salvage.losses, undefined, 2)}\n`, { flush: true });
    await commitRepair(folder);
    return { ...salvage, damagedFile, lossFile };
  } finally {
    await rm(draft, { force: true });
  }
}

/**
 * Replaces the database with an empty one, without reading it. The folder must be locked.
 *
 * @returns the path at which the old database is kept
 * @throws an error that `describeFailure` explains
 */
export async function discardDatabase(
  deps: Pick<DataFolderDeps, "folder" | "clock">,
): Promise<string> {
  const { database, draft } = pathsIn(deps.folder);
  assertExists(database);
  await createDatabase(draft);
  const name = await keepDatabase(deps);
  await commitRepair(deps.folder);
  return `${name}.db`;
}

function assertExists(database: string): void {
  if (!exists(database))
    throw new StoreError(
      `${database} does not exist. Select the server's data with \`--data-dir FOLDER\``,
    );
}

/** Keeps the database in `store.damaged/`, and returns its path there, without the extension. */
async function keepDatabase({ folder, clock }: Pick<DataFolderDeps, "folder" | "clock">) {
  const { database, log, damaged } = pathsIn(folder);
  const name = join(damaged, new Date(msOf(clock.nowNs())).toISOString().replaceAll(":", ""));
  mkdirSync(damaged, { recursive: true, mode: 0o700 });
  // Hard links need no space, and leave the database in place until the repair is committed.
  await link(database, `${name}.db`);
  if (exists(log)) await link(log, `${name}.db-wal`);
  return name;
}

async function commitRepair(folder: string): Promise<void> {
  const { draft, repaired, damaged } = pathsIn(folder);
  await flushFolder(damaged);
  await renameDurably(draft, repaired);
  await finishRepair(folder);
}

/** Puts a repaired database in place, if there is one. The old log must never be applied to it. */
async function finishRepair(folder: string): Promise<void> {
  const { database, log, logIndex, repaired } = pathsIn(folder);
  if (!exists(repaired)) return;
  for (const file of [log, logIndex]) await rm(file, { force: true });
  await flushFolder(folder);
  await renameDurably(repaired, database);
}

async function ensureDatabase(folder: string): Promise<void> {
  const { database, log, draft } = pathsIn(folder);
  if (exists(database)) return;
  if (exists(log) && lstatSync(log).size > 0)
    throw new StoreError(
      `${database} is missing, but its write-ahead log is not. Put the file back, or move the data folder aside`,
    );
  await createDatabase(draft);
  await renameDurably(draft, database);
}

/** A folder that has one file per entry instead of a database must not be taken for an empty one. */
function assertNoOldLayout(folder: string): void {
  const old = ["store", "store.imported"].map((name) => resolve(folder, name)).find(exists);
  if (old !== undefined)
    throw new StoreError(
      `${old} was written by an older version of nara-tab, and this version cannot read it. Move it away, or choose another folder with \`--data-dir FOLDER\``,
    );
}

/** Unlike `existsSync`, this throws if it cannot tell. */
const exists = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false }) !== undefined;

const pathOf = (error: unknown): string | undefined =>
  error instanceof Error && "path" in error ? String(error.path) : undefined;
