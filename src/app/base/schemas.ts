/** Schemas that the server API, mail and user data share. */
import * as v from "valibot";
import { wholeNumber } from "../../nara/base/schemas.ts";

/** 16 bytes in hex, usually a random id. */
export const tokenSchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{32}$/));
/** Unix milliseconds, within the range of `Date`. */
export const timeSchema = wholeNumber(0, 8e15);

const minuteOfDay = wholeNumber(0, 1439);
export const quietHoursSchema = v.nullable(
  v.object({ fromMinute: minuteOfDay, toMinute: minuteOfDay }),
);

/**
 * The plaintext of an end-to-end encrypted mail (a sealed box), with the sender's signature in
 * base64.
 */
export const signedMailSchema = v.object({ text: v.string(), signature: v.string() });
export type SignedMail = v.InferOutput<typeof signedMailSchema>;
