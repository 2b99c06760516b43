/** A test double for `PageStorage` that stores in memory. */
import { createPageStorage, type PageStorage } from "../browser/page-storage.ts";

export function createInMemoryPageStorage(): PageStorage {
  // As in Web Storage, the values are the only enumerable properties.
  const stored: Record<string, string> = {};
  const methods: Pick<Storage, "getItem" | "setItem" | "removeItem"> = {
    getItem: (key) => stored[key] ?? null,
    setItem: (key, text) => void Object.assign(stored, { [key]: text }),
    removeItem: (key) => void delete stored[key],
  };
  return createPageStorage({ localStorage: Object.setPrototypeOf(stored, methods) });
}
