/** The table of admin commands, and how the command line names one. Only the chosen one is loaded. */

import { parseArgs } from "node:util";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { argumentTypesOf, quoted } from "../../relay/options/given-options.ts";
import { formatHelpEntry } from "../options/help.ts";
import { optionTable } from "../options/option-table.ts";
import type { AdminArgs, AdminCommand, ProcessDeps } from "./command.ts";

interface CommandRow {
  /**
   * The positional arguments as `--help` shows them: `NAME` is required, and `[NAME]` is optional.
   */
  readonly operands: readonly string[];
  /** The command's own boolean flags, without the leading dashes. */
  readonly switches?: readonly string[];
  /** One line for `--help`. */
  readonly help: string;
  load(): Promise<AdminCommand<ProcessDeps>>;
}

const adminCommands = {
  status: {
    operands: [],
    switches: ["verbose"],
    help: "show servers, users, open reports, blocks and disk use; --verbose adds every table",
    load: async () => (await import("./status.ts")).statusCommand,
  },
  reports: {
    operands: ["[ID]"],
    switches: ["dismiss"],
    help: "list abuse reports, or show one; --dismiss deletes it",
    load: async () => (await import("./moderation.ts")).reportsCommand,
  },
  block: {
    operands: ["[TARGET]"],
    help: "block and hide a nara by name or public key, or block a CIDR range; without TARGET, list all blocks",
    load: async () => (await import("./moderation.ts")).blockCommand,
  },
  unblock: {
    operands: ["TARGET"],
    help: "remove a block; unblocking a name also unblocks its key",
    load: async () => (await import("./moderation.ts")).unblockCommand,
  },
  inspect: {
    operands: ["NAME"],
    help: "summarise the stored data of a nara, without showing its content",
    load: async () => (await import("./erasure-commands.ts")).inspectCommand,
  },
  erase: {
    operands: ["NAME"],
    switches: ["yes"],
    help: "permanently delete a nara's data; --yes skips the confirmation",
    load: async () => (await import("./erasure-commands.ts")).eraseCommand,
  },
  "keeper-link": {
    operands: ["[NAME]"],
    help: "print a link that makes its first user a keeper of this private server, or of the closed village in which NAME lives",
    load: async () => (await import("./keeper-link.ts")).keeperLinkCommand,
  },
  sweep: {
    operands: [],
    help: "remove all mentions of erased naras now; a running server does this within a day",
    load: async () => (await import("./erasure-commands.ts")).sweepCommand,
  },
  export: {
    operands: ["FILE"],
    help: "export all data, for backup or migration; use - for standard output",
    load: async () => (await import("./export-import.ts")).exportCommand,
  },
  import: {
    operands: ["FILE"],
    switches: ["replace"],
    help: "restore an export (stop the server first); --replace deletes existing data, except erasures and blocks; use - for standard input",
    load: async () => (await import("./export-import.ts")).importCommand,
  },
  repair: {
    operands: [],
    switches: ["discard"],
    help: "rebuild a damaged database from its readable entries, or with --discard from none (stop the server first); keeps the damaged file",
    load: async () => (await import("./repair.ts")).repairCommand,
  },
} satisfies Record<string, CommandRow>;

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
  readonly command: CommandRow;
}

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
  const command: CommandRow | undefined = isCommandName(name) ? adminCommands[name] : undefined;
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

export const usage = (name: string, { operands, switches = [] }: CommandRow): string =>
  [name, ...operands, ...switches.map((flag) => `[--${flag}]`)].join(" ");
