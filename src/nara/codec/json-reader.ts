/**
 * Reads JSON text from left to right. It is as strict as Go, enforces limits, and keeps all digits
 * of numbers.
 *
 * After the first error the reader stands at the end of the text and keeps the reason in `refusal`.
 * All later reads do nothing. So callers check `refusal` only once, at the end.
 */
import { maxDepth, maxEntries, maxFrameBytes, maxStringBytes } from "../base/limits.ts";
import { utf8Length, wellFormed } from "./utf8.ts";

/** Why a text was refused: drop reasons (base/drops.ts). */
export type JsonRefusal =
  | "malformed"
  | "mistyped"
  | "out_of_range"
  | "too_large"
  | "too_deep"
  | "too_many_entries"
  | "too_long";

export interface JsonLimits {
  /** UTF-16 units of the whole text, which are never more than its bytes. */
  readonly size: number;
  readonly depth: number;
  /** Entries of any one list or object. */
  readonly entries: number;
  /** UTF-8 bytes of any one string or key. */
  readonly stringBytes: number;
}

/** Limits of a plaza message (base/limits.ts). */
export const plazaLimits: JsonLimits = {
  size: maxFrameBytes,
  depth: maxDepth,
  entries: maxEntries,
  stringBytes: maxStringBytes,
};

export interface JsonReader {
  readonly text: string;
  readonly limits: JsonLimits;
  position: number;
  depth: number;
  refusal: JsonRefusal | undefined;
}

export function jsonReader(text: string, limits: JsonLimits): JsonReader {
  const reader: JsonReader = { text, limits, position: 0, depth: 0, refusal: undefined };
  if (text.length > limits.size) refuseJson(reader, "too_large");
  return reader;
}

/** Records the refusal, unless there is one already, and moves to the end of the text. */
export function refuseJson(reader: JsonReader, refusal: JsonRefusal): void {
  reader.refusal ??= refusal;
  reader.position = reader.text.length;
}

/** Skips white space and returns the code of the next character, NaN at the end. */
export function peek(reader: JsonReader): number {
  const { text } = reader;
  let code = text.charCodeAt(reader.position);
  while (code === space || code === lineFeed || code === tab || code === carriageReturn) {
    code = text.charCodeAt(++reader.position);
  }
  return code;
}

/** Refuses the text if anything but white space follows. */
export function readEnd(reader: JsonReader): void {
  peek(reader);
  if (reader.position < reader.text.length) refuseJson(reader, "malformed");
}

/** Skips `expected` if it comes next, and returns whether it did. */
export function skipIfPresent(reader: JsonReader, expected: string): boolean {
  if (!reader.text.startsWith(expected, reader.position)) return false;
  reader.position += expected.length;
  return true;
}

/** Reads `null`, `true` or `false`. */
export function readLiteral(reader: JsonReader, word: "null" | "true" | "false"): void {
  if (reader.text.startsWith(word, reader.position)) reader.position += word.length;
  else refuseJson(reader, "malformed");
}

/** Reads `null` if it comes next, and returns whether it did. */
export function readNull(reader: JsonReader): boolean {
  if (peek(reader) !== letterN) return false;
  readLiteral(reader, "null");
  return true;
}

/**
 * Moves to the next key of an object. Returns false after its end. `index` is 0 for the first key.
 */
export const nextMember = (reader: JsonReader, index: number): boolean =>
  nextEntry(reader, closeBrace, index);

/**
 * Moves to the next element of an array. Returns false after its end. `index` is 0 for the first
 * element.
 */
export const nextElement = (reader: JsonReader, index: number): boolean =>
  nextEntry(reader, closeBracket, index);

/** Calls `entry` for each key. `entry` must read the value. */
export function readObject(reader: JsonReader, entry: (key: string) => void): void {
  for (let index = 0; nextMember(reader, index); index++) {
    const key = readKey(reader);
    if (reader.refusal === undefined) entry(key);
  }
}

/**
 * Reads a string. The reader must stand at its opening quote. Lone surrogates become U+FFFD, as in
 * Go.
 */
export function readString(reader: JsonReader): string {
  const { text, limits } = reader;
  const start = reader.position + 1;
  let end = start;
  let plain = true;
  let code = text.charCodeAt(end);
  while (code !== quote) {
    if (!(code >= space)) {
      refuseJson(reader, "malformed");
      return "";
    }
    if (code === backslash) {
      plain = false;
      end++;
    } else if (code >= firstSurrogate && code <= lastSurrogate) {
      plain = false;
    }
    code = text.charCodeAt(++end);
  }
  reader.position = end + 1;
  const raw = text.slice(start, end);
  const value = copyText(plain ? raw : wellFormed(unescaped(reader, raw)));
  if (value.length * 3 > limits.stringBytes && utf8Length(value) > limits.stringBytes) {
    refuseJson(reader, "too_long");
    return "";
  }
  return value;
}

/**
 * Copies a text. Engines keep a whole text in memory as long as a part of it is used. Without a
 * copy, a key that the nara remembers would keep the 256 KiB message that contained it.
 */
export const copyText = (part: string): string =>
  part.length < longestAlwaysCopied ? part : [part.slice(0, 1), part.slice(1)].join("");

/**
 * V8 always copies parts that are shorter than this. Other engines waste little memory with them.
 */
const longestAlwaysCopied = 13;

/** Reads a number and returns its text; "" after a refusal. */
export function readNumber(reader: JsonReader): string {
  const { text } = reader;
  const start = reader.position;
  let end = start;
  if (text.charCodeAt(end) === minus) end++;
  end = text.charCodeAt(end) === digit0 ? end + 1 : endOfDigits(reader, end);
  if (text.charCodeAt(end) === dot) end = endOfDigits(reader, end + 1);
  const code = text.charCodeAt(end);
  if (code === letterE || code === capitalE) {
    const sign = text.charCodeAt(end + 1);
    end = endOfDigits(reader, sign === plus || sign === minus ? end + 2 : end + 1);
  }
  if (reader.refusal !== undefined) return "";
  reader.position = end;
  return text.slice(start, end);
}

/**
 * Skips a value of any kind, and checks it like all others. It needs no recursion, so deep values
 * cannot overflow the call stack.
 */
export function skipValue(reader: JsonReader): void {
  const open: { readonly close: number; entries: number }[] = [];
  do {
    const close = skipScalarOrOpen(reader);
    if (close !== undefined) open.push({ close, entries: 0 });
  } while (skipToValue(reader, open));
}

/** Reads a value of any kind and returns its text exactly as sent. */
export function readRaw(reader: JsonReader): string {
  peek(reader);
  const start = reader.position;
  skipValue(reader);
  return reader.refusal === undefined ? reader.text.slice(start, reader.position) : "";
}

export type JsonKind =
  | "object"
  | "array"
  | "string"
  | "number"
  | "null"
  | "true"
  | "false"
  | "none";

/** The kind of a value that begins with the character `code`. */
export function jsonKindOf(code: number): JsonKind {
  switch (code) {
    case openBrace:
      return "object";
    case openBracket:
      return "array";
    case quote:
      return "string";
    case letterN:
      return "null";
    case letterT:
      return "true";
    case letterF:
      return "false";
    case minus:
      return "number";
    default:
      return code >= digit0 && code <= digit9 ? "number" : "none";
  }
}

const tab = 0x09;
const lineFeed = 0x0a;
const carriageReturn = 0x0d;
const space = 0x20;
const quote = 0x22;
const plus = 0x2b;
const comma = 0x2c;
const minus = 0x2d;
const dot = 0x2e;
const digit0 = 0x30;
const digit9 = 0x39;
const colon = 0x3a;
const capitalE = 0x45;
const openBracket = 0x5b;
const backslash = 0x5c;
const closeBracket = 0x5d;
const letterE = 0x65;
const letterF = 0x66;
const letterN = 0x6e;
const letterT = 0x74;
const openBrace = 0x7b;
const closeBrace = 0x7d;
const firstSurrogate = 0xd800;
const lastSurrogate = 0xdfff;

/**
 * Skips the opening character or a comma. Returns false after the closing character, or after a
 * refusal.
 */
function nextEntry(reader: JsonReader, close: number, index: number): boolean {
  if (index === 0) {
    if (++reader.depth > reader.limits.depth) refuseJson(reader, "too_deep");
    reader.position++;
  }
  const code = peek(reader);
  if (code === close) {
    reader.position++;
    reader.depth--;
    return false;
  }
  if (index > 0) {
    if (code !== comma) refuseJson(reader, "malformed");
    reader.position++;
    if (peek(reader) === close) refuseJson(reader, "malformed");
  }
  if (index >= reader.limits.entries) refuseJson(reader, "too_many_entries");
  return reader.refusal === undefined;
}

/**
 * Skips a string, number, `true`, `false` or `null`. At an object or array it does not move, and
 * returns the closing character.
 */
function skipScalarOrOpen(reader: JsonReader): number | undefined {
  const kind = jsonKindOf(peek(reader));
  switch (kind) {
    case "object":
      return closeBrace;
    case "array":
      return closeBracket;
    case "string":
      readString(reader);
      break;
    case "number":
      readNumber(reader);
      break;
    case "none":
      refuseJson(reader, "malformed");
      break;
    default:
      readLiteral(reader, kind);
  }
  return undefined;
}

/** Moves to the next value inside the open objects and arrays. Returns false when there is none. */
function skipToValue(
  reader: JsonReader,
  open: { readonly close: number; entries: number }[],
): boolean {
  for (let inner = open.at(-1); inner !== undefined; inner = open.at(-1)) {
    if (nextEntry(reader, inner.close, inner.entries++)) {
      if (inner.close === closeBrace) readKey(reader);
      return true;
    }
    open.pop();
  }
  return false;
}

/** Reads a key and its colon. */
export function readKey(reader: JsonReader): string {
  if (peek(reader) !== quote) {
    refuseJson(reader, "malformed");
    return "";
  }
  const key = readString(reader);
  if (peek(reader) !== colon) refuseJson(reader, "malformed");
  reader.position++;
  return key;
}

/** Skips digits and returns the position after them. There must be at least one. */
function endOfDigits(reader: JsonReader, start: number): number {
  let end = start;
  let code = reader.text.charCodeAt(end);
  while (code >= digit0 && code <= digit9) code = reader.text.charCodeAt(++end);
  if (end === start) refuseJson(reader, "malformed");
  return end;
}

/** Resolves the escapes in the text between two quotes. Go and `JSON.parse` accept the same ones. */
function unescaped(reader: JsonReader, raw: string): string {
  try {
    return JSON.parse(`"${raw}"`);
  } catch {
    refuseJson(reader, "malformed");
    return "";
  }
}

/**
 * Converts a JSON key to the form in which Go compares it with ASCII field names: the case does not
 * matter, and the long s and the Kelvin sign equal s and k (docs/reference/protocol/events-and-ledger.md,
 * Traps).
 */
export const foldKey = (key: string): string => key.toLowerCase().replaceAll("\u017f", "s");
