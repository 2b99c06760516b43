/**
 * Opens the store in the data folder (`--data-dir`). Only the holder of its lock may touch the files. The holder
 * greets each connection with its role: others wait for a command to end, and a server serves commands.
 */
import { access, constants, mkdir } from "node:fs/promises";
import type { Socket } from "node:net";
import { join } from "node:path";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { ServerContext } from "../base/context.ts";
import { errorReason } from "../base/error-code.ts";
import { limits } from "../base/limits.ts";
import { connectToHolder, lockFile } from "../base/process-lock.ts";
import { createFolderStore } from "./folder-store.ts";
import { createMemoryStore } from "./memory-store.ts";
import type { Store } from "./store.ts";

type FolderDeps = Pick<ServerContext, "clock" | "log">;
export type ServeCommand = (connection: Socket, store: Store) => void;

export type FolderAccess =
  | { readonly type: "direct"; readonly store: Store }
  | { readonly type: "through-server"; readonly connection: Socket };

export const storeFolderIn = (dataFolder: string): string => join(dataFolder, "store");

/**
 * Opens the store for a server. A folder that the operator has named must be usable. Otherwise the store is in
 * memory, with a warning.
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
    const text = `${why}, so names and looks last until the end`;
    deps.log({ level: "warn", service: "store", text });
    return accept(createMemoryStore(deps.clock));
  };
  const opened = await openDataFolder(deps, dataFolder, serve);
  if (!opened.ok) return unusable(opened.refusal);
  if (opened.value.type === "direct") return accept(opened.value.store);
  opened.value.connection.destroy();
  return unusable(`another server uses ${storeFolderIn(dataFolder)}`);
}

/** @param serve undefined in the process of a command */
export async function openDataFolder(
  deps: FolderDeps,
  dataFolder: string,
  serve?: ServeCommand,
): Promise<Outcome<FolderAccess>> {
  const warn = (text: string): void => deps.log({ level: "warn", service: "store", text });
  const folder = storeFolderIn(dataFolder);
  try {
    await mkdir(folder, { recursive: true, mode: 0o700 });
    await access(folder, constants.W_OK);
  } catch (error) {
    return refuse(`${folder} cannot be written (${errorReason(error)})`);
  }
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
