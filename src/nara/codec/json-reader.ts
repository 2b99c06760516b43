/**
 * A pull parser for JSON. It is as strict as Go's parser, enforces size limits, and preserves all
 * digits of numbers.
 *
 * Errors are sticky: the first error is recorded in `reader.error` and moves the reader to the end
 * of the input, so all later reads are no-ops. Callers therefore check `reader.error` only once, at
 * the end.
 */
import { maxDepth, maxEntries, maxFrameBytes, maxStringBytes } from "../base/limits.ts";
import { utf8Length } from "./utf8.ts";

/** The parse errors. Each is also a `DropReason` (base/drops.ts). */
export type JsonError =
  | "malformed"
  | "mistyped"
  | "out_of_range"
  | "too_large"
  | "too_deep"
  | "too_many_entries"
  | "too_long";

export interface JsonLimits {
  /** Maximum input length in UTF-16 code units. */
  readonly size: number;
  readonly depth: number;
  /** Maximum number of entries in an array or object. */
  readonly entries: number;
  /** Maximum UTF-8 size of a string or key. */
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
  error: JsonError | undefined;
}

export function jsonReader(text: string, limits: JsonLimits): JsonReader {
  const reader: JsonReader = { text, limits, position: 0, depth: 0, error: undefined };
  if (text.length > limits.size) failJson(reader, "too_large");
  return reader;
}

/** Records `error` unless an earlier error exists, and moves the reader to the end of the input. */
export function failJson(reader: JsonReader, error: JsonError): void {
  reader.error ??= error;
  reader.position = reader.text.length;
}

/** Skips whitespace and returns the code of the next character, or NaN at the end of the input. */
export function peek(reader: JsonReader): number {
  const { text } = reader;
  let code = text.charCodeAt(reader.position);
  while (code === space || code === lineFeed || code === tab || code === carriageReturn) {
    code = text.charCodeAt(++reader.position);
  }
  return code;
}

/** Fails the reader unless only whitespace remains. */
export function readEnd(reader: JsonReader): void {
  peek(reader);
  if (reader.position < reader.text.length) failJson(reader, "malformed");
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
  else failJson(reader, "malformed");
}

/** Reads `null` if it comes next, and returns whether it did. */
export function readNull(reader: JsonReader): boolean {
  if (peek(reader) !== letterN) return false;
  readLiteral(reader, "null");
  return true;
}

/**
 * Advances to the next key of an object. Returns false at the end of the object. Pass `index` 0 for
 * the first key.
 */
export const nextMember = (reader: JsonReader, index: number): boolean =>
  nextEntry(reader, closeBrace, index);

/**
 * Advances to the next element of an array. Returns false at the end of the array. Pass `index` 0
 * for the first element.
 */
export const nextElement = (reader: JsonReader, index: number): boolean =>
  nextEntry(reader, closeBracket, index);

/** Reads an object, calling `entry` for each key. The callback must consume the value. */
export function readObject(reader: JsonReader, entry: (key: string) => void): void {
  for (let index = 0; nextMember(reader, index); index++) {
    const key = readKey(reader);
    if (reader.error === undefined) entry(key);
  }
}

/**
 * Reads a string. The reader must be at the opening quote. Lone surrogates become U+FFFD, as in Go.
 */
export function readString(reader: JsonReader): string {
  const { text, limits } = reader;
  const start = reader.position + 1;
  let end = start;
  let plain = true;
  let code = text.charCodeAt(end);
  while (code !== quote) {
    if (!(code >= space)) {
      failJson(reader, "malformed");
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
  const value = copyText(plain ? raw : unescaped(reader, raw).toWellFormed());
  if (value.length * 3 > limits.stringBytes && utf8Length(value) > limits.stringBytes) {
    failJson(reader, "too_long");
    return "";
  }
  return value;
}

/**
 * Copies a substring so that it no longer references its parent. JavaScript engines implement
 * substrings as slices that keep the parent alive, so a stored key could otherwise retain a whole
 * 256 KiB message.
 */
export const copyText = (part: string): string =>
  part.length < longestAlwaysCopied ? part : [part.slice(0, 1), part.slice(1)].join("");

/** V8 always copies substrings that are shorter than this. */
const longestAlwaysCopied = 13;

/** Reads a number and returns its source text, or "" on error. */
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
  if (reader.error !== undefined) return "";
  reader.position = end;
  return text.slice(start, end);
}

/**
 * Validates and skips a value of any type. Uses an explicit stack, so deep nesting cannot overflow
 * the call stack.
 */
export function skipValue(reader: JsonReader): void {
  const open: { readonly close: number; entries: number }[] = [];
  do {
    const close = skipScalarOrOpen(reader);
    if (close !== undefined) open.push({ close, entries: 0 });
  } while (skipToValue(reader, open));
}

/** Reads a value of any type and returns its source text, or "" on error. */
export function readRaw(reader: JsonReader): string {
  peek(reader);
  const start = reader.position;
  skipValue(reader);
  return reader.error === undefined ? reader.text.slice(start, reader.position) : "";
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

/** Returns the type of the JSON value that begins with the character `code`. */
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

/** Skips the opening bracket or a comma. Returns false after the closing bracket, or on error. */
function nextEntry(reader: JsonReader, close: number, index: number): boolean {
  if (index === 0) {
    if (++reader.depth > reader.limits.depth) failJson(reader, "too_deep");
    reader.position++;
  }
  const code = peek(reader);
  if (code === close) {
    reader.position++;
    reader.depth--;
    return false;
  }
  if (index > 0) {
    if (code !== comma) failJson(reader, "malformed");
    reader.position++;
    if (peek(reader) === close) failJson(reader, "malformed");
  }
  if (index >= reader.limits.entries) failJson(reader, "too_many_entries");
  return reader.error === undefined;
}

/**
 * Skips a string, number, `true`, `false` or `null`. At an object or array, returns the code of its
 * closing bracket without advancing.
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
      failJson(reader, "malformed");
      break;
    default:
      readLiteral(reader, kind);
  }
  return undefined;
}

/**
 * Advances to the next value within the `open` objects and arrays. Returns false once all are
 * closed.
 */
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
    failJson(reader, "malformed");
    return "";
  }
  const key = readString(reader);
  if (peek(reader) !== colon) failJson(reader, "malformed");
  reader.position++;
  return key;
}

/**
 * Returns the position after the run of digits at `start`. Fails the reader if there is no digit.
 */
function endOfDigits(reader: JsonReader, start: number): number {
  let end = start;
  let code = reader.text.charCodeAt(end);
  while (code >= digit0 && code <= digit9) code = reader.text.charCodeAt(++end);
  if (end === start) failJson(reader, "malformed");
  return end;
}

/**
 * Resolves the escape sequences in the body of a string. Go and `JSON.parse` accept the same
 * escapes.
 */
function unescaped(reader: JsonReader, raw: string): string {
  try {
    return JSON.parse(`"${raw}"`);
  } catch {
    failJson(reader, "malformed");
    return "";
  }
}

/**
 * Case-folds a JSON key as Go does when it matches ASCII field names. This includes folding the
 * long s (U+017F) to "s" and the Kelvin sign (U+212A) to "k"
 * (docs/reference/protocol/events-and-ledger.md, section "Traps").
 */
export const foldKey = (key: string): string => key.toLowerCase().replaceAll("\u017f", "s");
