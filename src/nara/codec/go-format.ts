/**
 * Prints strings, numbers and maps exactly as Go's encoding/json and fmt do
 * (docs/reference/protocol/identity.md §11).
 */
import { compareUtf8 } from "./utf8.ts";

/** Prints a string with Go's HTML-safe escapes. A lone surrogate is printed as `\ufffd`. */
export function goString(text: string): string {
  if (!needsEscape.test(text)) return `"${text}"`;
  const parts = text.split(/\p{Surrogate}/u).map((part) => JSON.stringify(part).slice(1, -1));
  let escaped = parts.join("\\ufffd");
  // A function that is called for each match would be several times slower.
  for (const unsafe of htmlUnsafe) escaped = escaped.replaceAll(unsafe, unicodeEscape(unsafe));
  return `"${escaped}"`;
}

/** Prints a float64. JavaScript and Go print the same digits and exponents, except for −0. */
export function goFloat(value: number): string {
  if (!Number.isFinite(value)) throw new RangeError(`JSON cannot represent ${value}`);
  return Object.is(value, -0) ? "-0" : String(value);
}

/** Prints a map, with its keys sorted by their UTF-8 bytes. */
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

/** `toFixed` prints larger numbers with an exponent. */
const tooLargeForJs = 1e21;

/**
 * Prints `value` with `digits` decimals like Go's `%.Nf`: from the exact decimal value, with ties
 * rounded to even. NaN and infinities are printed as in Go.
 */
export function goFixed(value: number, digits: number): string {
  if (Number.isNaN(value)) return "NaN";
  if (!Number.isFinite(value)) return value > 0 ? "+Inf" : "-Inf";
  const sign = value < 0 || Object.is(value, -0) ? "-" : "";
  const size = Math.abs(value);
  if (size >= tooLargeForJs) return sign + BigInt(size) + (0).toFixed(digits).slice(1);
  // `toFixed` also rounds the exact value, but it rounds ties up. The ties are the odd multiples of
  // 2^-(digits + 1). They have exactly one more decimal, which is a 5.
  const isTie = (size * 2 ** (digits + 1)) % 2 === 1;
  if (!isTie) return sign + size.toFixed(digits);
  const roundedDown = size.toFixed(digits + 1).replace(/\.?5$/, "");
  return sign + (/[02468]$/.test(roundedDown) ? roundedDown : size.toFixed(digits));
}
