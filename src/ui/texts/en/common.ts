/** Numbers, times and words that many views use. */
import type { Personality } from "../../../nara/view/view.ts";
import { founderOf, trendNameOf } from "../../../worker/protocol.ts";
import { fifthOf, largestUnit, roundedAgeMs, withThinSpaces } from "../amounts.ts";

const smallNumbers = ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

/** The largest whole unit: "40 s", "3 min", "2 h", "5 days", "2 years". */
const duration = (ms: number): string => largestUnit(ms).join(" ");

export const commonTexts = {
  topic: "common" as const,
  save: "Save",
  close: "Close",
  cancel: "Cancel",
  unknownTime: "unknown time",
  duration,
  /** Like `duration`, but without seconds. */
  age: (ms: number): string => (ms < 60_000 ? "under 1 min" : duration(ms)),
  /** "just now", "3 min ago", "2 h ago", "5 days ago"; "in a moment" for a time in the future. */
  timeAgo: (nowMs: number, atMs: number): string => {
    const ageMs = roundedAgeMs(nowMs, atMs);
    if (ageMs < 0) return "in a moment";
    return ageMs === 0 ? "just now" : `${duration(ageMs)} ago`;
  },
  /** "no", "one", "two" and so on; digits from 10. */
  countInWords: (count: number): string => smallNumbers[count] ?? String(count),
  /** "20 000". */
  count: withThinSpaces,
  /** One word for each of the three traits. */
  character: ({ agreeableness, sociability, chill }: Personality): readonly string[] => [
    fifthOf(agreeableness, ["contrary", "stubborn", "fair-minded", "easy-going", "sweet-tempered"]),
    fifthOf(sociability, ["solitary", "shy", "sociable", "outgoing", "very outgoing"]),
    fifthOf(chill, ["excitable", "restless", "steady", "calm", "unbothered"]),
  ],
  buzz: { quiet: "quiet", humming: "humming", buzzing: "buzzing", allAbuzz: "all abuzz" },
  /** "copies bob's style" for the trend `bob-style`, unless bob wears it. */
  trend: (trend: string, wearer: string): string =>
    trend === trendNameOf(wearer) ? "has started a trend" : `copies ${founderOf(trend)}'s style`,
  online: {
    ONLINE: "online",
    OFFLINE: "offline",
    MISSING: "missing",
    UNKNOWN: "was online",
    "": "not seen yet",
  },
  onlineMeaning: {
    ONLINE: "It is online.",
    OFFLINE: "It said chau and left.",
    MISSING: "It is silent, but did not say chau.",
    UNKNOWN: "It was online when your nara lost its connection.",
    "": "Other naras mentioned it.",
  },
  plaza: {
    connected: "Connected",
    switchedOff: "Off the plaza",
    connecting: "Connecting…",
    reconnecting: "Reconnecting…",
  },
};
