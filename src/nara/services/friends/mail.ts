/** The mail that friends exchange. It is untrusted input, so each part has a schema. */
import { bytesToHex } from "@noble/hashes/utils.js";
import * as v from "valibot";
import type { Random } from "../../base/ports.ts";
import { keySchema, parseJsonAs, timeSchema, tokenSchema } from "../../base/schemas.ts";
import { apiLimits, type Notice } from "../../base/server-api.ts";
import { struct, text } from "../../codec/go-types.ts";
import { plazaLimits } from "../../codec/json-reader.ts";
import { cleanNickname, cleanText, cutText, letterLimit } from "../../codec/written-text.ts";
import { hands } from "../../events/gestures.ts";
import { isValidPeerName } from "../../identity/names.ts";
import { meshRequest } from "../../runtime/message-patterns.ts";
import { dreamPictureSchema } from "../../user-data/dream-picture.ts";

export const newToken = (random: Random): string => bytesToHex(random.bytes(16));

export const maxSequence = Number.MAX_SAFE_INTEGER;
/** A value of the Lamport clock of a conversation (conversations.ts). */
export const sequenceSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const colour = v.pipe(v.string(), v.regex(/^(#[0-9A-F]{6})?$/));
const trait = v.pipe(v.number(), v.minValue(0), v.maxValue(100));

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

const moveSchema = v.object({
  type: v.literal("move"),
  /** The id of the opening move. Absent in the opening move itself. */
  game: v.optional(tokenSchema),
  /** Absent only in a challenge of version 0.2, whose hand follows in a second move. */
  hand: v.optional(v.picklist(hands)),
});

/** Version 0.2 played with commit-and-reveal. Its three messages, stored or in flight, are read as moves. */
const legacyMoveSchema = v.pipe(
  v.object({ ...moveSchema.entries, type: v.picklist(["challenge", "answer", "reveal"]) }),
  v.transform((move): v.InferOutput<typeof moveSchema> => ({ ...move, type: "move" })),
);

/** What stays in the history of two friends. */
export const contentSchema = v.variant("type", [
  v.object({ type: v.picklist(["accept", "wave", "tease"]) }),
  v.object({
    type: v.literal("letter"),
    text: v.string(),
    /** With a dream, the text is its caption. Version 0.2 shows only that. */
    dream: v.optional(dreamPictureSchema),
  }),
  moveSchema,
  legacyMoveSchema,
]);
export type MessageContent = v.InferOutput<typeof contentSchema>;

const mailSchema = v.object({
  id: tokenSchema,
  atMs: timeSchema,
  from: cardSchema,
  /** Absent in mail from version 0.2, which ordered conversations by `atMs`. */
  sequence: v.optional(sequenceSchema),
  /** See `Friend.secret`. It is "" on the wire when absent. */
  secret: v.fallback(v.optional(tokenSchema), undefined),
  content: v.variant("type", [
    contentSchema,
    /** The receiver has stored the mails with these ids. */
    v.object({ type: v.literal("receipt"), ids: v.array(tokenSchema) }),
    /** An invitation for the receiver alone. */
    v.object({ type: v.literal("ask"), secret: tokenSchema, expiresAtMs: timeSchema }),
  ]),
});
export type Mail = v.InferOutput<typeof mailSchema> & { readonly sequence: number };

/**
 * A reply in a game is sent as an `answer`. A cached page of version 0.2 would discard a `move`, and both
 * friends would then wait for each other.
 */
export const toWireContent = (content: Mail["content"]) =>
  content.type === "move" && content.game !== undefined ? { ...content, type: "answer" } : content;

/** Sanitises the text of a letter. Returns undefined if the mail is malformed. */
export function parseMail(json: string): Mail | undefined {
  const mail = parseJsonAs(mailSchema, json);
  if (mail?.content.type === "letter")
    mail.content.text = cutText(cleanText(mail.content.text), letterLimit);
  return mail && { ...mail, sequence: mail.sequence ?? mail.atMs };
}

export const noticeOf: Partial<Record<Mail["content"]["type"], Notice>> = {
  letter: "letter",
  accept: "accepted",
  move: "move",
};

const directOptions = {
  perMinute: 120,
  maxAgeMs: 60_000,
  alsoOverPlaza: true,
  limits: { ...plazaLimits, stringBytes: apiLimits.mailBytes },
} as const;

/** Carries sealed mail to a nara that is online, without a mailbox. The reference has no such message. */
export const directMail = meshRequest("friends:mail", struct({ sealed: text }), {
  ...directOptions,
  answer: meshRequest("friends:taken", struct({}), directOptions),
});
