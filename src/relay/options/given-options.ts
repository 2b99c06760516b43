/**
 * Collects the raw, unparsed option values from the command line, the environment, the
 * configuration file or a program. Error messages never echo text that could be a secret.
 */

import { existsSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { isDeepStrictEqual, parseArgs } from "node:util";
import * as v from "valibot";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { readConfigEntries } from "./config-file.ts";
import { type Environment, readEnvironment } from "./environment.ts";
import { findPathResemblance, isSwitchWord } from "./near-misses.ts";
import {
  anyText,
  camelCase,
  commandOnlyOptions,
  isVerbatim,
  type OptionRow,
  type OptionTable,
  onOrOff,
} from "./option-row.ts";

/** The raw value of an option, and where it came from. */
interface GivenOption {
  readonly text: string;
  /**
   * The option as the operator wrote it, for messages: `--port`, `NARA_TAB_PORT` or `"port" in
   * nara.json (line 2)`.
   */
  readonly label: string;
  /** Whether this value has overridden a different one on the command line. */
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
  const given: GivenOptions = new Map([
    ...readEnvironment(syntax.table, environment),
    ...fromArguments.value,
  ]);
  const file = given.get("config")?.text;
  for (const [name, option] of given) {
    const error = findPathError(syntax.table[name], option);
    if (error !== undefined) return err(error);
  }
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

/** Returns the option types for `parseArgs`, which must know which options take a value. */
export const argumentTypesOf = (table: OptionTable) =>
  Object.fromEntries(
    Object.entries(table).map(([name, row]) => [
      name,
      { type: "value" in row ? "string" : "boolean" } as const,
    ]),
  );

/**
 * Returns an error message if a path option was given something that is probably not a path. As far
 * as a path exists, it is taken literally.
 * @param configFile the file that the value is from, if any
 */
function findPathError(
  row: OptionRow | undefined,
  { text, label }: GivenOption,
  configFile?: string,
): string | undefined {
  if (row?.pathKind === undefined || isOff(row, text)) return undefined;
  const expected = `${label} must be the path of a ${row.pathKind}${row.allowsOff ? ", or off" : ""}`;
  // A PEM key, a URL or JSON may hold a secret, which an error about the file would print.
  if (/\n.|-----BEGIN|:\/\/|^\s*\{/s.test(text))
    return `${expected}, not a URL or a file's content`;
  for (const path of entriesOf(row, text)) {
    if (path.trim() === "") return `${expected}, but its value is empty`;
    // A folder of this name proves nothing, because the same mistake may have created it.
    if (isSwitchWord(path)) {
      const advice = row.keywordAdvice ?? "To use no file, omit the option";
      return `${expected}, but ${quoted(path)} looks like a keyword. ${advice}. If it is a path, write ./${path}`;
    }
    const cause = findPathResemblance(withoutExistingPart(path, folderOf(configFile)));
    if (cause === undefined) continue;
    const isEscape = configFile !== undefined && /\p{Cc}/u.test(path);
    return `${expected}, but its value ${cause}. ${isEscape ? "In JSON, write a backslash as \\\\" : `If the path is right, create that ${row.pathKind} first`}`;
  }
  return undefined;
}

/** Replaces the start of a path with a slash, as far as it exists. */
function withoutExistingPart(path: string, folder: string): string {
  if (existsSync(resolve(folder, path))) return "/";
  const parent = dirname(path);
  if (parent === "." || parent === path) return path;
  return withoutExistingPart(parent, folder) + path.slice(parent.length);
}

/** Returns the base of relative paths. */
const folderOf = (configFile = "."): string => dirname(configFile);

const isOff = ({ allowsOff }: OptionRow, text: string): boolean =>
  allowsOff === true && text === "off";

const entriesOf = ({ isList }: OptionRow, text: string): readonly string[] =>
  isList ? text.split(",").flatMap((entry) => entry.trim() || []) : [text];

/** Parses the text of an option with its schema. */
export const parseValue = (row: OptionRow, text: string) =>
  v.safeParse(row.schema, isVerbatim(row) ? text : text.trim(), { abortEarly: true });

/** Returns whether two texts are the same value of an option, such as `yes` and `true`. */
function isSameValue(row: OptionRow, first: string, second: string): boolean {
  const [a, b] = [parseValue(row, first), parseValue(row, second)];
  if (!a.success || !b.success) return first === second;
  if (isDeepStrictEqual(a.output, b.output)) return true;
  const setOf = (text: string) =>
    new Set(entriesOf(row, text).map((entry) => parseValue(row, entry).output));
  return row.isUnordered === true && isDeepStrictEqual(setOf(first), setOf(second));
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
    const { name, rawName: label, inlineValue } = token;
    previous = label;
    const value = "value" in row ? token.value : (token.value ?? "on");
    if (value === undefined || (!inlineValue && value.startsWith("--"))) {
      return err(`${label} requires a value: ${usage(name, row)}`);
    }
    const before = given.get(name);
    if (before === undefined) given.set(name, { text: value, label });
    else if ("isList" in row) given.set(name, { text: `${before.text},${value}`, label });
    else if (!isSameValue(row, before.text, value))
      given.set(name, { text: value, label, isRepeated: true });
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
  const entries = readConfigEntries(file);
  if (!entries.ok) return err(`configuration file ${file} ${entries.error}`);
  const given = new Map<string, GivenOption>();
  const lines = new Map<string, number>();
  for (const { key: name, value, source, line } of entries.value) {
    const label = `${quoted(name)} in ${file} (line ${line})`;
    const row = rowOf(table, name);
    if (row === undefined || isCommandOnly(name)) return err(unknownOption(label));
    // A password such as 1.50 or 12345678901234567890 would change on its way through a number.
    const keepsSourceText = typeof value === "number" && row.schema === anyText;
    const text = readValue(row, keepsSourceText ? source : value, label, file);
    if (!text.ok) return text;
    if (!isSameValue(row, given.get(name)?.text ?? text.value, text.value))
      return err(`${label} is already set to another value in line ${lines.get(name)}`);
    lines.set(name, line);
    given.set(name, { text: text.value, label });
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
    if (row.value === undefined && typeof value !== "boolean")
      return err(`${label} must be ${expectedType(row)}`);
    const text = readValue(row, value, label);
    if (!text.ok) return text;
    given.set(name, { text: text.value, label });
  }
  return ok(given);
}

const isCommandOnly = (name: string): boolean => commandOnlyOptions.some((other) => other === name);

/**
 * Converts a JSON value to its command-line form.
 * @param configFile the file that the value is from, if any
 */
function readValue(
  row: OptionRow,
  value: unknown,
  label: string,
  configFile?: string,
): Result<string> {
  const text = textOfValue(row, value);
  if (text === undefined) return err(`${label} must be ${expectedType(row)}`);
  const error = findPathError(row, { text, label }, configFile);
  if (error !== undefined) return err(error);
  if (row.pathKind === undefined || isOff(row, text)) return ok(text);
  return ok(
    entriesOf(row, text)
      .map((path) => resolve(folderOf(configFile), path))
      .join(","),
  );
}

/** Returns undefined if the value has the wrong type. */
function textOfValue({ schema, isList }: OptionRow, given: unknown): string | undefined {
  if (typeof given === "number" || (typeof given === "boolean" && schema === onOrOff))
    return String(given);
  if (isList && Array.isArray(given))
    return given.every((item) => typeof item === "string") ? given.join(",") : undefined;
  return typeof given === "string" ? given : undefined;
}

const expectedType = ({ schema, isList }: OptionRow): string => {
  if (schema === onOrOff) return "true or false";
  return isList ? "a string or an array of strings" : "a string or a number";
};

/**
 * Quotes text for a one-line message. In a URL, it redacts everything that could be a credential.
 */
export function quoted(text: string): string {
  const clean = text
    .replace(/[\p{C}\s]+/gu, " ")
    .replace(/^([a-z]+:\/\/)?.+@/i, "$1…@")
    .replace(/(:\/\/[^:?]*)(\?|:(?!\d+(\/|$))).*/, "$1…");
  return JSON.stringify(clean.length > 80 ? `${clean.slice(0, 80)}…` : clean);
}
