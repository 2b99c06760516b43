/**
 * Helpers for the draft of a postcard: validation, and prefilling it with text that another app has
 * shared.
 */

import { type Accessor, createSignal, onCleanup } from "solid-js";
import type { ViewTexts } from "../../../locales/catalogue.ts";
import {
  charactersOf,
  cleanText,
  cutText,
  excessCharacters,
  isBlank,
} from "../../../nara/codec/written-text.ts";
import { postcardLimit } from "../../../worker/protocol.ts";
import { listen } from "../../base/scoped.ts";

/**
 * Returns the length of a message in characters, counted as the nara does when it enforces the
 * length limit of a postcard.
 */
export const lengthOf = (message: string): number => charactersOf(cleanText(message)).length;

export const excessOf = (message: string): number =>
  excessCharacters(cleanText(message), postcardLimit);

/** Validates a message. Returns a localised error, or undefined if the message can be sent. */
export const messageError = (
  texts: ViewTexts["postcards"],
  message: string,
): string | undefined => {
  if (isBlank(cleanText(message))) return texts.emptyMessage;
  const excess = excessOf(message);
  return excess > 0 ? texts.tooLong(excess) : undefined;
};

/**
 * The limit for shared text. It exceeds the limit of a postcard, so that the user can choose what
 * to delete.
 */
const draftLimit = { characters: 2000, bytes: 4 * postcardLimit.bytes };

/**
 * Extracts a draft from text that another app has shared through the Web Share Target API.
 *
 * @param search the query string, `?text=…&url=…`, as declared in the web app manifest. It is
 *   untrusted, because any website can link to it.
 * @returns the draft, or undefined if nothing was shared.
 */
export const sharedText = (search: string): string | undefined => {
  const query = new URLSearchParams(search);
  const parts = ["text", "url"].map((field) => query.get(field)?.trim() ?? "");
  const text = parts.filter((part) => part !== "").join(" ");
  return cutText(cleanText(text), draftLimit) || undefined;
};

const focusDelayMs = 1000;

/**
 * Returns a signal that is true for one second after the page has opened or gained focus. It
 * protects against double-clickjacking, in which another website covers this page with its window
 * and closes that window between the two clicks of a double click.
 */
export const createJustFocused = (page: Window): Accessor<boolean> => {
  const [isJustFocused, setJustFocused] = createSignal(true);
  let timer = 0;
  const restartDelay = (): void => {
    setJustFocused(true);
    page.clearTimeout(timer);
    timer = page.setTimeout(() => setJustFocused(false), focusDelayMs);
  };
  restartDelay();
  listen(page, "focus", restartDelay);
  onCleanup(() => page.clearTimeout(timer));
  return isJustFocused;
};
