/**
 * Parses and formats times and durations as Go does. In JSON, a time is an RFC 3339 string with
 * nanosecond precision (docs/reference/protocol/identity.md §11).
 */
import { nsPerS } from "../base/nanoseconds.ts";

export interface Rfc3339 {
  /** Unix nanoseconds. */
  readonly ns: bigint;
  /** The UTC offset in the string, in minutes east of UTC. */
  readonly offsetMinutes: number;
}

/**
 * Captures the local time, the fractional seconds, and the sign, hours and minutes of the offset.
 */
const rfc3339Pattern =
  /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d+))?(?:Z|([+-])([01]\d|2[0-3]):([0-5]\d))$/;

/**
 * Parses an RFC 3339 time, or returns undefined if Go would reject it. As in Go, digits beyond
 * nanoseconds are ignored.
 */
export function parseRfc3339(text: string): Rfc3339 | undefined {
  const [, localTime, digits = "", sign, hours = "0", minutes = "0"] =
    rfc3339Pattern.exec(text) ?? [];
  if (localTime === undefined) return undefined;
  const localS = Date.parse(`${localTime}Z`) / 1000;
  // `Date` rolls 30 February and 24:00 over to a later day, whereas Go rejects them.
  if (formatSeconds(localS) !== localTime) return undefined;
  const offsetSize = Number(hours) * 60 + Number(minutes);
  const offsetMinutes = sign === "-" ? 0 - offsetSize : offsetSize;
  const fraction = BigInt(digits.slice(0, 9).padEnd(9, "0"));
  return { ns: BigInt(localS - offsetMinutes * 60) * nsPerS + fraction, offsetMinutes };
}

/**
 * Formats Unix nanoseconds as RFC 3339, such as `2026-01-02T03:04:05.12Z`. Trailing zeros of the
 * fraction are omitted. Returns undefined for years outside 0–9999, which Go cannot encode.
 */
export function formatRfc3339(ns: bigint, offsetMinutes = 0): string | undefined {
  const fraction = ((ns % nsPerS) + nsPerS) % nsPerS;
  const localTime = formatSeconds(Number((ns - fraction) / nsPerS) + offsetMinutes * 60);
  if (localTime === undefined) return undefined;
  return localTime + formatFraction(fraction, 9) + formatOffset(offsetMinutes);
}

/** Returns `text` as Go would re-encode it after parsing, or undefined if Go would reject it. */
export function reencodeRfc3339(text: string): string | undefined {
  const time = parseRfc3339(text);
  return time === undefined ? undefined : formatRfc3339(time.ns, time.offsetMinutes);
}

/**
 * Formats Unix seconds as `2026-01-02T03:04:05`. Returns undefined for NaN and for years outside
 * 0–9999.
 */
function formatSeconds(seconds: number): string | undefined {
  const date = new Date(seconds * 1000);
  const year = date.getUTCFullYear();
  return year >= 0 && year <= 9999 ? date.toISOString().slice(0, -".000Z".length) : undefined;
}

/**
 * Formats a fraction as a decimal point and up to `places` digits, without trailing zeros. Returns
 * "" for zero.
 */
const formatFraction = (fraction: bigint, places: number): string =>
  fraction === 0n ? "" : `.${String(fraction).padStart(places, "0").replace(/0+$/, "")}`;

function formatOffset(offsetMinutes: number): string {
  if (offsetMinutes === 0) return "Z";
  const size = Math.abs(offsetMinutes);
  return `${offsetMinutes < 0 ? "-" : "+"}${twoDigits(Math.floor(size / 60))}:${twoDigits(size % 60)}`;
}

const twoDigits = (value: number): string => String(value).padStart(2, "0");

const maxInt64 = 2n ** 63n - 1n;

/**
 * Formats a duration like Go's `time.Duration`: `30.001s`, `-1m0s`, `960h0m0s`.
 *
 * @param ns the duration in nanoseconds. It is clamped to the int64 range, as in Go's `Time.Sub`
 */
export function goDuration(ns: bigint): string {
  const bounded = ns > maxInt64 ? maxInt64 : ns < -maxInt64 - 1n ? -maxInt64 - 1n : ns;
  const size = bounded < 0n ? -bounded : bounded;
  return `${bounded < 0n ? "-" : ""}${size < nsPerS ? belowOneSecond(size) : fromOneSecond(size)}`;
}

function fromOneSecond(ns: bigint): string {
  const minutes = ns / (60n * nsPerS);
  const seconds = `${decimal(ns % (60n * nsPerS), 9)}s`;
  if (minutes === 0n) return seconds;
  if (minutes < 60n) return `${minutes}m${seconds}`;
  return `${minutes / 60n}h${minutes % 60n}m${seconds}`;
}

function belowOneSecond(ns: bigint): string {
  if (ns === 0n) return "0s";
  if (ns < 1000n) return `${ns}ns`;
  if (ns < 1_000_000n) return `${decimal(ns, 3)}µs`;
  return `${decimal(ns, 6)}ms`;
}

/** Formats `value` / 10^`places` without trailing zeros. */
function decimal(value: bigint, places: number): string {
  const unit = 10n ** BigInt(places);
  return `${value / unit}${formatFraction(value % unit, places)}`;
}
