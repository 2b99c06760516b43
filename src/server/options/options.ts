/**
 * Parses and validates the server's options, derives the settings that depend on several of them,
 * and formats `--help`. The options themselves are declared in option-table.ts.
 */
import { existsSync } from "node:fs";
import type { NetworkInterfaceInfo } from "node:os";
import { join } from "node:path";
import * as v from "valibot";
import { version } from "../../../package.json";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { defaultPreferences, type NaraPreferences } from "../../nara/identity/preferences.ts";
import type { CertificateFiles } from "../entry/http-server.ts";
import { interfaceAddresses } from "../entry/request-rules.ts";
import type { Addressing } from "../relay/addresses.ts";
import {
  collectOptions,
  type Environment,
  type GivenOptions,
  quoted,
  readProgramOptions,
  usage,
  variableOf,
} from "./given-options.ts";
import {
  type CamelCase,
  camelCase,
  type OptionName,
  type OptionValue,
  optionRows,
  type optionTable,
  switchedOff,
} from "./option-table.ts";

/**
 * The server's configuration: one camelCase field per option, such as `plazaTcp` for `--plaza-tcp`,
 * plus the derived settings.
 */
export type Options = Omit<Values, keyof DerivedOptions> & DerivedOptions;

/**
 * The parsed value of each option. An option that takes a value and has no default is undefined if
 * it is omitted.
 */
type Values = {
  readonly [Name in OptionName as CamelCase<Name>]:
    | OptionValue<Name>
    | ((typeof optionTable)[Name] extends { value: string; defaultValue?: never }
        ? undefined
        : never);
};

interface DerivedOptions {
  /**
   * With `--lan`, this machine's IPv4 addresses, the most likely LAN address first. Otherwise
   * empty.
   */
  readonly lanAddresses: readonly string[];
  /**
   * Whether the public URL is unknown, because the server runs on a hosting platform (`PORT` is
   * set) without `--public-url`.
   */
  readonly isAddressUnknown: boolean;
  /** This server's host names according to `--host`, `--mesh-host` and `--mesh-domain`. */
  readonly ownHosts: readonly string[];
  /** Undefined if the server uses plain HTTP. */
  readonly certificateFiles: CertificateFiles | undefined;
  /**
   * The number of residents (naras that the server runs). Undefined means one per soul in the file
   * of `--souls`.
   */
  readonly residents: number | undefined;
  readonly preferences: NaraPreferences;
  /** Undefined if all naras share one village. */
  readonly villageSize: number | undefined;
  /** Undefined if the server stores nothing on its local disk. */
  readonly dataDir: string | undefined;
  /** The file of `--souls`, whose souls override the stored ones. Undefined in a cluster. */
  readonly soulsFile: string | undefined;
  /** How the server allocates mesh addresses to its naras. */
  readonly mesh: Addressing;
}

export type ServerCommand =
  | { readonly type: "run"; readonly options: Options; readonly warnings: readonly string[] }
  | { readonly type: "print"; readonly text: string; readonly isHelp?: true };

/**
 * Parses the options from all sources. An error is a one-line message that names the invalid
 * option.
 *
 * @param args the command-line arguments, without the program and the script
 * @param addresses the addresses of this machine's network interfaces, for `--lan`
 */
export function parseOptions(
  args: readonly string[],
  environment: Environment,
  addresses: readonly MachineAddress[] = interfaceAddresses(),
): Result<ServerCommand> {
  const given = collectOptions(args, environment);
  if (!given.ok) return given;
  const isOnPlatform = Boolean(environment.PORT);
  const values = readValues(given.value, isOnPlatform);
  if (!values.ok) return values;
  if (values.value.help) return ok({ type: "print", text: helpText(), isHelp: true });
  if (values.value.version) return ok({ type: "print", text: version });
  const options = combineValues(given.value, values.value, { addresses, isOnPlatform });
  if (!options.ok) return options;
  return ok({ type: "run", options: options.value, warnings: [...warningsAbout(given.value)] });
}

/**
 * Parses the camelCase options that a program has passed to `startServer`. Unlike the command, a
 * program has no default data folder.
 */
export function parseProgramOptions(options: object): Result<Options> {
  const given = readProgramOptions(options);
  if (!given.ok) return given;
  const values = readValues(given.value, false);
  if (!values.ok) return values;
  const machine = { addresses: interfaceAddresses(), isOnPlatform: false };
  const dataDir = given.value.has("data-dir") ? values.value.dataDir : undefined;
  return combineValues(given.value, { ...values.value, dataDir }, machine);
}

/** Checks that the values are compatible, and adds the derived settings. */
function combineValues(
  given: GivenOptions,
  values: Values,
  { addresses, isOnPlatform }: { addresses: readonly MachineAddress[]; isOnPlatform: boolean },
): Result<Options> {
  const conflict = findConflict(given, values) ?? findOverlookedData(given, values);
  if (conflict !== undefined) return err(conflict);
  const lanAddresses = values.lan ? lanAddressesOf(addresses) : [];
  if (values.lan && lanAddresses.length === 0) {
    return err(
      "--lan requires a network connection, but this machine has no external IPv4 address",
    );
  }
  return ok(optionsFrom(given, values, { lanAddresses, isOnPlatform }));
}

function* warningsAbout(given: GivenOptions): Generator<string> {
  for (const { label, isRepeated } of given.values()) {
    if (isRepeated) yield `${label} is given several times. Only the last value is used`;
  }
}

/** Returns the options section of `--help`. */
function helpText(): string {
  const width = Math.max(...optionRows.map(([name]) => usage(name).length));
  const lines = optionRows.map(([name, { defaultValue, help }]) => {
    return `  ${usage(name).padEnd(width)}  ${help}${defaultValue ? ` (default: ${defaultValue})` : ""}`;
  });
  return [
    "Usage: nara-tab [options]",
    "       npm start -- [options]    (from a source checkout)",
    "",
    "Serves the nara web app, an MQTT broker (the plaza) and a relay for HTTP between naras (the mesh).",
    "Users are divided into villages. Each village has a few naras run by the server (its residents).",
    "",
    ...lines,
    "",
    `Every option can be set as an environment variable, such as ${variableOf("plaza-user")} for --plaza-user.`,
    "The command line overrides the environment, which overrides the configuration file.",
    "If the environment variable PORT is set, the server listens only on that port, on all interfaces.",
    "With --nats, --plaza-tcp and --mesh-ports default to off.",
  ].join("\n");
}

function readValues(given: GivenOptions, isOnPlatform: boolean): Result<Values> {
  const values: Record<string, unknown> = {};
  for (const [
    name,
    { value, defaultValue, platformDefault, clusterDefault, schema },
  ] of optionRows) {
    const contextDefault =
      (given.has("nats") && clusterDefault) || (isOnPlatform && platformDefault);
    const fallback = value === undefined ? "off" : contextDefault || defaultValue;
    const { text, label } = given.get(name) ?? { text: fallback, label: `--${name}` };
    if (text === undefined) continue;
    const parsed = v.safeParse(schema, text, { abortEarly: true });
    if (!parsed.success) return err(`${label}${formatValueError(name, parsed.issues[0], text)}`);
    values[camelCase(name)] = parsed.output;
  }
  // The cast is safe, because each value is the output of its own option's schema.
  return ok(values as Values);
}

/** Returns the part of an error message that follows the option's name. */
function formatValueError(
  name: OptionName,
  { type, message, input }: v.BaseIssue<unknown>,
  given: string,
): string {
  // A value with "@" may be a misplaced URL with credentials, so it must not be echoed. The three
  // options listed here are exempt, because they accept "@" and their errors never echo the value.
  if (given.includes("@") && !["plaza", "nats", "contact"].includes(name))
    return " has an invalid value, which is not shown because it may contain a password";
  if (type === "raw_transform") return `: ${message}`;
  return ` ${message}, not ${quoted(typeof input === "string" ? input : given)}`;
}

/**
 * Returns an error message if the given options conflict or lack a required option, otherwise
 * undefined.
 */
function findConflict(given: GivenOptions, values: Values): string | undefined {
  const labels = new Map<string, string>([...given].map(([name, { label }]) => [name, label]));
  const labelOf = (name: string): string | undefined => labels.get(name);
  for (const [name, { value, requires, conflictsWith = [] }] of optionRows) {
    const isOffSwitch = value === undefined && v.is(switchedOff, given.get(name)?.text);
    if (!given.has(name) || isOffSwitch) continue;
    if (requires !== undefined && !labels.has(requires))
      return `${labelOf(name)} requires --${requires}`;
    const conflict = conflictsWith.map(labelOf).find((label) => label !== undefined);
    if (conflict) return `${labelOf(name)} and ${conflict} cannot be used together`;
  }
  if (values.api !== undefined && values.residents === 0) {
    return `${labelOf("api")} requires at least one resident. It cannot be used with --residents 0`;
  }
  return given.has("plaza") && given.has("plaza-tcp") && values.plazaTcp !== undefined
    ? `${labelOf("plaza-tcp")} applies only to the built-in broker. It cannot be used with --plaza`
    : undefined;
}

/**
 * Returns an error message if there is a data folder next to the souls file, but no option says
 * where the data is. The server would otherwise start without its users' data.
 */
function findOverlookedData(given: GivenOptions, { souls, nats }: Values): string | undefined {
  if (souls === undefined || given.has("data-dir") || nats.length > 0) return undefined;
  const folder = `${souls}.data`;
  return existsSync(folder)
    ? `${folder} exists, but --souls does not select the data folder. To use that data, add --data-dir ${folder}`
    : undefined;
}

function optionsFrom(
  given: GivenOptions,
  values: Values,
  { lanAddresses, isOnPlatform }: { lanAddresses: readonly string[]; isOnPlatform: boolean },
): Options {
  const { publicUrl, souls, tlsCert: certFile, tlsKey: keyFile } = values;
  const host = values.lan ? "0.0.0.0" : values.host;
  const meshHost = values.meshHost ?? meshHostOf(host, publicUrl) ?? lanAddresses[0];
  const isInCluster = values.nats.length > 0;
  const dataDir = isInCluster ? undefined : values.dataDir;
  return {
    ...values,
    host,
    lanAddresses,
    meshHost,
    isAddressUnknown: isOnPlatform && publicUrl.length === 0,
    ownHosts: [host, meshHost, values.meshDomain].filter((name) => name !== undefined),
    certificateFiles: certFile && keyFile ? { certFile, keyFile } : undefined,
    plaza: values.plaza.map((url) => ({
      ...url,
      user: values.plazaUser ?? url.user,
      password: values.plazaPass ?? url.password,
    })),
    plazaTcp: values.plaza.length === 0 ? values.plazaTcp : undefined,
    // Villages require the built-in broker, because this server cannot partition an external
    // broker.
    villageSize: values.plaza.length === 0 ? values.villageSize : undefined,
    residents: souls !== undefined && !given.has("residents") ? undefined : values.residents,
    preferences: {
      ...defaultPreferences,
      readOnly: values.readOnly,
      quietHours: values.quietHours ?? null,
    },
    dataDir,
    persistResidents: values.persistResidents && (isInCluster || dataDir !== undefined),
    soulsFile: isInCluster ? undefined : souls,
    blocklist: values.blocklist ?? (dataDir && join(dataDir, "blocklist")),
    mesh: addressingFrom(values),
  };
}

function addressingFrom(values: Values): Addressing {
  const { meshPort: port, meshDomain: domain, meshPorts: range } = values;
  if (domain !== undefined) return { mode: "hosts", domain, port };
  if (range !== undefined) return { mode: "ports", range };
  // Without mesh ports, Go naras cannot reach any address, so they must not learn one.
  const mayMeetGoNaras = values.plaza.length > 0 || values.plazaTcp !== undefined;
  return { mode: mayMeetGoNaras ? "private" : "inside" };
}

/**
 * Returns the host name of the first public URL, as the default for `--mesh-host`. Returns
 * undefined if the server is bound to loopback, because the mesh ports are then unreachable under
 * that name.
 */
function meshHostOf(host: string, [publicUrl]: readonly string[]): string | undefined {
  const isLocal = /^(127\.|::1$|localhost$)/.test(host);
  return publicUrl === undefined || isLocal ? undefined : new URL(publicUrl).hostname;
}

export type MachineAddress = Pick<NetworkInterfaceInfo, "address" | "family" | "internal">;

/**
 * Address ranges in order of preference. Home routers use 192.168 or 10, whereas 172 is usually a
 * Docker bridge or a virtual machine.
 */
const preferredRanges = [/^192\.168\./, /^10\./, /^172\./, /./];

/** Returns the external IPv4 addresses, the most likely LAN address first. */
function lanAddressesOf(addresses: readonly MachineAddress[]): readonly string[] {
  const rankOf = (address: string): number =>
    preferredRanges.findIndex((range) => range.test(address));
  return addresses
    .filter(({ family, internal }) => family === "IPv4" && !internal)
    .map(({ address }) => address)
    .toSorted((a, b) => rankOf(a) - rankOf(b));
}
