/**
 * A nickname is free text that a person gives to a nara. Anybody can choose any nickname, so pages
 * keep the real name beside it or one tap away.
 */
import { cleanText, cutText, isBlank, type TextLimit } from "../codec/written-text.ts";

/** The bytes are enough for 32 flags or families. */
export const nicknameLimit: TextLimit = { characters: 32, bytes: 1024 };

/** Scripts without spaces end words with a zero width space. Elsewhere it only disguises a nickname. */
const needlessBreak = /(?<![\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}])\u200b/gu;
/** Mongolian spells endings with the narrow space. */
const spaces = /[^\S\u202f]+/gu;

/** The nickname as it is shown. Everybody cleans the nicknames of others too. */
export function cleanNickname(text: string): string {
  const line = cleanText(text.replace(needlessBreak, "")).replace(spaces, " ");
  return isBlank(line) ? "" : cutText(line, nicknameLimit).trimEnd();
}
