/** Reads the server's options, and checks their values. */
import * as v from "valibot";
import { version } from "../../package.json";
import type { PlazaUrl } from "../adapters/plaza/plaza-url.ts";
import { accept, type Outcome, refuse } from "../nara/base/outcome.ts";
import { openManners } from "../nara/identity/manners.ts";
import type { NaraParts } from "../nara/nara.ts";
import type { CertificateFiles } from "./entry/certificate.ts";
import { interfaceAddresses } from "./entry/own-hosts.ts";
import {
  collectOptions,
  type Environment,
  type GivenOptions,
  quoted,
  usage,
  variableOf,
} from "./given-options.ts";
import { lanAddressesOf, type MachineAddress } from "./lan.ts";
import { type OptionName, type OptionValue, optionRows, type optionTable } from "./option-table.ts";
import type { Addressing } from "./relay/addressing.ts";
import type { EgressList } from "./relay/egress-list.ts";
import type { IpRange } from "./relay/ip-ranges.ts";

export interface Options {
  readonly host: string;
  /** 0 takes any free port. */
  readonly port: number;
  /** With `--lan`, the addresses of this machine in its local networks, the likeliest first. Else empty. */
  readonly lanAddresses: readonly string[];
  /**
   * The server runs in a container or on a platform (`PORT`), and no option names the address at which
   * browsers reach it.
   */
  readonly isAddressUnknown: boolean;
  /** The server uses HTTPS with these files. Undefined: it uses HTTP. */
  readonly certificateFiles: CertificateFiles | undefined;
  /** Origins under which browsers reach this server, such as `https://nara.example`. */
  readonly publicUrls: readonly string[];
  /** Origins of pages elsewhere that may use this server. */
  readonly origins: readonly string[];
  /** Origins of websites that may embed naras. An empty list means all. */
  readonly embedOn: readonly string[];
  /** Networks of proxies whose `X-Forwarded-For` is believed. */
  readonly trustedProxies: readonly IpRange[];
  /** A remote plaza. Undefined: the server has its own. */
  readonly plaza: PlazaUrl | undefined;
  readonly plazaUser: string | undefined;
  readonly plazaPassword: string | undefined;
  /** Whether any certificate of the plaza is accepted. */
  readonly plazaInsecure: boolean;
  /**
   * Port of the server's own plaza for MQTT over TCP. 0 takes any free port. Undefined: no port.
   */
  readonly plazaTcp: number | undefined;
  /** Undefined: as many as there are souls in the file that {@link souls} names. */
  readonly residents: number | undefined;
  /**
   * A file with the souls of the residents. False: new souls at each start, which are not stored.
   * Undefined: the operator named no file, so the server may use its own.
   */
  readonly souls: string | false | undefined;
  readonly residentSettings: Required<Pick<NaraParts, "memory" | "transport" | "manners">>;
  /** The residents have no daily life (residents/daily-life.ts). */
  readonly calmResidents: boolean;
  /** A file with the memories that residents start with. */
  readonly memories: string | undefined;
  /** The file into which the residents' memories are written. */
  readonly dump: string | undefined;
  /** How naras with a tunnel get addresses. Undefined: there are no tunnels. */
  readonly mesh: Addressing | undefined;
  /**
   * The host by which others reach this machine. Undefined: the one on which the server listens.
   */
  readonly meshHost: string | undefined;
  /**
   * Where naras with a tunnel may send requests, besides the addresses that are announced on the
   * plaza.
   */
  readonly allowEgress: EgressList;
  /** The NATS server that connects this relay with others. Undefined: this relay is alone. */
  readonly bus: string | undefined;
  /** Port of the first resident's web API. Undefined: the web APIs are off. */
  readonly api: number | undefined;
  /** Whether `/metrics` is answered. */
  readonly metrics: boolean;
  readonly verbose: boolean;
}

export type ServerCommand =
  | { readonly type: "run"; readonly options: Options }
  | { readonly type: "print"; readonly text: string };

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
  const values = readValues(given.value, isOnPlatform ? platformPresets : {});
  if (!values.ok) return values;
  const { help, lan } = values.value;
  if (help) return accept({ type: "print", text: helpText() });
  if (values.value.version) return accept({ type: "print", text: version });
  const conflict = conflictIn(given.value, values.value);
  if (conflict !== undefined) return refuse(conflict);
  const lanAddresses = lan ? lanAddressesOf(addresses) : [];
  if (lan && lanAddresses.length === 0) {
    return refuse("--lan needs a network, but this machine has no IPv4 address in one");
  }
  const options = optionsFrom(given.value, values.value, { lanAddresses, isOnPlatform });
  return accept({ type: "run", options });
}

/** A container or a platform sets `PORT`, and forwards only this port, through a proxy in its own network. */
const platformPresets: Presets = {
  host: "0.0.0.0",
  "plaza-tcp": "off",
  "mesh-ports": "off",
  "trust-proxy": "loopback,private",
};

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
  ].join("\n");
}

/** Undefined for an option that was not given and has no preset. */
type Values = {
  readonly [Name in OptionName]:
    | OptionValue<Name>
    | ((typeof optionTable)[Name] extends { readonly preset: string } ? never : undefined);
};

/** Defaults that replace those in `optionTable`. */
type Presets = { readonly [Name in OptionName]?: string };

function readValues(given: GivenOptions, presets: Presets): Outcome<Values> {
  const values: Partial<Record<OptionName, unknown>> = {};
  for (const [name, { preset, schema }] of optionRows) {
    const { text, label } = given.get(name) ?? {
      text: presets[name] ?? preset,
      label: `--${name}`,
    };
    if (text === undefined) continue;
    const parsed = v.safeParse(schema, text, { abortEarly: true });
    if (!parsed.success) return refuse(`${label}${valueRefusal(parsed.issues[0], text)}`);
    values[name] = parsed.output;
  }
  // Each value was read by the schema of its own option.
  return accept(values as Values);
}

/** The part of a refusal that follows the name of the option. */
function valueRefusal({ type, message, input }: v.BaseIssue<unknown>, given: string): string {
  if (type === "raw_transform") return `: ${message}`;
  return ` ${message}, not ${quoted(typeof input === "string" ? input : given)}`;
}

/** Why some of the given options cannot be used together; undefined if they can. */
function conflictIn(given: GivenOptions, values: Values): string | undefined {
  const labelOf = (name: OptionName): string | undefined => given.get(name)?.label;
  const [first, second] = (["mesh-ports", "mesh-domain", "mesh-cidr"] as const)
    .map(labelOf)
    .filter((label) => label !== undefined);
  if (second !== undefined) return `${first} and ${second} cannot be used together. Use only one`;
  if (values.lan && given.has("host")) {
    return `${labelOf("lan")} listens on all networks. It cannot be used with ${labelOf("host")}`;
  }
  const [certFile, keyFile] = (["tls-cert", "tls-key"] as const).map(labelOf);
  if (certFile === undefined && keyFile !== undefined) return `${keyFile} needs --tls-cert too`;
  if (keyFile === undefined && certFile !== undefined) return `${certFile} needs --tls-key too`;
  const needsMesh =
    values.transport === "gossip" ? `${labelOf("transport")} gossip` : labelOf("bus");
  if (needsMesh !== undefined && addressingFrom(values) === undefined) {
    return `${needsMesh} needs a mesh. With --plaza or --plaza-tcp, give ports for it with --mesh-ports`;
  }
  if (values.api !== undefined && values.residents === 0) {
    return `${labelOf("api")} opens a web API for each resident. It cannot be used with --residents 0`;
  }
  if (values.plaza === undefined) {
    const needsPlaza = (["plaza-user", "plaza-pass", "plaza-insecure"] as const)
      .map(labelOf)
      .find((label) => label !== undefined);
    return needsPlaza && `${needsPlaza} needs --plaza too`;
  }
  return given.has("plaza-tcp") && values["plaza-tcp"] !== undefined
    ? `${labelOf("plaza-tcp")} is for the server's own plaza. It cannot be used with --plaza`
    : undefined;
}

function optionsFrom(
  given: GivenOptions,
  values: Values,
  { lanAddresses, isOnPlatform }: { lanAddresses: readonly string[]; isOnPlatform: boolean },
): Options {
  const { plaza } = values;
  const host = values.lan ? "0.0.0.0" : values.host;
  const publicUrls = values["public-url"];
  return {
    host,
    port: values.port,
    lanAddresses,
    isAddressUnknown: isOnPlatform && publicUrls.length === 0,
    certificateFiles: certificateFilesFrom(values),
    publicUrls,
    origins: values.origin,
    embedOn: values["embed-on"],
    trustedProxies: values["trust-proxy"],
    plaza,
    plazaUser: values["plaza-user"] ?? plaza?.user,
    plazaPassword: values["plaza-pass"] ?? plaza?.password,
    plazaInsecure: values["plaza-insecure"] ?? false,
    plazaTcp: plaza === undefined ? values["plaza-tcp"] : undefined,
    residents:
      typeof values.souls === "string" && !given.has("residents") ? undefined : values.residents,
    souls: values.souls,
    residentSettings: {
      memory: values["memory-mode"],
      transport: values.transport,
      manners: {
        ...openManners,
        readOnly: values["read-only"] ?? false,
        quietHours: values["quiet-hours"] ?? null,
      },
    },
    calmResidents: values["calm-residents"] ?? false,
    memories: values.memories,
    dump: values.dump,
    mesh: addressingFrom(values),
    meshHost: values["mesh-host"] ?? meshHostOf(host, publicUrls) ?? lanAddresses[0],
    allowEgress: values["allow-egress"],
    bus: values.bus,
    api: values.api,
    metrics: values.metrics ?? false,
    verbose: values.verbose ?? false,
  };
}

function certificateFilesFrom(values: Values): CertificateFiles | undefined {
  const [certFile, keyFile] = [values["tls-cert"], values["tls-key"]];
  return certFile === undefined || keyFile === undefined ? undefined : { certFile, keyFile };
}

function addressingFrom(values: Values): Addressing | undefined {
  const port = values["mesh-port"];
  const domain = values["mesh-domain"];
  if (domain !== undefined) return { mode: "hosts", domain, port };
  const prefix = values["mesh-cidr"];
  if (prefix !== undefined) return { mode: "prefix", prefix, port };
  const range = values["mesh-ports"];
  if (range !== undefined) return { mode: "ports", range };
  // A Go nara gives up its postcard at the first announced address that it cannot call.
  const mayMeetGoNaras = values.plaza !== undefined || values["plaza-tcp"] !== undefined;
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
