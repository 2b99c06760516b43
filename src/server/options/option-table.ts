/**
 * All options of the server. Each is declared only here: its row gives the command line, the environment
 * variable, `--help`, docs/reference/options.md, and its field in `Options`.
 */

import * as v from "valibot";
import { parsePlazaUrl } from "../../adapters/plaza/plaza-url.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import {
  type MemoryProfile,
  maxMemoryEvents,
  memoryProfile,
  minMemoryEvents,
} from "../../nara/identity/host.ts";
import type { QuietHours } from "../../nara/identity/manners.ts";
import { transportChoices } from "../../nara/mesh/transport-mode.ts";
import { meshPort } from "../../nara/mesh/wire/protocol.ts";
import {
  defaultStrangerPolicy,
  maxContactLength,
  strangerPolicies,
} from "../../shared/server-contract.ts";
import { logFormats } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import { ipRangesOf, loopbackRanges, privateRanges } from "../base/network-address.ts";
import { parseNatsUrl } from "../cluster/nats-link.ts";
import { readEgressList } from "../relay/egress-policy.ts";

export interface OptionRow {
  /** What follows the option in `--help`. Undefined for a switch without a value. */
  readonly value?: string;
  readonly preset?: string;
  /** Replaces the preset where the variable `PORT` is set, as in containers and on platforms. */
  readonly onPlatform?: string;
  /** Replaces the preset with `--nats`, because callers cannot know at which server a nara is. */
  readonly inCluster?: string;
  /** Another option that must be given too. */
  readonly needs?: string;
  /** Other options that must not be given too. */
  readonly excludes?: readonly string[];
  /** The option may be given several times. The values are joined with commas. */
  readonly isList?: true;
  /** The value is the path of a file. */
  readonly isPath?: true;
  readonly help: string;
  /**
   * Reads the value. A refusal of `readBy` is a whole sentence. Any other message stands between
   * the name of the option and the given value: "must be a host".
   */
  readonly schema: v.GenericSchema<string, unknown>;
}

/** Makes a schema from a function that reads text. */
const readBy = <Value>(read: (text: string) => Outcome<Value>) =>
  v.pipe(
    v.string(),
    v.rawTransform<string, Value>(({ dataset, addIssue, NEVER }) => {
      const result = read(dataset.value);
      if (result.ok) return result.value;
      addIssue({ message: result.refusal });
      return NEVER;
    }),
  );

const wholeNumber = (least: number, most: number, alternative = "") => {
  const message = `must be ${least} to ${most}${alternative}`;
  return v.pipe(
    v.string(),
    v.regex(/^\d{1,7}$/, message),
    v.transform(Number),
    v.minValue(least, message),
    v.maxValue(most, message),
  );
};
const highestPort = 65_535;
/** 0 takes any free port. */
const port = wholeNumber(0, highestPort);
const off = v.pipe(
  v.literal("off"),
  v.transform(() => undefined),
);

/** Relative to the working directory. */
export const defaultDataDir = ".nara";
/** A vote about a checkpoint needs six neighbours, so seven residents can vote about each of them. */
export const defaultResidents = 7;

const anyText = v.string();
/** In the environment, a switch is off if its value says so. */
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
const contact = readBy((text) => {
  if (!isWebUrl(text) && !v.is(v.pipe(v.string(), v.rfcEmail()), text))
    return refuse("must be an email address, or a URL that starts with https:// or http://");
  const fits = Buffer.byteLength(text) <= maxContactLength;
  return fits ? accept(text) : refuse(`must have at most ${maxContactLength} characters`);
});

const pathOrOff = v.union([
  v.pipe(
    v.literal("off"),
    v.transform(() => false as const),
  ),
  anyText,
]);

const listOf = <Item>(item: v.GenericSchema<string, Item>, separator: string | RegExp = ",") =>
  v.pipe(
    v.string(),
    v.transform((text) => text.split(separator).flatMap((entry) => entry.trim() || [])),
    v.array(item),
  );
/** A password in a URL may contain a comma. */
const beforeUrl = /,(?=\s*[a-z]+:\/\/)/;

const namedNetworks = new Map(Object.entries({ loopback: loopbackRanges, private: privateRanges }));
const networks = readBy((text) => {
  const ranges = namedNetworks.get(text) ?? ipRangesOf(text);
  const why = `${JSON.stringify(text.slice(0, 80))} is no address, no CIDR, not loopback or private`;
  return ranges.length === 0 ? refuse(why) : accept(ranges);
});

const portRange = v.pipe(
  v.string(),
  v.regex(/^\d{1,5}-\d{1,5}$/, "must be like 7500-7999 or off"),
  v.transform((text) => {
    const [first = 0, last = 0] = text.split("-").map(Number);
    return { first, last };
  }),
  v.check(
    ({ first, last }) => first >= 1 && first <= last && last <= highestPort,
    "must be like 7500-7999 or off",
  ),
);

/** One of the modes, or how many events a resident remembers. */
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
  `must be short, medium, hog or ${minMemoryEvents} to ${maxMemoryEvents} events`,
);

const quietHours = v.pipe(
  v.string(),
  v.regex(/^([01]\d|2[0-3]):[0-5]\d-([01]\d|2[0-3]):[0-5]\d$/, "must be like 22:00-07:00"),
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
  v.regex(/^(?!-)[a-z0-9-]+(\.[a-z0-9-]+)*$/, "must be a domain like relay.example"),
  // The name of a nara with up to 63 letters and a dot come before the domain. A host has at most
  // 253 characters (RFC 1035 §2.3.4).
  v.maxLength(180, "must be a domain like relay.example"),
);

const natsUrl = readBy((text) => {
  const parsed = parseNatsUrl(text);
  return parsed.ok ? accept(text) : parsed;
});

/** An origin without a path, because browsers send it so. */
const origin = v.pipe(
  v.string(),
  v.check((text) => {
    const url = /^https?:/i.test(text) && URL.canParse(text) ? new URL(text) : undefined;
    return url !== undefined && url.href === `${url.origin}/`;
  }, "must be like https://nara.example"),
  v.transform((text) => new URL(text).origin),
);
const origins = listOf(origin);

export const optionTable = {
  port: {
    value: "PORT",
    preset: "8080",
    help: "port of the page, through which pages also connect to the plaza",
    schema: port,
  },
  host: {
    value: "ADDRESS",
    preset: "127.0.0.1",
    onPlatform: "0.0.0.0",
    help: "address to listen on",
    schema: v.pipe(v.string(), v.regex(/^[\p{L}\p{N}.:_-]+$/u, "must be an address")),
  },
  lan: {
    excludes: ["host"],
    help: "listen on the local network, and print its address and a QR code for phones",
    schema: onOrOff,
  },
  "tls-cert": {
    needs: "tls-key",
    value: "FILE",
    help: "certificate in PEM format: serve the page, its plaza and tunnels over HTTPS",
    schema: anyText,
    isPath: true,
  },
  "tls-key": {
    needs: "tls-cert",
    value: "FILE",
    help: "private key of that certificate",
    schema: anyText,
    isPath: true,
  },
  "public-url": {
    value: "URL",
    preset: "",
    isList: true,
    help: "URLs at which browsers open this server, if not by its own names: https://nara.example; with commas; visitors of other domains move to the first one",
    schema: origins,
  },
  origin: {
    value: "URL",
    preset: "",
    isList: true,
    help: "other websites whose pages may use this server: https://pages.example; with commas",
    schema: origins,
  },
  "embed-on": {
    value: "URL",
    preset: "",
    isList: true,
    help: "the only websites that may embed naras: https://blog.example; with commas; without it, all may",
    schema: origins,
  },
  "trust-proxy": {
    value: "LIST",
    preset: "",
    isList: true,
    help: "proxies whose X-Forwarded-For is believed: addresses, CIDRs, loopback or private, with commas",
    onPlatform: "loopback,private",
    schema: v.pipe(
      listOf(networks),
      v.transform((ranges) => ranges.flat()),
    ),
  },
  plaza: {
    value: "URL",
    preset: "",
    isList: true,
    help: "plaza to join (mqtt, mqtts, ws, wss); several brokers of it with commas; without it the server has its own",
    schema: listOf(readBy(parsePlazaUrl), beforeUrl),
  },
  "plaza-user": {
    needs: "plaza",
    value: "USER",
    help: "user at that plaza; pages never learn it",
    schema: anyText,
  },
  "plaza-pass": {
    needs: "plaza",
    value: "PASSWORD",
    help: "password at that plaza; pages never learn it",
    schema: anyText,
  },
  "plaza-insecure": {
    needs: "plaza",
    help: "accept any certificate of that plaza",
    schema: onOrOff,
  },
  "plaza-tcp": {
    value: "PORT|off",
    preset: "1883",
    onPlatform: "off",
    inCluster: "off",
    help: "port of the server's own plaza for Go naras and tools",
    schema: v.union([off, wholeNumber(0, highestPort, " or off")], "must be 0 to 65535 or off"),
  },
  residents: {
    value: "N",
    preset: String(defaultResidents),
    help: "naras that live in the server's first village; with --souls FILE, as many as the file has",
    schema: wholeNumber(0, limits.server.residents),
  },
  "village-size": {
    value: "N|off",
    preset: "25",
    help: "naras that are online in a village before newcomers get another one; off: one village for all",
    schema: v.union(
      [off, wholeNumber(1, limits.village.clients, " or off")],
      `must be 1 to ${limits.village.clients} or off`,
    ),
  },
  "data-dir": {
    value: "FOLDER|off",
    help: `folder for all that the server keeps (${defaultDataDir}; with --souls FILE, FILE.data); off: it keeps nothing`,
    schema: pathOrOff,
    isPath: true,
  },
  souls: {
    value: "FILE|off",
    help: "file with the residents' souls, instead of the stored ones; off: new ones at each start, and no data folder by default",
    schema: pathOrOff,
    isPath: true,
  },
  contact: {
    value: "EMAIL|URL",
    help: "how users reach you; the page shows it in its help, and to blocked users",
    schema: contact,
  },
  "terms-url": {
    value: "URL",
    help: "your terms of use; the page links to them in its help",
    schema: v.pipe(v.string(), v.check(isWebUrl, "must start with https:// or http://")),
  },
  blocklist: {
    value: "FILE",
    help: "names, keys and addresses to block besides those of the block command, one per line (DATA-DIR/blocklist)",
    schema: anyText,
    isPath: true,
  },
  "memory-mode": {
    value: "MODE|EVENTS",
    preset: "short",
    help: "how many events each resident remembers: short, medium, hog or a number",
    schema: memory,
  },
  transport: {
    value: "MODE",
    preset: "auto",
    help: `whether residents use the plaza (mqtt), the mesh (gossip) or both: ${transportChoices.join(", ")}`,
    schema: v.picklist(transportChoices, `must be ${transportChoices.join(", ")}`),
  },
  "read-only": { help: "residents send nothing, so pages do not see them", schema: onOrOff },
  "calm-residents": {
    help: "residents welcome a visitor, but do not go on to wave, tease and write",
    schema: onOrOff,
  },
  "quiet-hours": {
    value: "FROM-TO",
    help: "time in which residents only show that they are online: 22:00-07:00",
    schema: quietHours,
  },
  backup: {
    value: "on|off",
    preset: "on",
    help: "keep what the residents know in the data folder; off: they forget it when the server stops",
    schema: explicitOnOrOff,
  },
  strangers: {
    value: strangerPolicies.join("|"),
    preset: defaultStrangerPolicy,
    help: "postcards of naras that are neither friends nor this server's own residents; folded: one tap shows the text; hidden: also hides their nicknames and refuses friend requests",
    schema: v.picklist(strangerPolicies, "must be shown, folded or hidden"),
  },
  sync: {
    value: "on|off",
    preset: "on",
    help: "store an encrypted copy of each user's data, for sync and recovery; off: also deletes all stored copies",
    schema: explicitOnOrOff,
  },
  memories: {
    value: "FILE",
    help: "memories for the residents at the start: a dump with one event per line",
    schema: anyText,
    isPath: true,
  },
  dump: {
    value: "FILE",
    help: "file to which the residents' memories are written, at the end and on SIGUSR2",
    schema: anyText,
    isPath: true,
  },
  "mesh-ports": {
    value: "FIRST-LAST|off",
    preset: "7500-7999",
    onPlatform: "off",
    inCluster: "off",
    excludes: ["mesh-domain"],
    help: "ports at which others call this server's naras, one for each; off: none",
    schema: v.union([off, portRange], "must be like 7500-7999 or off"),
  },
  "mesh-host": {
    value: "HOST",
    help: "host name of this machine in the mesh addresses of naras; without it, the host of --public-url or --host",
    schema: v.pipe(v.string(), v.regex(/^[A-Za-z0-9.-]{1,253}$/, "must be a host")),
  },
  "mesh-domain": {
    value: "DOMAIN",
    help: "instead of ports: each nara is called at NAME.DOMAIN, all at one port",
    schema: domain,
  },
  "mesh-port": {
    value: "PORT",
    preset: String(meshPort),
    help: "port of --mesh-domain; Go naras can only ping the default one",
    schema: wholeNumber(1, highestPort),
  },
  "allow-egress": {
    value: "LIST",
    preset: "",
    isList: true,
    help: "where naras may send requests besides announced public addresses: HOST:PORT or CIDR, with commas",
    schema: readBy(readEgressList),
  },
  nats: {
    excludes: ["data-dir", "api"],
    value: "URL",
    preset: "",
    isList: true,
    help: "NATS with JetStream, which makes several servers one and keeps all their data: nats://… or tls://…; its nodes with commas",
    schema: listOf(natsUrl, beforeUrl),
  },
  "nats-user": {
    needs: "nats",
    excludes: ["nats-token", "nats-nkey", "nats-creds"],
    value: "USER",
    help: "user at NATS",
    schema: anyText,
  },
  "nats-password": {
    needs: "nats-user",
    value: "PASSWORD",
    help: "password of that user",
    schema: anyText,
  },
  "nats-token": {
    needs: "nats",
    excludes: ["nats-nkey", "nats-creds"],
    value: "TOKEN",
    help: "token for NATS",
    schema: anyText,
  },
  "nats-nkey": {
    needs: "nats",
    excludes: ["nats-creds"],
    value: "FILE",
    help: "file with the NKey seed of a NATS user",
    schema: anyText,
    isPath: true,
  },
  "nats-creds": {
    needs: "nats",
    value: "FILE",
    help: "credentials file of a NATS user, with its JWT and seed",
    schema: anyText,
    isPath: true,
  },
  "nats-tlsca": {
    needs: "nats",
    value: "FILE",
    help: "certificates in PEM format of the CA of NATS, instead of the public CAs",
    schema: anyText,
    isPath: true,
  },
  "nats-tlscert": {
    needs: "nats-tlskey",
    value: "FILE",
    help: "client certificate for NATS in PEM format",
    schema: anyText,
    isPath: true,
  },
  "nats-tlskey": {
    needs: "nats-tlscert",
    value: "FILE",
    help: "private key of that certificate",
    schema: anyText,
    isPath: true,
  },
  "nats-tlsfirst": {
    needs: "nats",
    help: "start TLS before the greeting of NATS (handshake_first)",
    schema: onOrOff,
  },
  api: {
    value: "PORT",
    help: "turn on the residents' web APIs: the first one at this port, the others at the next ports",
    schema: port,
  },
  metrics: {
    help: "serve Prometheus metrics at /metrics, without authentication",
    schema: onOrOff,
  },
  config: {
    value: "FILE",
    help: 'JSON file with options: {"port": 8080, "read-only": true}',
    schema: anyText,
  },
  "log-format": {
    value: "FORMAT",
    preset: "text",
    help: "text, or json for one JSON object in each line",
    schema: v.picklist(logFormats, "must be text or json"),
  },
  verbose: { help: "log what the residents and the plaza do", schema: onOrOff },
  version: { help: "show the version and exit", schema: onOrOff },
  help: { help: "show this text and exit", schema: onOrOff },
} as const satisfies Readonly<Record<string, OptionRow>>;

export type OptionName = keyof typeof optionTable;
export type OptionValue<Name extends OptionName> = v.InferOutput<
  (typeof optionTable)[Name]["schema"]
>;
export const optionRows: readonly (readonly [OptionName, OptionRow])[] = Object.entries(
  optionTable,
) as [OptionName, OptionRow][];
