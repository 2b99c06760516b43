/**
 * Standard base64 (RFC 4648 §4). The decoder accepts exactly the input that Go's decoder accepts
 * (docs/reference/protocol/identity.md, section "Traps"). `@scure/base` rejects some of that input,
 * and a decoder based on `atob` takes up to twice as long.
 */

const alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
const invalid = 255;
const sextets: Uint8Array = (() => {
  const table = new Uint8Array(128).fill(invalid);
  for (let value = 0; value < alphabet.length; value++) table[alphabet.charCodeAt(value)] = value;
  return table;
})();

/** Engines limit the number of arguments in a call. */
const chunkBytes = 8192;

/** Encodes `bytes` with padding. */
export function encodeBase64(bytes: Uint8Array): string {
  let binary = "";
  // Spreading the bytes would be slower, and `subarray` would move a small array off the heap.
  for (let start = 0; start < bytes.length; start += chunkBytes)
    binary += Reflect.apply(String.fromCharCode, undefined, bytes.slice(start, start + chunkBytes));
  return btoa(binary);
}

/**
 * Decodes `text`, or returns undefined if Go would reject it. Padding is required, CR and LF are
 * skipped, and the unused low bits of the last character are ignored.
 */
export function decodeBase64(text: string): Uint8Array<ArrayBuffer> | undefined {
  const letters = stripNewlines(text);
  const length = decodedLength(letters);
  if (length === undefined) return undefined;
  const bytes = new Uint8Array(length);
  return fill(bytes, letters) ? bytes : undefined;
}

/**
 * Decodes `text` into `bytes`. Returns false if the text is invalid or does not fill the buffer
 * exactly, in which case the buffer's content is unspecified.
 */
export function decodeBase64Into(text: string, bytes: Uint8Array): boolean {
  const letters = stripNewlines(text);
  return decodedLength(letters) === bytes.length && fill(bytes, letters);
}

/**
 * Decodes a public key. Returns undefined unless `text` is the canonical encoding of 32 bytes:
 * keys are compared as strings, so a second spelling would be a second identity.
 */
export function decodePublicKey(text: string): Uint8Array<ArrayBuffer> | undefined {
  const bytes = text.length === 44 && canonicalForm.test(text) ? decodeBase64(text) : undefined;
  return bytes?.length === 32 ? bytes : undefined;
}

/**
 * Returns the canonical encoding of the bytes in `text`, or "" if `text` is invalid. Line breaks
 * and unused bits allow several encodings of the same bytes.
 */
export const canonicalBase64 = (text: string): string =>
  canonicalForm.test(text) ? text : encodeBase64(decodeBase64(text) ?? new Uint8Array());

/**
 * Matches canonical base64: padded, without line breaks, and with unused bits set to zero. Almost
 * all input matches, and so does not need to be decoded.
 */
const canonicalForm =
  /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/][AQgw]==|[A-Za-z0-9+/]{2}[AEIMQUYcgkosw048]=)?$/;

const stripNewlines = (text: string): string =>
  /[\r\n]/.test(text) ? text.replace(/[\r\n]/g, "") : text;

const paddingOf = (letters: string): number =>
  letters.endsWith("==") ? 2 : letters.endsWith("=") ? 1 : 0;

const decodedLength = (letters: string): number | undefined =>
  letters.length % 4 === 0 ? (letters.length / 4) * 3 - paddingOf(letters) : undefined;

function fill(bytes: Uint8Array, letters: string): boolean {
  const padding = paddingOf(letters);
  const whole = padding === 0 ? letters.length : letters.length - 4;
  let written = 0;
  for (let index = 0; index < whole; index += 4) {
    const first = sextetAt(letters, index);
    const second = sextetAt(letters, index + 1);
    const third = sextetAt(letters, index + 2);
    const fourth = sextetAt(letters, index + 3);
    if ((first | second | third | fourth) > lastSextet) return false;
    bytes[written++] = (first << 2) | (second >> 4);
    bytes[written++] = (second << 4) | (third >> 2);
    bytes[written++] = (third << 6) | fourth;
  }
  if (padding > 0) {
    const first = sextetAt(letters, whole);
    const second = sextetAt(letters, whole + 1);
    const third = padding === 1 ? sextetAt(letters, whole + 2) : 0;
    if ((first | second | third) > lastSextet) return false;
    bytes[written++] = (first << 2) | (second >> 4);
    if (padding === 1) bytes[written++] = (second << 4) | (third >> 2);
  }
  return true;
}

const lastSextet = 63;
const sextetAt = (letters: string, index: number): number =>
  sextets[letters.charCodeAt(index)] ?? invalid;

/**
 * Returns the offset at which Go's decoder fails, or undefined if `text` is valid. Go's error
 * message contains this offset, and some error responses on the wire quote that message. Everything
 * before the offset is ASCII, so byte offsets and string indexes agree.
 */
export function base64ErrorIndex(text: string): number | undefined {
  const end = text.search(/[^A-Za-z0-9+/\r\n]|$/);
  const lettersInLastGroup = stripNewlines(text.slice(0, end)).length % 4;
  if (end === text.length) return lettersInLastGroup === 0 ? undefined : end - lettersInLastGroup;
  if (text[end] !== "=" || lettersInLastGroup < 2) return end;
  let next = skipNewlines(text, end + 1);
  if (lettersInLastGroup === 2) {
    if (next === text.length) return next;
    if (text[next] !== "=") return next - 1;
    next = skipNewlines(text, next + 1);
  }
  return next < text.length ? next : undefined;
}

const skipNewlines = (text: string, start: number): number =>
  start + text.slice(start).search(/[^\r\n]|$/);
