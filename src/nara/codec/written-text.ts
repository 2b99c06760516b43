/**
 * Text that people write, in any script. It keeps what spelling and emoji need: joiners, variation selectors,
 * marks and the tags of flags. A character is a grapheme: what a reader sees as one.
 *
 * Clean a text before it is signed, or when it is shown. Never clean it between signing and verifying.
 */
import { maxStringBytes } from "../base/limits.ts";
import type { Texts } from "../base/texts.ts";
import { utf8Length } from "./utf8.ts";

export interface TextLimit {
  readonly characters: number;
  /** UTF-8. One character can have any number of bytes. */
  readonly bytes: number;
}

/** Controls except tab and line feed, halves of surrogate pairs, and what overrides the direction of text. */
const dangerous = /(?![\t\n])[\p{Cc}\p{Cs}\u202a-\u202e\u2066-\u206f\ufeff\ufff9-\ufffb]/gu;
/** Tags spell the region of a flag. Anywhere else they are hidden text. */
const tags = /(\u{1f3f4}[\u{e0030}-\u{e007a}]{3,7}\u{e007f})|[\u{e0000}-\u{e007f}]/gu;
/** No script needs more marks on one letter. A longer pile covers the text of others. */
const pileOfMarks = /(\p{M}{12})\p{M}+/gu;

/** The text without what is dangerous, and without spaces at both ends. */
export const cleanText = (text: string): string =>
  text
    .replace(/\r\n?|[\u0085\u2028\u2029]/g, "\n")
    .replace(dangerous, "")
    .replace(tags, "$1")
    .replace(pileOfMarks, "$1")
    .trim();

/** Finds a letter of a script that is written from right to left. */
export const rightToLeft = /[\u0590-\u08ff\ufb1d-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/** Whether a reader would see nothing. U+2800 is the empty pattern of Braille. */
export const isBlank = (text: string): boolean => /^[\s\p{DI}\u2800]*$/u.test(text);

export const charactersOf = (text: string): string[] =>
  Array.from(new Intl.Segmenter().segment(text), ({ segment }) => segment);

/** As many whole characters from the beginning as the limit allows. */
export function cutText(text: string, limit: TextLimit): string {
  let bytes = 0;
  // The rest cannot fit. One more code point shows whether the last character is complete.
  return charactersOf(text.slice(0, limit.bytes + 2))
    .slice(0, limit.characters)
    .filter((character) => {
      bytes += utf8Length(character);
      return bytes <= limit.bytes;
    })
    .join("");
}

/** How many characters at the end do not fit. */
export const excessCharacters = (text: string, limit: TextLimit): number =>
  charactersOf(text.slice(cutText(text, limit).length)).length;

/** Whether the text contains all of the words: in any order and case, with or without accents and joiners. */
export const hasWords = (text: string, words: string): boolean => {
  const searched = forSearch(text);
  return forSearch(words)
    .split(/\s+/)
    .every((word) => searched.includes(word));
};

/** Accents, the vowel marks of Hebrew and Arabic, and all that is invisible. */
const oftenOmitted = /[\u0300-\u036f]|[\u0591-\u05bd]|[\u064b-\u065f]|\p{DI}/gu;

/** Upper case, because it is the same for "ß" and "ss", "ς" and "σ", "ı" and "i". */
const forSearch = (text: string): string =>
  text.normalize("NFKD").toUpperCase().replace(oftenOmitted, "");

/** The bytes of a nickname are enough for 32 flags or families. */
export const nicknameLimit: TextLimit = { characters: 32, bytes: 1024 };

/**
 * The reference has no limit. With this one, the text fits on the front of a card, and the notice fits in
 * one message on the plaza.
 */
export const postcardLimit: TextLimit = { characters: 280, bytes: maxStringBytes };

/** A sentence for the writer if the text of a postcard is invalid, else undefined. */
export function whyInvalidMessage(message: string, { refusals }: Texts): string | undefined {
  if (isBlank(cleanText(message))) return refusals.emptyPostcard;
  const over = excessCharacters(cleanText(message), postcardLimit);
  return over === 0 ? undefined : refusals.longPostcard(postcardLimit.characters, over);
}

/** The bytes are enough for 1,000 characters of any script, or as many flags. */
export const letterLimit: TextLimit = { characters: 1000, bytes: 8000 };

/** Scripts without spaces end words with a zero width space. Elsewhere it only disguises a nickname. */
const needlessBreak = /(?<![\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}])\u200b/gu;
/** Mongolian spells endings with the narrow space. */
const spaces = /[^\S\u202f]+/gu;

/**
 * A nickname is free text that a person gives to a nara. Anybody can choose any nickname, so pages
 * keep the real name beside it or one tap away.
 *
 * The nickname as it is shown. Everybody cleans the nicknames of others too.
 */
export function cleanNickname(text: string): string {
  const line = cleanText(text.replace(needlessBreak, "")).replace(spaces, " ");
  return isBlank(line) ? "" : cutText(line, nicknameLimit).trimEnd();
}
