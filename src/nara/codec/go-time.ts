/**
 * Times and durations in Go's formats. In JSON, a time is RFC 3339 with nanoseconds
 * (docs/reference/protocol/identity.md §11).
 */
import { nsPerS } from "../base/nanoseconds.ts";

export interface Rfc3339 {
  /** Unix nanoseconds. */
  readonly ns: bigint;
  /** Time zone of the text, in minutes east of UTC. */
  readonly offsetMinutes: number;
}

/** The local time in whole seconds, the fraction, and the sign, hours and minutes of the offset. */
const shape = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d+))?(?:Z|([+-])([01]\d|2[0-3]):([0-5]\d))$/;

/** Undefined if Go would refuse `text`. Digits after the nanoseconds are ignored, as in Go. */
export function parseRfc3339(text: string): Rfc3339 | undefined {
  const [, localTime, digits = "", sign, hours = "0", minutes = "0"] = shape.exec(text) ?? [];
  if (localTime === undefined) return undefined;
  const localS = Date.parse(`${localTime}Z`) / 1000;
  // `Date` accepts 30 February and 24:00 as times of a later day, but Go refuses them.
  if (formatSeconds(localS) !== localTime) return undefined;
  const offsetSize = Number(hours) * 60 + Number(minutes);
  const offsetMinutes = sign === "-" ? 0 - offsetSize : offsetSize;
  const fraction = BigInt(digits.slice(0, 9).padEnd(9, "0"));
  return { ns: BigInt(localS - offsetMinutes * 60) * nsPerS + fraction, offsetMinutes };
}

/**
 * For example `2026-01-02T03:04:05.12Z`. The fraction has no trailing zeros and is left out when it
 * is zero. Offset 0 is printed as `Z`. Undefined for years outside 0–9999, which Go cannot print.
 */
export function formatRfc3339(ns: bigint, offsetMinutes = 0): string | undefined {
  const fraction = ((ns % nsPerS) + nsPerS) % nsPerS;
  const localTime = formatSeconds(Number((ns - fraction) / nsPerS) + offsetMinutes * 60);
  if (localTime === undefined) return undefined;
  return localTime + formatFraction(fraction, 9) + formatOffset(offsetMinutes);
}

/** What Go prints after it has read `text`; undefined if it refuses the text. */
export function reencodeRfc3339(text: string): string | undefined {
  const time = parseRfc3339(text);
  return time === undefined ? undefined : formatRfc3339(time.ns, time.offsetMinutes);
}

/** Prints Unix seconds as `2026-01-02T03:04:05`. Undefined for NaN, and for years outside 0–9999. */
function formatSeconds(seconds: number): string | undefined {
  const date = new Date(seconds * 1000);
  const year = date.getUTCFullYear();
  return year >= 0 && year <= 9999 ? date.toISOString().slice(0, -".000Z".length) : undefined;
}

/** The decimal point and `places` digits, without trailing zeros; "" for zero. */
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
 * Prints durations like Go's time.Duration: `30.001s`, `-1m0s`, `960h0m0s`.
 *
 * @param ns values outside an int64 are replaced by the nearest int64, as in Go's subtraction of
 * times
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

/** `value` / 10^`places`, without trailing zeros. */
function decimal(value: bigint, places: number): string {
  const unit = 10n ** BigInt(places);
  return `${value / unit}${formatFraction(value % unit, places)}`;
}
