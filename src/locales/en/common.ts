/** Texts that many views share, and the texts of the app shell. */

import { dayMs, daysBetween, isWholeDay } from "../../app/gate/days.ts";
import type { Personality } from "../../app/view/view.ts";
import type { ViewName } from "../../shared/addresses.ts";
import type { ShownName } from "../../shared/display-name.ts";
import { dateFormats, fifthOf, largestUnit, roundedAgeMs, withThinSpaces } from "../formats.ts";
import { joined, type Phrase, phrase, type ShownText } from "../phrase.ts";
import { buzz } from "./moods.ts";

const smallNumbers = ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

/** Formats a duration in its largest whole unit: "40 s", "3 min", "2 h", "5 days", "2 years". */
const duration = (ms: number): string => largestUnit(ms).join(" ");

/** Formatters and words that many views share. */
export const common = {
  save: "Save",
  close: "Close",
  cancel: "Cancel",
  showMore: (count: number) => `Show ${count} more`,
  /** Stands for the name of a blocked, deleted or hidden nara. */
  somebody: "somebody",
  unknownTime: "unknown time",
  duration,
  /** Formats a duration, but shows anything below a minute as "under 1 min". */
  age: (ms: number): string => (ms < 60_000 ? "under 1 min" : duration(ms)),
  /**
   * Formats a relative time: "just now", "3 min ago", "5 days ago", or "in a moment" for a future
   * time. If only the day is known: "today", "yesterday" or "5 days ago".
   */
  timeAgo: (nowMs: number, atMs: number): string => {
    const days = Math.max(0, daysBetween(atMs, nowMs));
    if (isWholeDay(atMs)) return ["today", "yesterday"][days] ?? `${duration(days * dayMs)} ago`;
    const ageMs = roundedAgeMs(nowMs, atMs);
    if (ageMs < 0) return "in a moment";
    return ageMs === 0 ? "just now" : `${duration(ageMs)} ago`;
  },
  /** Spells out the numbers below 10 ("no", "one", "two"), and uses digits for larger ones. */
  countInWords: (count: number): string => smallNumbers[count] ?? String(count),
  /** Formats a number with digit grouping: "20 000". */
  count: withThinSpaces,
  /** Formats an ordinal number: "1st", "2nd", "3rd", "11th". */
  ordinal: (place: number): string => {
    const isTeen = Math.floor(place / 10) % 10 === 1;
    return `${place}${isTeen ? "th" : (["th", "st", "nd", "rd"][place % 10] ?? "th")}`;
  },
  /** Formats a list of names: "alice", "alice and bob", "alice, bob and 3 more". */
  listNames: (names: readonly ShownName[]): Phrase =>
    // Not `listOf`: Home needs this at once, and the first use of `Intl` blocks a slow phone.
    names.length <= 2
      ? joined(names, " and ")
      : phrase`${joined(names.slice(0, 2), ", ")} and ${names.length - 2} more`,
  /** Describes a personality with one word for each of its three traits. */
  character: ({ agreeableness, sociability, chill }: Personality): readonly string[] => [
    fifthOf(agreeableness, ["contrary", "stubborn", "fair-minded", "easy-going", "sweet-tempered"]),
    fifthOf(sociability, ["solitary", "shy", "sociable", "outgoing", "gregarious"]),
    fifthOf(chill, ["excitable", "restless", "steady", "calm", "unbothered"]),
  ],
  buzz,
  mood: (buzz: string) => `Mood: ${buzz}`,
  /** Describes the trend that a nara follows. `founder` is undefined if the nara started it. */
  trend: (founder: ShownName | undefined): ShownText =>
    founder === undefined ? "started a trend" : phrase`copying ${founder}'s style`,
  online: {
    ONLINE: "awake",
    OFFLINE: "asleep",
    MISSING: "dozing",
    UNKNOWN: "recently awake",
    NOT_SEEN: "away",
  },
};

/** Date and time formatters. */
export const dates = dateFormats("en-GB", "en");

/** The title of each view, as shown in the browser tab and in link previews. */
export const titles = {
  /** Replaces `views.report` on a site that takes no reports. */
  block: (name: ShownName) => `Block ${name}`,
  /** Replaces the title of any view about a blocked nara. */
  blockedNara: "Blocked nara",
  views: {
    home: () => "nara",
    neighbours: () => "Neighbours",
    nara: (name) => name,
    game: (name) => `Game with ${name}`,
    report: (name) => `Block or report ${name}`,
    embed: () => "Embed",
    invite: () => "Invite a friend",
    accept: () => "Friend invitation",
    village: () => "Your village",
    join: () => "Village invitation",
    aura: () => "Aura",
    clout: () => "Clout",
    post: () => "Post",
    letters: (name) => `Letters with ${name}`,
    postcard: () => "Postcard",
    album: () => "Album",
    me: () => "Me",
    notebook: () => "Notebook",
    signIn: () => "Sign in",
    devices: () => "Devices",
    recovery: () => "Recovery",
    keep: () => "Keep this nara",
    readers: (website) => `Readers of ${website}`,
    settings: () => "Settings",
    network: () => "Network",
    about: () => "What is this?",
  } satisfies Readonly<Record<ViewName, (subject: ShownName) => string>>,
};

/** Buttons that copy a text or share a nara. */
export const sharing = {
  copy: "Copy",
  copied: "Copied",
  share: "Share",
  linkCopied: "Link copied",
};
