/**
 * Finds an administration command on the command line, opens the server's data, and runs the command.
 * docs/how-to/administration.md describes the commands.
 */
import { existsSync, lchownSync, readdirSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Log } from "../../nara/base/ports.ts";
import { createContext, type ServerContext } from "../base/context.ts";
import { errorCode, errorReason } from "../base/file-system.ts";
import { createMemoryBus } from "../cluster/bus.ts";
import { openCluster } from "../cluster/cluster.ts";
import { connectToServer, type RemoteServer } from "../cluster/command-socket.ts";
import { argumentTypes, quoted } from "../options/given-options.ts";
import type { Options } from "../options/options.ts";
import { openDataFolder, storeFolderIn } from "../store/folder-store.ts";
import { currentFormat, readUsableFormat } from "../store/format.ts";
import type { AdminArgs, AdminCommand, AdminDeps, ProcessDeps } from "./command.ts";
import { eraseCommand, inspectCommand } from "./erasure-commands.ts";
import { exportCommand, importCommand } from "./export-import.ts";
import { blockCommand, reportsCommand, unblockCommand } from "./moderation.ts";
import { isServerRunning, statusCommand } from "./status.ts";

const adminCommands: Readonly<Record<string, AdminCommand<ProcessDeps>>> = {
  status: statusCommand,
  reports: reportsCommand,
  block: blockCommand,
  unblock: unblockCommand,
  inspect: inspectCommand,
  erase: eraseCommand,
  export: exportCommand,
  import: importCommand,
};

export interface CommandLine {
  /** Undefined starts the server. */
  readonly invocation: Invocation | undefined;
  /** The remaining arguments, which are options of the server. */
  readonly optionArgs: readonly string[];
}

export interface Invocation extends AdminArgs {
  readonly name: string;
  readonly command: AdminCommand<ProcessDeps>;
}

export interface CommandOptions {
  readonly options: Options;
  readonly log: Log;
  readonly terminal: Pick<ProcessDeps, "stdin" | "stdout" | "print" | "printError">;
}

const progressEveryMs = 2000;

/** The command is the first argument that is neither an option nor the value of one. */
export function parseCommandLine(args: readonly string[]): Outcome<CommandLine> {
  const config = { args: [...args], options: argumentTypes, strict: false, tokens: true } as const;
  const { tokens, positionals } = parseArgs(config);
  const [name = "", ...operands] = positionals;
  const command = Object.hasOwn(adminCommands, name) ? adminCommands[name] : undefined;
  if (command === undefined) {
    // A later word may be the value of a mistyped option, which the parser of options reports.
    const isMistyped = tokens[0]?.kind === "positional";
    if (isMistyped) return refuse(`unknown command ${quoted(name)} (see --help)`);
    return accept({ invocation: undefined, optionArgs: args });
  }
  const switches = new Set<string>();
  const consumed = new Set<number>();
  for (const token of tokens) {
    if (token.kind === "option") {
      if (token.value !== undefined || !command.switches?.includes(token.name)) continue;
      switches.add(token.name);
    }
    consumed.add(token.index);
  }
  const optionArgs = args.filter((_, index) => !consumed.has(index));
  return accept({ invocation: { command, operands, switches, name }, optionArgs });
}

/** The part of `--help` about commands. */
export function describeCommands(): string {
  const commands = Object.entries(adminCommands);
  const width = Math.max(...commands.map(([name, command]) => usage(name, command).length));
  return [
    "nara-tab COMMAND [options]",
    "",
    "Administers the data that the same --data-dir, --souls or --nats names, also while the server runs.",
    "",
    ...commands.map(
      ([name, command]) => `  ${usage(name, command).padEnd(width)}  ${command.help}`,
    ),
  ].join("\n");
}

export async function runCommand(
  { name, command, operands, switches }: Invocation,
  { options, log, terminal }: CommandOptions,
): Promise<Outcome<void>> {
  const required = command.operands.filter((operand) => !operand.startsWith("["));
  if (operands.length < required.length || operands.length > command.operands.length)
    return refuse(`usage: nara-tab ${usage(name, command)} [options]`);
  const context = createContext(log);
  const connection = await connectToData(context, options, command.replacesData === true);
  if (!connection.ok) return connection;
  const { store, bus, close } = connection.value;
  const { clock } = context;

  let progressDueMs = clock.monotonicMs() + progressEveryMs;
  const showProgress = (line: string): void => {
    if (clock.monotonicMs() < progressDueMs) return;
    progressDueMs = clock.monotonicMs() + progressEveryMs;
    terminal.printError(line);
  };
  const deps = { ...terminal, store, bus, clock, options, showProgress };
  const execute = async (): Promise<Outcome<void>> => {
    const checked = command.replacesData ? accept(undefined) : await validateData(command, deps);
    return checked.ok ? command.run({ operands, switches }, deps) : checked;
  };

  // Operations wait during an outage of the store, but an operator must get an answer.
  let watchdog: NodeJS.Timeout | undefined;
  const outage = new Promise<Outcome<void>>((resolve) => {
    watchdog = setInterval(() => {
      if (store.trouble() !== "") resolve(refuse(`${name} did not finish: ${store.trouble()}`));
    }, 250);
  });
  try {
    return await Promise.race([execute().finally(close), outage]);
  } finally {
    clearInterval(watchdog);
  }
}

/** Only the server and `import` migrate, so that the version that wrote the data can still use it. */
async function validateData(
  { isReadOnly }: AdminCommand<ProcessDeps>,
  deps: AdminDeps,
): Promise<Outcome<void>> {
  const format = await readUsableFormat(deps.store);
  if (!format.ok) return format;
  if (!isReadOnly && format.value !== currentFormat && (await isServerRunning(deps)))
    return refuse("the running server has an older version. Restart it with this one first");
  return accept(undefined);
}

const usage = (name: string, { operands, switches = [] }: AdminCommand<ProcessDeps>): string =>
  [name, ...operands, ...switches.map((flag) => `[--${flag}]`)].join(" ");

export interface DataConnection extends RemoteServer {
  close(): Promise<void>;
}

/** @param mayCreate otherwise a missing data folder is an error, because its path is probably wrong */
async function connectToData(
  context: ServerContext,
  options: Options,
  mayCreate: boolean,
): Promise<Outcome<DataConnection>> {
  if (options.nats.length > 0) return openCluster(context, options);
  const { dataDir } = options;
  if (dataDir === undefined)
    return refuse("with these options the server stores nothing. Give --data-dir or --nats");
  try {
    statSync(storeFolderIn(dataDir));
  } catch (error) {
    if (errorCode(error) !== "ENOENT")
      return refuse(
        `${dataDir} cannot be read (${errorReason(error)}). Run the command as the server's user, or as root`,
      );
    if (!mayCreate)
      return refuse(
        `there is no data in ${resolve(dataDir)}. Give the server's --data-dir, --souls or --nats`,
      );
  }

  const owner = ownerOf(resolve(dataDir));
  const missing = [dataDir, options.soulsFile ?? []].flat().filter((path) => !existsSync(path));
  const access = await openDataFolder(context, dataDir);
  if (!access.ok) return access;
  if (access.value.type === "through-server") {
    const server = connectToServer(access.value.connection);
    return accept({ ...server, close: server.store.close });
  }
  const { store } = access.value;
  const close = async (): Promise<void> => {
    await store.close();
    // The server could not read the files that root has written.
    if (process.getuid?.() !== 0 || owner.uid === 0) return;
    for (const path of missing.filter(existsSync)) lchownSync(path, owner.uid, owner.gid);
    changeOwner(storeFolderIn(dataDir), owner);
  };
  return accept({ store, bus: createMemoryBus(), close });
}

interface Owner {
  readonly uid: number;
  readonly gid: number;
}

/** A folder that does not exist yet will belong to the owner of its parent. */
const ownerOf = (path: string): Owner =>
  existsSync(path) ? statSync(path) : ownerOf(dirname(path));

/** Recursive. It follows no links inside the folder. */
function changeOwner(folder: string, owner: Owner): void {
  lchownSync(folder, owner.uid, owner.gid);
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) changeOwner(path, owner);
    else lchownSync(path, owner.uid, owner.gid);
  }
}
