/**
 * Opens the server's data, and runs an admin command on it.
 * docs/how-to/administration.md describes the commands.
 */

import { existsSync, lchownSync, statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { createSystemClock } from "../../adapters/clock.ts";
import type { Log } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import type { ServerContext } from "../base/context.ts";
import { createMemoryBus } from "../cluster/bus.ts";
import { createCommandBus } from "../cluster/command-socket.ts";
import type { Options } from "../options/options.ts";
import { connectToServer, openDataFolder, pathsIn, shareDataFolder } from "../store/data-folder.ts";
import { deferUpgrade } from "../store/deferred-upgrade.ts";
import { onStoreError } from "../store/failures.ts";
import type { AdminArgs, AdminCommand, ProcessDeps } from "./command.ts";
import { type Invocation, usage } from "./command-line.ts";
import { isServerRunning } from "./status.ts";

export interface CommandOptions {
  readonly options: Options;
  readonly log: Log;
  readonly terminal: Pick<
    ProcessDeps,
    "stdin" | "stdout" | "print" | "printError" | "completeAdvice"
  >;
}

const progressEveryMs = 2000;

export async function runCommand(
  { name, command, operands, switches }: Invocation,
  { options, log, terminal }: CommandOptions,
): Promise<Result<void>> {
  const required = command.operands.filter((operand) => !operand.startsWith("["));
  if (operands.length < required.length || operands.length > command.operands.length)
    return err(`usage: \`nara-tab ${usage(name, command)}\``);
  const clock = createSystemClock();

  let progressDueMs = clock.monotonicMs() + progressEveryMs;
  const showProgress = (line: string): void => {
    if (clock.monotonicMs() < progressDueMs) return;
    progressDueMs = clock.monotonicMs() + progressEveryMs;
    terminal.printError(line);
  };
  const deps = { ...terminal, clock, options, showProgress };
  const connection = await connectToData({ clock, log }, await command.load(), switches, deps);
  if (!connection.ok) return connection;
  const { store, bus, close } = connection.value;
  const execute = () =>
    executeCommand({ name, command, operands, switches }, { ...deps, store, bus });

  // Store operations block during an outage, so poll for one and fail instead of hanging.
  let watchdog: NodeJS.Timeout | undefined;
  const outage = new Promise<Result<void>>((resolve) => {
    watchdog = setInterval(() => {
      const reason = store.outage();
      if (reason !== undefined) resolve(err(`${name} did not finish: ${reason}`));
    }, 250);
  });
  try {
    return await Promise.race([execute().finally(close), outage]);
  } finally {
    clearInterval(watchdog);
  }
}

/** Runs a command on an open store. A failure of the store becomes the command's error. */
export async function executeCommand(
  { name, command: { load }, ...args }: Invocation,
  deps: ProcessDeps,
): Promise<Result<void>> {
  const command = await load();
  const execute = async (): Promise<Result<void>> => {
    if (command.replacesData) return command.run(args, deps);
    const store = await deferUpgrade({
      ...deps,
      isServerRunning: () => isServerRunning(deps),
      notify: deps.printError,
    });
    return store.ok ? command.run(args, { ...deps, store: store.value }) : store;
  };
  return execute().catch(onStoreError(({ message }) => err(`${name} did not finish: ${message}`)));
}

interface DataConnection extends Pick<ProcessDeps, "store" | "bus"> {
  close(): Promise<void>;
}

/**
 * Opens the store and the bus to the running servers, in NATS or in the data folder.
 * A command that replaces the data locks the data folder, and creates it if it is missing
 */
async function connectToData(
  context: Pick<ServerContext, "clock" | "log">,
  command: AdminCommand<ProcessDeps>,
  switches: AdminArgs["switches"],
  deps: Omit<ProcessDeps, "store" | "bus">,
): Promise<Result<DataConnection>> {
  const { options } = deps;
  const isExclusive = command.replacesData === true;
  // The capacity limits newcomers. It must not stop the operator from importing or erasing.
  const maxUsers = Number.POSITIVE_INFINITY;
  if (options.nats.length > 0) {
    const { createContext } = await import("../base/context.ts");
    const { openCluster } = await import("../cluster/cluster.ts");
    return openCluster(createContext(context.log, context.clock), { ...options, maxUsers });
  }
  const { dataDir: folder, soulsFile = [] } = options;
  if (folder === undefined)
    return err(
      "these options configure no persistent storage. Use `--data-dir FOLDER` or `--nats URL`",
    );

  const owner = ownerOf(resolve(folder));
  const missing = [folder, soulsFile].flat().filter((path) => !existsSync(path));
  /** The server could not use the files that a command has created or replaced as root. */
  const restoreOwner = (): void => {
    if (process.getuid?.() !== 0 || owner.uid === 0) return;
    for (const path of [...missing, ...Object.values(pathsIn(folder))])
      if (existsSync(path) && statSync(path).uid === 0) lchownSync(path, owner.uid, owner.gid);
  };
  const open = isExclusive ? openDataFolder : shareDataFolder;
  const prepare = async () => command.prepareFolder?.(folder, deps, switches);
  const store = await open({ ...context, folder, maxUsers, prepare });
  if (!store.ok) {
    restoreOwner();
    return store;
  }
  const isAlone = isExclusive || "holdsLock" in store.value;
  const bus = isAlone ? createMemoryBus() : createCommandBus(() => connectToServer(folder));
  const close = async (): Promise<void> => {
    await bus.close();
    await store.value.close();
    restoreOwner();
  };
  return ok({ store: store.value, bus, close });
}

interface Owner {
  readonly uid: number;
  readonly gid: number;
}

/** Returns the owner of `path`, or that of its nearest existing ancestor. */
const ownerOf = (path: string): Owner =>
  existsSync(path) ? statSync(path) : ownerOf(dirname(path));
