/** The options of the relay. The full server has them too, with the same meaning. */

import * as v from "valibot";
import { parsePlazaUrl } from "../../adapters/plaza/plaza-url.ts";
import { meshPort } from "../../nara/base/limits.ts";
import { err, ok } from "../../nara/base/result.ts";
import { logFormats } from "../base/log.ts";
import {
  findRangeError,
  hasCanonicalHost,
  isHost,
  loopbackRanges,
  parseAuthority,
  parseIpRanges,
  privateRanges,
} from "../base/network-address.ts";
import { parseEgressList } from "../mesh/egress-policy.ts";
import { isSwitchWord } from "./near-misses.ts";
import {
  anyText,
  beforeUrl,
  highestPort,
  invalidHostError,
  listOf,
  type OptionTable,
  onOrOff,
  origins,
  parsedBy,
  portNumber,
  wholeNumber,
} from "./option-row.ts";

const namedNetworks = new Map(Object.entries({ loopback: loopbackRanges, private: privateRanges }));
const networks = parsedBy((text) => {
  const rangeError = findRangeError(text);
  if (rangeError !== undefined) return err(rangeError);
  const ranges = namedNetworks.get(text) ?? parseIpRanges(text);
  const error = `${JSON.stringify(text.slice(0, 80))} is not an IP address, a CIDR range, loopback or private`;
  return ranges.length === 0 ? err(error) : ok(ranges);
});

const isHostOption = (text: string): boolean => isHost(text) && !isSwitchWord(text);

const plazaUrl = parsedBy((text) => {
  const parsed = parsePlazaUrl(text);
  if (!parsed.ok) return parsed;
  const { scheme } = parsed.value;
  const written = text.slice(text.lastIndexOf("@") + 1).replace(/^\w+:\/\//, "");
  // MQTT ignores a path, but this one may be a mistyped port or a second address.
  if (scheme.startsWith("mqtt") && /^[^/?#]*((?<!:\d+)[/?#]\W*\d|[/?#].*,)/.test(written))
    return err("an MQTT address ends with HOST or HOST:PORT. Only ws:// and wss:// take a path");
  return hasCanonicalHost(`${scheme}://${written}`) ? parsed : err(invalidHostError);
});

/** Go naras cannot ping an address with a colon, which rules out IPv6 addresses. */
const meshHost = v.pipe(
  v.string(),
  v.toLowerCase(),
  // A mesh address has at most 255 characters, including a label of 63 and the port.
  v.check(
    (text) =>
      /^[a-z0-9.-]{1,180}$/.test(text) && parseAuthority(text)?.host === text && isHostOption(text),
    "must be an IPv4 address or a host name, without a port",
  ),
  v.notValue("0.0.0.0", "must be the address at which other naras reach this machine"),
);

export const relayOptionTable = {
  port: {
    value: "PORT",
    defaultValue: "8080",
    help: "HTTP port for the web app and its WebSocket connections",
    summary: "HTTP port",
    schema: portNumber,
  },
  host: {
    value: "ADDRESS",
    defaultValue: "127.0.0.1",
    platformDefault: "0.0.0.0",
    help: "IP address or host name to bind to",
    summary: "address to bind to",
    schema: v.pipe(v.string(), v.check(isHostOption, "must be an IP address or a host name")),
  },
  lan: {
    conflictsWith: ["host"],
    help: "bind to all interfaces, and print the LAN address and a QR code for phones",
    summary: "bind to all interfaces, and show a QR code",
    schema: onOrOff,
  },
  "tls-cert": {
    requires: "tls-key",
    value: "FILE",
    help: "TLS certificate chain in PEM format; enables HTTPS on --port",
    summary: "certificate chain (PEM); enables HTTPS",
    schema: anyText,
    pathKind: "file",
  },
  "tls-key": {
    requires: "tls-cert",
    value: "FILE",
    help: "TLS private key in PEM format",
    summary: "private key (PEM)",
    schema: anyText,
    pathKind: "file",
  },
  "public-url": {
    value: "URL",
    defaultValue: "",
    isList: true,
    help: "public URLs of this server, comma-separated, such as https://nara.example; all of them work, and the first is the main one",
    summary: "public URLs, comma-separated",
    schema: origins,
  },
  origin: {
    value: "URL",
    defaultValue: "",
    isList: true,
    isUnordered: true,
    help: "additional allowed origins for WebSocket connections, comma-separated, such as https://pages.example",
    summary: "other origins that may open WebSockets",
    schema: origins,
  },
  "trust-proxy": {
    value: "LIST",
    defaultValue: "",
    isList: true,
    isUnordered: true,
    hasRanges: true,
    help: "reverse proxies whose X-Forwarded-For header is trusted, comma-separated: IP addresses, CIDR ranges, loopback or private",
    platformDefault: "loopback,private",
    summary: "proxies whose X-Forwarded-For is trusted",
    schema: v.pipe(
      listOf(networks),
      v.transform((ranges) => ranges.flat()),
    ),
  },
  plaza: {
    allowsAtSign: true,
    value: "URL",
    defaultValue: "",
    isList: true,
    help: "external MQTT broker to use instead of the built-in one (mqtt or tcp; mqtts, tls or ssl; ws; wss); comma-separated for failover",
    summary: "external MQTT broker (default: built in)",
    schema: listOf(plazaUrl, beforeUrl),
  },
  "plaza-user": {
    requires: "plaza",
    value: "USER",
    help: "user name for the external broker; never sent to browsers",
    summary: "user name for that broker",
    schema: anyText,
  },
  "plaza-pass": {
    requires: "plaza",
    value: "PASSWORD",
    isSecret: true,
    help: "password for the external broker; never sent to browsers",
    summary: "password for that broker",
    schema: anyText,
  },
  "plaza-insecure": {
    requires: "plaza",
    help: "skip TLS certificate verification for the external broker",
    summary: "do not verify that broker's certificate",
    schema: onOrOff,
  },
  tailnet: {
    conflictsWith: ["mesh-host"],
    help: "join the mesh of this machine's tailnet: accept mesh requests at its tailnet address, and allow requests to the naras there",
    summary: "join the mesh of this machine's tailnet",
    schema: onOrOff,
  },
  "mesh-host": {
    value: "HOST",
    help: "IPv4 address or host name at which outside naras reach this server; without it or --tailnet, the mesh is private",
    summary: "announce NAME@HOST (default: a private mesh)",
    schema: meshHost,
  },
  "mesh-port": {
    requires: "mesh-host",
    value: "PORT",
    defaultValue: String(meshPort),
    help: "port for --mesh-host; Go naras can ping only the default port",
    summary: "port for --mesh-host",
    schema: wholeNumber(1, highestPort),
  },
  "allow-egress": {
    value: "LIST",
    defaultValue: "",
    isList: true,
    isUnordered: true,
    hasRanges: true,
    help: "allowlist for outbound requests in addition to the public addresses that naras advertise, comma-separated: HOST:PORT or CIDR ranges",
    summary: "more HOST:PORT or CIDR ranges that naras may call",
    schema: parsedBy(parseEgressList),
  },
  config: {
    selectsData: true,
    pathKind: "file",
    value: "FILE",
    help: 'JSON configuration file, such as {"port": 8080, "verbose": true}',
    summary: "JSON file with options",
    schema: anyText,
  },
  "log-format": {
    value: "FORMAT",
    defaultValue: "text",
    help: "log format: text, or json for one JSON object per line",
    summary: "text or json",
    schema: v.picklist(logFormats, "must be text or json"),
  },
  verbose: {
    help: "also log info and debug messages",
    summary: "also log info and debug messages",
    schema: onOrOff,
  },
  version: { help: "show the version and exit", schema: onOrOff },
  help: { help: "show this help and exit", schema: onOrOff },
} as const satisfies OptionTable;
