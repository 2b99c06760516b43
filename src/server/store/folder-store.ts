/**
 * The file system adapter of `Store`, with one subfolder per table and one file per entry. A file
 * is named after the SHA-256 of its key, so that any key yields a valid file name. It contains one
 * line of JSON (`FileHead`), followed by the value.
 */
import { createHash } from "node:crypto";
import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { access, constants, mkdir, readdir, readFile, rm } from "node:fs/promises";
import type { Socket } from "node:net";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import pLimit from "p-limit";
import * as v from "valibot";
import type { Clock, Log } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import type { ServerContext } from "../base/context.ts";
import {
  connectToHolder,
  errorCode,
  errorReason,
  lockFile,
  replaceOwnFile,
} from "../base/file-system.ts";
import { limits } from "../base/limits.ts";
import { readUsableFormat } from "./format.ts";
import { createLocalStore, createMemoryStore, type TableMedium } from "./local-store.ts";
import { openVillageSouls } from "./records.ts";
import { decodeJson, type Store } from "./store.ts";

type FolderDeps = Pick<ServerContext, "clock" | "log">;
/**
 * Serves an admin command (such as `nara-tab status`) that has connected to the socket with which
 * the server locks its data folder.
 */
export type ServeCommand = (connection: Socket, store: Store) => void;

export type FolderAccess =
  | { readonly type: "direct"; readonly store: Store }
  | { readonly type: "through-server"; readonly connection: Socket };

export const storeFolderIn = (dataFolder: string): string => join(dataFolder, "store");

/**
 * Opens the store of a single server. If the default data folder is unusable, it logs a warning and
 * falls back to an in-memory store. If the folder is merely read-only, the souls of the first
 * village's residents are copied into that store.
 *
 * @param dataFolder undefined stores everything in memory
 * @param isExplicit the operator has chosen the folder, so an unusable folder is an error
 */
export async function openStore(
  deps: FolderDeps,
  dataFolder: string | undefined,
  isExplicit: boolean,
  serve: ServeCommand,
): Promise<Result<Store>> {
  if (dataFolder === undefined) return ok(createMemoryStore(deps.clock));
  const fallBack = (reason: string): Result<Store> => {
    if (isExplicit) return err(`${reason}: choose another folder with --data-dir`);
    const text = `${reason}, so new data is stored in memory only, and is lost on exit`;
    deps.log({ level: "warn", service: "store", text });
    return ok(createMemoryStore(deps.clock));
  };
  const writable = await createWritableFolder(storeFolderIn(dataFolder));
  if (!writable.ok) {
    const inMemory = fallBack(writable.error);
    if (inMemory.ok) await copyFirstSouls(deps.clock, dataFolder, inMemory.value);
    return inMemory;
  }
  const opened = await openDataFolder(deps, dataFolder, serve);
  if (!opened.ok) return fallBack(opened.error);
  if (opened.value.type === "direct") return ok(opened.value.store);
  opened.value.connection.destroy();
  return fallBack(`another server uses ${storeFolderIn(dataFolder)}`);
}

async function createWritableFolder(folder: string): Promise<Result<void>> {
  try {
    await mkdir(folder, { recursive: true, mode: 0o700 });
    await access(folder, constants.W_OK);
    return ok(undefined);
  } catch (error) {
    return err(`${folder} cannot be written (${errorReason(error)})`);
  }
}

/**
 * Copies the souls of the first village's residents from a read-only data folder into `target`.
 * Logs nothing, because the operator has already been warned about the folder.
 */
async function copyFirstSouls(clock: Clock, dataFolder: string, target: Store): Promise<void> {
  const source = createFolderStore({ clock, folder: storeFolderIn(dataFolder), log() {} });
  const format = await readUsableFormat(source);
  const souls = format.ok ? (await openVillageSouls(source, firstVillage)).souls : undefined;
  await source.close();
  if (souls === undefined) return;
  await (await openVillageSouls(target, firstVillage)).write(souls);
}

/**
 * Opens the store in the data folder (`--data-dir`). Only the holder of the folder's lock may
 * access the files, and the holder sends its role to every process that connects to the lock's
 * socket. If the holder is an admin command, this function waits until the command ends. If the
 * holder is a server, the result is the connection to that server.
 *
 * @param serve handles connecting admin commands. Undefined if the caller is itself a command
 */
export async function openDataFolder(
  deps: FolderDeps,
  dataFolder: string,
  serve?: ServeCommand,
): Promise<Result<FolderAccess>> {
  const warn = (text: string): void => deps.log({ level: "warn", service: "store", text });
  const folder = storeFolderIn(dataFolder);
  const writable = await createWritableFolder(folder);
  if (!writable.ok) return writable;
  // Creating the store before locking is safe, because it touches no file until a table is opened.
  const store = createFolderStore({ ...deps, folder });
  const lock = await lockFile(folder, (connection) => {
    connection.write(serve ? "server" : "command");
    if (serve) serve(connection, store);
    else connection.resume();
  });
  if (lock !== undefined) {
    if (!lock.protects)
      warn(`${folder} cannot be locked, so make sure that no other server uses it`);
    const close = () => store.close().finally(lock.release);
    return ok({ type: "direct", store: { ...store, close } });
  }

  const connection = await connectToHolder(folder);
  const role = connection && (await readGreeting(connection));
  if (connection && role === "server") return ok({ type: "through-server", connection });
  if (connection === undefined || role !== "command") {
    connection?.destroy();
    return err(`another server uses ${folder}, and it is unresponsive`);
  }
  warn(`waiting for an administration command that uses ${folder}`);
  if (!connection.closed) await new Promise((resolve) => connection.once("close", resolve));
  return openDataFolder(deps, dataFolder, serve);
}

const readGreeting = (connection: Socket): Promise<string | undefined> =>
  new Promise<string | undefined>((resolve) => {
    connection.once("data", (greeting) => resolve(String(greeting)));
    connection.once("close", () => resolve(undefined));
    connection.setTimeout(limits.connection.deadlineMs, () => resolve(undefined));
  }).finally(() => connection.setTimeout(0));

export interface FolderStoreDeps {
  /** The caller must ensure that no other process uses this folder. */
  readonly folder: string;
  readonly clock: Clock;
  readonly log: Log;
}

const FileHead = v.object({
  key: v.string(),
  writtenMs: v.number(),
  bytes: v.number(),
  sha256: v.string(),
});
/** Matches the store's files, including temporary ones. Other files in the folder are ignored. */
const ownFileName = /^[0-9a-f]{64}/;
const maxHeadBytes = 4096;
/** The limit is per table, so that bulk writes to one table do not delay requests for another. */
const maxOpenFiles = 8;
/** While loading a table, yield to the event loop after this many files. */
const filesPerTurn = 100;
const logFailureEveryMs = 60_000;

/**
 * Creates the store without blocking. Each table loads its keys in the background, and its
 * operations wait until that is done.
 */
export function createFolderStore({ folder, clock, log }: FolderStoreDeps): Store {
  let quietUntilMs: number | undefined;

  function logFailure(text: string): void {
    if (quietUntilMs !== undefined && clock.monotonicMs() < quietUntilMs) return;
    quietUntilMs = clock.monotonicMs() + logFailureEveryMs;
    log({
      level: "error",
      service: "store",
      text: `${text}. Such errors are logged at most once a minute`,
    });
  }

  return createLocalStore(clock, (name): TableMedium => {
    const table = join(folder, name);
    const limit = pLimit(maxOpenFiles);
    const fileOf = (key: string): string => join(table, fileNameOf(key));
    const attempt = <Output>(verb: string, fallback: Output, task: () => Promise<Output>) =>
      limit(task).catch((error) => {
        logFailure(`failed to ${verb} in ${table} (${errorReason(error) ?? error})`);
        return fallback;
      });
    let isIncomplete = true;
    return {
      load: () =>
        attempt("read", [], async () => {
          const { entries, unreadable } = await loadTable(table, log);
          isIncomplete = unreadable > 0;
          return entries;
        }),
      isIncomplete: () => isIncomplete,
      read: (key) =>
        attempt<Uint8Array | "lost" | undefined>("read", undefined, async () => {
          const content = await readFile(fileOf(key)).catch((error) => {
            if (errorCode(error) !== "ENOENT") throw error;
            return Buffer.of();
          });
          const { head, rest } = splitFile(content);
          if (head?.sha256 === sha256(rest)) return new Uint8Array(rest);
          logFailure(`a file in ${table} is corrupt or missing, so its entry is deleted`);
          return "lost";
        }),
      write: (key, value, writtenMs) =>
        attempt("write", false, async () => {
          const head = { key, writtenMs, bytes: value.length, sha256: sha256(value) };
          const content = Buffer.concat([Buffer.from(`${JSON.stringify(head)}\n`), value]);
          await replaceOwnFile(fileOf(key), content).catch(async (error) => {
            if (errorCode(error) !== "ENOENT") throw error;
            await mkdir(table, { recursive: true, mode: 0o700 });
            await replaceOwnFile(fileOf(key), content);
          });
          return true;
        }),
      remove: (key) =>
        attempt("delete", false, () => rm(fileOf(key), { force: true }).then(() => true)),
    };
  });
}

/**
 * Reads the key and write time of every file of a table. Deletes corrupt and temporary files,
 * because they would never expire.
 */
async function loadTable(table: string, log: Log) {
  await mkdir(table, { recursive: true, mode: 0o700 });
  const names = (await readdir(table)).filter((name) => ownFileName.test(name));
  const entries: [string, number][] = [];
  let unreadable = 0;
  for (const [index, name] of names.entries()) {
    if (index % filesPerTurn === 0) await setImmediate();
    try {
      const head = readHead(join(table, name));
      if (head && fileNameOf(head.key) === name) entries.push([head.key, head.writtenMs]);
      else await rm(join(table, name));
    } catch {
      // Do not delete the file: the error may be transient.
      unreadable += 1;
    }
  }
  const ignored = names.length - entries.length;
  const text = `${table} has corrupt or incomplete files, which are ignored (${ignored})`;
  if (ignored > 0) log({ level: "warn", service: "store", text });
  return { entries, unreadable };
}

/**
 * Reads the header line of a file, and returns undefined if the file is corrupt. It uses
 * synchronous I/O, which is several times faster for many small files.
 */
function readHead(file: string): v.InferOutput<typeof FileHead> | undefined {
  const descriptor = openSync(file, "r");
  try {
    const start = Buffer.allocUnsafe(maxHeadBytes);
    const { head, headBytes } = splitFile(start.subarray(0, readSync(descriptor, start)));
    return head?.bytes === fstatSync(descriptor).size - headBytes ? head : undefined;
  } finally {
    closeSync(descriptor);
  }
}

function splitFile(content: Buffer) {
  const headBytes = content.indexOf("\n") + 1;
  const head = decodeJson(FileHead, content.subarray(0, headBytes));
  return { head, headBytes, rest: content.subarray(headBytes) };
}

const sha256 = (data: Uint8Array): string => createHash("sha256").update(data).digest("hex");
/**
 * Hashes the key as UTF-16, because UTF-8 encodes all lone surrogates alike, so keys could collide.
 */
const fileNameOf = (key: string): string => sha256(Buffer.from(key, "utf16le"));
