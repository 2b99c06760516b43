/** Texts for the event log. */
import type { Personality } from "../../../app/view/view.ts";
import { withThinSpaces } from "../../formats.ts";
import { common } from "../common.ts";

const cameOnline = (observer: string, subject: string) => `${observer} saw ${subject} come online`;
const wentOffline = (observer: string, subject: string) => `${observer} saw ${subject} go offline`;

export const log = {
  title: "Events",
  principle: (name: string, count: number) =>
    `${name} computes its beliefs from ${count === 1 ? "1 event" : `${withThinSpaces(count)} events`}. Open one to see its effect.`,
  modes: { live: "live", held: "on hold", paused: "paused", offline: "offline" },
  pause: "Pause",
  resume: "Resume",
  newItems: (count: number) => `${withThinSpaces(count)} new`,
  search: "Search",
  searchLabel: "Search events",
  categories: "Event categories",
  list: "Events, newest first",
  loading: "Loading…",
  empty: "No events yet.",
  nothingFound: "No events found.",
  found: (count: number, hasMore: boolean) => `${withThinSpaces(count)}${hasMore ? "+" : ""} found`,
  notFound: (name: string) =>
    `${name} doesn't remember this event. It'll show up here if a neighbour mentions it.`,
  dismiss: "Dismiss",

  /** Sentences for observations, by action. Unlike those in the diary, they name the observer. */
  reports: {
    ONLINE: cameOnline,
    online: cameOnline,
    OFFLINE: wentOffline,
    offline: wentOffline,
    MISSING: (observer: string, subject: string) => `${observer} lost sight of ${subject}`,
    restart: (observer: string, subject: string) => `${observer} saw ${subject} restart`,
    "first-seen": (observer: string, subject: string) => `${observer} first saw ${subject}`,
    backfill: (observer: string, subject: string) => `${observer} remembers ${subject}`,
    "journey-complete": (observer: string, subject: string) =>
      `${observer} saw a postcard come home to ${subject}`,
  },
  hearsay: (sentence: string) => `Hearsay: ${sentence}`,
  unchecked: (sentence: string) => `${sentence} (unchecked)`,
  claim: (sentence: string) => `Claim: ${sentence}`,
  message: (kind: string, sender: string | undefined) =>
    `${kind === "unknown" ? "Message" : `“${kind}” message`} from ${sender ?? "an unverified sender"}`,
  heartbeats: "heartbeats",
  run: (pings: number, heartbeats: number): string => {
    if (heartbeats === 0) return `${pings} pings`;
    return pings === 0 ? `${heartbeats} heartbeats` : `${pings + heartbeats} pings and heartbeats`;
  },
  ignored: (reason: string) => `ignored: ${reason}`,
  rejected: (reason: string) => `rejected: ${reason}`,
  /** Why the personality filtered an event out. */
  traits: { chill: "too chill", agreeableness: "too agreeable", sociability: "too shy" },

  /** How an event first arrived. */
  paths: {
    own: () => "created here",
    plaza: () => "plaza",
    direct: () => "direct",
    "ledger-response": () => "ledger response",
    zine: (from: string) => `zine from ${from}`,
    sync: (from: string) => `sync from ${from}`,
    import: () => "imported",
  },
  /** How a further copy arrived. */
  laterPaths: {
    plaza: () => "on the plaza",
    direct: () => "in a direct message",
    "ledger-response": () => "in a ledger response",
    zine: (from: string) => `in ${from}'s zine`,
    sync: (from: string) => `in a sync from ${from}`,
    import: () => "in an import",
  },
  thenAgain: (first: string, later: readonly string[]) =>
    `${first}, then again ${new Intl.ListFormat("en-GB").format(later)}`,
  unknownPath: "no longer known",
  transports: { plaza: "plaza", mesh: "mesh" },

  quote: (joke: string) => `“${joke}”`,
  facts: {
    signature: "Signature",
    route: "Route",
    effect: "Effect",
    fades: "Fades",
    date: "Dated",
  },
  signatures: {
    valid: (author: string) => `valid, by ${author}`,
    voted: "valid, by several naras",
    vouched: (vouchers: readonly string[]) => `none; relayed by ${common.listNames(vouchers)}`,
    unchecked: "not checked, because the event was ignored first",
    unproven: "not verified, so anyone could have written this",
  },
  effects: {
    clout: (name: string, points: string, me: string) =>
      `${name}'s clout ${points}, in ${me}'s opinion`,
    beliefs: {
      online: (name: string) => `${name}'s status`,
      "start-time": (name: string) => `${name}'s first start`,
      restarts: (name: string) => `${name}'s restarts`,
      "last-restart": (name: string) => `${name}'s last restart`,
      uptime: (name: string) => `${name}'s uptime`,
    },
    inSummary: "already counted",
    online: "online",
    offline: "offline",
    unknown: "unknown",
    none: "no change to clout, status or uptime",
    forgotten: "this event has since been forgotten",
    dropped: (reason: string) => `not stored: ${reason}`,
    filtered: (me: string, trait: keyof Personality, value: number) =>
      `none: with ${trait} at ${value} out of 100, ${me} doesn't store events like this`,
  },
  halfLife: (duration: string) => `to half its weight after ${duration}`,
  select: (name: string) => `Select ${name}`,
  source: "Raw event",
};
