/**
 * Texts for the inspector ("Under the hood"): events, beliefs, checkpoints, badges, the connection
 * and the ledger.
 */

import type { CheckpointStatsView } from "../../app/view/view.ts";
import type { DropReason } from "../../nara/base/drops.ts";
import { withThinSpaces } from "../formats.ts";
import { common, dates } from "./common.ts";

const statuses = {
  ONLINE: "online",
  OFFLINE: "offline",
  MISSING: "missing",
  UNKNOWN: "was online",
  NOT_SEEN: "not seen yet",
};

/** The inspector's tabs, the details of one nara, and the table of neighbours. */
export const hood = {
  tabs: {
    nara: "Nara",
    events: "Events",
    table: "Table",
    map: "Map",
    connection: "Connection",
    memory: "Memory",
  },
  inspected: "Inspect",
  uptime: "Uptime",
  character: "Personality",
  traits: {
    agreeableness: "Agreeableness",
    sociability: "Sociability",
    chill: "Chill",
    chattiness: "Chattiness",
  },
  keys: "Identity",
  publicKey: "Public key",
  id: "ID",
  version: "Version",
  keyConflicts: "Key conflicts",
  soul: "Soul (private key)",
  show: "Show",
  hide: "Hide",
  soulWarning: "Anyone who has it can impersonate your nara.",
  unknown: "unknown",
  statuses,
  table: "Table of neighbours",
  noNeighbours: "No neighbours yet.",
  columns: {
    name: "Name",
    status: "Status",
    lastSeen: "Last seen",
    firstSeen: "First seen",
    restarts: "Restarts",
    mood: "Buzz",
    barrio: "Barrio",
  },
};

export const map = {
  notOffered: "This site has no mesh, so latency can't be measured.",
  measuring: "Measuring latency…",
  help: "Closer neighbours have lower latency.",
  arrows: "The arrows trace your last postcard's route.",
  list: "Neighbours, nearest first",
  neighbour: "Neighbour",
  roundTrip: "Round-trip time",
};

const events = (count: number): string =>
  count === 1 ? "1 event" : `${withThinSpaces(count)} events`;

/** The list of all events in the ledger. */
export const eventList = {
  search: "Search by name or keyword",
  kinds: "Event types",
  loading: "Loading…",
  total: events,
  matching: (count: number, all: number) => `${withThinSpaces(count)} of ${events(all)}`,
  refresh: "Refresh",
  nothingFound: "No events found.",
  list: "Events, newest first",
  tooLong: "Too many events to show. Filter by type or name.",
};

/** The details of one event. */
export const event = {
  title: "What happened",
  notFound: "Your nara doesn't remember this. It'll show up here if a neighbour mentions it.",
  visit: (name: string) => `Visit ${name}`,
  unsigned: "unsigned",
  signedBy: (author: string) => `Signed by ${author} and verified.`,
  signedBySeveral: "Signed by several naras and verified.",
  notSigned: "Just a rumour.",
  relayedBy: (names: readonly string[]) => `Unsigned, relayed by ${common.listNames(names)}.`,
  arrival: {
    forgotten: "Source unknown.",
    own: "Created by your nara.",
    plaza: "Broadcast on the plaza.",
    direct: "Received as a direct message.",
    "ledger-response": "Received in a ledger response.",
    zine: (from: string) => `Received in a zine from ${from}.`,
    sync: (from: string) => `Synced from ${from}.`,
    import: "Imported from a file or another device.",
  },
  noEffects: "No effect on your nara's opinions.",
  source: "Raw event:",
};

/**
 * The values that the nara has derived from events, and the events that contribute to each value.
 */
export const opinions = {
  title: "What your nara believes",
  moment: "As of",
  moments: {
    now: "now",
    hour: "an hour ago",
    sixHours: "6 hours ago",
    day: "a day ago",
    week: "a week ago",
  },
  summary: {
    own: (time: string, value: string) => `Your nara's summary up to ${time}: ${value}.`,
    bootstrapPeers: (time: string, value: string) => `Residents' summary up to ${time}: ${value}.`,
    reports: (time: string, value: string) => `Peer reports up to ${time}: ${value}.`,
  },
  since: (value: string) => `Including later events: ${value}.`,
  inSummary: "in the summary",
  noReasons: "No related events.",
  unlisted: (count: number) => `${events(count)} not shown.`,
  beliefs: {
    online: "Online status",
    "start-time": "First seen",
    restarts: "Restarts",
    "last-restart": "Last restart",
    uptime: "Uptime",
    clout: "Clout",
  },
  unknown: "unknown",
  never: "never",
  online: "online",
  statuses,
  notOnline: "offline",
};

const naras = (count: number): string => (count === 1 ? "1 nara" : `${common.count(count)} naras`);

/** Checkpoints, and the votes that create them. */
export const checkpoints = {
  title: "Checkpoints",
  introduction:
    "A checkpoint records a nara's restarts and uptime, signed by at least five others.",
  /**
   * Formats a checkpoint's statistics: "7 restarts, 21 days of uptime, first seen on 4 March 2026".
   */
  stats: ({ restarts, uptimeS, firstSeenAtMs }: CheckpointStatsView) =>
    [
      restarts === 1 ? "1 restart" : `${common.count(restarts)} restarts`,
      uptimeS === 0 ? "uptime unknown" : `${common.duration(uptimeS * 1000)} of uptime`,
      firstSeenAtMs === 0
        ? "first-seen date unknown"
        : `first seen on ${dates.date(firstSeenAtMs)}`,
    ].join(", "),
  request: "Request a checkpoint",
  nextVoteIn: (minutes: number) => `Available again in ${minutes} min.`,
  firstVoteWithin: (minutes: number) =>
    `Your nara has only just started. Available within ${minutes} min, often sooner.`,
  proposed: (stats: string) => `Your nara proposed: ${stats}.`,
  firstRound: (votes: number, expected: number) => `Votes: ${votes} of ${expected}.`,
  secondRound: (votes: number, expected: number) =>
    `Round 2, on the average of round 1. Votes: ${votes} of ${expected}.`,
  secondsLeft: (seconds: number) => `${seconds} s left`,
  agreed: (count: number) => `${naras(count)} agreed.`,
  agreedOtherwise: (count: number) =>
    `${naras(count)} agreed on different figures from your nara's.`,
  failed: (reason: string) => `Checkpoint failed: ${reason}.`,
  voteList: "Votes on your nara",
  agrees: "agrees",
  doesNotCount: "not counted: no first-seen date",
  disagrees: (stats: string) => `disagrees: ${stats}`,
  ownVoteFor: (ago: string, round: number, stats: string) =>
    `${ago}, round ${round}: your nara agreed: ${stats}`,
  ownVoteAgainst: (ago: string, round: number, stats: string) =>
    `${ago}, round ${round}: your nara disagreed: ${stats}`,
  noCheckpoints: "No checkpoints yet.",
  chainList: "Checkpoints, newest first",
  signedBy: (count: number) => `Verified signatures from trusted peers: ${common.count(count)}`,
  isFirst: "First checkpoint",
  previousUnknown: "Previous checkpoint unknown",
  previous: (atMs: number) => `Previous checkpoint: ${dates.dateAndTime(atMs)}`,
  signerList: "Signers",
  unknownSigner: "Unknown nara",
  signerIsSubject: "the nara itself",
  signerVerified: "verified",
};

/** What each emoji in a flair means (docs/reference/protocol/identity.md §4; docs/reference/differences.md). */
export const flair = {
  title: "Badges",
  marks: {
    "🧑‍🚀": "named after its machine",
    "🍓": "lives on a Raspberry Pi",
    "❄️": "lives on NixOS",
    "🐳": "lives in a container cluster",
    "🪟": "lives in a browser",
    "📱": "lives on a phone or tablet",
    "🧓": "the oldest one here",
    "👑": "thinks it's the oldest in its barrio",
    "🐤": "the youngest one here",
    "🐦": "thinks it's the youngest in its barrio",
    "🔁": "has the most restarts",
    "🤔": "doesn't know its age yet",
    "💬": "feeling chatty",
    "📈": "its machine is busy",
    "🆒": "its machine is idle",
    "👶": "awake for less than six hours",
    "📡": "woke up less than two minutes ago",
    "🌙": "in quiet hours",
    "👤": "its soul is bonded to another name",
  },
  gemstone: "its soul is bonded to its name",
  liking: "favourite things",
};

export const plaza = {
  title: "Plaza",
  introduction: "The public MQTT channel. Every nara on it receives every message.",
  connecting: "Connecting…",
  connectedFor: (duration: string) => `Connected for ${duration}`,
  notConnected: (reason: string) => `Not connected: ${reason}.`,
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
    "Peer-to-peer connections for zines, event sync and postcards. A relay accepts incoming requests for your nara.",
  address: "Address",
  peers: "Reachable peers",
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
    label: "Stealth mode",
    meaning: "Hides its machine, mood, memory and coordinates",
  },
  webApi: {
    label: "Public web API",
    meaning: "Anyone can see who it knows and what it remembers",
  },
  notOpenYet: "The web API will be available once your nara has a mesh address.",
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
    not_for_me: "addressed to another nara",
    rate_limited: "rate limit exceeded",
    filtered: "filtered out by personality",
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
  kindColumn: "Type",
  storedColumn: "Stored",
  evictedColumn: "Evicted",
  reasons: {
    capacity: "ledger full",
    compaction: "compacted",
    removed: "nara removed",
  },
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
  nothingMissed: "No missed events.",
  fetched: (count: number, sources: number) =>
    `Fetched ${withThinSpaces(count)} missed ${count === 1 ? "event" : "events"} from ${neighbours(sources)}.`,
};
