/**
 * Runs a nara-tab server inside your own Node program, optionally with custom services for its
 * residents.
 *
 * @module nara-tab/server
 */
import type { Log } from "../nara/base/ports.ts";
import type { Service } from "../nara/runtime/service.ts";
import { createLog, toSingleLine } from "../relay/base/log.ts";
import { type CamelCase, camelCase, type commandOnlyOptions } from "../relay/options/option-row.ts";
import { launchServer } from "../server/launch.ts";
import { type OptionName, type OptionValue, optionTable } from "../server/options/option-table.ts";
import { parseProgramOptions, warningsAboutProgramOptions } from "../server/options/options.ts";
import { validateSharedOptions } from "./options.ts";

/**
 * The options of `startServer`. Environment variables are ignored. Two defaults differ from those
 * of the command:
 *
 * - The server holds its data in memory, and offers no sync, notifications or abuse reports, unless
 *   you set `dataDir` or `nats`.
 * - It opens no MQTT port, unless you set `plazaTcp`.
 */
export interface NaraServerOptions extends CommandLineOptions {
  /** Custom services, which every resident of every village runs. */
  readonly services?: readonly Service[] | undefined;
  /** Receives all log lines. By default, warnings and errors are printed with `console.error`. */
  readonly log?: Log | undefined;
}

/**
 * The options of the `nara-tab` command in camelCase, such as `dataDir` for `--data-dir`, except
 * `--config`, `--help` and `--version`. A flag takes a boolean, and a list takes an array.
 * docs/reference/options.md describes them, with their defaults.
 *
 * @interface
 */
export type CommandLineOptions = {
  readonly [Name in Exclude<OptionName, (typeof commandOnlyOptions)[number]> as CamelCase<Name>]?:
    | InputOf<(typeof optionTable)[Name], OptionValue<Name>>
    | undefined;
};

/** The type that an option accepts, given its row of the option table and its parsed type. */
type InputOf<Row, Parsed> = Row extends { isList: true }
  ? string | readonly string[]
  : Row extends { value: infer Placeholder extends string }
    ? [Parsed] extends [string]
      ? Parsed
      : InputOfPlaceholder<Placeholder>
    : boolean;

/** Translates a placeholder of `--help`. For example, `PORT|off` becomes `number | "off"`. */
type InputOfPlaceholder<Text extends string> = Text extends `${infer First}|${infer Rest}`
  ? InputOfPlaceholder<First> | InputOfPlaceholder<Rest>
  : Text extends "PORT" | "N" | "EVENTS"
    ? number
    : Text extends "on" | "off"
      ? Text
      : string;

/** A running server. */
export interface NaraServer {
  /** The URL of the web app, such as `http://127.0.0.1:8080/`. Pass it to `createNara`. */
  readonly url: string;
  /** The MQTT URLs at which other clients can reach the plaza. */
  readonly plazaAddresses: readonly string[];
  /** The names of the first village's residents. */
  readonly residents: readonly string[];
  /** The URLs of the residents' web APIs, in the same order. Empty without the option `api`. */
  readonly webApis: readonly string[];
  /** At the first start with `private`, the link that makes its first user the keeper. */
  readonly keeperLink?: string | undefined;
  /**
   * Shuts down gracefully: the residents say chau, their state is written, and all connections are
   * closed. Afterwards, the server no longer keeps the process alive. Idempotent.
   */
  stop(): Promise<void>;
  /** Calls `stop`, for `await using`. */
  [Symbol.asyncDispose](): Promise<void>;
}

/**
 * Starts a server, and resolves when it is listening. It installs no signal handlers.
 *
 * @example
 * ```js
 * const server = await startServer({ port: 0, residents: 2, services: [knocksService] });
 * console.log(server.url);
 * await server.stop();
 * ```
 *
 * @throws `TypeError` if an option is unknown or invalid
 * @throws `Error` with the `code` `start-failed`, for example if the port is in use
 */
export async function startServer(options: NaraServerOptions = {}): Promise<NaraServer> {
  if (typeof options !== "object" || options === null)
    throw new TypeError("The options must be an object.");
  const { services, log, ...commandLineOptions } = options;
  validateSharedOptions({ services, log });
  const parsed = parseProgramOptions(withDefaults(commandLineOptions));
  if (!parsed.ok) throw new TypeError(`Invalid options: ${withOptionNames(parsed.error)}`);
  const { logFormat, verbose } = parsed.value;
  const writeLog = log ?? createLog(logFormat, verbose, (line) => console.error(line));
  for (const text of warningsAboutProgramOptions(commandLineOptions))
    writeLog({ level: "warn", service: "options", text });
  const started = await launchServer(parsed.value, writeLog, { services });
  if (!started.ok)
    throw Object.assign(
      new Error(`Cannot start the server: ${withOptionNames(toSingleLine(started.error))}`),
      { code: "start-failed" },
    );
  const { url, plazaAddresses, residents, webApis, keeperLink, stop } = started.value;
  return { url, plazaAddresses, residents, webApis, keeperLink, stop, [Symbol.asyncDispose]: stop };
}

/** Avoids the command's default MQTT port, so that several servers can run side by side. */
const withDefaults = (options: CommandLineOptions): CommandLineOptions => ({
  ...options,
  plazaTcp: options.plazaTcp ?? "off",
});

/** Replaces the flags in a message, such as `--data-dir`, with the names that the caller uses. */
const withOptionNames = (message: string): string =>
  message
    .replace(/`(--[a-z-]+) ([^`]+)`/g, "$1: $2")
    .replace(/(?<=^|[\s(`])--([a-z-]+)/g, (flag, name) =>
      Object.hasOwn(optionTable, name) ? `"${camelCase(name)}"` : flag,
    );
