/**
 * Test doubles for `PageValues`: one that stores in memory, and one for a browser that denies
 * access to storage.
 */
import { createPageValues, type PageValues } from "../base/page-values.ts";

export function createMemoryValues(): PageValues {
  const stored = new Map<string, string>();
  return createPageValues({
    localStorage: {
      getItem: (key) => stored.get(key) ?? null,
      setItem: (key, text) => void stored.set(key, text),
      removeItem: (key) => void stored.delete(key),
    },
  });
}

export const createDeniedValues = (): PageValues =>
  createPageValues({
    get localStorage(): Storage {
      throw new Error("forbidden");
    },
  });
