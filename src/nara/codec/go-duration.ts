/** Prints durations like Go's time.Duration: `30.001s`, `-1m0s`, `960h0m0s`. */
import { nsPerS } from "../base/nanoseconds.ts";

const maxInt64 = 2n ** 63n - 1n;

/**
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
  const fraction = String(value % unit)
    .padStart(places, "0")
    .replace(/0+$/, "");
  return fraction === "" ? String(value / unit) : `${value / unit}.${fraction}`;
}
