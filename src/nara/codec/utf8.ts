/** Encodes and decodes UTF-8. Malformed text gives the same result as in Go. */

const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", { ignoreBOM: true });
const unitDecoder = new TextDecoder("utf-16le", { ignoreBOM: true });

/** The UTF-8 bytes of `text`; a lone surrogate becomes U+FFFD. */
export const utf8 = (text: string): Uint8Array<ArrayBuffer> => encoder.encode(text);

/**
 * Writes the UTF-8 bytes of `text` and returns their number. `buffer` must have room for three
 * bytes per UTF-16 unit.
 */
export const utf8Into = (text: string, buffer: Uint8Array): number =>
  encoder.encodeInto(text, buffer).written;

/**
 * Decodes `bytes`. Every byte that does not begin a valid sequence becomes one U+FFFD, as in Go.
 * (The Encoding Standard makes one U+FFFD of a truncated sequence.) A byte order mark is kept.
 */
export function fromUtf8(bytes: Uint8Array): string {
  // A decoder that throws would let others cause thousands of exceptions, which are slow.
  const text = decoder.decode(bytes);
  return text.includes("\ufffd") ? fromBrokenUtf8(bytes) : text;
}

/** `text` with every lone surrogate replaced by U+FFFD. */
export const wellFormed = (text: string): string =>
  /\p{Surrogate}/u.test(text) ? text.replace(/\p{Surrogate}/gu, "\ufffd") : text;

/** Number of UTF-8 bytes of `text`. */
export function utf8Length(text: string): number {
  let length = text.length;
  for (let index = 0; index < text.length; index++) {
    const unit = text.charCodeAt(index);
    if (unit < 0x80) continue;
    if (unit >= 0xd800 && unit < 0xdc00 && isLowSurrogate(text.charCodeAt(index + 1))) {
      index++;
      length += 2;
    } else {
      length += unit < 0x800 ? 1 : 2;
    }
  }
  return length;
}

/** Compares texts by their UTF-8 bytes. This is the order of code points, not of UTF-16 units. */
export function compareUtf8(left: string, right: string): number {
  const shared = Math.min(left.length, right.length);
  for (let index = 0; index < shared; index++) {
    const a = left.charCodeAt(index);
    const b = right.charCodeAt(index);
    if (a !== b) return rank(a) - rank(b);
  }
  return left.length - right.length;
}

/** Surrogates stand for code points above U+FFFF, so they come after all other units. */
const rank = (unit: number): number => (unit >= 0xd800 && unit < 0xe000 ? unit + 0x10000 : unit);

const isLowSurrogate = (unit: number): boolean => unit >= 0xdc00 && unit < 0xe000;

/** Works in one pass, so that completely broken bytes take no longer than others. */
function fromBrokenUtf8(bytes: Uint8Array): string {
  const units = new Uint16Array(bytes.length);
  let count = 0;
  for (let index = 0; index < bytes.length; ) {
    const length = sequenceLength(bytes, index);
    const point = length === 0 ? 0xfffd : codePoint(bytes, index, length);
    if (point < 0x10000) {
      units[count++] = point;
    } else {
      units[count++] = 0xd7c0 + (point >> 10);
      units[count++] = 0xdc00 + (point & 0x3ff);
    }
    index += length === 0 ? 1 : length;
  }
  return unitDecoder.decode(units.subarray(0, count));
}

/** @param length bytes of the valid sequence that begins at `index` */
function codePoint(bytes: Uint8Array, index: number, length: number): number {
  const first = bytes[index] ?? 0;
  if (length === 1) return first;
  let point = first & (0x7f >> length);
  for (let next = index + 1; next < index + length; next++)
    point = (point << 6) | ((bytes[next] ?? 0) & 0x3f);
  return point;
}

/** Length of the valid sequence that begins at `index`; 0 if there is none (Unicode, table 3-7). */
function sequenceLength(bytes: Uint8Array, index: number): number {
  const first = bytes[index] ?? 0;
  if (first < 0x80) return 1;
  const length = first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : 2;
  if (first < 0xc2 || first > 0xf4) return 0;
  const second = bytes[index + 1] ?? 0;
  const lowest = first === 0xe0 ? 0xa0 : first === 0xf0 ? 0x90 : 0x80;
  const highest = first === 0xed ? 0x9f : first === 0xf4 ? 0x8f : 0xbf;
  if (second < lowest || second > highest) return 0;
  for (let next = 2; next < length; next++) {
    const byte = bytes[index + next] ?? 0;
    if (byte < 0x80 || byte > 0xbf) return 0;
  }
  return length;
}
