/**
 * Upgrades what version 0 has left on devices, in synced records and backups, and in mailboxes.
 * Values are upgraded as they are read, because a backup or sealed mail can arrive at any time.
 * Each function returns a current value unchanged, and leaves validation to the caller's schema.
 */
import * as v from "valibot";
import { canonicalBase64 } from "../../nara/codec/base64.ts";

const newsLine = v.object({
  action: v.string(),
  icon: v.string(),
  /** A joke, its topic, or its number. */
  detail: v.string(),
  signed: v.boolean(),
});

/** Converts a line of text in the news of the last visit to an activity. */
export function upgradeNewsItem(item: unknown): unknown {
  if (!v.is(newsLine, item)) return item;
  const { action, icon, detail, signed, ...rest } = item;
  const reason = /^joke-\d+$/.test(detail) ? "random" : detail;
  return { isOwnIdea: false, ...rest, type: action, stamp: icon, reason, isHearsay: !signed };
}

const answer = v.object({ type: v.literal("answer") });

/** Converts an `answer`, the second move of a game, to a `move`. */
export const upgradeMailContent = (content: unknown): unknown =>
  v.is(answer, content) ? { ...content, type: "move" } : content;

/** Normalises the key in an invitation or a redemption, which may be in any spelling of base64. */
export const upgradeKey = (key: string): string => canonicalBase64(key);
