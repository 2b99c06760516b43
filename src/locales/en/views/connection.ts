/** Texts about the connection and the ledger, for Settings and the Network page. */

import type { DropReason } from "../../../nara/base/drops.ts";
import { withThinSpaces } from "../../formats.ts";

const events = (count: number): string =>
  count === 1 ? "1 event" : `${withThinSpaces(count)} events`;

export const plaza = {
  title: "Plaza",
  introduction: "The public MQTT channel. Every nara on it receives every message.",
  connecting: "Connecting…",
  connectedFor: (duration: string) => `Connected for ${duration}`,
  notConnected: (reason: string) => `Not connected: ${reason}.`,
  webSocketsBlocked:
    "The server responds, but a proxy or firewall blocks its WebSockets. If you run this site, make your reverse proxy forward the Upgrade and Connection headers.",
  village: (number: number) => `Your nara is in village ${number} on this server.`,
  another: "Custom plaza",
  addressHint: "An MQTT broker URL (wss://… or ws://…). Leave blank for the default.",
  connect: "Connect",
  warning:
    "Switching clears your nara's memories, but not its soul. The neighbours who store your note stay on the old plaza.",
};

export const mesh = {
  title: "Mesh",
  introduction:
    "Peer-to-peer connections for zines, event sync and postcards. A relay accepts incoming requests for a nara in a browser.",
  address: "Address",
  privateAddress: "Private (this server only)",
  states: {
    private: "Outside naras, such as Go naras, meet yours only on the plaza.",
    public: "Your nara announces its address to outside naras, such as Go naras.",
    waiting:
      "Your nara is waiting for one of this server's few public addresses, which may not become free. Meanwhile, it meets outside naras only on the plaza, its postcards stay within this server, and it can't recover a note that outside naras store.",
    withdrawn:
      "The connection to outside naras is failing, so your nara has withdrawn its public address. It still reaches the naras of this server.",
  },
  broker: "The broker returns our messages",
  outbound: "Outside naras answer us",
  inbound: "Outside naras call us",
  health: { ok: "Yes", failing: "No", unknown: "Not known yet" },
  peers: "Peers with an address",
  zinesSent: "Zines sent",
  zinesReceived: "Zines received",
  missing: {
    calls: "No incoming connections.",
    zines: "No zine exchange.",
    memories: "No recovery of missed events.",
    messages: "No direct messages.",
    plaza: "Not using the plaza.",
  },
  transport: "Transport",
  transports: {
    auto: "Automatic",
    hybrid: "Plaza and mesh",
    mqtt: "Plaza only",
    gossip: "Mesh only",
  },
};

export const privacy = {
  title: "Privacy",
  readOnly: { label: "Read-only mode", meaning: "Says chau, then only listens" },
  stealth: {
    label: "Hide technical details",
    meaning:
      "Keeps its machine, mood, memory and coordinates private. Others still see when it's awake",
  },
  webApi: {
    label: "Public web API",
    meaning: "Anyone can see who it knows and what it remembers",
  },
  notOpenYet: "The web API will be available once your nara has a mesh address.",
  onlyInFirstVillage: "Available only in the server's first village.",
  openAt: <Part>(url: Part) => ["Available at ", url],
};

export const drops = {
  title: "Rejected messages",
  introduction: "Messages that failed validation.",
  none: "None yet.",
  reason: "Reason",
  count: "Count",
  /**
   * Describes each reason for dropping a message or an event. The server's log uses these texts
   * too.
   */
  meanings: {
    retained: "retained by the broker",
    too_large: "message too large",
    too_deep: "nested too deeply",
    too_many_entries: "list too long",
    too_long: "string too long",
    malformed: "malformed message",
    mistyped: "field has the wrong type",
    invalid: "violates the protocol",
    out_of_range: "number or timestamp out of range",
    bad_name: "invalid name",
    unknown_kind: "unknown message type",
    unsupported_version: "unsupported version",
    wrong_topic: "sent to the wrong topic",
    unsigned: "missing signature",
    invalid_signature: "invalid signature",
    repeated_voter: "duplicate voter",
    false_about_me: "false claim about this nara",
    not_its_author: "sender used another nara's name",
    key_conflict: "name belongs to another key",
    id_conflict: "ID belongs to another key or name",
    id_mismatch: "ID doesn't match the content",
    future: "timestamp in the future",
    broken_seal: "revealed hand doesn't match the commitment",
    unknown_sender: "author's key not known yet",
    unknown_subject: "subject not known yet",
    unknown_voter: "a voter's key not known yet",
    too_few_voters: "too few votes",
    untrusted_voters: "voters not trusted",
    repeated_checkpoint: "duplicate checkpoint for this nara and time",
    stale: "too old",
    duplicate: "already received",
    own_echo: "echo of this nara's own message",
    blocked: "from a blocked nara",
    not_for_me: "addressed to another nara",
    rate_limited: "rate limit exceeded",
    filtered: "filtered out by personality",
    unsigned_history: "unsigned history, which needs the mesh",
    inbox_full: "inbox full",
    ledger_full: "ledger full of higher-priority events",
    outdated: "superseded by newer or better-verified events",
    stash_full: "no capacity for more stashes",
    redundant: "redundant",
    set_aside: "couldn't be processed, set aside for a retry",
    no_handler: "no handler for this message",
  } satisfies Record<DropReason, string>,
};

export const memory = {
  title: "Event ledger",
  introduction:
    "Events stay in memory until you close the page. When the ledger is full, the least important are evicted first. Each takes about 600 bytes.",
  fullness: (held: number, capacity: number, unsigned: number) =>
    `${withThinSpaces(held)} of ${events(capacity)}, ${withThinSpaces(unsigned)} unsigned`,
  size: "Size",
  modes: {
    auto: "Automatic",
    short: "Small (12 MB)",
    medium: "Medium (50 MB)",
    hog: "Large (200 MB)",
    custom: "Custom",
  },
  number: "Number of events",
  file: {
    title: "Export and import",
    introduction: "One event per line. Invalid events are skipped on import.",
    export: "Export events",
    exported: (count: number, file: string) => `Downloaded ${file} (${events(count)}).`,
    import: "Import events",
    importing: "Importing…",
    imported: (stored: number, known: number, rejected: number) =>
      `${withThinSpaces(stored)} imported, ${withThinSpaces(known)} already known, ${withThinSpaces(rejected)} rejected.`,
    firstBadLine: (line: number) => `First invalid line: ${line}.`,
  },
};

const neighbours = (count: number): string => (count === 1 ? "1 neighbour" : `${count} neighbours`);

/** The progress of fetching the events that the nara missed while it was offline. */
export const recovery = {
  progress: (count: number) => `Fetching missed events: ${withThinSpaces(count)} so far…`,
  fetched: (count: number, sources: number) =>
    `Fetched ${withThinSpaces(count)} missed ${count === 1 ? "event" : "events"} from ${neighbours(sources)}.`,
};
