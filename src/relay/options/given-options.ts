/**
 * Collects the raw, unparsed option values from the command line, the environment, the
 * configuration file or a program. Error messages never echo text that could be a secret.
 */

import { dirname, resolve } from "node:path";
import { parseArgs } from "node:util";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { readTextFile } from "../base/text-file.ts";
import { camelCase, commandOnlyOptions, type OptionRow, type OptionTable } from "./option-row.ts";

export type Environment = Readonly<Record<string, string | undefined>>;

/** The raw value of an option, and where it came from. */
interface GivenOption {
  readonly text: string;
  /**
   * The option as the operator wrote it, for messages: `--port`, `NARA_TAB_PORT` or `"port" in
   * nara.json`.
   */
  readonly label: string;
  /** Whether this value has overridden an earlier one on the command line. */
  readonly isRepeated?: boolean;
}
export type GivenOptions = ReadonlyMap<string, GivenOption>;

/** The options that a command accepts. */
export interface OptionSyntax<Table extends OptionTable = OptionTable> {
  readonly table: Table;
  /** Returns the error message for an option that is not in the table. */
  unknownOption(label: string): string;
}

const rowOf = (table: OptionTable, name: string): OptionRow | undefined =>
  Object.hasOwn(table, name) ? table[name] : undefined;

/**
 * Merges the options of all sources. The command line overrides the environment, which overrides
 * the configuration file.
 */
export function collectOptions(
  syntax: OptionSyntax,
  args: readonly string[],
  environment: Environment,
): Result<GivenOptions> {
  const fromArguments = readArguments(syntax, args);
  if (!fromArguments.ok) return fromArguments;
  const given = new Map([...readEnvironment(syntax.table, environment), ...fromArguments.value]);
  const file = given.get("config")?.text;
  const misplaced = [...given].find(([name, { text }]) =>
    isContentForPath(syntax.table[name], text),
  )?.[1];
  if (misplaced !== undefined) return err(pathExpectedError(misplaced.label));
  if (file === undefined || given.has("help") || given.has("version")) return ok(given);
  const fromFile = readConfigFile(syntax, file);
  return fromFile.ok ? ok(new Map([...fromFile.value, ...given])) : fromFile;
}

/**
 * Rewrites the other ways to ask for help, which are `-h` and `help [COMMAND]`, as `--help`. Drops
 * the separator that npm requires, and that other package managers pass on.
 */
export function normaliseArguments(args: readonly string[]): readonly string[] {
  const [first, second] = args;
  if (first === "--") return normaliseArguments(args.slice(1));
  if (first === "help") return [...args.slice(1), "--help"];
  if ((first === "relay" || first === "doctor" || first === "health") && second === "help")
    return [first, "--help"];
  return args.map((arg) => (arg === "-h" ? "--help" : arg));
}

export const usage = (name: string, { value }: OptionRow): string =>
  value === undefined ? `--${name}` : `--${name} ${value}`;

export const variableOf = (name: string): string =>
  `NARA_TAB_${name.toUpperCase().replaceAll("-", "_")}`;

/** Returns the option types for `parseArgs`, which must know which options take a value. */
export const argumentTypesOf = (table: OptionTable) =>
  Object.fromEntries(
    Object.entries(table).map(([name, row]) => [
      name,
      { type: "value" in row ? "string" : "boolean" } as const,
    ]),
  );

/**
 * Returns whether a path option was given something like a PEM key, a URL or JSON. Such a value
 * must be rejected early, because file errors print the path and would leak it.
 */
const isContentForPath = (row: OptionRow | undefined, text: string): boolean =>
  row?.isPath === true && /\n|-----BEGIN|:\/\/|^\s*\{/.test(text);
const pathExpectedError = (label: string): string =>
  `${label} must be the path of a file or folder`;

function readEnvironment(table: OptionTable, environment: Environment): GivenOptions {
  const given = new Map<string, GivenOption>();
  if (environment.PORT) given.set("port", { text: environment.PORT, label: "PORT" });
  for (const [name] of Object.entries(table)) {
    // Skip NARA_TAB_VERSION, which images and deployments often set for their own purposes.
    if (name === "version") continue;
    const label = variableOf(name);
    const text = environment[label] ?? "";
    // Ignore the service links that Kubernetes and Docker inject, such as
    // NARA_TAB_PORT=tcp://10.43.0.7:8080.
    const isServiceLink = label.endsWith("_PORT") && /^(tcp|udp|sctp):\/\//.test(text);
    if (text !== "" && !isServiceLink) given.set(name, { text, label });
  }
  return given;
}

function readArguments(
  { table, unknownOption }: OptionSyntax,
  args: readonly string[],
): Result<GivenOptions> {
  // `strict` is off, because Node's own error messages could echo a password that was typed in the
  // wrong place.
  const { tokens } = parseArgs({
    args: [...args],
    options: argumentTypesOf(table),
    strict: false,
    tokens: true,
  });
  const given = new Map<string, GivenOption>();
  let previous: string | undefined;
  for (const token of tokens) {
    const row = token.kind === "option" ? rowOf(table, token.name) : undefined;
    if (token.kind !== "option" || row === undefined || token.rawName !== `--${token.name}`) {
      // Echo the argument only if it looks like an option. Anything else may be a secret, or part
      // of an unquoted one.
      const [word] = /^(--[a-z][a-z-]*|-[a-zA-Z])(?==|$)/.exec(args[token.index] ?? "") ?? [];
      if (word !== undefined) return err(unknownOption(quoted(word)));
      const where = previous === undefined ? "before the options" : `after ${previous}`;
      return err(
        `unexpected argument ${where}. Quote values that contain spaces (see \`nara-tab --help\`)`,
      );
    }
    const { name, rawName: label, value, inlineValue } = token;
    previous = label;
    if (!("value" in row)) {
      if (value !== undefined) return err(`${label} takes no value`);
      given.set(name, { text: "on", label });
      continue;
    }
    if (value === undefined || (!inlineValue && value.startsWith("--"))) {
      return err(`${label} requires a value: ${usage(name, row)}`);
    }
    const before = given.get(name)?.text;
    if (before === undefined) given.set(name, { text: value, label });
    else if ("isList" in row) given.set(name, { text: `${before},${value}`, label });
    else given.set(name, { text: value, label, isRepeated: true });
  }
  return ok(given);
}

/**
 * Reads a JSON object whose keys are option names. Relative paths are resolved against the file's
 * folder.
 */
function readConfigFile(
  { table, unknownOption }: OptionSyntax,
  file: string,
): Result<GivenOptions> {
  const source = readTextFile(file);
  if (!source.ok) return err(`configuration file ${file} ${source.error}`);
  let content: unknown;
  try {
    content = JSON.parse(source.value);
  } catch (error) {
    return err(`configuration file ${file} is not valid JSON${lineOfError(error, source.value)}`);
  }
  if (typeof content !== "object" || content === null || Array.isArray(content)) {
    return err(`configuration file ${file} must contain an object like {"port": 8080}`);
  }
  const given = new Map<string, GivenOption>();
  for (const [name, value] of Object.entries(content)) {
    const label = `${quoted(name)} in ${file}`;
    const row = rowOf(table, name);
    if (row === undefined || isCommandOnly(name)) {
      return err(unknownOption(label));
    }
    const text = readValue(row, value, label, dirname(file));
    if (!text.ok) return text;
    if (text.value !== undefined) given.set(name, { text: text.value, label });
  }
  return ok(given);
}

/**
 * Reads the options that a program has passed. They have the same values as in the configuration
 * file, but camelCase names.
 */
export function readProgramOptions(table: OptionTable, options: object): Result<GivenOptions> {
  const given = new Map<string, GivenOption>();
  for (const [key, value] of Object.entries(options)) {
    const [name = key, row] = Object.entries(table).find(([name]) => camelCase(name) === key) ?? [];
    const label = quoted(key);
    if (row === undefined || isCommandOnly(name)) return err(`${label} is not a known option`);
    if (value === undefined) continue;
    const text = readValue(row, value, label, ".");
    if (!text.ok) return text;
    if (text.value !== undefined) given.set(name, { text: text.value, label });
  }
  return ok(given);
}

const isCommandOnly = (name: string): boolean => commandOnlyOptions.some((other) => other === name);

/**
 * Converts a JSON value to its command-line form, which is undefined for a disabled flag.
 * @param folder the base of relative paths
 */
function readValue(
  row: OptionRow,
  value: unknown,
  label: string,
  folder: string,
): Result<string | undefined> {
  if (value === false && row.value === undefined) return ok(undefined);
  const text = textOfValue(row, value);
  if (text === undefined) return err(`${label} must be ${expectedType(row)}`);
  if (isContentForPath(row, text)) return err(pathExpectedError(label));
  if (!row.isPath || text === "off") return ok(text);
  const paths = row.isList ? text.split(",").flatMap((path) => path.trim() || []) : [text];
  return ok(paths.map((path) => resolve(folder, path)).join(","));
}

/**
 * Returns a suffix such as ` (line 3)`, or "" if the error has no position. The message of
 * `JSON.parse` is not shown, because it may quote a password.
 */
function lineOfError(error: unknown, source: string): string {
  const [, position] = / at position (\d+)/.exec(String(error)) ?? [];
  if (position === undefined) return "";
  return ` (line ${source.slice(0, Number(position)).split("\n").length})`;
}

/** Returns undefined if the value has the wrong type. */
function textOfValue({ value, isList }: OptionRow, given: unknown): string | undefined {
  if (value === undefined) return given === true ? "on" : undefined;
  if (typeof given === "number") return String(given);
  if (isList && Array.isArray(given)) return given.join(",");
  return typeof given === "string" ? given : undefined;
}

const expectedType = ({ value, isList }: OptionRow): string => {
  if (value === undefined) return "true or false";
  return isList ? "a string or an array of strings" : "a string or a number";
};

/**
 * Quotes text for a one-line message. In a URL, it redacts everything that could be a credential.
 */
export function quoted(text: string): string {
  const clean = text
    .replace(/[\p{C}\s]+/gu, " ")
    .replace(/^([a-z]+:\/\/)?.*@/i, "$1")
    .replace(/(:\/\/[^:?]*)(\?|:(?!\d+(\/|$))).*/, "$1…");
  return JSON.stringify(clean.length > 80 ? `${clean.slice(0, 80)}…` : clean);
}
