/** How all languages write numbers, durations and dates. */

import { clamp } from "../shared/clamp.ts";

export type TimeUnit = "s" | "min" | "h" | "days" | "years";

/** A duration in its largest whole unit. There are always at least two days or years. */
export const largestUnit = (ms: number): readonly [number, TimeUnit] => {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  if (seconds < 60) return [seconds, "s"];
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return [minutes, "min"];
  const hours = Math.floor(minutes / 60);
  if (hours < 48) return [hours, "h"];
  const days = Math.floor(hours / 24);
  return days < 730 ? [days, "days"] : [Math.floor(days / 365), "years"];
};

/** 0 for the last minute, and negative for a time that is clearly in the future. */
export const roundedAgeMs = (nowMs: number, atMs: number): number => {
  const seconds = Math.floor((nowMs - atMs) / 1000);
  // Seconds are not shown, because each change costs a frame (docs/explanation/battery.md).
  return seconds >= -5 && seconds < 60 ? 0 : seconds * 1000;
};

/** "20 000". */
export const withThinSpaces = (count: number): string =>
  count.toLocaleString("en").replaceAll(",", "\u202f");

/** One of five words for a trait from 0 to 100. */
export const fifthOf = (trait: number, words: readonly string[]): string =>
  words[clamp(Math.floor(trait / 20), 0, 4)] ?? "";

/** "+2.1", "0", "−0.3". */
export const withSign = (points: number): string => {
  const rounded = Math.round(Math.abs(points) * 10) / 10;
  if (rounded === 0) return "0";
  return `${points > 0 ? "+" : "−"}${rounded}`;
};

export const buzzLevel = (buzz: number) =>
  buzz < 15 ? "quiet" : buzz < 60 ? "humming" : buzz < 120 ? "buzzing" : "allAbuzz";

/** The examples are in English. */
export const dateFormats = (dayLocale: string, clockLocale: string) => {
  const day = (style: Intl.DateTimeFormatOptions) => (ms: number) =>
    new Date(ms).toLocaleDateString(dayLocale, style);
  const clock = (style: Intl.DateTimeFormatOptions) => (ms: number) =>
    new Date(ms).toLocaleTimeString(clockLocale, { ...style, hour12: false });
  const date = day({ day: "numeric", month: "long", year: "numeric" });
  const time = clock({ hour: "2-digit", minute: "2-digit" });
  return {
    /** "4 March 2026". */
    date,
    /** "4 Mar 2026". */
    shortDate: day({ dateStyle: "medium" }),
    /** "Wednesday 4 March". */
    dateWithWeekday: day({ weekday: "long", day: "numeric", month: "long" }),
    /** "Wed". */
    weekday: day({ weekday: "short" }),
    /** "Wednesday". */
    longWeekday: day({ weekday: "long" }),
    /** "14:05". */
    time,
    /** "14:05:30". */
    timeWithSeconds: clock({}),
    /** "4 March 2026, 14:05". */
    dateAndTime: (ms: number) => `${date(ms)}, ${time(ms)}`,
  };
};
