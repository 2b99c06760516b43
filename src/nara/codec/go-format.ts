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
  // JavaScript also rounds the exact value, but it rounds ties up. Only a number with few binary
  // digits after the point can be a tie.
  if (size < tooLargeForJs && !Number.isInteger(size * 2 ** (digits + 1))) {
    return sign + size.toFixed(digits);
  }
  const units = roundedUnits(size, digits)
    .toString()
    .padStart(digits + 1, "0");
  if (digits === 0) return sign + units;
  return `${sign}${units.slice(0, -digits)}.${units.slice(-digits)}`;
}

/** value · 10^digits, rounded to the nearest integer, ties to even. `value` is not negative. */
function roundedUnits(value: number, digits: number): bigint {
  const { mantissa, exponent } = exactParts(value);
  const scaled = mantissa * 10n ** BigInt(digits);
  if (exponent >= 0) return scaled << BigInt(exponent);
  const shift = BigInt(-exponent);
  const floor = scaled >> shift;
  const twiceRest = (scaled - (floor << shift)) << 1n;
  const unit = 1n << shift;
  const up = twiceRest > unit || (twiceRest === unit && (floor & 1n) === 1n);
  return up ? floor + 1n : floor;
}

/** value = mantissa · 2^exponent, exactly (IEEE 754 binary64). */
function exactParts(value: number): { mantissa: bigint; exponent: number } {
  const view = new DataView(new ArrayBuffer(8));
  view.setFloat64(0, value);
  const bits = view.getBigUint64(0);
  const biased = Number((bits >> 52n) & 0x7ffn);
  const fraction = bits & ((1n << 52n) - 1n);
  if (biased === 0) return { mantissa: fraction, exponent: -1074 };
  return { mantissa: fraction | (1n << 52n), exponent: biased - 1075 };
}
