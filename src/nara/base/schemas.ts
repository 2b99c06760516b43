/** Schemas that the server API, mail and user data share. */
import * as v from "valibot";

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
/** 16 bytes in hex, usually a random id. */
export const tokenSchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{32}$/));
/** Unix milliseconds, within the range of `Date`. */
export const timeSchema = wholeNumber(0, 8e15);

const minuteOfDay = wholeNumber(0, 1439);
export const quietHoursSchema = v.nullable(
  v.object({ fromMinute: minuteOfDay, toMinute: minuteOfDay }),
);

/**
 * Parses and validates JSON. Returns undefined if `json` is missing, malformed or does not match
 * the schema.
 */
export function parseJsonAs<Value>(
  schema: v.GenericSchema<unknown, Value>,
  json: string | undefined,
): Value | undefined {
  const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), schema), json);
  return parsed.success ? parsed.output : undefined;
}

/**
 * The plaintext of an end-to-end encrypted mail (a sealed box), with the sender's signature in
 * base64.
 */
export const signedMailSchema = v.object({ text: v.string(), signature: v.string() });
export type SignedMail = v.InferOutput<typeof signedMailSchema>;
