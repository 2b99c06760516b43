/** The message of a postcard before it is sent: where it comes from, and whether it can be sent. */

import { type Accessor, createSignal, onCleanup } from "solid-js";
import type { Catalogue } from "../../../locales/catalogue.ts";
import {
  charactersOf,
  cleanText,
  cutText,
  excessCharacters,
  isBlank,
} from "../../../nara/codec/written-text.ts";
import { postcardLimit } from "../../../worker/protocol.ts";
import { listen } from "../../base/scoped.ts";

/** Characters, as the nara counts them. */
export const lengthOf = (message: string): number => charactersOf(cleanText(message)).length;

export const excessOf = (message: string): number =>
  excessCharacters(cleanText(message), postcardLimit);

/** Undefined for a good message. */
export const messageError = (
  texts: Catalogue["postcards"],
  message: string,
): string | undefined => {
  if (isBlank(cleanText(message))) return texts.emptyMessage;
  const excess = excessOf(message);
  return excess > 0 ? texts.tooLong(excess) : undefined;
};

/** More than a postcard holds, so that the person can choose what to delete. */
const draftLimit = { characters: 2000, bytes: 4 * postcardLimit.bytes };

/**
 * Text that another app shares with the installed one becomes the draft.
 *
 * @param search the query of the address, `?text=…&url=…`, as the manifest declares it. Any website
 *   can link to it.
 * @returns the draft; "" if nothing was shared.
 */
export const sharedText = (search: string): string => {
  const query = new URLSearchParams(search);
  const parts = ["text", "url"].map((field) => query.get(field)?.trim() ?? "");
  const text = parts.filter((part) => part !== "").join(" ");
  return cutText(cleanText(text), draftLimit);
};

const pauseMs = 1000;

/**
 * Whether the page was opened or got the focus less than a second ago. Another website can lay its
 * window over this page and close it between the two clicks of a double click.
 */
export const createJustFocused = (page: Window): Accessor<boolean> => {
  const [isJustFocused, setJustFocused] = createSignal(true);
  let timer = 0;
  const pause = (): void => {
    setJustFocused(true);
    page.clearTimeout(timer);
    timer = page.setTimeout(() => setJustFocused(false), pauseMs);
  };
  pause();
  listen(page, "focus", pause);
  onCleanup(() => page.clearTimeout(timer));
  return isJustFocused;
};
