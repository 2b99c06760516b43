/** The inspector: events, beliefs, checkpoints, badges, connection and memory. */

import type { DropReason } from "../../nara/base/drops.ts";
import type { EventKindName } from "../../nara/events/event-kinds.ts";
import type { FiguresView } from "../../nara/view/view.ts";
import { withThinSpaces } from "../formats.ts";
import { common, dates } from "./common.ts";
import { kindNames } from "./nara.ts";

const memories = (count: number): string =>
  count === 1 ? "1 memory" : `${withThinSpaces(count)} memories`;

/** The list of all remembered events. */
export const memoryBrowser = {
  title: "All memories",
  loading: "Loading…",
  total: memories,
  matching: (count: number, all: number) =>
    `${withThinSpaces(count)} of ${memories(all)} ${count === 1 ? "matches" : "match"}`,
  showNewer: "Show newer ones",
  tryAgain: "Try again",
  search: "Search",
  searchHint: "A name or a word",
  nothingFound: "No memories found.",
  withOthers: (matching: string, count: number) =>
    `${matching}. ${count === 1 ? "1 other result" : `${count} other results`}.`,
  onlyOthers: (count: number) => (count === 1 ? "1 result" : `${count} results`),
  /** These words find lines of the diary that do not contain them. */
  searchWords: { game: "games", trend: "trends", postcard: "postcards" },
  inDiary: "In the diary and on postcards",
  inMemory: "In your nara's memory",
  postcardUnderWay: "your postcard is under way",
  openPostcard: <Part>(message: string, hidden: (words: string) => Part) => [
    "Open the postcard",
    hidden(` “${message}”`),
  ],
  list: "Memories, newest first",
  tooLong: "The list is too long to show the rest. Choose a kind or a name.",
  kinds: "Kinds of memories",
  allKinds: "All kinds",
};

/** The sheet with one event. */
export const event = {
  title: "What happened",
  notFound: "Your nara does not remember this. If a neighbour tells it, you will see it here.",
  visit: <Part>(name: Part) => ["Visit ", name],
  originTitle: "How your nara knows it",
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
  effectsTitle: "What your nara thinks now",
  thoughts: {
    isOnline: (name: string) => `${name} is online.`,
    isAway: (name: string) => `${name} is away.`,
    firstSeen: (name: string, ago: string) => `${name} was first seen ${ago}.`,
    wokeUp: (name: string, ago: string) => `${name} last woke up ${ago}.`,
    thinksMoreOf: (name: string) => `Your nara thinks a little more of ${name}.`,
    thinksLessOf: (name: string) => `Your nara thinks a little less of ${name}.`,
  },
  details: "Details",
  id: "Id",
  source: "The event with its signature, as naras send it:",
};

/** The opinions of the nara, and how much each event counts for them. */
export const opinions = {
  beliefs: {
    online: "Online status",
    "start-time": "First seen",
    restarts: "Restarts",
    "last-restart": "Last restart",
    uptime: "Time awake",
    clout: "How much your nara likes it",
  },
  /** One event is only a part of the clout. */
  cloutOfEvent: "clout from this event",
  status: {
    kept: "believed",
    outlier: "too different",
    superseded: "replaced",
    untrusted: "not trusted yet",
  },
  statusMeaning: {
    kept: "Your nara's opinion includes this.",
    outlier: "This is too different from what the others say, so it is ignored.",
    superseded: "Something newer or better proven replaced this.",
    untrusted: "Your nara has not known this witness for long enough.",
  },
  unknown: "unknown",
  never: "never",
  online: "online",
  notOnline: "not online",
  manyWitnesses: "many witnesses",
};

const naras = (count: number): string => (count === 1 ? "1 nara" : `${common.count(count)} naras`);

/** Checkpoints, and the votes that lead to them. */
export const checkpoints = {
  title: <Part>(name: Part) => ["Checkpoints of ", name],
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
  ballotTitle: "Vote about your nara",
  noBallot:
    "There was no vote since your nara started. Six neighbours must be online, and five of them must agree.",
  ask: "Ask for a checkpoint",
  nextVoteIn: (minutes: number) => `You can ask again in ${minutes} min.`,
  firstVoteWithin: (minutes: number) =>
    `Your nara has just started. It will be ready to ask in ${minutes} min at the latest. Often it is ready much sooner.`,
  asked: "You asked your neighbours to vote.",
  proposed: (figures: string) => `Your nara proposed: ${figures}.`,
  firstRound: (votes: number, expected: number) => `${votes} of ${expected} have voted.`,
  secondRound: (votes: number, expected: number) =>
    `Second round, about the average of the first votes: ${votes} of ${expected} have voted.`,
  secondsLeft: (seconds: number) => `${seconds} s left`,
  agreed: (count: number) => `${naras(count)} agreed.`,
  agreedOtherwise: (count: number) =>
    `${naras(count)} agreed with each other, on other figures than those of your nara.`,
  failed: (why: string) => `There is no new checkpoint: ${why}.`,
  progress: "Votes",
  voteList: "Votes about your nara",
  agrees: "agrees",
  doesNotCount: "does not know the first day, so its vote does not count",
  disagrees: (figures: string) => `disagrees: ${figures}`,
  ownVotesTitle: "Votes of your nara",
  ownVoteFor: (ago: string, round: number, figures: string) =>
    `${ago}, round ${round}: your nara agreed: ${figures}`,
  ownVoteAgainst: (ago: string, round: number, figures: string) =>
    `${ago}, round ${round}: your nara disagreed: ${figures}`,
  chainTitle: "Checkpoints",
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
  you: "(your nara)",
};

/** What each emoji in a flair means (docs/reference/protocol/identity.md §4; docs/reference/differences.md). */
export const flair = {
  legend: "Meaning of the badges",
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

/** The settings for the plaza, the mesh and the web API, and the rejected messages. */
export const connection = {
  address: "Address",
  plaza: {
    title: "Plaza",
    introduction: <Part>(strong: (words: string) => Part) => [
      "The ",
      strong("plaza"),
      " is where naras talk in public. All naras on it receive every message.",
    ],
    connectedFor: (duration: string) => `Connected for ${duration}`,
    notConnected: (reason: string) => `Not connected: ${reason}.`,
    ofThisPage: "Plaza of this page",
    another: "Another plaza",
    addressHint: "An MQTT broker with WebSocket. The address begins with wss:// or ws://.",
    warning:
      "Your nara keeps its soul, but forgets its memories. Its note stays with its friends on the old plaza.",
    saved: "Saved. Your nara connects to this plaza now.",
  },
  badUrl: {
    empty: "Enter the address of the plaza.",
    unreadable: "This is not an address. Enter one like wss://plaza.example:9001/mqtt.",
    plainMqtt:
      "A page can reach a broker only over WebSocket. Ask its operator for the wss:// or ws:// address.",
    otherProtocol: "The address must begin with wss:// or ws://.",
  },
  mesh: {
    title: "Mesh",
    introduction: <Part>(strong: (words: string) => Part) => [
      "On the ",
      strong("mesh"),
      ", naras call each other directly, for example to exchange news, memories and postcards. A relay accepts the calls for your nara.",
    ],
    noAddress: "none",
    canCall: "Can call",
    neighbours: (count: number) =>
      count === 1 ? "1 neighbour" : `${withThinSpaces(count)} neighbours`,
    newsSent: "News sent",
    newsReceived: "News received",
    /** Follows the number of news. */
    lastNews: (ago: string) => `, last one ${ago}`,
    missingTitle: "At the moment:",
    missing: {
      calls: "Other naras cannot call it.",
      zines: "It exchanges no news.",
      memories: "It does not fetch events that it missed.",
      messages: "It sends no messages to single naras.",
      plaza: "It does not use the plaza.",
    },
    transportsTitle: "Connections",
    transports: {
      auto: "Automatic: both, or only the plaza while others cannot call your nara",
      hybrid: "Both: the plaza and direct calls",
      mqtt: "Only the plaza",
      gossip: "Only direct calls",
    },
  },
  webApi: {
    title: "Web API",
    label: "Public web API",
    meaning:
      "anybody can read which naras yours knows and what it remembers, for example with a dashboard",
    notOpenYet: "It opens when other naras can call yours.",
    openAt: <Part>(url: Part) => ["Open at ", url],
  },
  rejected: {
    title: "Rejected messages",
    introduction:
      "Your nara checks every message, and rejects those that are invalid or not useful. This table counts messages that look broken or forged.",
    none: "No message was rejected yet.",
    reason: "Reason",
    messages: "Messages",
  },
};

export const drops = {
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
    too_many_introduced: "one neighbour introduced too many new naras",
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
    not_as_observed: "this nara has observed something else",
    known_fact: "another nara already reported the same",
    stash_full: "there is no room for more notes of other naras",
    too_many_neighbours: "this nara knows as many naras as it can remember",
    needless: "it contains nothing new for this nara",
    no_handler: "no service of this nara handles it",
  } satisfies Record<DropReason, string>,
};

const events = (count: number): string =>
  count === 1 ? "1 event" : `${withThinSpaces(count)} events`;

/** The settings of the memory. */
export const memory = {
  kind: (kind: EventKindName) => kindNames[kind],
  introduction:
    "Your nara forgets all events when you close the page, and the least important ones when its memory is full. You can export events to a file.",
  fullness: <Part>(held: Part, capacity: number) => [held, ` of ${events(capacity)}`],
  notSigned: (count: number) => `${withThinSpaces(count)} of them not signed`,
  size: {
    title: "Size",
    automatic: "Automatic",
    automaticMode: {
      short: "small here",
      medium: "medium here",
      hog: "large here",
      custom: "custom here",
    },
    modes: {
      short: "Small: 20 000 events, about 12 MB",
      medium: "Medium: 80 000 events, about 50 MB",
      hog: "Large: 320 000 events, about 200 MB",
      custom: "Custom number",
    },
    number: "Number of events",
    numberHint: "One event needs about 600 bytes.",
    badNumber: (least: number, most: number) =>
      `Enter a whole number from ${withThinSpaces(least)} to ${withThinSpaces(most)}.`,
    saved: (capacity: number) => `Saved. There is room for ${events(capacity)}.`,
  },
  forgotten: {
    title: "Forgotten events",
    none: "None yet.",
    total: (count: number) => `${events(count)} since your nara started.`,
    kindColumn: "Kind",
    keptColumn: "Kept",
    forgottenColumn: "Forgotten",
    reasons: {
      capacity: "there was no more room",
      compaction: "the same nara reported enough about it",
      removed: "its nara was forgotten",
    },
  },
  file: {
    title: "Export and import",
    introduction: "The file has one event in each line. An import adds only events that are valid.",
    export: "Export memories",
    exported: (count: number, file: string) =>
      `${events(count)} ${count === 1 ? "is" : "are"} in the file ${file}, in your downloads.`,
    import: "Import memories",
    importing: "Importing…",
    imported: <Part>(
      strong: (words: string) => Part,
      remembered: number,
      known: number,
      rejected: number,
    ) => [
      strong(`${withThinSpaces(remembered)} remembered`),
      `, ${withThinSpaces(known)} known already, ${withThinSpaces(rejected)} rejected.`,
    ],
    reasonColumn: "Reason",
    eventsColumn: "Events",
    firstBadLine: (line: number) => `Line ${line} is the first one that is not an event.`,
  },
};

const neighbours = (count: number): string => (count === 1 ? "1 neighbour" : `${count} neighbours`);

/** Fetching the events that the nara missed. */
export const recovery = {
  starting: "Fetching memories…",
  waiting: (events: number) => `Fetching memories: ${withThinSpaces(events)} so far, next try soon`,
  progress: (events: number, wanted: number, sources: number) =>
    `Fetching memories: ${withThinSpaces(events)} of ${withThinSpaces(wanted)} events from ${neighbours(sources)}`,
  nothingMissed: "No neighbour had events that your nara missed.",
  fetched: (events: number, sources: number) =>
    `Your nara fetched ${withThinSpaces(events)} missed ${events === 1 ? "event" : "events"} from ${neighbours(sources)}.`,
};

export const network = {
  table: "Table of neighbours",
  columns: {
    name: "Name",
    status: "Status",
    lastSeen: "Last seen",
    mood: "Mood",
    age: "Age",
    restarts: "Restarts",
  },
  unknown: "unknown",
  measuring: "Your nara is still measuring how far away its neighbours are.",
  you: "your nara",
  mapList: "Neighbours, the nearest first",
  estimated: (roundTrip: string) => `about ${roundTrip}`,
  mapHelp: "The nearer a neighbour is, the faster a message reaches it.",
  mapLine: "The arrows show the way of your last postcard.",
};

export const facts = {
  details: "Details",
  traits: {
    agreeableness: "Agreeableness",
    sociability: "Sociability",
    chill: "Chill",
    chattiness: "Chattiness",
  },
  lastSeen: "Last seen",
  memory: "Memory",
  version: "Version",
  publicKey: "Public key",
  id: "Id",
  unknown: "unknown",
};

export const beliefs = {
  believes: "What your nara believes",
  believed: "Your nara looks back",
  moment: "Slide to look back in time",
  moments: {
    now: "now",
    hour: "an hour ago",
    sixHours: "6 hours ago",
    day: "a day ago",
    week: "a week ago",
  },
  why: "Why?",
  noReasons:
    "No remembered event says this. It may come from a newspaper, a howdy or a forgotten event.",
  noCloutReasons: "Your nara remembers nothing that changes this.",
  nothingFromThen: "Your nara remembers no event about this nara from that time.",
  noReasonsThen: "Your nara remembers no event from that time that proves this.",
  whyUnknown:
    "Your nara has no report about this that it can trust. It learns this from neighbours that it has known for a while.",
  replacedReasons: (count: number) =>
    `Newer or better proven events replaced ${count === 1 ? "1 event" : `${count} events`}.`,
  eventsAloneSay: <Part>(value: Part) => [
    "These events alone say ",
    value,
    ". Newspapers and howdys count too, but are not in this list.",
  ],
  reasons: "Reasons",
  olderReasons: (count: number) => `There are ${count} older events.`,
  reasonWhen: (ago: string, isSigned: boolean) => (isSigned ? ago : `${ago}, not signed`),
};
