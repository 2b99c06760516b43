/**
 * Reads and prints JSON values by the types that the reference declares in Go.
 *
 * Reading follows Go's JSON package: the case of keys does not matter, unknown keys are skipped,
 * `null` leaves the previous value, and a missing field has its zero value. If a key is repeated,
 * the second value is read into the first one, so structs and list elements are merged. Limits are
 * added by json-reader.ts. Sources: docs/reference/protocol/identity.md §11,
 * docs/reference/protocol/events-and-ledger.md, Traps.
 */
import { accept, type Outcome, refuse } from "../base/outcome.ts";
import { decodeBase64, encodeBase64 } from "./base64.ts";
import { goFloat, goMap as printMap, goString as printString } from "./go-format.ts";
import {
  foldKey,
  type JsonLimits,
  type JsonReader,
  type JsonRefusal,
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
  refuseJson,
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

export interface GoType<Value> {
  /** A struct leaves the field out when it is empty (Go's `omitempty`). */
  readonly omitEmpty?: boolean;
  zero(): Value;
  /** Whether `read` handles `null`. For all other types `null` leaves the previous value. */
  readonly readsNull?: boolean;
  /** Reads one value. Structs and lists merge it into `previous`. */
  read(reader: JsonReader, previous: Value): Value;
  isEmpty(value: Value): boolean;
  print(value: Value): string;
  /** A regular expression for fast reading (plain-form.ts); undefined if the type has none. */
  readonly plain?: PlainForm<Value> | undefined;
}

export type ValueOf<Type> = Type extends GoType<infer Value> ? Value : never;

/** Reads the whole of `source` as one value. */
export function decodeGo<Value>(
  type: GoType<Value>,
  source: string,
  limits: JsonLimits = plazaLimits,
): Outcome<Value, JsonRefusal> {
  const reader = jsonReader(source, limits);
  const value = readInto(type, reader, type.zero());
  readEnd(reader);
  return outcomeOf(reader, value);
}

/**
 * Reads the first value in `source`. Anything may follow, as in HTTP bodies that the reference reads.
 */
export function decodeGoStream<Value>(
  type: GoType<Value>,
  source: string,
  limits: JsonLimits = plazaLimits,
): Outcome<Value, JsonRefusal> {
  const reader = jsonReader(source, limits);
  return outcomeOf(reader, readInto(type, reader, type.zero()));
}

const outcomeOf = <Value>({ refusal }: JsonReader, value: Value): Outcome<Value, JsonRefusal> =>
  refusal === undefined ? accept(value) : refuse(refusal);

/** Prints `value` as Go does. */
export const encodeGo = <Value>(type: GoType<Value>, value: Value): string => type.print(value);

/** `type` with Go's `omitempty`. */
export const omitEmpty = <Value>(type: GoType<Value>): GoType<Value> => ({
  ...type,
  omitEmpty: true,
});

export const text: GoType<string> = {
  zero: () => "",
  read: (reader) => {
    if (jsonKindOf(peek(reader)) === "string") return readString(reader);
    return wrongType(reader, "");
  },
  isEmpty: (value) => value === "",
  print: printString,
  plain: plainText,
};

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
  plain: plainBool,
};

export const float64: GoType<number> = {
  zero: () => 0,
  read: (reader) => {
    if (jsonKindOf(peek(reader)) !== "number") return wrongType(reader, 0);
    const value = Number(readNumber(reader));
    return Number.isFinite(value) ? value : refused(reader, "out_of_range", 0);
  },
  isEmpty: (value) => value === 0,
  print: goFloat,
  plain: plainFloat,
};

export const int64: GoType<bigint> = integer((value) => BigInt.asIntN(64, value) === value);

/** Refuses `-0`, as Go does. */
export const uint64: GoType<bigint> = integer((value, written) =>
  written.startsWith("-") ? false : BigInt.asUintN(64, value) === value,
);

/** An int64 that fits a JavaScript number. Values beyond ±(2⁵³ − 1) are refused. */
export const safeInt: GoType<number> = {
  zero: () => 0,
  read: (reader, previous) => {
    const value = Number(int64.read(reader, BigInt(previous)));
    return Number.isSafeInteger(value) ? value : refused(reader, "out_of_range", 0);
  },
  isEmpty: (value) => value === 0,
  print: String,
};

/** A value of any type, kept as the text that was sent; "" if absent. */
export const raw: GoType<string> = {
  readsNull: true,
  zero: () => "",
  read: (reader) => readRaw(reader),
  isEmpty: (value) => value === "",
  print: (value) => (value === "" ? "null" : value),
};

/** A Go pointer: undefined if absent or null. */
export const pointer = <Value>(type: GoType<Value>): GoType<Value | undefined> => ({
  readsNull: true,
  zero: () => undefined,
  read: (reader, previous) =>
    readNull(reader) ? undefined : type.read(reader, previous ?? type.zero()),
  isEmpty: (value) => value === undefined,
  print: (value) => (value === undefined ? "null" : type.print(value)),
});

/**
 * A Go slice: null if absent or null. Go prints null and an empty slice differently.
 *
 * @param most the longest list that the caller accepts. Of a longer one, only one more element is kept.
 *   So the caller still refuses it, and it needs little memory.
 */
export const list = <Value>(
  type: GoType<Value>,
  most = Number.POSITIVE_INFINITY,
): GoType<readonly Value[] | null> => ({
  readsNull: true,
  zero: () => null,
  read: (reader, previous) => {
    if (readNull(reader)) return null;
    if (jsonKindOf(peek(reader)) !== "array") return wrongType(reader, null);
    const values: Value[] = [];
    for (let index = 0; nextElement(reader, index); index++) {
      if (index > most) skipValue(reader);
      else values.push(readInto(type, reader, previous?.[index] ?? type.zero()));
    }
    return values;
  },
  isEmpty: (value) => value === null || value.length === 0,
  print: (value) =>
    value === null ? "null" : `[${value.map((item) => type.print(item)).join(",")}]`,
});

/** A Go map with string keys: null if absent or null. Values of repeated keys are not merged. */
export const map = <Value>(type: GoType<Value>): GoType<ReadonlyMap<string, Value> | null> => ({
  readsNull: true,
  zero: () => null,
  read: (reader, previous) => {
    if (readNull(reader)) return null;
    if (jsonKindOf(peek(reader)) !== "object") return wrongType(reader, null);
    // A message can repeat a map thousands of times, so the previous one is not copied.
    const values = (previous ?? new Map()) as Map<string, Value>;
    readObject(reader, (key) => values.set(key, readInto(type, reader, type.zero())));
    return values;
  },
  isEmpty: (value) => value === null || value.size === 0,
  print: (value) => (value === null ? "null" : printMap(value, (item) => type.print(item))),
});

export type StructFields = Readonly<Record<string, GoType<unknown>>>;
type StructOf<F extends StructFields> = { readonly [Name in keyof F]: ValueOf<F[Name]> };

/**
 * A Go struct. The fields have their names on the wire, and are printed in the order of
 * declaration.
 */
export function struct<const F extends StructFields>(fields: F): GoType<StructOf<F>> {
  const members = Object.entries(fields).map(([name, type], place) => ({
    name,
    type,
    place,
    label: `${printString(name)}:`,
  }));
  const exact = new Map(members.map((member) => [member.name, member]));
  const folded = new Map(members.map((member) => [foldKey(member.name), member]));
  // Created only once, because a Status has thirty fields.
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
        // Go prints fields in order, so the next key is usually the expected one and need not be
        // read.
        const expected = members[next];
        let member =
          expected !== undefined && skipIfPresent(reader, expected.label) ? expected : undefined;
        if (member === undefined) {
          const key = readKey(reader);
          if (reader.refusal !== undefined) break;
          member = exact.get(key) ?? folded.get(foldKey(key));
        }
        if (member === undefined) {
          skipValue(reader);
        } else {
          next = member.place + 1;
          value[member.name] = readInto(member.type, reader, value[member.name]);
        }
      }
      return value as StructOf<F>;
    },
    isEmpty: () => false,
    print: (value) => {
      let printed = "";
      for (const { name, type, label } of members) {
        const inner = value[name];
        if (type.omitEmpty === true && type.isEmpty(inner)) continue;
        printed += printed === "" ? label : `,${label}`;
        printed += type.print(inner);
      }
      return `{${printed}}`;
    },
  };
}

/** Reads one value into `previous`, as a struct does with its fields. */
export function readInto<Value>(type: GoType<Value>, reader: JsonReader, previous: Value): Value {
  if (type.readsNull !== true && readNull(reader)) return previous;
  return type.read(reader, previous);
}

/** Characters of the longest int64 (with its sign) and of the longest uint64. */
const longestInteger = 20;

function integer(fits: (value: bigint, written: string) => boolean): GoType<bigint> {
  return {
    zero: () => 0n,
    read: (reader) => {
      if (jsonKindOf(peek(reader)) !== "number") return wrongType(reader, 0n);
      const written = readNumber(reader);
      if (!/^-?\d+$/.test(written)) return refused(reader, "mistyped", 0n);
      // The time to convert a number grows with the square of its length.
      if (written.length > longestInteger) return refused(reader, "out_of_range", 0n);
      const value = BigInt(written);
      return fits(value, written) ? value : refused(reader, "out_of_range", 0n);
    },
    isEmpty: (value) => value === 0n,
    print: String,
    plain: plainInteger(fits),
  };
}

/** Refuses the next value because of its type. */
const wrongType = <Value>(reader: JsonReader, value: Value): Value =>
  refused(reader, jsonKindOf(peek(reader)) === "none" ? "malformed" : "mistyped", value);

function refused<Value>(reader: JsonReader, refusal: JsonRefusal, value: Value): Value {
  refuseJson(reader, refusal);
  return value;
}

const numberList = list(uint64);

/**
 * Go's []byte in JSON: base64 text, or null for none (docs/reference/protocol/identity.md §11). It also reads
 * a list of numbers up to 255, but never prints one.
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
    refuseJson(reader, "mistyped");
    return null;
  },
  isEmpty: (value) => value === null || value.length === 0,
  print: (value) => (value === null ? "null" : `"${encodeBase64(value)}"`),
};

/**
 * Combines a Go type with a conversion, so that the rest of the program works with its own names
 * and units.
 *
 * Values are read as `type` and converted by `fromWire`. Before printing, `toWire` converts them
 * back.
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
    zero: () => zero,
    read: (reader, previous) =>
      fromWire(type.read(reader, previous === zero ? type.zero() : toWire(previous))),
    isEmpty: (value) => type.isEmpty(toWire(value)),
    print: (value) => type.print(toWire(value)),
  };
};
