/** The message of a postcard before it is sent: where it comes from, and whether it can be sent. */
import { type Accessor, createSignal, onCleanup } from "solid-js";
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

/** More than a postcard holds, so that the person can choose what to delete. */
const maxDraftCharacters = 2000;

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
  return [...text].slice(0, maxDraftCharacters).join("");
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
  page.addEventListener("focus", pause);
  onCleanup(() => {
    page.removeEventListener("focus", pause);
    page.clearTimeout(timer);
  });
  return isJustFocused;
};
