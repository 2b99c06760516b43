/**
 * Parses an admin command from the command line, opens the server's data, and runs the command.
 * docs/how-to/administration.md describes the commands.
 */

import { existsSync, lchownSync, statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { parseArgs } from "node:util";
import type { Log } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { argumentTypesOf, quoted } from "../../relay/options/given-options.ts";
import { createContext, type ServerContext } from "../base/context.ts";
import { createMemoryBus } from "../cluster/bus.ts";
import { openCluster } from "../cluster/cluster.ts";
import { createCommandBus } from "../cluster/command-socket.ts";
import { formatHelpEntry } from "../options/help.ts";
import { optionTable } from "../options/option-table.ts";
import type { Options } from "../options/options.ts";
import { connectToServer, openDataFolder, pathsIn, shareDataFolder } from "../store/data-folder.ts";
import { onStoreError } from "../store/failures.ts";
import { readUsableFormat } from "../store/format.ts";
import { upgradeFormat } from "../store/upgrade-format.ts";
import type { AdminArgs, AdminCommand, ProcessDeps } from "./command.ts";
import { eraseCommand, inspectCommand, sweepCommand } from "./erasure-commands.ts";
import { exportCommand, importCommand } from "./export-import.ts";
import { blockCommand, reportsCommand, unblockCommand } from "./moderation.ts";
import { repairCommand } from "./repair.ts";
import { isServerRunning, statusCommand } from "./status.ts";

const adminCommands = {
  status: statusCommand,
  reports: reportsCommand,
  block: blockCommand,
  unblock: unblockCommand,
  inspect: inspectCommand,
  erase: eraseCommand,
  sweep: sweepCommand,
  export: exportCommand,
  import: importCommand,
  repair: repairCommand,
} satisfies Record<string, AdminCommand<ProcessDeps>>;

export type AdminCommandName = keyof typeof adminCommands;

const isCommandName = (name: string): name is AdminCommandName =>
  Object.hasOwn(adminCommands, name);

export interface CommandLine {
  /** Undefined if there is no command, in which case the server starts. */
  readonly invocation: Invocation | undefined;
  /** The remaining arguments, which are server options. */
  readonly optionArgs: readonly string[];
}

export interface Invocation extends AdminArgs {
  readonly name: string;
  readonly command: AdminCommand<ProcessDeps>;
}

export interface CommandOptions {
  readonly options: Options;
  readonly log: Log;
  readonly terminal: Pick<
    ProcessDeps,
    "stdin" | "stdout" | "print" | "printError" | "completeAdvice"
  >;
}

const progressEveryMs = 2000;

/**
 * Splits the arguments into a command and server options. The command is the first argument that is
 * neither an option nor an option's value.
 */
export function parseCommandLine(args: readonly string[]): Result<CommandLine> {
  const config = {
    args: [...args],
    options: argumentTypesOf(optionTable),
    strict: false,
    tokens: true,
  } as const;
  const { tokens, positionals } = parseArgs(config);
  const [name = "", ...operands] = positionals;
  const command = isCommandName(name) ? adminCommands[name] : undefined;
  if (command === undefined) {
    if (name === "relay") return err("relay must come first: `nara-tab relay [options]`");
    if (name === "doctor") return err("doctor must come first: `nara-tab doctor URL`");
    if (name === "health") return err("health must come first: `nara-tab health`");
    // Report an unknown command only if it is the first argument. A later word may be the value of
    // a mistyped option, and the option parser reports that mistake.
    const isMistyped = tokens[0]?.kind === "positional";
    if (isMistyped) return err(`unknown command ${quoted(name)} (see \`nara-tab --help\`)`);
    return ok({ invocation: undefined, optionArgs: args });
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
  return ok({ invocation: { command, operands, switches, name }, optionArgs });
}

/** Returns the section of `--help` that lists the commands. */
export function describeCommands(): string {
  const commands = Object.entries(adminCommands);
  return [
    "Administration commands:",
    "  They work whether or not the server is running. Pass the server's --data-dir",
    "  or --nats, and its --souls, --blocklist and --max-users, if any.",
    "",
    ...commands.map(([name, command]) => formatHelpEntry(usage(name, command), command.help)),
  ].join("\n");
}

export async function runCommand(
  { name, command, operands, switches }: Invocation,
  { options, log, terminal }: CommandOptions,
): Promise<Result<void>> {
  const required = command.operands.filter((operand) => !operand.startsWith("["));
  if (operands.length < required.length || operands.length > command.operands.length)
    return err(`usage: \`nara-tab ${usage(name, command)}\``);
  const context = createContext(log);
  const { clock } = context;

  let progressDueMs = clock.monotonicMs() + progressEveryMs;
  const showProgress = (line: string): void => {
    if (clock.monotonicMs() < progressDueMs) return;
    progressDueMs = clock.monotonicMs() + progressEveryMs;
    terminal.printError(line);
  };
  const deps = { ...terminal, clock, options, showProgress };
  const connection = await connectToData(context, { command, switches }, deps);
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
  { name, command, ...args }: Invocation,
  deps: ProcessDeps,
): Promise<Result<void>> {
  const execute = async (): Promise<Result<void>> => {
    if (command.replacesData) return command.run(args, deps);
    const upgraded = await upgradeFormat({
      ...deps,
      isServerRunning: () => isServerRunning(deps),
      notify: deps.printError,
    });
    const checked = upgraded.ok ? await readUsableFormat(deps.store) : upgraded;
    return checked.ok ? command.run(args, deps) : checked;
  };
  return execute().catch(onStoreError(({ message }) => err(`${name} did not finish: ${message}`)));
}

const usage = (name: string, { operands, switches = [] }: AdminCommand<ProcessDeps>): string =>
  [name, ...operands, ...switches.map((flag) => `[--${flag}]`)].join(" ");

interface DataConnection extends Pick<ProcessDeps, "store" | "bus"> {
  close(): Promise<void>;
}

/**
 * Opens the store and the bus to the running servers, in NATS or in the data folder.
 * A command that replaces the data locks the data folder, and creates it if it is missing
 */
async function connectToData(
  context: ServerContext,
  { command, switches }: Pick<Invocation, "command" | "switches">,
  deps: Omit<ProcessDeps, "store" | "bus">,
): Promise<Result<DataConnection>> {
  const { options } = deps;
  const isExclusive = command.replacesData === true;
  // The capacity limits newcomers. It must not stop the operator from importing or erasing.
  const maxUsers = Number.POSITIVE_INFINITY;
  if (options.nats.length > 0) return openCluster(context, { ...options, maxUsers });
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
  const bus = isExclusive ? createMemoryBus() : createCommandBus(() => connectToServer(folder));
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
