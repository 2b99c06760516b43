/**
 * Collects the options that the operator gave, as text: from the command line, the environment and
 * a configuration file.
 */
import { dirname, resolve } from "node:path";
import { parseArgs } from "node:util";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { readTextFile } from "../base/file-system.ts";
import { type OptionName, type OptionRow, optionRows, optionTable } from "./option-table.ts";

export type Environment = Readonly<Record<string, string | undefined>>;

/** An option as it was given. */
interface GivenOption {
  readonly text: string;
  /** `--port`, `NARA_TAB_PORT` or `"port" in nara.json`, for error texts. */
  readonly label: string;
  /** It has replaced an earlier value on the command line. */
  readonly isRepeated?: boolean;
}
export type GivenOptions = ReadonlyMap<OptionName, GivenOption>;

/** An unknown variable is ignored. These are refused, because the server would silently behave differently. */
const removedOptions = new Map([
  ["bus", "--bus is now --nats, which needs JetStream (docs/how-to/more-than-one-server.md)"],
  ["mesh-cidr", "--mesh-cidr was removed. Use --mesh-domain (docs/how-to/go-naras.md)"],
]);

/**
 * Options on the command line replace those in the environment, which replace those in the
 * configuration file.
 */
export function collectOptions(
  args: readonly string[],
  environment: Environment,
): Outcome<GivenOptions> {
  for (const [name, error] of removedOptions) {
    const isArgument = args.some((word) => word.split("=")[0] === `--${name}`);
    if (isArgument || environment[variableOf(name)]) return refuse(error);
  }
  const fromArguments = readArguments(args);
  if (!fromArguments.ok) return fromArguments;
  const given = new Map([...readEnvironment(environment), ...fromArguments.value]);
  const file = given.get("config")?.text;
  const misplaced = [...given].find(([name, { text }]) => isContentForPath(name, text))?.[1];
  if (misplaced !== undefined) return refuse(needsPath(misplaced.label));
  if (file === undefined || given.has("help") || given.has("version")) return accept(given);
  const fromFile = readConfigFile(file);
  return fromFile.ok ? accept(new Map([...fromFile.value, ...given])) : fromFile;
}

export const usage = (name: OptionName): string => {
  const row = optionTable[name];
  return "value" in row ? `--${name} ${row.value}` : `--${name}`;
};

export const variableOf = (name: string): string =>
  `NARA_TAB_${name.toUpperCase().replaceAll("-", "_")}`;

/** Tells `parseArgs` which options take a value. */
export const argumentTypes = Object.fromEntries(
  optionRows.map(([name, { value }]) => [
    name,
    { type: value === undefined ? "boolean" : "string" } as const,
  ]),
);

const isOption = (name: string): name is OptionName => Object.hasOwn(optionTable, name);

/** Errors about a file show its path. So a key, a URL or JSON in its place must be refused before. */
const isContentForPath = (name: OptionName, text: string): boolean =>
  (name === "config" || "isPath" in optionTable[name]) && /\n|-----BEGIN|:\/\/|^\s*\{/.test(text);
const needsPath = (label: string): string => `${label} must be the path of a file or folder`;

function readEnvironment(environment: Environment): GivenOptions {
  const given = new Map<OptionName, GivenOption>();
  if (environment.PORT) given.set("port", { text: environment.PORT, label: "PORT" });
  for (const [name] of optionRows) {
    // Images and deployments often have a variable NARA_TAB_VERSION for their own use.
    if (name === "version") continue;
    const label = variableOf(name);
    const text = environment[label] ?? "";
    // Kubernetes and Docker describe each service in a variable like NARA_TAB_PORT=tcp://10.43.0.7:8080.
    const isOfService = label.endsWith("_PORT") && /^(tcp|udp|sctp):\/\//.test(text);
    if (text !== "" && !isOfService) given.set(name, { text, label });
  }
  return given;
}

function readArguments(args: readonly string[]): Outcome<GivenOptions> {
  // `strict` is off, because Node's own error texts could repeat a password that was typed in the
  // wrong place.
  const { tokens } = parseArgs({
    args: [...args],
    options: argumentTypes,
    strict: false,
    tokens: true,
  });
  const given = new Map<OptionName, GivenOption>();
  let previous: string | undefined;
  for (const token of tokens) {
    if (token.kind !== "option" || !isOption(token.name) || token.rawName !== `--${token.name}`) {
      // A word that does not look like an option may be a secret, or the rest of one that has a space.
      const [word] = /^(--[a-z][a-z-]*|-[a-zA-Z])(?==|$)/.exec(args[token.index] ?? "") ?? [];
      if (word !== undefined) return refuse(`unknown option ${quoted(word)} (see --help)`);
      const where = previous === undefined ? "before the options" : `after ${previous}`;
      return refuse(`unexpected argument ${where}. Quote values that contain spaces (see --help)`);
    }
    const { name, rawName: label, value, inlineValue } = token;
    previous = label;
    const row = optionTable[name];
    if (!("value" in row)) {
      if (value !== undefined) return refuse(`${label} takes no value`);
      given.set(name, { text: "on", label });
      continue;
    }
    if (value === undefined || (!inlineValue && value.startsWith("--"))) {
      return refuse(`${label} needs a value: ${usage(name)}`);
    }
    const before = given.get(name)?.text;
    if (before === undefined) given.set(name, { text: value, label });
    else if ("isList" in row) given.set(name, { text: `${before},${value}`, label });
    else given.set(name, { text: value, label, isRepeated: true });
  }
  return accept(given);
}

/** Reads a JSON object. Its keys are the names of options. */
function readConfigFile(file: string): Outcome<GivenOptions> {
  const source = readTextFile(file);
  if (!source.ok) return refuse(`configuration file ${file} ${source.refusal}`);
  let content: unknown;
  try {
    content = JSON.parse(source.value);
  } catch (error) {
    return refuse(
      `configuration file ${file} is not valid JSON${lineOfError(error, source.value)}`,
    );
  }
  if (typeof content !== "object" || content === null || Array.isArray(content)) {
    return refuse(`configuration file ${file} must contain an object like {"port": 8080}`);
  }
  const given = new Map<OptionName, GivenOption>();
  for (const [name, value] of Object.entries(content)) {
    const label = `${quoted(name)} in ${file}`;
    if (!isOption(name) || ["config", "help", "version"].includes(name)) {
      return refuse(removedOptions.get(name) ?? `${label} is not an option (see --help)`);
    }
    if (value === false && !("value" in optionTable[name])) continue;
    const text = textOfValue(optionTable[name], value);
    if (text === undefined) return refuse(`${label} must be ${wantedType(optionTable[name])}`);
    if (isContentForPath(name, text)) return refuse(needsPath(label));
    const isPath = "isPath" in optionTable[name] && text !== "off";
    given.set(name, { text: isPath ? resolve(dirname(file), text) : text, label });
  }
  return accept(given);
}

/** ` (line 3)`, or "" if the error has no position. Its own text is not shown, because it may quote a password. */
function lineOfError(error: unknown, source: string): string {
  const [, position] = / at position (\d+)/.exec(String(error)) ?? [];
  if (position === undefined) return "";
  return ` (line ${source.slice(0, Number(position)).split("\n").length})`;
}

/** The value as it would be on the command line. Undefined if it has the wrong type. */
function textOfValue({ value, isList }: OptionRow, given: unknown): string | undefined {
  if (value === undefined) return given === true ? "on" : undefined;
  if (typeof given === "number") return String(given);
  if (isList && Array.isArray(given)) return given.join(",");
  return typeof given === "string" ? given : undefined;
}

const wantedType = ({ value, isList }: OptionRow): string => {
  if (value === undefined) return "true or false";
  return isList ? "text or a list of texts" : "text or a number";
};

/** Quotes text in one line. Of a URL, it omits everything that may be a credential. */
export function quoted(text: string): string {
  const clean = text
    .replace(/[\p{C}\s]+/gu, " ")
    .replace(/^([a-z]+:\/\/)?.*@/i, "$1")
    .replace(/(:\/\/[^:?]*)(\?|:(?!\d+(\/|$))).*/, "$1…");
  return JSON.stringify(clean.length > 80 ? `${clean.slice(0, 80)}…` : clean);
}
