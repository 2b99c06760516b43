/**
 * A store in a folder: one subfolder for each table, one file for each key. The name of a file is the
 * SHA-256 of its key, which every file system accepts. A file has one line of JSON (`FileHead`), and
 * then the value.
 */
import { createHash } from "node:crypto";
import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { access, constants, mkdir, readdir, readFile, rm } from "node:fs/promises";
import type { Socket } from "node:net";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import pLimit from "p-limit";
import * as v from "valibot";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Clock, Log } from "../../nara/base/ports.ts";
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
import { createLocalStore, createMemoryStore, type TableMedium } from "./local-store.ts";
import { openVillageSouls, readFirstSouls } from "./records.ts";
import { decodeJson, type Store } from "./store.ts";

type FolderDeps = Pick<ServerContext, "clock" | "log">;
export type ServeCommand = (connection: Socket, store: Store) => void;

export type FolderAccess =
  | { readonly type: "direct"; readonly store: Store }
  | { readonly type: "through-server"; readonly connection: Socket };

export const storeFolderIn = (dataFolder: string): string => join(dataFolder, "store");

/**
 * Opens the store for a server. A folder that the operator has named must be usable. Otherwise the store is in
 * memory, with a warning. A read-only folder still provides the souls of the first village.
 *
 * @param dataFolder undefined stores everything in memory
 */
export async function openStore(
  deps: FolderDeps,
  dataFolder: string | undefined,
  isNamed: boolean,
  serve: ServeCommand,
): Promise<Outcome<Store>> {
  if (dataFolder === undefined) return accept(createMemoryStore(deps.clock));
  const unusable = (why: string): Outcome<Store> => {
    if (isNamed) return refuse(`${why}: choose another folder with --data-dir`);
    const text = `${why}, so new souls, names and looks last until the end`;
    deps.log({ level: "warn", service: "store", text });
    return accept(createMemoryStore(deps.clock));
  };
  const writable = await createWritableFolder(storeFolderIn(dataFolder));
  if (!writable.ok) {
    const inMemory = unusable(writable.refusal);
    if (inMemory.ok) await copyFirstSouls(deps.clock, dataFolder, inMemory.value);
    return inMemory;
  }
  const opened = await openDataFolder(deps, dataFolder, serve);
  if (!opened.ok) return unusable(opened.refusal);
  if (opened.value.type === "direct") return accept(opened.value.store);
  opened.value.connection.destroy();
  return unusable(`another server uses ${storeFolderIn(dataFolder)}`);
}

async function createWritableFolder(folder: string): Promise<Outcome<void>> {
  try {
    await mkdir(folder, { recursive: true, mode: 0o700 });
    await access(folder, constants.W_OK);
    return accept(undefined);
  } catch (error) {
    return refuse(`${folder} cannot be written (${errorReason(error)})`);
  }
}

/** Logs nothing, because the operator has already been warned about the folder. */
async function copyFirstSouls(clock: Clock, dataFolder: string, target: Store): Promise<void> {
  const source = createFolderStore({ clock, folder: storeFolderIn(dataFolder), log() {} });
  const souls = await readFirstSouls(source, dataFolder).finally(source.close);
  if (souls.ok) await (await openVillageSouls(target, firstVillage)).write(souls.value);
}

/**
 * Opens the store in the data folder (`--data-dir`). Only the holder of its lock may touch the files. The holder
 * greets each connection with its role: others wait for a command to end, and a server serves commands.
 *
 * @param serve undefined in the process of a command
 */
export async function openDataFolder(
  deps: FolderDeps,
  dataFolder: string,
  serve?: ServeCommand,
): Promise<Outcome<FolderAccess>> {
  const warn = (text: string): void => deps.log({ level: "warn", service: "store", text });
  const folder = storeFolderIn(dataFolder);
  const writable = await createWritableFolder(folder);
  if (!writable.ok) return writable;
  // It touches no file until a table is opened.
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
    return accept({ type: "direct", store: { ...store, close } });
  }

  const connection = await connectToHolder(folder);
  const role = connection && (await readGreeting(connection));
  if (connection && role === "server") return accept({ type: "through-server", connection });
  if (connection === undefined || role !== "command") {
    connection?.destroy();
    return refuse(`another server uses ${folder}, and it hangs or has an older version`);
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
  /** The caller makes sure that no other process uses it. */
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
/** Also matches unfinished files. Files with other names are left alone. */
const ownFileName = /^[0-9a-f]{64}/;
const maxHeadBytes = 4096;
/** For each table, so that a newcomer does not wait for backups and looks. */
const maxOpenFiles = 8;
const filesPerTurn = 100;
const logFailureEveryMs = 60_000;

/** Returns at once. Each table reads its keys in the background, and its operations wait for that. */
export function createFolderStore({ folder, clock, log }: FolderStoreDeps): Store {
  let quietUntilMs = Number.NEGATIVE_INFINITY;

  function logFailure(text: string): void {
    if (clock.monotonicMs() < quietUntilMs) return;
    quietUntilMs = clock.monotonicMs() + logFailureEveryMs;
    log({ level: "error", service: "store", text: `${text}. This is logged once a minute` });
  }

  const store = createLocalStore(clock, (name): TableMedium => {
    const table = join(folder, name);
    const limit = pLimit(maxOpenFiles);
    const fileOf = (key: string): string => join(table, fileNameOf(key));
    const attempt = <Result>(verb: string, fallback: Result, task: () => Promise<Result>) =>
      limit(task).catch((error) => {
        logFailure(`cannot ${verb} in ${table} (${errorReason(error) ?? error})`);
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
          logFailure(`a file in ${table} is damaged or missing, so its entry is deleted`);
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
  return { ...store, folder };
}

/** Deletes damaged and unfinished files, because they would never expire. */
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
      // The file stays, because it may be readable at the next start.
      unreadable += 1;
    }
  }
  const ignored = names.length - entries.length;
  const text = `${table} has damaged or unfinished files, which are ignored (${ignored})`;
  if (ignored > 0) log({ level: "warn", service: "store", text });
  return { entries, unreadable };
}

/** Undefined for a damaged file. Synchronous calls are several times faster for many small files. */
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
/** UTF-8 would give the same bytes for different lone surrogates. */
const fileNameOf = (key: string): string => sha256(Buffer.from(key, "utf16le"));
