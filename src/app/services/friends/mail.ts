/**
 * The format of the mail that friends exchange. Incoming mail is untrusted input, so every part has
 * a schema.
 */

import { bytesToHex } from "@noble/hashes/utils.js";
import * as v from "valibot";
import type { Appearance } from "../../../nara/base/appearance.ts";
import type { NaraName, TextBy } from "../../../nara/base/authorship.ts";
import type { Random } from "../../../nara/base/ports.ts";
import { keySchema, parseJsonAs } from "../../../nara/base/schemas.ts";
import { cleanNickname, cleanText, cutText } from "../../../nara/codec/written-text.ts";
import { checkedAppearanceEntries } from "../../../nara/identity/appearance-schema.ts";
import { isValidPeerName } from "../../../nara/identity/names.ts";
import { hands } from "../../base/hands.ts";
import { timeSchema, tokenSchema } from "../../base/schemas.ts";
import type { Notice } from "../../base/server-api.ts";
import { dreamPictureSchema } from "../../user-data/dream-picture.ts";
import { letterLimit } from "./letter-limit.ts";

export const newToken = (random: Random): string => bytesToHex(random.bytes(16));

export const maxSequence = Number.MAX_SAFE_INTEGER;
/** A value of the Lamport clock of a conversation (conversations.ts). */
export const sequenceSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/**
 * A nara's public profile. It has everything needed to display the nara while it is offline.
 *
 * @category View
 */
export interface NaraCard extends Appearance {
  /** The public key in base64, by which friends are addressed. */
  readonly key: string;
  /** The unique name, such as `noisy-bear-189`. */
  readonly name: NaraName;
  /** The name that the user has chosen, or "" for none. */
  readonly nickname: TextBy<"subject">;
}

export const cardSchema = v.object({
  key: keySchema,
  name: v.pipe(v.string(), v.check(isValidPeerName)),
  nickname: v.pipe(v.string(), v.transform(cleanNickname)),
  ...checkedAppearanceEntries(/^(#[0-9A-F]{6})?$/),
}) satisfies v.GenericSchema<unknown, NaraCard>;

const moveSchema = v.object({
  type: v.literal("move"),
  /** The id of the opening move. Absent in the opening move itself. */
  game: v.optional(tokenSchema),
  hand: v.picklist(hands),
});

/** The content types that are stored in a conversation. */
export const contentSchema = v.variant("type", [
  v.object({ type: v.picklist(["accept", "wave", "tease"]) }),
  v.object({
    type: v.literal("letter"),
    text: v.string(),
    /** A dream picture, with `text` as its caption. */
    dream: v.optional(dreamPictureSchema),
  }),
  moveSchema,
]);
export type MessageContent = v.InferOutput<typeof contentSchema>;

const mailContentSchema = v.variant("type", [
  contentSchema,
  /** A receipt: its sender has stored the mail with these ids. */
  v.object({ type: v.literal("receipt"), ids: v.array(tokenSchema) }),
  /** A friend request: an invitation that only the recipient can accept. */
  v.object({ type: v.literal("ask"), secret: tokenSchema, expiresAtMs: timeSchema }),
]);

const mailSchema = v.object({
  id: tokenSchema,
  atMs: timeSchema,
  from: cardSchema,
  sequence: sequenceSchema,
  /** The secret of an accepted invitation (see `Friend.secret`). An invalid one is ignored. */
  secret: v.fallback(v.optional(tokenSchema), undefined),
  content: mailContentSchema,
});
export type Mail = v.InferOutput<typeof mailSchema>;

/** Parses mail, and sanitises the text of a letter. Returns undefined if the mail is malformed. */
export function parseMail(json: string): Mail | undefined {
  const mail = parseJsonAs(mailSchema, json);
  if (mail?.content.type === "letter")
    mail.content.text = cutText(cleanText(mail.content.text), letterLimit);
  return mail;
}

/** The push notification that each content type triggers, if any. */
export const noticeOf: Partial<Record<Mail["content"]["type"], Notice>> = {
  letter: "letter",
  accept: "accepted",
  move: "move",
};
