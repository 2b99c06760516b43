/**
 * The single declaration of all server options. Each row defines the command-line flag, the
 * environment variable, the configuration key, the entry in `--help` and in
 * docs/reference/options.md, the option of `startServer`, and the field in `Options`.
 */

import * as v from "valibot";
import { parsePlazaUrl } from "../../adapters/plaza/plaza-url.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import {
  type MemoryProfile,
  maxMemoryEvents,
  memoryProfile,
  minMemoryEvents,
} from "../../nara/identity/host.ts";
import type { QuietHours } from "../../nara/identity/preferences.ts";
import { transportChoices } from "../../nara/mesh/transport-mode.ts";
import { meshPort } from "../../nara/mesh/wire/protocol.ts";
import {
  defaultStrangerPolicy,
  maxContactLength,
  strangerPolicies,
} from "../../shared/server-contract.ts";
import { logFormats } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import { loopbackRanges, parseIpRanges, privateRanges } from "../base/network-address.ts";
import { parseNatsUrl } from "../cluster/nats-link.ts";
import { parseEgressList } from "../relay/egress-policy.ts";
import { defaultMaxUsers } from "../store/tables.ts";

export interface OptionRow {
  /** The placeholder for the value in `--help`, such as `FILE`. Undefined for a boolean flag. */
  readonly value?: string;
  readonly defaultValue?: string;
  /**
   * The default if the environment variable `PORT` is set, as in containers and on hosting
   * platforms.
   */
  readonly platformDefault?: string;
  /**
   * The default with `--nats`. It disables the extra ports, because a client of a cluster cannot
   * know which server to connect to.
   */
  readonly clusterDefault?: string;
  /** An option that must be given together with this one. */
  readonly requires?: string;
  /** Options that cannot be combined with this one. */
  readonly conflictsWith?: readonly string[];
  /** Whether the option can be repeated. Its values are then joined with commas. */
  readonly isList?: true;
  /** Whether the value is the path of a file or folder. */
  readonly isPath?: true;
  readonly help: string;
  /**
   * Parses the value. An error is printed as `--host must be a host name, not "VALUE"`. Errors from
   * `parsedBy` are printed without the value.
   */
  readonly schema: v.GenericSchema<string, unknown>;
}

/** Creates a schema from a parser function. */
const parsedBy = <Value>(parse: (text: string) => Result<Value>) =>
  v.pipe(
    v.string(),
    v.rawTransform<string, Value>(({ dataset, addIssue, NEVER }) => {
      const result = parse(dataset.value);
      if (result.ok) return result.value;
      addIssue({ message: result.error });
      return NEVER;
    }),
  );

const wholeNumber = (min: number, max: number, alternative = "") => {
  const message = `must be an integer from ${min} to ${max}${alternative}`;
  return v.pipe(
    v.string(),
    v.regex(/^\d{1,7}$/, message),
    v.transform(Number),
    v.minValue(min, message),
    v.maxValue(max, message),
  );
};
const highestPort = 65_535;
/** Port 0 selects any free port. */
const port = wholeNumber(0, highestPort);
const off = v.pipe(
  v.literal("off"),
  v.transform(() => undefined),
);

/** Relative to the working directory. */
export const defaultDataDir = ".nara";
/**
 * A checkpoint about a nara needs the votes of six other naras, so seven is the smallest group in
 * which every resident can get a checkpoint.
 */
export const defaultResidents = 7;

const anyText = v.string();
/** The values of an environment variable that disable a boolean flag. */
export const switchedOff = v.pipe(v.string(), v.regex(/^(0|false|no|off)$/i));
const explicitOnOrOff = v.pipe(
  v.picklist(["on", "off"], "must be on or off"),
  v.transform((text) => text === "on"),
);
const onOrOff = v.pipe(
  v.string(),
  v.transform((text) => !v.is(switchedOff, text)),
);

const isWebUrl = (text: string): boolean => /^https?:\/\/\S+$/i.test(text) && URL.canParse(text);
const contact = parsedBy((text) => {
  if (!isWebUrl(text) && !v.is(v.pipe(v.string(), v.rfcEmail()), text))
    return err("must be an email address, or a URL that starts with https:// or http://");
  const fits = Buffer.byteLength(text) <= maxContactLength;
  return fits ? ok(text) : err(`must be at most ${maxContactLength} characters long`);
});

const folderOrOff = v.union([
  off,
  v.pipe(v.string(), v.nonEmpty("must be the path of a folder, or off")),
]);
const soulsFile = parsedBy((text) =>
  text === "off" || text === ""
    ? err("must be the path of a file. To store nothing on disk, use --data-dir off")
    : ok(text),
);

const listOf = <Item>(item: v.GenericSchema<string, Item>, separator: string | RegExp = ",") =>
  v.pipe(
    v.string(),
    v.transform((text) => text.split(separator).flatMap((entry) => entry.trim() || [])),
    v.array(item),
  );
/** Matches a comma only if a URL scheme follows, because a password in a URL may contain commas. */
const beforeUrl = /,(?=\s*[a-z]+:\/\/)/;

const namedNetworks = new Map(Object.entries({ loopback: loopbackRanges, private: privateRanges }));
const networks = parsedBy((text) => {
  const ranges = namedNetworks.get(text) ?? parseIpRanges(text);
  const error = `${JSON.stringify(text.slice(0, 80))} is not an IP address, a CIDR range, loopback or private`;
  return ranges.length === 0 ? err(error) : ok(ranges);
});

const portRange = v.pipe(
  v.string(),
  v.regex(/^\d{1,5}-\d{1,5}$/, "must be a port range such as 7500-7999, or off"),
  v.transform((text) => {
    const [first = 0, last = 0] = text.split("-").map(Number);
    return { first, last };
  }),
  v.check(
    ({ first, last }) => first >= 1 && first <= last && last <= highestPort,
    "must be a port range such as 7500-7999, or off",
  ),
);

/** A named memory profile, or the maximum number of events per resident. */
const memory = v.union(
  [
    v.pipe(
      v.picklist(["short", "medium", "hog"]),
      v.transform((mode) => memoryProfile(mode)),
    ),
    v.pipe(
      wholeNumber(minMemoryEvents, maxMemoryEvents),
      v.transform((maxEvents): MemoryProfile => ({ ...memoryProfile("custom"), maxEvents })),
    ),
  ],
  `must be short, medium, hog or a number of events from ${minMemoryEvents} to ${maxMemoryEvents}`,
);

const quietHours = v.pipe(
  v.string(),
  v.regex(
    /^([01]\d|2[0-3]):[0-5]\d-([01]\d|2[0-3]):[0-5]\d$/,
    "must be a time range such as 22:00-07:00",
  ),
  v.transform((text): QuietHours => {
    const [fromMinute = 0, toMinute = 0] = text.split("-").map((time) => {
      const [hour = 0, minute = 0] = time.split(":").map(Number);
      return hour * 60 + minute;
    });
    return { fromMinute, toMinute };
  }),
);

const domain = v.pipe(
  v.string(),
  v.regex(/^(?!-)[a-z0-9-]+(\.[a-z0-9-]+)*$/, "must be a domain such as relay.example"),
  // A host name has at most 253 characters (RFC 1035 §2.3.4). The domain must leave space for a
  // nara's name (up to 63 characters) and a dot.
  v.maxLength(180, "must be a domain such as relay.example"),
);

const natsUrl = parsedBy((text) => {
  const parsed = parseNatsUrl(text);
  return parsed.ok ? ok(text) : parsed;
});

/** A URL without a path, normalised to the form of the `Origin` header. */
const origin = v.pipe(
  v.string(),
  v.check((text) => {
    const url = /^https?:/i.test(text) && URL.canParse(text) ? new URL(text) : undefined;
    return url !== undefined && url.href === `${url.origin}/`;
  }, "must be a URL without a path, such as https://nara.example"),
  v.transform((text) => new URL(text).origin),
);
const origins = listOf(origin);

export const optionTable = {
  port: {
    value: "PORT",
    defaultValue: "8080",
    help: "HTTP port for the web app and its WebSocket connections",
    schema: port,
  },
  host: {
    value: "ADDRESS",
    defaultValue: "127.0.0.1",
    platformDefault: "0.0.0.0",
    help: "IP address or host name to bind to",
    schema: v.pipe(
      v.string(),
      v.regex(/^[\p{L}\p{N}.:_-]+$/u, "must be an IP address or a host name"),
    ),
  },
  lan: {
    conflictsWith: ["host"],
    help: "bind to all interfaces, and print the LAN address and a QR code for phones",
    schema: onOrOff,
  },
  "tls-cert": {
    requires: "tls-key",
    value: "FILE",
    help: "TLS certificate chain in PEM format; enables HTTPS on --port",
    schema: anyText,
    isPath: true,
  },
  "tls-key": {
    requires: "tls-cert",
    value: "FILE",
    help: "TLS private key in PEM format",
    schema: anyText,
    isPath: true,
  },
  "public-url": {
    value: "URL",
    defaultValue: "",
    isList: true,
    help: "public URLs of this server, comma-separated, such as https://nara.example; all of them work, and the first is the main one",
    schema: origins,
  },
  origin: {
    value: "URL",
    defaultValue: "",
    isList: true,
    help: "additional allowed origins for WebSocket connections, comma-separated, such as https://pages.example",
    schema: origins,
  },
  "embed-on": {
    value: "URL",
    defaultValue: "",
    isList: true,
    help: "origins that may embed naras, comma-separated, such as https://blog.example; by default, any origin",
    schema: origins,
  },
  "trust-proxy": {
    value: "LIST",
    defaultValue: "",
    isList: true,
    help: "reverse proxies whose X-Forwarded-For header is trusted, comma-separated: IP addresses, CIDR ranges, loopback or private",
    platformDefault: "loopback,private",
    schema: v.pipe(
      listOf(networks),
      v.transform((ranges) => ranges.flat()),
    ),
  },
  plaza: {
    value: "URL",
    defaultValue: "",
    isList: true,
    help: "external MQTT broker to use instead of the built-in one (mqtt, mqtts, ws or wss); comma-separated for failover",
    schema: listOf(parsedBy(parsePlazaUrl), beforeUrl),
  },
  "plaza-user": {
    requires: "plaza",
    value: "USER",
    help: "user name for the external broker; never sent to browsers",
    schema: anyText,
  },
  "plaza-pass": {
    requires: "plaza",
    value: "PASSWORD",
    help: "password for the external broker; never sent to browsers",
    schema: anyText,
  },
  "plaza-insecure": {
    requires: "plaza",
    help: "skip TLS certificate verification for the external broker",
    schema: onOrOff,
  },
  "plaza-tcp": {
    value: "PORT|off",
    defaultValue: "1883",
    platformDefault: "off",
    clusterDefault: "off",
    help: "TCP port of the built-in MQTT broker, for Go naras and MQTT tools",
    schema: v.union(
      [off, wholeNumber(0, highestPort, ", or off")],
      `must be an integer from 0 to ${highestPort}, or off`,
    ),
  },
  residents: {
    value: "N",
    defaultValue: String(defaultResidents),
    help: "number of residents in the first village; with --souls FILE, defaults to the number of souls in the file",
    schema: wholeNumber(0, limits.server.residents),
  },
  plugin: {
    value: "FILE",
    defaultValue: "",
    isList: true,
    help: "ES modules with services for all residents, comma-separated; the default export is a service or an array of services",
    schema: listOf(anyText),
    isPath: true,
  },
  "village-size": {
    value: "N|off",
    defaultValue: "25",
    help: "capacity of a village in online naras; when it is full, new users join another; off: a single village",
    schema: v.union(
      [off, wholeNumber(1, limits.village.clients, ", or off")],
      `must be an integer from 1 to ${limits.village.clients}, or off`,
    ),
  },
  "data-dir": {
    value: "FOLDER|off",
    defaultValue: defaultDataDir,
    help: "folder for persistent data; off: lose everything at exit, and offer no sync, notifications or abuse reports",
    schema: folderOrOff,
    isPath: true,
  },
  "max-users": {
    value: "N",
    defaultValue: String(defaultMaxUsers),
    help: "number of users whose data the server stores; further newcomers are refused",
    schema: wholeNumber(1, 100_000_000),
  },
  souls: {
    value: "FILE",
    help: "read the residents' souls (secret keys) from FILE instead of the store",
    schema: soulsFile,
    isPath: true,
  },
  contact: {
    value: "EMAIL|URL",
    help: "operator contact, shown on the help page and to blocked users",
    schema: contact,
  },
  "terms-url": {
    value: "URL",
    help: "URL of your terms of use, linked from the help page",
    schema: v.pipe(v.string(), v.check(isWebUrl, "must start with https:// or http://")),
  },
  blocklist: {
    value: "FILE",
    help: "file of names, public keys and IP addresses to block, one per line, in addition to the block command (default: blocklist in the data folder)",
    schema: anyText,
    isPath: true,
  },
  "memory-mode": {
    value: "MODE|EVENTS",
    defaultValue: "short",
    help: "how many events each resident holds in memory: a preset (short, medium or hog) or a number",
    schema: memory,
  },
  transport: {
    value: "MODE",
    defaultValue: "auto",
    help: "transport of the residents: mqtt (broker only), gossip (mesh only), hybrid (both) or auto",
    schema: v.picklist(transportChoices, `must be one of ${transportChoices.join(", ")}`),
  },
  "read-only": {
    help: "residents only listen and send no messages, so they are invisible to users",
    schema: onOrOff,
  },
  "passive-residents": {
    help: "disable the residents' periodic waves, teases and postcards; they still welcome users",
    schema: onOrOff,
  },
  "quiet-hours": {
    value: "FROM-TO",
    help: "daily period in which residents send only heartbeats, in server time, such as 22:00-07:00",
    schema: quietHours,
  },
  "persist-residents": {
    value: "on|off",
    defaultValue: "on",
    help: "persist the residents' events and known peers across restarts; off: keep them in memory only",
    schema: explicitOnOrOff,
  },
  strangers: {
    value: strangerPolicies.join("|"),
    defaultValue: defaultStrangerPolicy,
    help: "how to display postcards (short messages) from strangers, meaning naras that are neither the user's friends nor residents; shown: in full; folded: collapsed until tapped; hidden: hide their postcards and nicknames, and reject their friend requests",
    schema: v.picklist(strangerPolicies, "must be shown, folded or hidden"),
  },
  sync: {
    value: "on|off",
    defaultValue: "on",
    help: "store an encrypted copy of each user's data for sync and recovery; off: also deletes all stored copies",
    schema: explicitOnOrOff,
  },
  "import-events": {
    value: "FILE",
    help: "import events into the residents at startup, from a JSON Lines file",
    schema: anyText,
    isPath: true,
  },
  "export-events": {
    value: "FILE",
    help: "export the residents' events to a JSON Lines file at shutdown and on SIGUSR2",
    schema: anyText,
    isPath: true,
  },
  "mesh-ports": {
    value: "FIRST-LAST|off",
    defaultValue: "7500-7999",
    platformDefault: "off",
    clusterDefault: "off",
    conflictsWith: ["mesh-domain"],
    help: "port range for inbound mesh requests, one port per nara; off: open no mesh ports",
    schema: v.union([off, portRange], "must be a port range such as 7500-7999, or off"),
  },
  "mesh-host": {
    value: "HOST",
    help: "host name to advertise in mesh addresses (default: the host of --public-url or --host)",
    schema: v.pipe(v.string(), v.regex(/^[A-Za-z0-9.-]{1,253}$/, "must be a host name")),
  },
  "mesh-domain": {
    value: "DOMAIN",
    help: "serve each nara at NAME.DOMAIN on one shared port, instead of one port per nara; requires wildcard DNS",
    schema: domain,
  },
  "mesh-port": {
    value: "PORT",
    defaultValue: String(meshPort),
    help: "shared port for --mesh-domain; Go naras can ping only the default port",
    schema: wholeNumber(1, highestPort),
  },
  "allow-egress": {
    value: "LIST",
    defaultValue: "",
    isList: true,
    help: "allowlist for outbound requests in addition to the public addresses that naras advertise, comma-separated: HOST:PORT or CIDR ranges",
    schema: parsedBy(parseEgressList),
  },
  nats: {
    conflictsWith: ["data-dir", "api"],
    value: "URL",
    defaultValue: "",
    isList: true,
    help: "NATS servers with JetStream, for clustering and storage, comma-separated: nats://… or tls://…",
    schema: listOf(natsUrl, beforeUrl),
  },
  "nats-user": {
    requires: "nats",
    conflictsWith: ["nats-token", "nats-nkey", "nats-creds"],
    value: "USER",
    help: "NATS user name",
    schema: anyText,
  },
  "nats-password": {
    requires: "nats-user",
    value: "PASSWORD",
    help: "NATS password",
    schema: anyText,
  },
  "nats-token": {
    requires: "nats",
    conflictsWith: ["nats-nkey", "nats-creds"],
    value: "TOKEN",
    help: "NATS authentication token",
    schema: anyText,
  },
  "nats-nkey": {
    requires: "nats",
    conflictsWith: ["nats-creds"],
    value: "FILE",
    help: "NATS NKey seed file",
    schema: anyText,
    isPath: true,
  },
  "nats-creds": {
    requires: "nats",
    value: "FILE",
    help: "NATS credentials file (JWT and NKey seed)",
    schema: anyText,
    isPath: true,
  },
  "nats-tlsca": {
    requires: "nats",
    value: "FILE",
    help: "CA certificates for verifying NATS, in PEM format, instead of the public CAs",
    schema: anyText,
    isPath: true,
  },
  "nats-tlscert": {
    requires: "nats-tlskey",
    value: "FILE",
    help: "NATS client certificate in PEM format",
    schema: anyText,
    isPath: true,
  },
  "nats-tlskey": {
    requires: "nats-tlscert",
    value: "FILE",
    help: "private key of the NATS client certificate",
    schema: anyText,
    isPath: true,
  },
  "nats-tlsfirst": {
    requires: "nats",
    help: "perform the TLS handshake before the NATS INFO message (handshake_first)",
    schema: onOrOff,
  },
  api: {
    value: "PORT",
    help: "enable each resident's web API, on consecutive ports starting at PORT",
    schema: port,
  },
  metrics: {
    help: "serve Prometheus metrics at /metrics, without authentication",
    schema: onOrOff,
  },
  config: {
    value: "FILE",
    help: 'JSON configuration file, such as {"port": 8080, "read-only": true}',
    schema: anyText,
  },
  "log-format": {
    value: "FORMAT",
    defaultValue: "text",
    help: "log format: text, or json for one JSON object per line",
    schema: v.picklist(logFormats, "must be text or json"),
  },
  verbose: { help: "also log info and debug messages", schema: onOrOff },
  version: { help: "show the version and exit", schema: onOrOff },
  help: { help: "show this help and exit", schema: onOrOff },
} as const satisfies Readonly<Record<string, OptionRow>>;

export type OptionName = keyof typeof optionTable;
export type OptionValue<Name extends OptionName> = v.InferOutput<
  (typeof optionTable)[Name]["schema"]
>;
export const optionRows: readonly (readonly [OptionName, OptionRow])[] = Object.entries(
  optionTable,
) as [OptionName, OptionRow][];

/** The options that apply only to the command, and not to a configuration file or `startServer`. */
export const commandOnlyOptions = ["config", "help", "version"] as const;

export type CamelCase<Name> = Name extends `${infer First}-${infer Rest}`
  ? `${First}${Capitalize<CamelCase<Rest> & string>}`
  : Name;
export const camelCase = (name: string): string =>
  name.replace(/-(.)/g, (_, letter) => letter.toUpperCase());
