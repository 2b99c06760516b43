/** General schemas for JSON that is not part of the Go wire format. */

import * as v from "valibot";
import type { TextBy } from "./authorship.ts";

/** Returns a schema for a safe integer between `min` and `max`, inclusive. */
export const wholeNumber = (min = Number.MIN_SAFE_INTEGER, max = Number.MAX_SAFE_INTEGER) =>
  v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));

/** An Ed25519 public key in canonical base64, so that equal keys are equal strings. */
export const keySchema = v.pipe(
  v.string(),
  v.regex(/^[A-Za-z0-9+/]{42}[AEIMQUYcgkosw048]=$/, "this is not the key of a nara"),
);
/** Returns a schema for a list whose invalid items are omitted, so that they cannot hide the rest. */
export const validItemsOf = <Item>(item: v.GenericSchema<unknown, Item>) =>
  v.pipe(
    v.array(v.unknown()),
    v.transform((items) =>
      items.flatMap((input) => {
        const parsed = v.safeParse(item, input);
        return parsed.success ? [parsed.output] : [];
      }),
    ),
  );

const jsonSchema = v.pipe(v.string(), v.parseJson());

/**
 * Parses and validates JSON. Returns undefined if `json` is missing, malformed or does not match
 * the schema.
 */
export function parseJsonAs<Value>(
  schema: v.GenericSchema<unknown, Value>,
  json: string | undefined,
): Value | undefined {
  const value = v.safeParse(jsonSchema, json);
  const parsed = value.success ? v.safeParse(schema, value.output) : value;
  return parsed.success ? parsed.output : undefined;
}

/** Parses a text of another nara, and says in its type who has chosen it. */
export const textBy = <Writer extends string>(
  _writer: Writer,
): v.GenericSchema<string, TextBy<Writer>> => v.string();
