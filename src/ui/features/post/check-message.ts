/** Checks the message of a postcard before it is sent. */

import type { Catalogue } from "../../../locales/catalogue.ts";
import { longestPostcard } from "../../../worker/protocol.ts";

/** Length in code points, without spaces at both ends, as the nara counts it. */
export const lengthOf = (message: string): number => [...message.trim()].length;

/** Undefined for a good message. */
export const messageError = (
  texts: Catalogue["postcards"],
  message: string,
): string | undefined => {
  const length = lengthOf(message);
  if (length === 0) return texts.emptyMessage;
  return length > longestPostcard ? texts.tooLong(length - longestPostcard) : undefined;
};
