/**
 * The jokes are texts of the page. The nara gives only a key as the detail
 * of a tease: the topic of a resident, or the number of a plain joke, such as `joke-17`.
 */

import type { Catalogue } from "../../locales/catalogue.ts";
import { jokeKeyOfIndex } from "../../worker/protocol.ts";

type KeyedJoke = readonly [key: string, joke: string];

export const keyedJokes = ({ about = {}, plain }: Catalogue["jokes"]): readonly KeyedJoke[] => [
  ...Object.entries(about),
  ...plain.map((joke, at): KeyedJoke => [jokeKeyOfIndex(at), joke]),
];

/** The joke if the detail of a tease is a key; otherwise the detail itself. */
export const withJoke = (
  jokes: Catalogue["jokes"],
  { action, detail }: { readonly action?: string; readonly detail: string },
): string =>
  (action === "tease" && keyedJokes(jokes).find(([key]) => key === detail)?.[1]) || detail;
