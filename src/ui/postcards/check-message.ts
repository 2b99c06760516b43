/** Checks the message of a postcard before it is sent. */
import { longestPostcard } from "../../worker/protocol.ts";
import type { postcardTexts } from "../texts/en/postcards.ts";

/** Length in code points, without spaces at both ends, as the nara counts it. */
export const lengthOf = (message: string): number => [...message.trim()].length;

/** Undefined for a good message. */
export const messageError = (texts: typeof postcardTexts, message: string): string | undefined => {
  const length = lengthOf(message);
  if (length === 0) return texts.emptyMessage;
  return length > longestPostcard ? texts.tooLong(length - longestPostcard) : undefined;
};
