/** Parses and validates options according to a table, and formats that table for `--help`. */

import type { NetworkInterfaceInfo } from "node:os";
import type * as v from "valibot";
import { version } from "../../../package.json";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { describeWidening } from "../base/network-address.ts";
import { checkVariableNames, type Environment } from "./environment.ts";
import {
  collectOptions,
  type GivenOptions,
  type OptionSyntax,
  parseValue,
  quoted,
  usage,
} from "./given-options.ts";
import {
  camelCase,
  type OptionRow,
  type OptionTable,
  type OptionValues,
  parseSwitch,
} from "./option-row.ts";

export interface OptionParser<Table extends OptionTable, Parsed> extends OptionSyntax<Table> {
  helpText(): string;
  /** Checks that the values are compatible, and adds the settings that derive from them. */
  combine(given: GivenOptions, values: OptionValues<Table>, machine: HostMachine): Result<Parsed>;
}

export interface HostMachine {
  /** The addresses of the network interfaces, if the system lists them. */
  readonly addresses: readonly MachineAddress[] | undefined;
  /** Whether the environment variable `PORT` is set, as in containers and on hosting platforms. */
  readonly isOnPlatform: boolean;
}

export interface MachineAddress
  extends Pick<NetworkInterfaceInfo, "address" | "family" | "internal"> {
  /** The name of the interface, such as `eth0`. */
  readonly name: string;
}

export interface RunRequest<Parsed> {
  readonly type: "run";
  readonly options: Parsed;
  readonly warnings: readonly string[];
}

export type ParsedCommand<Parsed> =
  | RunRequest<Parsed>
  | { readonly type: "print"; readonly text: string; readonly isHelp?: true };

/** Parses the options from all sources. An error is one line that names the invalid option. */
export function parseCommand<Table extends OptionTable, Parsed>(
  parser: OptionParser<Table, Parsed>,
  args: readonly string[],
  environment: Environment,
  addresses: HostMachine["addresses"],
): Result<ParsedCommand<Parsed>> {
  const given = collectOptions(parser, args, environment);
  if (!given.ok) return given;
  const isOnPlatform = Boolean(environment.PORT);
  const values = readValues(parser.table, given.value, isOnPlatform);
  if (!values.ok) return values;
  if (isSwitchedOn(given.value, "help"))
    return ok({ type: "print", text: parser.helpText(), isHelp: true });
  if (isSwitchedOn(given.value, "version")) return ok({ type: "print", text: version });
  const unknown = checkVariableNames(parser.table, environment);
  if (!unknown.ok) return unknown;
  const options = parser.combine(given.value, values.value, { addresses, isOnPlatform });
  if (!options.ok) return options;
  const warnings = [...unknown.value, ...warningsAbout(parser.table, given.value)];
  return ok({ type: "run", options: options.value, warnings });
}

const isSwitchedOn = (given: GivenOptions, name: string): boolean =>
  parseSwitch(given.get(name)?.text ?? "off") === true;

export function* warningsAbout(table: OptionTable, given: GivenOptions): Generator<string> {
  for (const [name, { text, label, isRepeated }] of given) {
    if (isRepeated) yield `${label} is given several times. Only the last value is used`;
    for (const entry of table[name]?.hasRanges ? text.split(",") : []) {
      const widening = describeWidening(entry.trim());
      if (widening !== undefined) yield `${label}: ${widening}`;
    }
  }
}

/** Returns one line of `--help` for each option that has a summary. */
export function describeOptions(table: OptionTable): readonly string[] {
  const rows = Object.entries(table).filter(([, row]) => row.summary !== undefined);
  const width = Math.max(...rows.map(([name, row]) => usage(name, row).length));
  return rows.map(([name, row]) => {
    const suffix = row.defaultValue ? ` (default: ${row.defaultValue})` : "";
    return `  ${usage(name, row).padEnd(width)}  ${row.summary}${suffix}`;
  });
}

/** Parses the given value, or else the default, of each option. */
export function readValues<Table extends OptionTable>(
  table: Table,
  given: GivenOptions,
  isOnPlatform: boolean,
): Result<OptionValues<Table>> {
  const values: Record<string, unknown> = {};
  for (const [name, row] of Object.entries(table)) {
    const { value, defaultValue, platformDefault, defaultWith } = row;
    const contextDefault =
      defaultWith && given.has(defaultWith.option)
        ? defaultWith.value
        : isOnPlatform && platformDefault;
    const fallback = value === undefined ? "off" : contextDefault || defaultValue;
    const { text, label } = given.get(name) ?? { text: fallback, label: `--${name}` };
    if (text === undefined) continue;
    const parsed = parseValue(row, text);
    if (!parsed.success) return err(`${label}${formatValueError(row, parsed.issues[0], text)}`);
    values[camelCase(name)] = parsed.output;
  }
  // The cast is safe, because each value is the output of its own option's schema.
  return ok(values as OptionValues<Table>);
}

/** Returns the part of an error message that follows the option's name. */
function formatValueError(
  { allowsAtSign }: OptionRow,
  { type, message, input }: v.BaseIssue<unknown>,
  given: string,
): string {
  // A value with "@" may be a misplaced URL with credentials, so it must not be echoed.
  if (given.includes("@") && !allowsAtSign)
    return " has an invalid value, which is not shown because it may contain a password";
  if (type === "raw_transform") return `: ${message}`;
  return ` ${message}, not ${quoted(typeof input === "string" ? input : given)}`;
}

/**
 * Returns an error message if the given options conflict or lack a required option, otherwise
 * undefined.
 */
export function findConflict(table: OptionTable, given: GivenOptions): string | undefined {
  const labelOf = (name: string): string | undefined => given.get(name)?.label;
  for (const [name, { value, requires, conflictsWith = [] }] of Object.entries(table)) {
    const isUsed = value === undefined ? isSwitchedOn(given, name) : given.has(name);
    if (!isUsed) continue;
    if (requires !== undefined && !given.has(requires))
      return `${labelOf(name)} requires --${requires}`;
    const conflict = conflictsWith.map(labelOf).find((label) => label !== undefined);
    if (conflict) return `${labelOf(name)} and ${conflict} cannot be used together`;
  }
  return undefined;
}
