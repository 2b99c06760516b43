/** Finds an administration command on the command line, opens the server's data, and runs the command. */
import { parseArgs } from "node:util";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Log } from "../../nara/base/ports.ts";
import { createContext } from "../base/context.ts";
import { openCluster } from "../cluster/cluster.ts";
import { argumentTypes, quoted } from "../options/given-options.ts";
import type { Options } from "../options/options.ts";
import type { AdminArgs, AdminCommand } from "./command.ts";
import { adminCommands } from "./commands.ts";

export interface CommandLine {
  /** Undefined starts the server. */
  readonly invocation: Invocation | undefined;
  /** The remaining arguments, which are options of the server. */
  readonly optionArgs: readonly string[];
}

export interface Invocation extends AdminArgs {
  readonly name: string;
  readonly command: AdminCommand;
}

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

/** The lines of `--help` about commands. */
export function describeCommands(): readonly string[] {
  const commands = Object.entries(adminCommands);
  const width = Math.max(...commands.map(([name, command]) => usage(name, command).length));
  return commands.map(
    ([name, command]) => `  ${usage(name, command).padEnd(width)}  ${command.help}`,
  );
}

export async function runCommand(
  { name, command, operands, switches }: Invocation,
  options: Options,
  log: Log,
  print: (line: string) => void,
): Promise<Outcome<void>> {
  const required = command.operands.filter((operand) => !operand.startsWith("["));
  if (operands.length < required.length || operands.length > command.operands.length)
    return refuse(`usage: nara-tab ${usage(name, command)} [options]`);
  const context = createContext(log);
  const cluster = await openCluster(context, { ...options, isDataDirNamed: true });
  if (!cluster.ok) return cluster;
  const { store, bus, close } = cluster.value;
  const deps = { store, bus, clock: context.clock, print };
  return command.run({ operands, switches }, deps).finally(close);
}

const usage = (name: string, { operands, switches = [] }: AdminCommand): string =>
  [name, ...operands, ...switches.map((flag) => `[--${flag}]`)].join(" ");
