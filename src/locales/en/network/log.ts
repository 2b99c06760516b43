/** Texts for the event log. */

import type { Personality } from "../../../app/view/view.ts";
import type { ShownName } from "../../../shared/display-name.ts";
import type { EventSentences } from "../../event-wording.ts";
import { withThinSpaces } from "../../formats.ts";
import { listOf, type Phrase, phrase, plain, type ShownText } from "../../phrase.ts";
import { common } from "../common.ts";
import { drops } from "../views/connection.ts";
import { counted, events } from "./phrases.ts";

const distances = [
  "close enough to share a coat",
  "a stone's throw",
  "the next village over",
  "beyond the hills",
  "somewhere across the sea",
];

const channels: ReadonlyMap<string, string> = new Map([
  ["zine", "between the lines of a zine"],
  ["mesh", "in person"],
  ["ping", "by its echo"],
  ["sync", "in someone's memories"],
]);

/** Replace the sentences of `events` where those do not name the observer, or explain a term. */
const reports: Partial<EventSentences> = {
  goodbye: ({ actor }) => phrase`${actor} says chau (goodbye)`,
  online: ({ observer, actor }) => phrase`${observer} saw ${actor} come online`,
  offline: ({ observer, actor }) => phrase`${observer} saw ${actor} go offline`,
  missing: ({ observer, actor }) => phrase`${observer} lost sight of ${actor}`,
  restart: ({ observer, actor }) => phrase`${observer} saw ${actor} restart`,
  "first-seen": ({ observer, actor }) => phrase`${observer} first saw ${actor}`,
  backfill: ({ observer, actor }) => phrase`${observer} remembers ${actor}`,
  "postcard-return": ({ actor, target }) => phrase`${actor} saw a postcard come home to ${target}`,
  "postcard-lost": ({ actor, target }) => phrase`${actor} lost track of a postcard for ${target}`,
};

export const log = {
  dropMeanings: drops.meanings,
  title: "Events",
  principle: (name: ShownName, count: number) =>
    phrase`${name} computes its beliefs from ${plain(count === 1 ? "1 event" : `${withThinSpaces(count)} events`)}. Open one to see its effect.`,
  modes: {
    live: "live",
    held: "on hold",
    paused: "paused",
    past: "replay",
    offline: "offline",
    busy: "server busy",
  },
  pause: "Pause",
  resume: "Resume",
  newItems: (count: number) => `${withThinSpaces(count)} new`,
  search: "Search",
  searchLabel: "Search events",
  categories: "Event categories",
  list: "Events, newest first",
  loading: "Loading…",
  empty: "No events yet.",
  nothingRemembered: "Nothing is remembered from before this moment.",
  /** Replaces the time of an event that is known only by its day. */
  sometime: "sometime",
  nothingFound: "No events found.",
  found: (count: number, hasMore: boolean) => `${withThinSpaces(count)}${hasMore ? "+" : ""} found`,
  notFound: (name: ShownName) =>
    phrase`${name} doesn't remember this event. It may not have heard of it yet, or may have ignored or forgotten it.`,
  dismiss: "Dismiss",

  reports,
  /** The remark that an event of each type shows when it is unfolded. */
  remarks: {
    arrival: "one more chair",
    goodbye: "see you later",
    heartbeat: "a light in the window",
    online: "the lamp is lit again",
    offline: "the shutters are closed",
    missing: "not a peep",
    "first-seen": "a fresh face",
    backfill: "from way back",
  },
  restart: (count: number) =>
    count > 1 ? `for the ${common.ordinal(count)} time` : "there's a first time for everything",
  checkpoint: (restarts: number, hours: number) =>
    `${counted(restarts, "restart")}, ${hours || "under 1"} h awake`,
  /** `distance` is a latency class from 0 (nearest) to 4 (farthest). */
  ping: (ms: string, distance: number) => `${ms} ms, ${distances[distance]}`,
  seen: (via: string) => channels.get(via) ?? `via ${via}`,
  travelling: (author: ShownName) => phrase`A postcard for ${author} was passed on`,
  /** The sentences of rows that stand for several naras. */
  together: {
    arrival: (count: number) => `${count} residents say hey there`,
    goodbye: (count: number) => `${count} residents say chau`,
    online: (count: number) => `${count} residents are seen online`,
    offline: (count: number) => `${count} residents are reported gone`,
    checkpoint: (count: number) => `The neighbours agreed on the uptimes of ${count} naras`,
  },
  rememberedCount: (count: number) => events(count),
  unknownRoute: "unknown, because only the postcard itself records it",
  hearsay: (sentence: Phrase) => phrase`Hearsay: ${sentence}`,
  /** An event that was ignored before its signature was checked. */
  overheard: (sentence: Phrase) => phrase`Overheard: ${sentence}`,
  claim: (sentence: Phrase) => phrase`Claim: ${sentence}`,
  message: (kind: string, sender: ShownName | undefined) =>
    phrase`${plain(kind === "unknown" ? "Message" : `“${kind}” message`)} from ${sender ?? plain("an unverified sender")}`,
  sentMessage: (kind: string, recipient: ShownName | undefined) =>
    phrase`“${plain(kind)}” message to ${recipient ?? plain("everybody")}`,
  messages: "messages",
  noMessages: "Nothing found. Messages aren't stored, so only those from now on show up here.",
  routine: "pings and heartbeats",
  ignored: (reason: string) => `ignored: ${reason}`,
  rejected: (reason: string) => `rejected: ${reason}`,
  remembered: "sent, and remembered",
  notRemembered: (trait: string, isOwn: boolean) =>
    `${isOwn ? "sent, but " : ""}${trait} to remember it`,
  unsignedHistory: {
    sentence: "Go naras share their history without signatures here",
    note: "needs the mesh",
    effect: "none: these events can be verified only if they arrive over the mesh",
  },
  /** Why the personality filtered an event out. */
  traits: { chill: "too chill", agreeableness: "too agreeable", sociability: "too shy" },

  /** How an event first arrived. */
  paths: {
    own: () => "created here",
    plaza: () => "plaza",
    direct: () => "direct",
    "ledger-response": () => "ledger response",
    zine: (from: ShownName) => phrase`zine from ${from}`,
    sync: (from: ShownName) => phrase`sync from ${from}`,
    import: () => "from saved memories",
  },
  /** How a further copy arrived. */
  laterPaths: {
    plaza: () => "on the plaza",
    direct: () => "in a direct message",
    "ledger-response": () => "in a ledger response",
    zine: (from: ShownName) => phrase`in ${from}'s zine`,
    sync: (from: ShownName) => phrase`in a sync from ${from}`,
    import: () => "in saved memories",
  },
  thenAgain: (first: ShownText, later: readonly Phrase[]) =>
    phrase`${plain(first)}, then again ${listOf("en-GB", later)}`,
  unknownPath: "no longer known",
  transports: { plaza: "plaza", mesh: "mesh" },

  folded: "A message from a stranger",
  quote: (joke: Phrase) => phrase`“${joke}”`,
  facts: {
    signature: "Signature",
    route: "Route",
    effect: "Effect",
    fades: "Fades",
    date: "Dated",
  },
  signatures: {
    valid: (author: ShownName) => phrase`valid, by ${author}`,
    voted: "valid, by several naras",
    vouched: (vouchers: readonly ShownName[]) =>
      phrase`none; relayed by ${common.listNames(vouchers)}`,
    unchecked: "not checked, because the event was ignored first",
    unproven: "not verified, so anyone could have written this",
  },
  effects: {
    clout: (name: ShownName, points: string, me: ShownName) =>
      phrase`${name}'s clout ${plain(points)}, in ${me}'s opinion`,
    beliefs: {
      online: (name: ShownName) => phrase`${name}'s status`,
      "start-time": (name: ShownName) => phrase`${name}'s first start`,
      restarts: (name: ShownName) => phrase`${name}'s restarts`,
      "last-restart": (name: ShownName) => phrase`${name}'s last restart`,
      uptime: (name: ShownName) => phrase`${name}'s uptime`,
    },
    inSummary: "already counted",
    online: "online",
    offline: "offline",
    unknown: "unknown",
    none: "no change to clout, status or uptime",
    scripted: "none: the residents' jokes for visitors are scripted, so they earn no clout",
    forgotten: "this event is no longer in memory",
    dropped: (reason: string) => `not stored: ${reason}`,
    filtered: (me: ShownName, trait: keyof Personality, value: number) =>
      phrase`none: with ${plain(trait)} at ${value} out of 100, ${me} doesn't store events like this. Other naras may`,
  },
  halfLife: (duration: string) => `to half its weight after ${duration}`,
  select: (name: ShownName) => phrase`Select ${name}`,
  source: "Raw event",
};
