/**
 * Parses and encodes arbitrary JSON for tests, with exact integers and the same bytes as Go.
 * Production code handles only declared types (src/nara/codec/go-types.ts).
 */

import { err, ok, type Result } from "../../src/nara/base/result.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { goFloat, goMap, goString } from "../../src/nara/codec/go-format.ts";
import {
  failJson,
  type JsonError,
  type JsonLimits,
  type JsonReader,
  jsonKindOf,
  jsonReader,
  nextElement,
  peek,
  plazaLimits,
  readEnd,
  readLiteral,
  readNumber,
  readObject,
  readString,
} from "../../src/nara/codec/json-reader.ts";

export type JsonValue = null | boolean | number | bigint | string | JsonValue[] | JsonObject;
export interface JsonObject {
  [key: string]: JsonValue;
}

/**
 * Parses `text`. Integers with 16 or more digits become bigints, and all other numbers doubles. The
 * last value of a duplicate key wins. Rejects everything that Go's decoder rejects, and numbers
 * outside the range of a double.
 */
export function parseJson(
  text: string,
  limits: JsonLimits = plazaLimits,
): Result<JsonValue, JsonError> {
  const reader = jsonReader(text, limits);
  const value = readAny(reader);
  readEnd(reader);
  return reader.error === undefined ? ok(value) : err(reader.error);
}

/** A value to encode as Go would. In objects, `undefined` means an omitted field. */
export type GoJsonValue =
  | null
  | boolean
  /** float64 */
  | number
  /** int64 or uint64 */
  | bigint
  | string
  /** []byte */
  | Uint8Array
  | readonly GoJsonValue[]
  /** map: keys sorted by their UTF-8 bytes */
  | ReadonlyMap<string, GoJsonValue>
  | GoJsonStruct;

/** A Go struct, whose fields are encoded in insertion order. */
export interface GoJsonStruct {
  readonly [field: string]: GoJsonValue | undefined;
}

/**
 * Encodes a value with the same bytes as Go's `json.Marshal`.
 *
 * @throws RangeError for NaN and infinities, which JSON cannot represent.
 */
export function goJson(value: GoJsonValue): string {
  if (value === null) return "null";
  switch (typeof value) {
    case "string":
      return goString(value);
    case "number":
      return goFloat(value);
    case "bigint":
    case "boolean":
      return String(value);
  }
  if (value instanceof Uint8Array) return `"${encodeBase64(value)}"`;
  if (isList(value)) return `[${value.map(goJson).join(",")}]`;
  if (value instanceof Map) return goMap(value, goJson);
  const fields: string[] = [];
  for (const [field, inner] of Object.entries(value)) {
    if (inner !== undefined) fields.push(`${goString(field)}:${goJson(inner)}`);
  }
  return `{${fields.join(",")}}`;
}

const isList = (value: object): value is readonly GoJsonValue[] => Array.isArray(value);

function readAny(reader: JsonReader): JsonValue {
  const kind = jsonKindOf(peek(reader));
  switch (kind) {
    case "object":
      return readAnyObject(reader);
    case "array": {
      const list: JsonValue[] = [];
      while (nextElement(reader, list.length)) list.push(readAny(reader));
      return list;
    }
    case "string":
      return readString(reader);
    case "number":
      return readAnyNumber(reader);
    case "null":
      readLiteral(reader, kind);
      return null;
    case "true":
    case "false":
      readLiteral(reader, kind);
      return kind === "true";
    case "none":
      failJson(reader, "malformed");
      return null;
  }
}

function readAnyObject(reader: JsonReader): JsonObject {
  const object: JsonObject = {};
  readObject(reader, (key) => {
    const value = readAny(reader);
    if (key === "__proto__") {
      Object.defineProperty(object, key, {
        value,
        enumerable: true,
        writable: true,
        configurable: true,
      });
    } else {
      object[key] = value;
    }
  });
  return object;
}

function readAnyNumber(reader: JsonReader): number | bigint {
  const digits = readNumber(reader);
  if (/^-?\d{16,}$/.test(digits)) return BigInt(digits);
  const value = Number(digits);
  if (!Number.isFinite(value)) failJson(reader, "out_of_range");
  return value;
}
