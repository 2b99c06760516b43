/** The inspector: events, beliefs, checkpoints, badges, connection and memory. */

import type { DropReason } from "../../nara/base/drops.ts";
import type { FiguresView } from "../../nara/view/view.ts";
import { withThinSpaces } from "../formats.ts";
import { common, dates } from "./common.ts";

/** The frame of the inspector, one nara, and the table. */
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
  character: "Character",
  traits: {
    agreeableness: "Agreeableness",
    sociability: "Sociability",
    chill: "Chill",
    chattiness: "Chattiness",
  },
  keys: "Keys",
  publicKey: "Public key",
  id: "Id",
  version: "Version",
  keyConflicts: "Rejected uses of this name with another key",
  soul: "Soul (secret key)",
  show: "Show",
  hide: "Hide",
  soulWarning: "Anybody who has it can act as your nara.",
  unknown: "unknown",
  table: "Table of neighbours",
  noNeighbours: "Your nara knows no neighbours yet.",
  columns: {
    name: "Name",
    status: "Status",
    lastSeen: "Last seen",
    firstSeen: "First seen",
    restarts: "Restarts",
    mood: "Mood",
    barrio: "Barrio",
  },
};

export const map = {
  measuring: "Your nara is still measuring how far away its neighbours are.",
  help: "The nearer a neighbour is, the faster a message reaches it.",
  arrows: "The arrows show the way of your last postcard.",
  list: "Neighbours, the nearest first",
  neighbour: "Neighbour",
  roundTrip: "Round trip",
};

const events = (count: number): string =>
  count === 1 ? "1 event" : `${withThinSpaces(count)} events`;

/** The list of all remembered events. */
export const eventList = {
  search: "Search for a name or a word",
  kinds: "Kinds of events",
  loading: "Loading…",
  total: events,
  matching: (count: number, all: number) => `${withThinSpaces(count)} of ${events(all)}`,
  refresh: "Refresh",
  nothingFound: "No events found.",
  list: "Events, newest first",
  tooLong: "The list is too long to show the rest. Choose a kind or a name.",
};

/** The sheet with one event. */
export const event = {
  title: "What happened",
  notFound: "Your nara does not remember this. If a neighbour tells it, you will see it here.",
  visit: (name: string) => `Visit ${name}`,
  unsigned: "not signed",
  signedBy: (author: string) => `It really comes from ${author}: your nara has checked that.`,
  signedBySeveral: "Several naras agree on it: your nara has checked that.",
  notSigned: "It is only a rumour.",
  toldBy: (names: readonly string[]) => `It is only a rumour, told by ${common.listNames(names)}.`,
  arrival: {
    forgotten: "Your nara has forgotten how it heard of it.",
    own: "Your nara said it itself.",
    plaza: "It was said aloud, for all naras to hear.",
    direct: "Your nara was told in person.",
    "ledger-response": "A neighbour told it when your nara asked for news.",
    zine: (from: string) => `It was in the news that ${from} brought.`,
    sync: (from: string) => `${from} told it when your nara asked for news.`,
    import: "It comes from a file or another device.",
  },
  noEffects: "This event changes none of its opinions.",
  source: "The event with its signature, as naras send it:",
};

/** The opinions of the nara, and how much each event counts for them. */
export const opinions = {
  title: "What your nara believes",
  moment: "Look back to",
  moments: {
    now: "now",
    hour: "an hour ago",
    sixHours: "6 hours ago",
    day: "a day ago",
    week: "a week ago",
  },
  summary: {
    own: (time: string, value: string) => `Your nara's summary until ${time} says: ${value}.`,
    guides: (time: string, value: string) => `The residents' summary until ${time} says: ${value}.`,
    reports: (time: string, value: string) =>
      `The reports of other naras until ${time} say: ${value}.`,
  },
  since: (value: string) => `With what your nara has heard since then: ${value}.`,
  inSummary: "in the summary",
  noReasons: "Your nara remembers no event about this.",
  unlisted: (count: number) => `Not listed: ${events(count)}.`,
  beliefs: {
    online: "Online status",
    "start-time": "First seen",
    restarts: "Restarts",
    "last-restart": "Last restart",
    uptime: "Time awake",
    clout: "Clout",
  },
  unknown: "unknown",
  never: "never",
  online: "online",
  notOnline: "not online",
};

const naras = (count: number): string => (count === 1 ? "1 nara" : `${common.count(count)} naras`);

/** Checkpoints, and the votes that lead to them. */
export const checkpoints = {
  title: "Checkpoints",
  introduction:
    "In a checkpoint, at least five naras confirm how often another one restarted and how long it was awake.",
  /** "7 restarts, awake for 21 days in total, first seen on 4 March 2026". */
  figures: ({ restarts, uptimeS, firstSeenAtMs }: FiguresView) =>
    [
      restarts === 1 ? "1 restart" : `${common.count(restarts)} restarts`,
      uptimeS === 0
        ? "time awake unknown"
        : `awake for ${common.duration(uptimeS * 1000)} in total`,
      firstSeenAtMs === 0 ? "first day unknown" : `first seen on ${dates.date(firstSeenAtMs)}`,
    ].join(", "),
  ask: "Ask for a checkpoint",
  nextVoteIn: (minutes: number) => `You can ask again in ${minutes} min.`,
  firstVoteWithin: (minutes: number) =>
    `Your nara has just started. It will be ready to ask in ${minutes} min at the latest. Often it is ready much sooner.`,
  proposed: (figures: string) => `Your nara proposed: ${figures}.`,
  firstRound: (votes: number, expected: number) => `${votes} of ${expected} have voted.`,
  secondRound: (votes: number, expected: number) =>
    `Second round, about the average of the first votes: ${votes} of ${expected} have voted.`,
  secondsLeft: (seconds: number) => `${seconds} s left`,
  agreed: (count: number) => `${naras(count)} agreed.`,
  agreedOtherwise: (count: number) =>
    `${naras(count)} agreed with each other, on other figures than those of your nara.`,
  failed: (why: string) => `There is no new checkpoint: ${why}.`,
  voteList: "Votes about your nara",
  agrees: "agrees",
  doesNotCount: "does not know the first day, so its vote does not count",
  disagrees: (figures: string) => `disagrees: ${figures}`,
  ownVoteFor: (ago: string, round: number, figures: string) =>
    `${ago}, round ${round}: your nara agreed: ${figures}`,
  ownVoteAgainst: (ago: string, round: number, figures: string) =>
    `${ago}, round ${round}: your nara disagreed: ${figures}`,
  noCheckpoints: "Your nara knows no checkpoint of this nara yet.",
  chainList: "Checkpoints, latest first",
  signedBy: (count: number) =>
    `Your nara has verified the signatures of ${naras(count)} that it trusts`,
  isFirst: "This is the first checkpoint",
  previousUnknown: "The checkpoint before it is unknown",
  previous: (atMs: number) => `The checkpoint before it is of ${dates.dateAndTime(atMs)}`,
  signerList: "Signers",
  unknownSigner: "Unknown nara",
  signerIsSubject: "the nara itself",
  signerVerified: "verified",
};

/** What each emoji in a flair means (docs/reference/protocol/identity.md §4; docs/reference/differences.md). */
export const flair = {
  title: "Badges",
  marks: {
    "🧑‍🚀": "has the name of its machine",
    "🍓": "lives on a Raspberry Pi",
    "❄️": "lives on NixOS",
    "🐳": "lives in a cluster of containers",
    "🪟": "lives in a browser",
    "📱": "lives on a phone or a tablet",
    "🧓": "the oldest of all who are here",
    "👑": "thinks that it is the oldest of its neighbourhood",
    "🐤": "the youngest of all who are here",
    "🐦": "thinks that it is the youngest of its neighbourhood",
    "🔁": "nobody here has restarted more often",
    "🤔": "does not know yet how old it is",
    "💬": "feels like talking",
    "📈": "its machine is busy",
    "🆒": "its machine is idle",
    "👶": "awake for less than six hours",
    "📡": "woke up less than two minutes ago",
    "🌙": "has quiet hours",
    "👤": "its soul was made for another name",
  },
  gemstone: "its soul was made for its name",
  liking: "what it likes",
};

export const plaza = {
  title: "Plaza",
  introduction: "Where naras talk in public. All naras on it receive every message.",
  connecting: "Connecting…",
  connectedFor: (duration: string) => `Connected for ${duration}`,
  notConnected: (reason: string) => `Not connected: ${reason}.`,
  village: (number: number) => `Your nara lives in village ${number} of this server.`,
  another: "Another plaza",
  addressHint: "An MQTT broker at wss://… or ws://…, or nothing for the plaza of this page.",
  connect: "Connect",
  warning:
    "Your nara keeps its soul, but forgets its memories. Its note stays with its friends on the old plaza.",
};

export const mesh = {
  title: "Mesh",
  introduction:
    "Where naras call each other directly, to exchange zines, memories and postcards. A relay accepts the calls for your nara.",
  address: "Address",
  peers: "Naras it can call",
  zinesSent: "Zines sent",
  zinesReceived: "Zines received",
  missing: {
    calls: "Other naras cannot call it.",
    zines: "It exchanges no news.",
    memories: "It does not fetch events that it missed.",
    messages: "It sends no messages to single naras.",
    plaza: "It does not use the plaza.",
  },
  transport: "Use",
  transports: {
    auto: "What works",
    hybrid: "Plaza and mesh",
    mqtt: "Only the plaza",
    gossip: "Only the mesh",
  },
};

export const privacy = {
  title: "What others learn",
  readOnly: { label: "Only listen", meaning: "It says chau, and then nothing more" },
  stealth: {
    label: "Private",
    meaning: "It tells nothing about its machine, mood, memory or place",
  },
  webApi: {
    label: "Public web API",
    meaning: "Anybody can read whom it knows and what it remembers",
  },
  notOpenYet: "The web API opens when other naras can call yours.",
  openAt: <Part>(url: Part) => ["Open at ", url],
};

export const drops = {
  title: "Rejected messages",
  introduction: "Your nara checks every message. These looked broken or forged.",
  none: "None yet.",
  reason: "Reason",
  count: "Number",
  /** Why a nara drops a message or an event. The server's log shows them too, after other words. */
  meanings: {
    retained: "the broker had stored it, but naras never store messages at the broker",
    too_large: "it is larger than any message that naras send",
    too_deep: "its lists are nested deeper than in any message that naras send",
    too_many_entries: "it contains a longer list than naras send",
    too_long: "it contains a longer text than naras send",
    malformed: "it is not a readable nara message",
    mistyped: "a field has a value of the wrong type",
    invalid: "it is readable, but its content breaks the rules of the protocol",
    out_of_range: "it contains an impossible number or time",
    bad_name: "it contains a name that is not allowed",
    unknown_kind: "this nara does not know this kind of message",
    unsupported_version: "this nara does not know this version of the message",
    wrong_topic: "it was sent to the wrong topic",
    unsigned: "it is not signed",
    invalid_signature: "the signature is not from its author",
    repeated_voter: "it counts the same voter more than once",
    false_about_me: "it contains something false about this nara",
    not_its_author: "its sender used the name of another nara",
    key_conflict: "this name belongs to another key",
    id_conflict: "this id belongs to another key or name",
    id_mismatch: "its id does not match its content",
    future: "its time is in the future",
    broken_seal: "the player showed another hand than the one it had chosen",
    unknown_sender: "the key of its author is not known yet",
    unknown_subject: "it is about a nara that is not known yet",
    unknown_voter: "the key of one of its voters is not known yet",
    too_few_voters: "too few naras voted for it",
    untrusted_voters: "this nara does not know the naras that voted for it well enough",
    repeated_checkpoint: "another checkpoint of the same nara and time is known already",
    stale: "it is too old",
    duplicate: "it was received before",
    own_echo: "this nara sent it itself",
    not_for_me: "it was sent to another nara",
    rate_limited: "too many messages of this kind came in a short time",
    filtered: "the personality of this nara ignores such events",
    inbox_full: "more messages came than this nara could read",
    ledger_full: "the memory is full of more important events",
    outdated: "newer or better proven events of the same kind are known already",
    stash_full: "there is no room for more notes of other naras",
    needless: "it contains nothing new for this nara",
    no_handler: "no service of this nara handles it",
  } satisfies Record<DropReason, string>,
};

export const memory = {
  title: "Remembered events",
  introduction:
    "Your nara forgets all events when you close the page, and the least important ones when its memory is full. One event needs about 600 bytes.",
  fullness: (held: number, capacity: number, unsigned: number) =>
    `${withThinSpaces(held)} of ${events(capacity)}, ${withThinSpaces(unsigned)} not signed`,
  size: "Size",
  modes: {
    auto: "Automatic",
    short: "Small (12 MB)",
    medium: "Medium (50 MB)",
    hog: "Large (200 MB)",
    custom: "Custom",
  },
  number: "Number of events",
  kindColumn: "Kind",
  keptColumn: "Kept",
  forgottenColumn: "Forgotten",
  reasons: {
    capacity: "there was no more room",
    compaction: "the same nara reported enough about it",
    removed: "its nara was forgotten",
  },
  file: {
    title: "Export and import",
    introduction: "The file has one event in each line. An import adds only events that are valid.",
    export: "Export memories",
    exported: (count: number, file: string) =>
      `${file}, with ${events(count)}, is in your downloads.`,
    import: "Import memories",
    importing: "Importing…",
    imported: (remembered: number, known: number, rejected: number) =>
      `${withThinSpaces(remembered)} remembered, ${withThinSpaces(known)} known already, ${withThinSpaces(rejected)} rejected.`,
    firstBadLine: (line: number) => `Line ${line} is the first one that is not an event.`,
  },
};

const neighbours = (count: number): string => (count === 1 ? "1 neighbour" : `${count} neighbours`);

/** Fetching the events that the nara missed. */
export const recovery = {
  progress: (count: number) => `Fetching memories: ${withThinSpaces(count)} so far…`,
  nothingMissed: "No neighbour had events that your nara missed.",
  fetched: (count: number, sources: number) =>
    `Your nara fetched ${withThinSpaces(count)} missed ${count === 1 ? "event" : "events"} from ${neighbours(sources)}.`,
};
