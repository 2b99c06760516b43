/**
 * Sanitises, measures and searches user-written text in any script. Sanitising preserves what
 * spelling and emoji need: joiners, variation selectors, combining marks and the tag sequences of
 * flags. In this module, "character" means a grapheme cluster.
 *
 * Sanitise text before it is signed or when it is displayed, but never between signing and
 * verification.
 */
import { maxStringBytes } from "../base/limits.ts";
import { utf8Length } from "./utf8.ts";

export interface TextLimit {
  readonly characters: number;
  /** Maximum UTF-8 size. Needed because a single grapheme can be arbitrarily long. */
  readonly bytes: number;
}

/**
 * Matches control characters other than tab and line feed, lone surrogates, bidi overrides and
 * similar format controls.
 */
const dangerous = /(?![\t\n])[\p{Cc}\p{Cs}\u202a-\u202e\u2066-\u206f\ufeff\ufff9-\ufffb]/gu;
/**
 * Matches Unicode tag characters. They are legitimate only inside a flag emoji (group 1); elsewhere
 * they can hide text.
 */
const tags = /(\u{1f3f4}[\u{e0030}-\u{e007a}]{3,7}\u{e007f})|[\u{e0000}-\u{e007f}]/gu;
/**
 * Matches more than 12 consecutive combining marks ("Zalgo" text), which no script needs and which
 * can cover other text on the screen.
 */
const excessMarks = /(\p{M}{12})\p{M}+/gu;

/** Normalises line breaks, removes dangerous characters and trims the text. */
export const cleanText = (text: string): string =>
  text
    .replace(/\r\n?|[\u0085\u2028\u2029]/g, "\n")
    .replace(dangerous, "")
    .replace(tags, "$1")
    .replace(excessMarks, "$1")
    .trim();

/** Matches a letter of a right-to-left script. */
export const rightToLeft = /[\u0590-\u08ff\ufb1d-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/** Returns whether the text has no visible characters. U+2800 is the blank Braille pattern. */
export const isBlank = (text: string): boolean => /^[\s\p{DI}\u2800]*$/u.test(text);

export const charactersOf = (text: string): string[] => [...iterateCharacters(text)];

/** The number of UTF-16 code units that are segmented at a time. */
const windowLength = 128;

/**
 * Yields the characters of a text in linear time. Some versions of V8, such as that of Node 20,
 * copy the segmenter's whole input for each segment, so the input is a short sliding window.
 */
function* iterateCharacters(text: string): Generator<string> {
  const segmenter = new Intl.Segmenter();
  let start = 0;
  let length = windowLength;
  while (start < text.length) {
    const isLastWindow = start + length >= text.length;
    let consumed = 0;
    for (const { segment } of segmenter.segment(text.slice(start, start + length))) {
      // A boundary depends on the next code point, which takes up to two code units.
      if (!isLastWindow && consumed + segment.length + 2 > length) break;
      yield segment;
      consumed += segment.length;
      if (consumed >= windowLength) break;
    }
    start += consumed;
    // A single character can be longer than the window.
    length = consumed === 0 ? 2 * length : windowLength;
  }
}

/** Truncates the text to the limit, at a grapheme boundary. */
export function cutText(text: string, limit: TextLimit): string {
  // The first segmenter takes a slow phone a fifth of a second to create, so avoid it if possible.
  if (text.length <= limit.characters && utf8Length(text) <= limit.bytes) return text;
  // Segment only the prefix that could fit, plus one code point to tell whether its last grapheme
  // is complete.
  const prefix = text.slice(0, limit.bytes + 2);
  const characters: string[] = [];
  let bytes = 0;
  for (const character of iterateCharacters(prefix)) {
    bytes += utf8Length(character);
    if (bytes > limit.bytes || characters.length === limit.characters) break;
    characters.push(character);
  }
  return characters.join("");
}

/** Returns the number of trailing characters that exceed the limit. */
export const excessCharacters = (text: string, limit: TextLimit): number =>
  charactersOf(text.slice(cutText(text, limit).length)).length;

/**
 * Returns whether `text` contains all of the space-separated `words`, ignoring order, case, accents
 * and joiners.
 */
export const hasWords = (text: string, words: string): boolean => {
  const searched = forSearch(text);
  return forSearch(words)
    .split(/\s+/)
    .every((word) => searched.includes(word));
};

/**
 * Matches what users often omit when they search: accents, Hebrew and Arabic vowel marks, and
 * invisible characters.
 */
const oftenOmitted = /[\u0300-\u036f]|[\u0591-\u05bd]|[\u064b-\u065f]|\p{DI}/gu;

/**
 * Normalises text for searching. Folds to upper case, because that unifies "ß" with "ss", "ς" with
 * "σ" and "ı" with "i".
 */
const forSearch = (text: string): string =>
  text.normalize("NFKD").toUpperCase().replace(oftenOmitted, "");

/** The limit of a nickname. The byte limit fits 32 flag or family emoji. */
export const nicknameLimit: TextLimit = { characters: 32, bytes: 1024 };

/**
 * The limit of a postcard's text. The Go implementation has no limit. Here, the text must fit on
 * the card in the UI, and a returned postcard must fit into one plaza message.
 */
export const postcardLimit: TextLimit = { characters: 280, bytes: maxStringBytes };

/** Returns why the text of a postcard is invalid, or undefined if it is valid. */
export function validatePostcardMessage(message: string) {
  if (isBlank(cleanText(message))) return { code: "empty-postcard" } as const;
  const excess = excessCharacters(cleanText(message), postcardLimit);
  const max = postcardLimit.characters;
  return excess === 0 ? undefined : ({ code: "long-postcard", max, excess } as const);
}

/**
 * Matches a zero-width space, except in scripts that use it to separate words. Elsewhere it could
 * only serve to disguise a nickname.
 */
const strayZeroWidthSpace = /(?<![\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}])\u200b/gu;
/**
 * Matches whitespace except the narrow no-break space (U+202F), which Mongolian needs before
 * suffixes.
 */
const spaces = /[^\S\u202f]+/gu;

/**
 * Sanitises and truncates a nickname for display. Apply it to nicknames from peers too. A nickname
 * is free text that a user gives to a nara, and is neither unique nor verified.
 */
export function cleanNickname(text: string): string {
  const line = cleanText(text.replace(strayZeroWidthSpace, "")).replace(spaces, " ");
  return isBlank(line) ? "" : cutText(line, nicknameLimit).trimEnd();
}

/** Returns why a typed nickname is refused, so that `cleanNickname` never drops or truncates one. */
export function validateNickname(text: string): "blank" | "long" | undefined {
  const line = cleanText(text);
  if (text !== "" && isBlank(line)) return "blank";
  return cutText(line, nicknameLimit) === line ? undefined : "long";
}
