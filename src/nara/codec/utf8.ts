/** Encodes and decodes UTF-8. Malformed input yields the same result as in Go. */

const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", { ignoreBOM: true });
const unitDecoder = new TextDecoder("utf-16le", { ignoreBOM: true });

/** Encodes `text` as UTF-8. A lone surrogate becomes U+FFFD. */
export const utf8 = (text: string): Uint8Array<ArrayBuffer> => encoder.encode(text);

/**
 * Encodes `text` into `buffer` and returns the number of bytes written. The buffer must have three
 * bytes per UTF-16 code unit.
 */
export const utf8Into = (text: string, buffer: Uint8Array): number =>
  encoder.encodeInto(text, buffer).written;

/**
 * Decodes UTF-8. As in Go, every byte that does not begin a valid sequence becomes one U+FFFD,
 * whereas `TextDecoder` emits a single U+FFFD for a whole truncated sequence. A byte order mark is
 * preserved.
 */
export function fromUtf8(bytes: Uint8Array): string {
  // Detect invalid input by looking for U+FFFD instead of using `fatal: true`. Exceptions are slow,
  // and an attacker could trigger thousands of them.
  const text = decoder.decode(bytes);
  return text.includes("\ufffd") ? decodeInvalidUtf8(bytes) : text;
}

/** Returns the UTF-8 size of `text` in bytes, without encoding it. */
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

/**
 * Compares strings by their UTF-8 bytes, which is code point order rather than JavaScript's UTF-16
 * order.
 */
export function compareUtf8(left: string, right: string): number {
  const shared = Math.min(left.length, right.length);
  for (let index = 0; index < shared; index++) {
    const a = left.charCodeAt(index);
    const b = right.charCodeAt(index);
    if (a !== b) return rank(a) - rank(b);
  }
  return left.length - right.length;
}

/**
 * Returns the sort key of a code unit. Surrogates encode code points above U+FFFF, so they sort
 * after all other units.
 */
const rank = (unit: number): number => (unit >= 0xd800 && unit < 0xe000 ? unit + 0x10000 : unit);

const isLowSurrogate = (unit: number): boolean => unit >= 0xdc00 && unit < 0xe000;

/**
 * Decodes invalid UTF-8 in a single pass, so that the time is linear even if every byte is invalid.
 */
function decodeInvalidUtf8(bytes: Uint8Array): string {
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

/** Decodes the valid sequence of `length` bytes that begins at `index`. */
function codePoint(bytes: Uint8Array, index: number, length: number): number {
  const first = bytes[index] ?? 0;
  if (length === 1) return first;
  let point = first & (0x7f >> length);
  for (let next = index + 1; next < index + length; next++)
    point = (point << 6) | ((bytes[next] ?? 0) & 0x3f);
  return point;
}

/**
 * Returns the length of the valid sequence at `index`, or 0 if there is none (Unicode Standard,
 * table 3-7).
 */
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
