/** Limits the text of a postcard. */
import { maxStringBytes } from "../../base/limits.ts";
import type { Texts } from "../../base/texts.ts";
import { cleanText, excessCharacters, isBlank, type TextLimit } from "../../codec/written-text.ts";

/**
 * The reference has no limit. With this one, the text fits on the front of a card, and the notice fits in
 * one message on the plaza.
 */
export const postcardLimit: TextLimit = { characters: 280, bytes: maxStringBytes };

/** A sentence for the writer if the text is invalid, else undefined. */
export function whyInvalidMessage(message: string, { refusals }: Texts): string | undefined {
  if (isBlank(cleanText(message))) return refusals.emptyPostcard;
  const over = excessCharacters(cleanText(message), postcardLimit);
  return over === 0 ? undefined : refusals.longPostcard(postcardLimit.characters, over);
}
