/** JSON as the value of a table entry. */
import type * as v from "valibot";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";

export const encodeJson = (value: unknown): Uint8Array => utf8(JSON.stringify(value));

/** Returns undefined if the entry is absent or damaged. */
export const decodeJson = <Value>(
  schema: v.GenericSchema<unknown, Value>,
  bytes: Uint8Array | undefined,
): Value | undefined => bytes && parseJsonAs(schema, fromUtf8(bytes));
