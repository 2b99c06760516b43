/** Prints JSON exactly as Go's encoding/json does (docs/reference/protocol/identity.md §11). */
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
