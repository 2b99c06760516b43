/** Stores the name and the colours of my nara, so that the next start can show them immediately. */
import type { Aura } from "../../nara/view/view.ts";

export interface LastLooks {
  readonly name: string;
  readonly aura: Aura;
}

const key = "nara-tab:looks";

/** Undefined at the first start, and if the browser forbids storage. */
export const readLastLooks = (page: Window): LastLooks | undefined => {
  try {
    const stored = page.localStorage.getItem(key);
    return stored === null ? undefined : JSON.parse(stored);
  } catch {
    return undefined;
  }
};

export const writeLastLooks = (page: Window, looks: LastLooks): void => {
  try {
    page.localStorage.setItem(key, JSON.stringify(looks));
  } catch {
    // Storage is blocked or full. The next start then shows the default colours.
  }
};
