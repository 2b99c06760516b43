/**
 * The server's options, which include the relay's. Each row defines the command-line flag, the
 * environment variable, the configuration key, the entry in `--help`, the option of `startServer`,
 * and the field in `Options`.
 */

import * as v from "valibot";
import { defaultStrangerPolicy, strangerPolicies } from "../../app/gate/standing.ts";
import { err, ok } from "../../nara/base/result.ts";
import {
  type MemoryProfile,
  maxMemoryEvents,
  memoryProfile,
  minMemoryEvents,
} from "../../nara/identity/host.ts";
import type { QuietHours } from "../../nara/identity/preferences.ts";
import { transportChoices } from "../../nara/mesh/transport-mode.ts";
import { hasCanonicalHost } from "../../relay/base/network-address.ts";
import {
  anyText,
  beforeUrl,
  highestPort,
  invalidHostError,
  listOf,
  type OptionTable,
  off,
  onOrOff,
  origins,
  parsedBy,
  portNumber,
  wholeNumber,
} from "../../relay/options/option-row.ts";
import { relayOptionTable } from "../../relay/options/option-table.ts";
import { maxContactLength } from "../../shared/server-contract.ts";
import { limits } from "../base/limits.ts";
import { parseNatsUrl } from "../cluster/nats-url.ts";
import { defaultMaxUsers } from "../store/tables.ts";

/** Relative to the working directory. */
export const defaultDataDir = ".nara";
/**
 * A checkpoint about a nara needs the votes of six other naras, so seven is the smallest group in
 * which every resident can get a checkpoint.
 */
export const defaultResidents = 7;

const isWebUrl = (text: string): boolean =>
  /^https?:\/\/\S+$/i.test(text) &&
  URL.canParse(text) &&
  hasCanonicalHost(text) &&
  !/^https?:\/\/https?:?\//i.test(text);
const contact = parsedBy((text) => {
  if (!isWebUrl(text) && !v.is(v.pipe(v.string(), v.rfcEmail()), text))
    return err("must be an email address, or a URL that starts with https:// or http://");
  const fits = Buffer.byteLength(text) <= maxContactLength;
  return fits ? ok(text) : err(`must be at most ${maxContactLength} characters long`);
});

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

const natsUrl = parsedBy((text) => {
  const parsed = parseNatsUrl(text);
  if (!parsed.ok) return parsed;
  return hasCanonicalHost(parsed.value.url.href) ? ok(text) : err(invalidHostError);
});

/** A cluster opens no MQTT port, because a client cannot know which server to connect to. */
const offInCluster = { option: "nats", value: "off" };

export const optionTable = {
  ...relayOptionTable,
  "embed-on": {
    value: "URL",
    defaultValue: "",
    isList: true,
    isUnordered: true,
    help: "origins that may embed naras, comma-separated, such as https://blog.example, each with and without www; by default, any origin",
    schema: origins,
  },
  "plaza-tcp": {
    value: "PORT|off",
    defaultValue: "1883",
    platformDefault: "off",
    defaultWith: offInCluster,
    help: "TCP port of the built-in MQTT broker, for Go naras and MQTT tools; unless this is set, it listens on loopback only, and is skipped if it is in use",
    schema: v.union(
      [off, wholeNumber(0, highestPort, ", or off")],
      `must be an integer from 0 to ${highestPort}, or off`,
    ),
  },
  residents: {
    value: "N",
    defaultValue: String(defaultResidents),
    help: "number of residents in the first village; with --souls FILE, defaults to the number of souls in the file",
    schema: wholeNumber(0, limits.hosting.residents),
  },
  plugin: {
    value: "FILE",
    defaultValue: "",
    isList: true,
    help: "ES modules with services for all residents, comma-separated; the default export is a service or an array of services",
    schema: listOf(anyText),
    pathKind: "file",
  },
  "village-size": {
    value: "N|off",
    defaultValue: "25",
    help: "capacity of a village in online naras; when it is full, new users join another; off: a single village, which is the default if a plugin stores events",
    schema: v.union(
      [off, wholeNumber(1, limits.plaza.clients, ", or off")],
      `must be an integer from 1 to ${limits.plaza.clients}, or off`,
    ),
  },
  "data-dir": {
    selectsData: true,
    value: "FOLDER|off",
    defaultValue: defaultDataDir,
    help: "folder for persistent data; off: lose everything at exit, and offer no sync, notifications or abuse reports",
    keywordAdvice: "To store nothing on disk, write off",
    schema: v.union([off, anyText]),
    pathKind: "folder",
    allowsOff: true,
  },
  "max-users": {
    value: "N",
    defaultValue: String(defaultMaxUsers),
    help: "number of users whose data the server stores; further newcomers are refused",
    schema: wholeNumber(1, 100_000_000),
  },
  souls: {
    selectsData: true,
    value: "FILE",
    help: "read the residents' souls (secret keys) from FILE instead of the store",
    keywordAdvice: "To store nothing on disk, use --data-dir off",
    schema: anyText,
    pathKind: "file",
  },
  contact: {
    allowsAtSign: true,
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
    pathKind: "file",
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
    help: "persist the residents' events, notes and known peers across restarts; off: keep them in memory only",
    schema: onOrOff,
  },
  private: {
    help: "make the whole server one closed village, which only its members can use; the first start prints the keeper's link, and existing users stay members",
    schema: onOrOff,
  },
  founding: {
    value: "on|off",
    defaultValue: "on",
    help: "let users found closed villages; off: existing ones stay",
    schema: onOrOff,
  },
  strangers: {
    value: strangerPolicies.join("|"),
    defaultValue: defaultStrangerPolicy,
    help: "how to display the free text of strangers, meaning naras that are neither the user's friends nor residents; shown: in full; folded: collapsed until tapped; hidden: hide their text and nicknames, and reject their friend requests",
    schema: v.picklist(strangerPolicies, "must be shown, folded or hidden"),
  },
  sync: {
    value: "on|off",
    defaultValue: "on",
    help: "store an encrypted copy of each user's data for sync and recovery; off: also deletes all stored copies",
    schema: onOrOff,
  },
  "import-events": {
    value: "FILE",
    help: "import events into the residents at startup, from a JSON Lines file",
    schema: anyText,
    pathKind: "file",
  },
  "export-events": {
    value: "FILE",
    help: "export the residents' events to a JSON Lines file at shutdown and on SIGUSR2",
    schema: anyText,
    pathKind: "file",
  },
  nats: {
    selectsData: true,
    allowsAtSign: true,
    conflictsWith: ["data-dir", "api"],
    value: "URL",
    defaultValue: "",
    isList: true,
    help: "NATS servers with JetStream, for clustering and storage, comma-separated: nats://… or tls://…",
    schema: listOf(natsUrl, beforeUrl),
  },
  "nats-user": {
    selectsData: true,
    requires: "nats",
    conflictsWith: ["nats-token", "nats-nkey", "nats-creds"],
    value: "USER",
    help: "NATS user name",
    schema: anyText,
  },
  "nats-password": {
    selectsData: true,
    requires: "nats-user",
    value: "PASSWORD",
    isSecret: true,
    help: "NATS password",
    schema: anyText,
  },
  "nats-token": {
    selectsData: true,
    requires: "nats",
    conflictsWith: ["nats-nkey", "nats-creds"],
    value: "TOKEN",
    isSecret: true,
    help: "NATS authentication token",
    schema: anyText,
  },
  "nats-nkey": {
    selectsData: true,
    requires: "nats",
    conflictsWith: ["nats-creds"],
    value: "FILE",
    help: "NATS NKey seed file",
    schema: anyText,
    pathKind: "file",
  },
  "nats-creds": {
    selectsData: true,
    requires: "nats",
    value: "FILE",
    help: "NATS credentials file (JWT and NKey seed)",
    schema: anyText,
    pathKind: "file",
  },
  "nats-tlsca": {
    selectsData: true,
    requires: "nats",
    value: "FILE",
    help: "CA certificates for verifying NATS, in PEM format, instead of the public CAs",
    schema: anyText,
    pathKind: "file",
  },
  "nats-tlscert": {
    selectsData: true,
    requires: "nats-tlskey",
    value: "FILE",
    help: "NATS client certificate in PEM format",
    schema: anyText,
    pathKind: "file",
  },
  "nats-tlskey": {
    selectsData: true,
    requires: "nats-tlscert",
    value: "FILE",
    help: "private key of the NATS client certificate",
    schema: anyText,
    pathKind: "file",
  },
  "nats-tlsfirst": {
    selectsData: true,
    requires: "nats",
    help: "perform the TLS handshake before the NATS INFO message (handshake_first)",
    schema: onOrOff,
  },
  api: {
    value: "PORT",
    help: "enable each resident's web API, on consecutive ports starting at PORT",
    schema: portNumber,
  },
  metrics: {
    help: "serve Prometheus metrics at /metrics, without authentication",
    schema: onOrOff,
  },
} as const satisfies OptionTable;

export type OptionName = keyof typeof optionTable;
export type OptionValue<Name extends OptionName> = v.InferOutput<
  (typeof optionTable)[Name]["schema"]
>;
