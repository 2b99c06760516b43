/** What friends send to each other. It comes from outside, so each part has a schema. */
import * as v from "valibot";
import { hands } from "../../base/hands.ts";
import { canonicalBase64 } from "../../codec/base64.ts";
import { cleanText, cutText } from "../../codec/written-text.ts";
import { isValidPeerName } from "../../identity/names.ts";
import { cleanNickname } from "../../identity/nickname.ts";
import { letterLimit } from "./limits.ts";
import type { Notice } from "./messages.ts";

/** An Ed25519 key in base64, in the one way in which it can be written. */
export const keySchema = v.pipe(
  v.string(),
  v.regex(/^[A-Za-z0-9+/]{43}=$/, "this is not the key of a nara"),
  v.transform(canonicalBase64),
);
/** 16 random bytes in hex. */
export const tokenSchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{32}$/));
/** Unix milliseconds. */
export const timeSchema = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(8e15));
const colour = v.pipe(v.string(), v.regex(/^(#[0-9A-F]{6})?$/));
const trait = v.pipe(v.number(), v.minValue(0), v.maxValue(100));
const hand = v.picklist(hands);

/** All that is needed to show a nara while it sleeps. */
export const cardSchema = v.object({
  key: keySchema,
  name: v.pipe(v.string(), v.check(isValidPeerName)),
  nickname: v.pipe(v.string(), v.transform(cleanNickname)),
  id: v.pipe(v.string(), v.maxLength(100)),
  aura: v.object({ primary: colour, secondary: colour }),
  personality: v.object({ agreeableness: trait, sociability: trait, chill: trait }),
});
export type NaraCard = v.InferOutput<typeof cardSchema>;

/** What stays in the history of two friends. The id of a challenge is the id of its game. */
export const deedSchema = v.variant("type", [
  v.object({ type: v.picklist(["accept", "wave", "tease"]) }),
  v.object({
    type: v.literal("letter"),
    text: v.pipe(
      v.string(),
      v.transform((text) => cutText(cleanText(text), letterLimit)),
    ),
  }),
  v.object({ type: v.literal("challenge"), seal: v.pipe(v.string(), v.length(64)) }),
  v.object({ type: v.literal("answer"), game: tokenSchema, hand }),
  v.object({ type: v.literal("reveal"), game: tokenSchema, hand, nonce: tokenSchema }),
]);
export type FriendDeed = v.InferOutput<typeof deedSchema>;

const mailSchema = v.object({
  id: tokenSchema,
  atMs: timeSchema,
  from: cardSchema,
  /** Of the invitation that the sender has accepted, until it has heard from the inviter; else "". */
  secret: v.union([v.literal(""), tokenSchema]),
  content: v.variant("type", [
    deedSchema,
    /** The receiver has stored the mails with these ids. */
    v.object({ type: v.literal("receipt"), ids: v.array(tokenSchema) }),
    /** An invitation for the receiver alone. */
    v.object({ type: v.literal("ask"), secret: tokenSchema, expiresAtMs: timeSchema }),
  ]),
});
export type Mail = v.InferOutput<typeof mailSchema>;

/** Undefined if the text is no JSON, or does not fit the schema. */
export function parseAs<Value>(
  schema: v.GenericSchema<unknown, Value>,
  json: string,
): Value | undefined {
  const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), schema), json);
  return parsed.success ? parsed.output : undefined;
}

export const readMail = (json: string): Mail | undefined => parseAs(mailSchema, json);

export const noticeOf: Partial<Record<Mail["content"]["type"], Notice>> = {
  letter: "letter",
  accept: "accepted",
  challenge: "move",
  answer: "move",
  reveal: "move",
};
