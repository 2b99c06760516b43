/** Number, duration and date formatting that all languages share. */

import { tenthsOf } from "../app/base/rounding.ts";
import { isWholeDay } from "../app/gate/days.ts";
import { clamp } from "../nara/base/clamp.ts";

export type TimeUnit = "s" | "min" | "h" | "days" | "years";

/**
 * Converts a duration to its largest whole unit. Days and years are used only from a count of two,
 * so they never need a singular form.
 */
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

/**
 * Returns the age of a timestamp in milliseconds, rounded down to whole seconds. The result is 0
 * for ages below a minute, and negative only for times more than five seconds in the future.
 */
export const roundedAgeMs = (nowMs: number, atMs: number): number => {
  const seconds = Math.floor((nowMs - atMs) / 1000);
  // Do not count seconds, because each update would repaint the page.
  return seconds >= -5 && seconds < 60 ? 0 : seconds * 1000;
};

/** Formats a number with narrow no-break spaces between groups of digits: "20 000". */
export const withThinSpaces = (count: number): string =>
  count.toLocaleString("en").replaceAll(",", "\u202f");

/** Selects one of five words for a trait value from 0 to 100. */
export const fifthOf = (trait: number, words: readonly string[]): string =>
  words[clamp(Math.floor(trait / 20), 0, 4)] ?? "";

/** Formats a number with its sign and at most one decimal: "+2.1", "0", "−0.3". */
export const withSign = (points: number): string => {
  const rounded = Math.abs(tenthsOf(points)) / 10;
  if (rounded === 0) return "0";
  return `${points > 0 ? "+" : "−"}${rounded}`;
};

/** Formats points like {@link withSign}, but without a plus sign. */
export const formatPoints = (points: number): string => withSign(points).replace("+", "");

export const buzzLevel = (buzz: number) =>
  buzz < 15 ? "quiet" : buzz < 60 ? "humming" : buzz < 120 ? "buzzing" : "allAbuzz";

/**
 * Returns a function that formats Unix milliseconds. An `Intl.DateTimeFormat` is expensive to create
 * and to collect, so it is reused until the device changes its time zone.
 */
function createFormatter(locale: string, style: Intl.DateTimeFormatOptions) {
  let cached: { readonly offsetMin: number; readonly format: Intl.DateTimeFormat } | undefined;
  return (ms: number): string => {
    const date = new Date(ms);
    const offsetMin = date.getTimezoneOffset();
    // Another nara may send a time outside the range of `Date`, for which `format` would throw.
    if (Number.isNaN(offsetMin)) return String(date);
    if (cached?.offsetMin !== offsetMin)
      cached = { offsetMin, format: new Intl.DateTimeFormat(locale, style) };
    return cached.format.format(date);
  };
}

/**
 * Creates date and time formatters that take Unix milliseconds. The examples below are for English.
 */
export const dateFormats = (dayLocale: string, clockLocale: string) => {
  const day = (style: Intl.DateTimeFormatOptions) => createFormatter(dayLocale, style);
  const clock = (style: Intl.DateTimeFormatOptions) =>
    createFormatter(clockLocale, { ...style, hourCycle: "h23" });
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
    timeWithSeconds: clock({ timeStyle: "medium" }),
    /** "4 March 2026, 14:05", or the date alone if only that is known. */
    dateAndTime: (ms: number) => (isWholeDay(ms) ? date(ms) : `${date(ms)}, ${time(ms)}`),
  };
};
