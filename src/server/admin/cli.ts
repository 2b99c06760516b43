/** Finds an administration command on the command line, opens the server's data, and runs the command. */
import { parseArgs } from "node:util";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Log } from "../../nara/base/ports.ts";
import { createContext } from "../base/context.ts";
import { argumentTypes, quoted } from "../options/given-options.ts";
import type { Options } from "../options/options.ts";
import { currentFormat, readFormat, validateFormat } from "../store/format.ts";
import type { AdminArgs, AdminCommand, AdminDeps, ProcessDeps } from "./command.ts";
import { adminCommands } from "./commands.ts";
import { connectToData } from "./connect.ts";
import { isServerRunning } from "./status.ts";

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
  const format = await readFormat(deps.store);
  if (!format.ok) return format;
  const error = validateFormat(format.value);
  if (error !== undefined) return refuse(error);
  if (!isReadOnly && format.value !== currentFormat && (await isServerRunning(deps)))
    return refuse("the running server has an older version. Restart it with this one first");
  return accept(undefined);
}

const usage = (name: string, { operands, switches = [] }: AdminCommand<ProcessDeps>): string =>
  [name, ...operands, ...switches.map((flag) => `[--${flag}]`)].join(" ");
