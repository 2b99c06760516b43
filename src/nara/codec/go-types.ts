/**
 * Composable JSON codecs that mirror Go types, so that messages are decoded and encoded exactly as
 * by the Go implementation of the protocol.
 *
 * Decoding follows Go's encoding/json: keys are case-insensitive, unknown keys are skipped, `null`
 * leaves the previous value unchanged, and a missing field has its zero value. If a key is
 * repeated, the second value is decoded into the first, which merges structs and list elements.
 * json-reader.ts adds size limits. See docs/reference/protocol/identity.md §11 and
 * docs/reference/protocol/events-and-ledger.md, section "Traps".
 */
import type { GenericSchema } from "valibot";
import { err, ok, type Result } from "../base/result.ts";
import { decodeBase64, encodeBase64 } from "./base64.ts";
import { goFloat, goMap as printMap, goString as printString } from "./go-format.ts";
import {
  failJson,
  foldKey,
  type JsonError,
  type JsonLimits,
  type JsonReader,
  jsonKindOf,
  jsonReader,
  nextElement,
  nextMember,
  peek,
  plazaLimits,
  readEnd,
  readKey,
  readLiteral,
  readNull,
  readNumber,
  readObject,
  readRaw,
  readString,
  skipIfPresent,
  skipValue,
} from "./json-reader.ts";
import {
  type PlainForm,
  plainBool,
  plainFloat,
  plainInteger,
  plainStruct,
  plainText,
} from "./plain-form.ts";
import { utf8Length } from "./utf8.ts";

/**
 * The JSON codec for one Go type. Codecs describe the payloads of messages, so that they are
 * encoded exactly as by the Go implementation of the protocol.
 *
 * @category Service messages
 */
export interface GoType<Value> {
  /**
   * Whether a struct omits this field when it is empty (Go's `omitempty`).
   *
   * @internal
   */
  readonly omitEmpty?: boolean;
  /** Returns the value that a missing field has, such as "" or 0. */
  zero(): Value;
  /**
   * Whether `read` handles `null` itself. Otherwise `null` leaves the previous value unchanged.
   *
   * @internal
   */
  readonly readsNull?: boolean;
  /**
   * Reads one value. Structs and lists merge it into `previous`.
   *
   * @internal
   */
  read(reader: JsonReader, previous: Value): Value;
  /** @internal */
  isEmpty(value: Value): boolean;
  /** Encodes a value as JSON. */
  print(value: Value): string;
  /**
   * Returns why a value cannot be encoded, or could not be decoded within `limits`. Only the
   * library's codecs have this check, because plain JavaScript can pass them anything.
   *
   * @param path names the value in the message, such as `payload.tags[2]`
   * @internal
   */
  readonly validate?:
    | ((value: unknown, path: string, limits?: JsonLimits) => string | undefined)
    | undefined;
  /**
   * The fast path for canonically encoded input (plain-form.ts), if the type has one.
   *
   * @internal
   */
  readonly plain?: PlainForm<Value> | undefined;
}

/**
 * The type of the values of a codec.
 *
 * @category Service messages
 */
export type ValueOf<Type> = Type extends GoType<infer Value> ? Value : never;

/** Throws a `TypeError` if a value from a plain JavaScript program is not a codec. */
export function assertCodec(value: unknown, subject: string): void {
  if (typeof Object(value).print !== "function")
    throw new TypeError(
      `${subject} must be a codec, such as text or struct({ name: text }). A schema, such as shortText, is only for commands`,
    );
}

const mismatch = (path: string, expected: string, given: unknown): string =>
  `${path} must be ${expected}, but is ${describeValue(given)}`;

const maxQuotedLength = 40;

function describeValue(value: unknown): string {
  if (typeof value === "string")
    return value.length > maxQuotedLength ? "a string" : JSON.stringify(value);
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value === "function") return "a function";
  if (typeof value !== "object" || value === null) return String(value);
  return Array.isArray(value) ? "an array" : "an object";
}

const expecting =
  (expected: string, matches: (value: unknown) => boolean) => (value: unknown, path: string) =>
    matches(value) ? undefined : mismatch(path, expected, value);

/** Decodes `source`, which must contain exactly one JSON value. Never throws. */
export function decodeGo<Value>(
  type: GoType<Value>,
  source: string,
  limits: JsonLimits = plazaLimits,
): Result<Value, JsonError> {
  const reader = jsonReader(source, limits);
  const value = readInto(type, reader, type.zero());
  readEnd(reader);
  return toResult(reader, value);
}

/**
 * Decodes the first JSON value in `source` and ignores the rest, as Go naras do with HTTP bodies.
 */
export function decodeGoStream<Value>(
  type: GoType<Value>,
  source: string,
  limits: JsonLimits = plazaLimits,
): Result<Value, JsonError> {
  const reader = jsonReader(source, limits);
  return toResult(reader, readInto(type, reader, type.zero()));
}

const toResult = <Value>({ error }: JsonReader, value: Value): Result<Value, JsonError> =>
  error === undefined ? ok(value) : err(error);

/** Encodes `value` as JSON, byte for byte as Go does. */
export const encodeGo = <Value>(type: GoType<Value>, value: Value): string => type.print(value);

/** Returns `type` with Go's `omitempty` option. */
export const omitEmpty = <Value>(type: GoType<Value>): GoType<Value> => ({
  ...type,
  omitEmpty: true,
});

/**
 * The codec for a string.
 *
 * @category Service messages
 */
export const text: GoType<string> = {
  zero: () => "",
  read: (reader) => {
    if (jsonKindOf(peek(reader)) === "string") return readString(reader);
    return wrongType(reader, "");
  },
  isEmpty: (value) => value === "",
  print: printString,
  validate(value, path, limits) {
    if (typeof value !== "string") return mismatch(path, "a string", value);
    return limits && utf8Length(value) > limits.stringBytes
      ? `${path} must have at most ${limits.stringBytes} bytes, but has ${utf8Length(value)}`
      : undefined;
  },
  plain: plainText,
};

/**
 * The codec for a boolean.
 *
 * @category Service messages
 */
export const bool: GoType<boolean> = {
  zero: () => false,
  read: (reader) => {
    const kind = jsonKindOf(peek(reader));
    if (kind !== "true" && kind !== "false") return wrongType(reader, false);
    readLiteral(reader, kind);
    return kind === "true";
  },
  isEmpty: (value) => !value,
  print: String,
  validate: expecting("a boolean", (value) => typeof value === "boolean"),
  plain: plainBool,
};

/**
 * The codec for a finite number.
 *
 * @category Service messages
 */
export const float64: GoType<number> = {
  zero: () => 0,
  read: (reader) => {
    if (jsonKindOf(peek(reader)) !== "number") return wrongType(reader, 0);
    const value = Number(readNumber(reader));
    return Number.isFinite(value) ? value : failWith(reader, "out_of_range", 0);
  },
  isEmpty: (value) => value === 0,
  print: goFloat,
  validate: expecting("a finite number", Number.isFinite),
  plain: plainFloat,
};

export const int64: GoType<bigint> = integer((value) => BigInt.asIntN(64, value) === value);

/** Go's uint64. Like Go, this rejects `-0`. */
export const uint64: GoType<bigint> = integer((value, written) =>
  written.startsWith("-") ? false : BigInt.asUintN(64, value) === value,
);

/**
 * An int64 that is represented as a JavaScript number. Values beyond ±(2⁵³ − 1) are rejected.
 *
 * @category Service messages
 */
export const safeInt: GoType<number> = {
  zero: () => 0,
  read: (reader, previous) => {
    const value = Number(int64.read(reader, BigInt(previous)));
    return Number.isSafeInteger(value) ? value : failWith(reader, "out_of_range", 0);
  },
  isEmpty: (value) => value === 0,
  print: String,
  validate: expecting("a safe integer", Number.isSafeInteger),
};

/** Any JSON value as its unparsed source text, like Go's `json.RawMessage`. "" if absent. */
export const raw: GoType<string> = {
  readsNull: true,
  zero: () => "",
  read: (reader) => readRaw(reader),
  isEmpty: (value) => value === "",
  print: (value) => (value === "" ? "null" : value),
};

/** Returns the codec for a Go pointer, which is undefined if absent or null. */
export const pointer = <Value>(type: GoType<Value>): GoType<Value | undefined> => ({
  readsNull: true,
  zero: () => undefined,
  read: (reader, previous) =>
    readNull(reader) ? undefined : type.read(reader, previous ?? type.zero()),
  isEmpty: (value) => value === undefined,
  print: (value) => (value === undefined ? "null" : type.print(value)),
});

/**
 * Returns the codec for a list (a Go slice). Its value is `null` if the sender has omitted the list
 * or sent `null`, so read it with `?? []`. Go encodes a nil slice and an empty slice differently,
 * and a signature covers the difference.
 *
 * @param maxLength the longest list that the caller accepts. A longer list is truncated to
 *   `maxLength + 1` elements, which bounds memory use and still lets the caller reject it
 * @throws `TypeError` if `type` is not a codec
 * @category Service messages
 */
export const list = <Value>(
  type: GoType<Value>,
  maxLength = Number.POSITIVE_INFINITY,
): GoType<readonly Value[] | null> => {
  assertCodec(type, "the element of a list");
  return {
    readsNull: true,
    zero: () => null,
    read: (reader, previous) => {
      if (readNull(reader)) return null;
      if (jsonKindOf(peek(reader)) !== "array") return wrongType(reader, null);
      const values: Value[] = [];
      for (let index = 0; nextElement(reader, index); index++) {
        if (index > maxLength) skipValue(reader);
        else values.push(readInto(type, reader, previous?.[index] ?? type.zero()));
      }
      return values;
    },
    isEmpty: (value) => value === null || value.length === 0,
    print: (value) =>
      value === null ? "null" : `[${value.map((item) => type.print(item)).join(",")}]`,
    validate(value, path, limits) {
      if (value === null) return undefined;
      if (!Array.isArray(value)) return mismatch(path, "an array or null", value);
      if (limits && value.length > limits.entries)
        return `${path} must have at most ${limits.entries} elements, but has ${value.length}`;
      for (const [index, item] of value.entries()) {
        const problem = type.validate?.(item, `${path}[${index}]`, limits);
        if (problem !== undefined) return problem;
      }
      return undefined;
    },
  };
};

/**
 * Returns the codec for a Go map with string keys, which is null if absent or null. If a map key is
 * repeated, the last value wins.
 */
export const map = <Value>(type: GoType<Value>): GoType<ReadonlyMap<string, Value> | null> => ({
  readsNull: true,
  zero: () => null,
  read: (reader, previous) => {
    if (readNull(reader)) return null;
    if (jsonKindOf(peek(reader)) !== "object") return wrongType(reader, null);
    // Mutate the previous map instead of copying it, because a hostile message can repeat the field
    // thousands of times.
    const values = (previous ?? new Map()) as Map<string, Value>;
    readObject(reader, (key) => values.set(key, readInto(type, reader, type.zero())));
    return values;
  },
  isEmpty: (value) => value === null || value.size === 0,
  print: (value) => (value === null ? "null" : printMap(value, (item) => type.print(item))),
});

/**
 * The codecs of the fields of a struct, by name. A valibot schema, such as `shortText`, is not a
 * codec. Its `kind` is "schema", so the `kind` here makes the compiler name the remedy.
 *
 * @category Service messages
 */
export type StructFields = Readonly<
  Record<string, { readonly kind?: "a codec, such as text" } & GoType<unknown>>
>;
/**
 * The type of the values of a struct. `struct` rejects a schema, but its field still gets a type, so
 * that the mistake causes only one error.
 *
 * @category Service messages
 */
export type StructOf<F> = {
  readonly [Name in keyof F]: F[Name] extends GenericSchema<unknown, infer Output>
    ? Output
    : ValueOf<F[Name]>;
};

/**
 * Returns the codec for a Go struct. The keys of `fields` are the names on the wire, and fields are
 * encoded in declaration order.
 *
 * @throws `TypeError` if a field is not a codec. Use `text` for a string, and not `shortText`
 * @category Service messages
 */
export function struct<const F extends Readonly<Record<string, unknown>>>(
  fields: F & StructFields,
): GoType<StructOf<F>> {
  for (const [name, type] of Object.entries(fields)) assertCodec(type, `the field "${name}"`);
  const members = Object.entries(fields).map(([name, type], position) => ({
    name,
    type,
    position,
    label: `${printString(name)}:`,
    commaAndLabel: `,${printString(name)}:`,
  }));
  const exact = new Map(members.map((member) => [member.name, member]));
  const folded = new Map(members.map((member) => [foldKey(member.name), member]));
  // Share one frozen zero value, because some structs have thirty fields.
  const zero = Object.freeze(
    Object.fromEntries(members.map(({ name, type }) => [name, type.zero()])),
  ) as StructOf<F>;
  return {
    plain: plainStruct<StructOf<F>>(fields),
    zero: () => zero,
    read: (reader, previous) => {
      if (jsonKindOf(peek(reader)) !== "object") return wrongType(reader, previous);
      const value: Record<string, unknown> = { ...previous };
      let next = 0;
      for (let index = 0; nextMember(reader, index); index++) {
        // Go encodes fields in declaration order, so try the expected key first. That avoids
        // parsing the key in most cases.
        const expected = members[next];
        let member =
          expected !== undefined && skipIfPresent(reader, expected.label) ? expected : undefined;
        if (member === undefined) {
          const key = readKey(reader);
          if (reader.error !== undefined) break;
          member = exact.get(key) ?? folded.get(foldKey(key));
        }
        if (member === undefined) {
          skipValue(reader);
        } else {
          next = member.position + 1;
          value[member.name] = readInto(member.type, reader, value[member.name]);
        }
      }
      return value as StructOf<F>;
    },
    isEmpty: () => false,
    print: (value) => {
      let printed = "";
      for (const { name, type, label, commaAndLabel } of members) {
        const inner = value[name];
        if (type.omitEmpty === true && type.isEmpty(inner)) continue;
        printed += printed === "" ? label : commaAndLabel;
        printed += type.print(inner);
      }
      return `{${printed}}`;
    },
    validate(value, path, limits) {
      if (typeof value !== "object" || value === null || Array.isArray(value))
        return mismatch(path, "an object", value);
      for (const { name, type } of members) {
        const problem = type.validate?.(Reflect.get(value, name), `${path}.${name}`, limits);
        if (problem !== undefined) return problem;
      }
      return undefined;
    },
  };
}

/** Reads one value into `previous`, as a struct does with its fields. */
export function readInto<Value>(type: GoType<Value>, reader: JsonReader, previous: Value): Value {
  if (type.readsNull !== true && readNull(reader)) return previous;
  return type.read(reader, previous);
}

/** Maximum number of characters in an int64 (including its sign) or a uint64. */
const longestInteger = 20;

function integer(fits: (value: bigint, written: string) => boolean): GoType<bigint> {
  return {
    zero: () => 0n,
    read: (reader) => {
      if (jsonKindOf(peek(reader)) !== "number") return wrongType(reader, 0n);
      const written = readNumber(reader);
      if (!/^-?\d+$/.test(written)) return failWith(reader, "mistyped", 0n);
      // Check the length first, because BigInt conversion takes quadratic time.
      if (written.length > longestInteger) return failWith(reader, "out_of_range", 0n);
      const value = BigInt(written);
      return fits(value, written) ? value : failWith(reader, "out_of_range", 0n);
    },
    isEmpty: (value) => value === 0n,
    print: String,
    plain: plainInteger(fits),
  };
}

/**
 * Fails the reader because the next value has the wrong type, and returns the placeholder `value`.
 */
const wrongType = <Value>(reader: JsonReader, value: Value): Value =>
  failWith(reader, jsonKindOf(peek(reader)) === "none" ? "malformed" : "mistyped", value);

function failWith<Value>(reader: JsonReader, error: JsonError, value: Value): Value {
  failJson(reader, error);
  return value;
}

const numberList = list(uint64);

/**
 * Go's `[]byte`: a base64 string, or null (docs/reference/protocol/identity.md §11). As in Go, an
 * array of numbers up to 255 is also accepted on input.
 */
export const bytes: GoType<Uint8Array | null> = {
  readsNull: true,
  zero: () => null,
  read: (reader) => {
    if (readNull(reader)) return null;
    const kind = jsonKindOf(peek(reader));
    if (kind === "string") {
      const decoded = decodeBase64(readString(reader));
      if (decoded !== undefined) return decoded;
    } else if (kind === "array") {
      const numbers = numberList.read(reader, null) ?? [];
      if (numbers.every((number) => number <= 255n)) return Uint8Array.from(numbers, Number);
    }
    failJson(reader, "mistyped");
    return null;
  },
  isEmpty: (value) => value === null || value.length === 0,
  print: (value) => (value === null ? "null" : `"${encodeBase64(value)}"`),
};

/**
 * Returns a codec that converts between a wire type and an internal representation, so that the
 * rest of the program can use its own names and units. `fromWire` is applied after decoding, and
 * `toWire` before encoding.
 */
export const convertedType = <Wire, Converted>(
  type: GoType<Wire>,
  fromWire: (wire: Wire) => Converted,
  toWire: (converted: Converted) => Wire,
): GoType<Converted> => {
  const zero = fromWire(type.zero());
  return {
    ...type,
    plain: undefined,
    validate: undefined,
    zero: () => zero,
    read: (reader, previous) =>
      fromWire(type.read(reader, previous === zero ? type.zero() : toWire(previous))),
    isEmpty: (value) => type.isEmpty(toWire(value)),
    print: (value) => type.print(toWire(value)),
  };
};
