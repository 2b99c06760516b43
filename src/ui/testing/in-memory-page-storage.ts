/** A test double for `PageStorage` that stores in memory. */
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
