/** Limits the text of a postcard. */
import type { Texts } from "../../base/texts.ts";

/**
 * Largest number of characters (code points). The reference has no limit. With this one, the text
 * fits on the front of a card, and the notice fits in one message on the plaza (base/limits.ts,
 * `maxStringBytes`).
 */
export const maxMessageCharacters = 280;

/**
 * A sentence for the writer if the text is invalid, else undefined.
 *
 * @param message without spaces at both ends
 */
export function whyInvalidMessage(message: string, { refusals }: Texts): string | undefined {
  if (message === "") return refusals.emptyPostcard;
  const over = [...message].length - maxMessageCharacters;
  if (over <= 0) return undefined;
  return refusals.longPostcard(maxMessageCharacters, over);
}
