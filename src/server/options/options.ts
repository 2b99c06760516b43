/** Reads the server's options, and checks their values. */
import type { NetworkInterfaceInfo } from "node:os";
import { join } from "node:path";
import * as v from "valibot";
import { version } from "../../../package.json";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { type Manners, openManners } from "../../nara/identity/manners.ts";
import type { CertificateFiles } from "../entry/http-server.ts";
import { interfaceAddresses } from "../entry/request-rules.ts";
import type { Addressing } from "../relay/addresses.ts";
import {
  collectOptions,
  type Environment,
  type GivenOptions,
  quoted,
  usage,
  variableOf,
} from "./given-options.ts";
import {
  defaultDataDir,
  type OptionName,
  type OptionValue,
  optionRows,
  type optionTable,
  switchedOff,
} from "./option-table.ts";

/** The value of each row of option-table.ts, as `plazaTcp` for `--plaza-tcp`, and what follows from them. */
export type Options = Omit<Values, keyof DerivedOptions> & DerivedOptions;

/** Undefined for an option with a value that was not given and has no preset. */
type Values = {
  readonly [Name in OptionName as CamelCase<Name>]:
    | OptionValue<Name>
    | ((typeof optionTable)[Name] extends { value: string; preset?: never } ? undefined : never);
};
type CamelCase<Name> = Name extends `${infer First}-${infer Rest}`
  ? `${First}${Capitalize<CamelCase<Rest> & string>}`
  : Name;

interface DerivedOptions {
  /** With `--lan`, the addresses of this machine in its local networks, the likeliest first. Else empty. */
  readonly lanAddresses: readonly string[];
  /** The server runs in a container or on a platform (`PORT`), and no option names its address. */
  readonly isAddressUnknown: boolean;
  /** The host names of this server in the options. */
  readonly ownHosts: readonly string[];
  /** Undefined: the server uses HTTP. */
  readonly certificateFiles: CertificateFiles | undefined;
  /** Undefined: as many as there are souls in the file that `--souls` names. */
  readonly residents: number | undefined;
  readonly manners: Manners;
  /** Undefined: all naras live in one village. */
  readonly villageSize: number | undefined;
  /** Undefined: the server keeps nothing on its disk. */
  readonly dataDir: string | undefined;
  readonly isDataDirNamed: boolean;
  /** The file of `--souls`, unless the server is in a cluster. Its souls are used instead of the stored ones. */
  readonly soulsFile: string | undefined;
  /** How naras with a tunnel get addresses. Undefined: there are no tunnels. */
  readonly mesh: Addressing | undefined;
}

export type ServerCommand =
  | { readonly type: "run"; readonly options: Options; readonly warnings: readonly string[] }
  | { readonly type: "print"; readonly text: string; readonly isHelp?: true };

/**
 * A refusal names the wrong option.
 *
 * @param args the command line without program and script.
 * @param addresses those of this machine's network interfaces.
 */
export function parseOptions(
  args: readonly string[],
  environment: Environment,
  addresses: readonly MachineAddress[] = interfaceAddresses(),
): Outcome<ServerCommand> {
  const given = collectOptions(args, environment);
  if (!given.ok) return given;
  const isOnPlatform = Boolean(environment.PORT);
  const values = readValues(given.value, isOnPlatform);
  if (!values.ok) return values;
  const { help, lan } = values.value;
  if (help) return accept({ type: "print", text: helpText(), isHelp: true });
  if (values.value.version) return accept({ type: "print", text: version });
  const conflict = conflictIn(given.value, values.value);
  if (conflict !== undefined) return refuse(conflict);
  const lanAddresses = lan ? lanAddressesOf(addresses) : [];
  if (lan && lanAddresses.length === 0) {
    return refuse("--lan needs a network, but this machine has no IPv4 address in one");
  }
  const options = optionsFrom(given.value, values.value, { lanAddresses, isOnPlatform });
  const warnings = [...given.value.values()]
    .filter(({ isRepeated }) => isRepeated)
    .map(({ label }) => `${label} is given several times. Only the last value counts`);
  return accept({ type: "run", options, warnings });
}

/** The text of `--help`. */
function helpText(): string {
  const width = Math.max(...optionRows.map(([name]) => usage(name).length));
  const lines = optionRows.map(([name, { preset = "", help }]) => {
    return `  ${usage(name).padEnd(width)}  ${help}${preset === "" ? "" : ` (${preset})`}`;
  });
  return [
    "nara-tab [options]    or, in its source folder:    npm start -- [options]",
    "",
    "Serves the page, a plaza (or a connection to one) and a few naras that live here.",
    "",
    ...lines,
    "",
    `Each option is also an environment variable: --plaza-user is ${variableOf("plaza-user")}.`,
    "The command line replaces the environment, which replaces the configuration file.",
    "PORT, as containers and platforms set it, makes the server open only this port, on all networks.",
    "With --nats, --plaza-tcp and --mesh-ports are off unless you give them.",
  ].join("\n");
}

function readValues(given: GivenOptions, isOnPlatform: boolean): Outcome<Values> {
  const values: Record<string, unknown> = {};
  for (const [name, { value, preset, onPlatform, inCluster, schema }] of optionRows) {
    const special = (given.has("nats") && inCluster) || (isOnPlatform && onPlatform);
    const standard = value === undefined ? "off" : special || preset;
    const { text, label } = given.get(name) ?? { text: standard, label: `--${name}` };
    if (text === undefined) continue;
    const parsed = v.safeParse(schema, text, { abortEarly: true });
    if (!parsed.success) return refuse(`${label}${valueRefusal(name, parsed.issues[0], text)}`);
    values[name.replace(/-(.)/g, (_, letter) => letter.toUpperCase())] = parsed.output;
  }
  // Each value was read by the schema of its own option.
  return accept(values as Values);
}

/** The part of a refusal that follows the name of the option. */
function valueRefusal(
  name: OptionName,
  { type, message, input }: v.BaseIssue<unknown>,
  given: string,
): string {
  // The errors of these options quote nothing. At any other option, a URL with credentials is misplaced.
  if (given.includes("@") && !["plaza", "nats", "contact"].includes(name))
    return " has an invalid value, which is not shown because it may contain a password";
  if (type === "raw_transform") return `: ${message}`;
  return ` ${message}, not ${quoted(typeof input === "string" ? input : given)}`;
}

/** Why some of the given options cannot be used together; undefined if they can. */
function conflictIn(given: GivenOptions, values: Values): string | undefined {
  const labels = new Map<string, string>([...given].map(([name, { label }]) => [name, label]));
  const labelOf = (name: string): string | undefined => labels.get(name);
  for (const [name, { value, needs, excludes = [] }] of optionRows) {
    const isOffSwitch = value === undefined && v.is(switchedOff, given.get(name)?.text);
    if (!given.has(name) || isOffSwitch) continue;
    if (needs !== undefined && !labels.has(needs)) return `${labelOf(name)} needs --${needs} too`;
    const other = excludes.map(labelOf).find((label) => label !== undefined);
    if (other) return `${labelOf(name)} and ${other} cannot be used together. Use only one`;
  }
  const needsMesh =
    values.transport === "gossip" ? `${labelOf("transport")} gossip` : labelOf("nats");
  if (needsMesh !== undefined && addressingFrom(values) === undefined) {
    return `${needsMesh} needs a mesh. With --plaza or --plaza-tcp, give ports for it with --mesh-ports`;
  }
  if (values.api !== undefined && values.residents === 0) {
    return `${labelOf("api")} opens a web API for each resident. It cannot be used with --residents 0`;
  }
  return given.has("plaza") && given.has("plaza-tcp") && values.plazaTcp !== undefined
    ? `${labelOf("plaza-tcp")} is for the server's own plaza. It cannot be used with --plaza`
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
  const standardDir = souls === undefined ? defaultDataDir : souls && `${souls}.data`;
  const isInCluster = values.nats.length > 0;
  const dataDir = (!isInCluster && (values.dataDir ?? standardDir)) || undefined;
  return {
    ...values,
    host,
    lanAddresses,
    meshHost,
    isAddressUnknown: isOnPlatform && publicUrl.length === 0,
    ownHosts: [host, meshHost, values.meshDomain].filter((one) => one !== undefined),
    certificateFiles: certFile && keyFile ? { certFile, keyFile } : undefined,
    plaza: values.plaza.map((url) => ({
      ...url,
      user: values.plazaUser ?? url.user,
      password: values.plazaPass ?? url.password,
    })),
    plazaTcp: values.plaza.length === 0 ? values.plazaTcp : undefined,
    // Only the server's own plaza can be divided.
    villageSize: values.plaza.length === 0 ? values.villageSize : undefined,
    residents: typeof souls === "string" && !given.has("residents") ? undefined : values.residents,
    manners: { ...openManners, readOnly: values.readOnly, quietHours: values.quietHours ?? null },
    dataDir,
    backup: values.backup && (isInCluster || dataDir !== undefined),
    isDataDirNamed: given.has("data-dir"),
    soulsFile: (!isInCluster && souls) || undefined,
    blocklist: values.blocklist ?? (dataDir && join(dataDir, "blocklist")),
    mesh: addressingFrom(values),
  };
}

function addressingFrom(values: Values): Addressing | undefined {
  const { meshPort: port, meshDomain: domain, meshPorts: range } = values;
  if (domain !== undefined) return { mode: "hosts", domain, port };
  if (range !== undefined) return { mode: "ports", range };
  // A Go nara gives up its postcard at the first announced address that it cannot call.
  const mayMeetGoNaras = values.plaza.length > 0 || values.plazaTcp !== undefined;
  return mayMeetGoNaras ? undefined : { mode: "inside" };
}

/**
 * The host name of the first public URL. Undefined if only this machine can reach the mesh ports,
 * which listen at `--host`.
 */
function meshHostOf(host: string, [publicUrl]: readonly string[]): string | undefined {
  const isLocal = /^(127\.|::1$|localhost$)/.test(host);
  return publicUrl === undefined || isLocal ? undefined : new URL(publicUrl).hostname;
}

export type MachineAddress = Pick<NetworkInterfaceInfo, "address" | "family" | "internal">;

/** Routers at home use 192.168 or 10. An address in 172 is mostly a bridge of Docker or a virtual machine. */
const likeliestFirst = [/^192\.168\./, /^10\./, /^172\./, /./];

/** The IPv4 addresses that other machines can call, the likeliest first. */
function lanAddressesOf(addresses: readonly MachineAddress[]): readonly string[] {
  const rankOf = (address: string): number =>
    likeliestFirst.findIndex((range) => range.test(address));
  return addresses
    .filter(({ family, internal }) => family === "IPv4" && !internal)
    .map(({ address }) => address)
    .toSorted((one, other) => rankOf(one) - rankOf(other));
}
