/** Small texts that a page keeps in local storage. Nothing here throws, whatever the browser forbids. */

export interface PageValues {
  read(name: string): string | undefined;
  readAll(): Readonly<Record<string, string>>;
  /** Undefined deletes it. @returns false if storage is denied or full */
  write(name: string, text: string | undefined): boolean;
  /** Writes all that was stored when this page opened, and its changes, after the browser has deleted it. */
  storeAgain(): void;
  /** Deletes all other values, including those that other tabs wrote. */
  clearExcept(names: readonly string[]): void;
}

const prefix = "nara-tab:";

export function createPageValues(page: {
  readonly localStorage: Pick<Storage, "getItem" | "setItem" | "removeItem">;
}): PageValues {
  const readAll: PageValues["readAll"] = () => {
    try {
      const own = Object.entries(page.localStorage).filter(([key]) => key.startsWith(prefix));
      return Object.fromEntries(own.map(([key, text]) => [key.slice(prefix.length), String(text)]));
    } catch {
      // Storage is denied, so nothing is stored.
      return {};
    }
  };
  const seen = new Map<string, string | undefined>(Object.entries(readAll()));
  const write: PageValues["write"] = (name, text) => {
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
    readAll,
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

/** Undefined if the text is missing or damaged. */
export function parseJson(text: string | undefined): unknown {
  try {
    return JSON.parse(text ?? "");
  } catch {
    return undefined;
  }
}

/** Values that end with the tab. */
export const createSessionValues = () =>
  createPageValues({
    get localStorage() {
      return sessionStorage;
    },
  });
