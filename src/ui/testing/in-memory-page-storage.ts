/**
 * Test doubles for `PageStorage`: one that stores in memory, and one for a browser that denies
 * access to storage.
 */
import { createPageStorage, type PageStorage } from "../browser/page-storage.ts";

export function createInMemoryPageStorage(): PageStorage {
  const stored = new Map<string, string>();
  return createPageStorage({
    localStorage: {
      getItem: (key) => stored.get(key) ?? null,
      setItem: (key, text) => void stored.set(key, text),
      removeItem: (key) => void stored.delete(key),
    },
  });
}

export const createDeniedPageStorage = (): PageStorage =>
  createPageStorage({
    get localStorage(): Storage {
      throw new Error("forbidden");
    },
  });
