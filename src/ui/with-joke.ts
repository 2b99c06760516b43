/**
 * The jokes are texts of the page, which keeps them out of the worker. The nara gives only a key as the detail
 * of a tease: the topic of a resident, or the number of a plain joke, such as `joke-17`.
 */
import type { jokeTexts } from "./texts/en/jokes.ts";

/** The numbers begin at 10, so that no key is a part of another one in a search. */
export const jokesByKey = ({ about, plain }: typeof jokeTexts): ReadonlyMap<string, string> =>
  new Map([
    ...Object.entries(about),
    ...plain.map((joke, at) => [`joke-${10 + at}`, joke] as const),
  ]);

/** The joke if the detail of a tease is a key; otherwise the detail itself. */
export const withJoke = (
  jokes: typeof jokeTexts,
  { action, detail }: { readonly action?: string; readonly detail: string },
): string => (action === "tease" && jokesByKey(jokes).get(detail)) || detail;
