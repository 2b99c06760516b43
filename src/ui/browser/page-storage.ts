/**
 * A string key-value store on top of Web Storage, with all keys prefixed. No method throws, even if
 * the browser denies access to storage.
 */

export interface PageStorage {
  read(name: string): string | undefined;
  /** Returns the names of all values, including those that other tabs have written. */
  names(): readonly string[];
  /**
   * Stores a value, or deletes it if `text` is undefined. Returns false if storage is denied or
   * full.
   */
  write(name: string, text: string | undefined): boolean;
  /**
   * Restores the values after the browser has cleared its storage. Writes the values that existed
   * when this object was created, and those that were written through it since.
   */
  storeAgain(): void;
  /** Deletes all values except the named ones, including values that other tabs have written. */
  clearExcept(names: readonly string[]): void;
}

const prefix = "nara-tab:";

export function createPageStorage(page: {
  readonly localStorage: Pick<Storage, "getItem" | "setItem" | "removeItem">;
}): PageStorage {
  const readAll = (): Record<string, string> => {
    try {
      const own = Object.entries(page.localStorage).filter(([key]) => key.startsWith(prefix));
      return Object.fromEntries(own.map(([key, text]) => [key.slice(prefix.length), String(text)]));
    } catch {
      // Storage is denied, so nothing is stored.
      return {};
    }
  };
  const seen = new Map<string, string | undefined>(Object.entries(readAll()));
  const write: PageStorage["write"] = (name, text) => {
    seen.set(name, text);
    try {
      if (text === undefined) page.localStorage.removeItem(prefix + name);
      else page.localStorage.setItem(prefix + name, text);
      return true;
    } catch {
      return false;
    }
  };
  return {
    read(name) {
      try {
        return page.localStorage.getItem(prefix + name) ?? undefined;
      } catch {
        return undefined;
      }
    },
    names: () => Object.keys(readAll()),
    write,
    clearExcept(names) {
      for (const name of [...seen.keys(), ...Object.keys(readAll())])
        if (!names.includes(name)) write(name, undefined);
    },
    storeAgain() {
      for (const [name, text] of seen) write(name, text);
    },
  };
}

/** Parses JSON. Returns undefined if the text is missing or malformed. */
export function parseJson(text: string | undefined): unknown {
  try {
    return JSON.parse(text ?? "");
  } catch {
    return undefined;
  }
}

/**
 * Creates a store that is backed by `sessionStorage`, so its values last only as long as the tab.
 */
export const createSessionStorage = () =>
  createPageStorage({
    get localStorage() {
      return sessionStorage;
    },
  });
