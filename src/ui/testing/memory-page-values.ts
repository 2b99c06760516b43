/** The values of a page in a browser that stores them, and in one that forbids it. */
import { createPageValues, type PageValues } from "../base/page-values.ts";

export function openBrowser(): PageValues {
  const stored = new Map<string, string>();
  return createPageValues({
    localStorage: {
      getItem: (key) => stored.get(key) ?? null,
      setItem: (key, text) => void stored.set(key, text),
      removeItem: (key) => void stored.delete(key),
    },
  });
}

export const openForbiddingBrowser = (): PageValues =>
  createPageValues({
    get localStorage(): Storage {
      throw new Error("forbidden");
    },
  });
