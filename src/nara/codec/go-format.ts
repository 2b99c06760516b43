/**
 * Formats strings, numbers and maps byte for byte as Go's encoding/json and fmt packages do
 * (docs/reference/protocol/identity.md §11).
 */
import { compareUtf8 } from "./utf8.ts";

/** Encodes a JSON string with Go's HTML-safe escapes. A lone surrogate becomes `\ufffd`. */
export function goString(text: string): string {
  if (!needsEscape.test(text)) return `"${text}"`;
  const parts = text.split(/\p{Surrogate}/u).map((part) => JSON.stringify(part).slice(1, -1));
  let escaped = parts.join("\\ufffd");
  // One `replaceAll` per character is several times faster than a replacer callback.
  for (const unsafe of htmlUnsafe) escaped = escaped.replaceAll(unsafe, unicodeEscape(unsafe));
  return `"${escaped}"`;
}

/**
 * Encodes a float64 as JSON. JavaScript and Go format numbers identically, except for −0. Throws a
 * `RangeError` for NaN and infinities.
 */
export function goFloat(value: number): string {
  if (!Number.isFinite(value)) throw new RangeError(`JSON cannot represent ${value}`);
  return Object.is(value, -0) ? "-0" : String(value);
}

/** Encodes a map as a JSON object, with its keys sorted by their UTF-8 bytes. */
export function goMap<Value>(
  map: ReadonlyMap<string, Value>,
  print: (value: Value) => string,
): string {
  const entries = [...map].sort(([left], [right]) => compareUtf8(left, right));
  return `{${entries.map(([key, value]) => `${goString(key)}:${print(value)}`).join(",")}}`;
}

const needsEscape = /["\\\p{Cc}<>&\u2028\u2029\ud800-\udfff]/u;
const htmlUnsafe = "<>&\u2028\u2029";

const unicodeEscape = (character: string): string =>
  `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;

/** From this magnitude on, `toFixed` switches to exponential notation. */
const tooLargeForJs = 1e21;

/**
 * Formats `value` with `digits` decimals like Go's `%.Nf`, which rounds the exact value half to
 * even. NaN and infinities are spelled as in Go.
 */
export function goFixed(value: number, digits: number): string {
  if (Number.isNaN(value)) return "NaN";
  if (!Number.isFinite(value)) return value > 0 ? "+Inf" : "-Inf";
  const sign = value < 0 || Object.is(value, -0) ? "-" : "";
  const size = Math.abs(value);
  if (size >= tooLargeForJs) return sign + BigInt(size) + (0).toFixed(digits).slice(1);
  // `toFixed` rounds ties up, whereas Go rounds them to even. A double is a tie only if it is an
  // odd multiple of 2^-(digits + 1). Such a value has `digits + 1` decimals and ends in 5.
  const isTie = (size * 2 ** (digits + 1)) % 2 === 1;
  if (!isTie) return sign + size.toFixed(digits);
  const roundedDown = size.toFixed(digits + 1).replace(/\.?5$/, "");
  return sign + (/[02468]$/.test(roundedDown) ? roundedDown : size.toFixed(digits));
}
