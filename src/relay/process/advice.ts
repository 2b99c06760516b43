/**
 * Completes the advice in messages for the operator, so that it can be typed as printed.
 *
 * The code that finds a problem does not know how the program was started. It therefore puts its
 * advice in backticks, in one of two forms. After `npm start -- --lan --data-dir db`:
 *
 * | advice | meaning | printed as |
 * |---|---|---|
 * | `--port 81` | repeat this command with that option | `npm start -- --lan --data-dir db --port 81` |
 * | `nara-tab repair` | run another command, on the same data | `npm start -- repair --data-dir db` |
 */

import { basename, delimiter, dirname, relative, sep } from "node:path";
import { parseArgs } from "node:util";
import { type Environment, variableOf } from "../options/environment.ts";
import { argumentTypesOf } from "../options/given-options.ts";
import type { OptionRow, OptionTable } from "../options/option-row.ts";

/** How the program was started. */
export interface ProgramCall {
  /** What the user types before the arguments, such as `nara-tab` or `npm start --`. */
  readonly launcher: string;
  readonly args: readonly string[];
  readonly environment: Environment;
}

/**
 * @param lists the current values of list options, by name. An argument would override those from a
 *   variable or a file, so advice that adds a value repeats them
 */
export type CompleteAdvice = (message: string, lists?: Lists) => string;
type Lists = Readonly<Record<string, readonly string[]>>;

/**
 * Returns what the user types before the program's arguments, such as `npm start --`.
 *
 * @param script the path by which the program was called, as in `process.argv[1]`
 */
export function findLauncher(environment: Environment, script: string): string {
  const {
    npm_lifecycle_event: event,
    npm_config_user_agent: agent = "npm",
    PATH = "",
  } = environment;
  // The name must never be fetched from the registry, where anybody could publish it, hence
  // `--offline`. A package in the cache of npx cannot be found by its name at all.
  if (event === "npx" && !script.split(sep).includes("_npx")) return "npx --offline nara-tab";
  if (environment.npm_package_name === "nara-tab" && (event === "start" || event === "dev")) {
    const [manager] = agent.split("/");
    const command = `${manager} ${event === "start" ? "start" : "run dev"}`;
    // Only npm needs a separator.
    return manager === "npm" ? `${command} --` : command;
  }
  // A package manager extends `PATH` only for the script that it runs.
  const isOnPath = event === undefined && PATH.split(delimiter).includes(dirname(script));
  if (isOnPath) return basename(script);
  const path = relative(".", script);
  return `node ${quoteForShell(path.startsWith("..") ? script : path)}`;
}

/** Messages can contain client input, so the pattern excludes shell metacharacters. */
const advicePattern = /(?<= `)(--|nara-tab )[\w .:/[\]-]+(?=`)/g;

export function createAdviceCompleter(
  { launcher, args, environment }: ProgramCall,
  table: OptionTable,
): CompleteAdvice {
  const typed = describeArguments(args, table);
  // A variable may have been set for this command only, and the advice must select the same data.
  const fromVariables = Object.entries(table).flatMap(([name, row]) => {
    const value = environment[variableOf(name)];
    const isNeeded = row.selectsData && row.value && !typed.some((other) => other.row === row);
    return value && isNeeded ? `--${name}=${value}` : [];
  });
  const given = [...typed, ...describeArguments(fromVariables, table)];
  const wordsFor = (advice: string, lists: Lists): readonly string[] => {
    if (advice.startsWith("--")) {
      const name = advice.slice(2).replace(/ .*/, "");
      const replaced = table[name];
      const kept = given.filter(({ row }) => row === undefined || row.isList || row !== replaced);
      const untyped = kept.some(({ row }) => row === replaced) ? [] : (lists[name] ?? []);
      const repeated = describeArguments(
        untyped.map((value) => `--${name}=${value}`),
        table,
      );
      return [...[...kept, ...repeated].map(({ text }) => text), advice];
    }
    const command = advice.replace("nara-tab ", "");
    const usesData = !/^(-|relay|doctor|health)/.test(command);
    const kept = given.filter(({ row }) => usesData && row?.selectsData);
    return [command, ...kept.map(({ text }) => text)];
  };
  return (message, lists = {}) =>
    message.replace(advicePattern, (advice) => [launcher, ...wordsFor(advice, lists)].join(" "));
}

/**
 * Returns an error message if npm has taken some of our options, as in `npm start --port 81`. It
 * turns such an option into a variable, and leaves a separate value among the arguments.
 */
export function findOptionsTakenByNpm(
  { launcher, args, environment }: ProgramCall,
  table: OptionTable,
): string | undefined {
  const taken = Object.entries(table).flatMap(([name, { value: placeholder }]) => {
    const text = environment[`npm_config_${name.replaceAll("-", "_")}`];
    return text ? { option: `--${name}`, placeholder, text } : [];
  });
  if (taken.length === 0 || !launcher.startsWith("npm ")) return undefined;
  const strayValues = taken.filter(
    ({ placeholder, text }) => placeholder && text === "true",
  ).length;
  const restored = taken.flatMap(({ option, placeholder, text }) => {
    if (placeholder === undefined) return option;
    // With several stray values, it is unknown which belongs to which option.
    return [option, text === "true" ? (strayValues === 1 && args.at(-1)) || placeholder : text];
  });
  const words = describeArguments(
    [...args.slice(0, args.length - strayValues), ...restored],
    table,
  );
  const command = [launcher, ...words.map(({ text }) => text)].join(" ");
  return `npm keeps the options before "--" for itself. Run \`${command}\``;
}

/** An operand, or an option together with its value. */
interface Argument {
  /** Quoted for a shell. A secret is replaced by its placeholder. */
  readonly text: string;
  readonly row?: OptionRow | undefined;
}

function describeArguments(args: readonly string[], table: OptionTable): readonly Argument[] {
  const options = argumentTypesOf(table);
  const { tokens } = parseArgs({ args: [...args], options, strict: false, tokens: true });
  return tokens.flatMap((token): Argument | [] => {
    if (token.kind === "option-terminator") return [];
    if (token.kind === "positional") return { text: quoteForShell(token.value) };
    const { name, rawName, value } = token;
    const row = table[name];
    if (value === undefined || row === undefined) return { text: rawName, row };
    if (row.value === undefined) return { text: quoteForShell(`${rawName}=${value}`), row };
    const isSecret = row.isSecret || (row.value === "URL" && /[@?]/.test(value));
    return { text: `${rawName} ${isSecret ? row.value : quoteForShell(value)}`, row };
  });
}

function quoteForShell(word: string): string {
  if (/^[\w@+=:,./-]+$/.test(word)) return word;
  return process.platform === "win32" ? `"${word}"` : `'${word.replaceAll("'", "'\\''")}'`;
}
