/** Stores the name and the colours of my nara, so that the next start can show them immediately. */
import type { Aura } from "../../nara/view/view.ts";

export interface LastLooks {
  readonly name: string;
  readonly aura: Aura;
}

const key = "nara-tab:looks";

/** Checked by hand, because valibot does not fit into the budget of the first paint. */
const isLastLooks = (value: unknown): value is LastLooks => {
  const { name, aura } = (value ?? {}) as Partial<LastLooks>;
  return [name, aura?.primary, aura?.secondary].every((text) => typeof text === "string");
};

/** Undefined at the first start, if the stored text is damaged, and if the browser forbids storage. */
export const readLastLooks = (page: {
  readonly localStorage: Pick<Storage, "getItem">;
}): LastLooks | undefined => {
  try {
    const stored: unknown = JSON.parse(page.localStorage.getItem(key) ?? "null");
    return isLastLooks(stored) ? stored : undefined;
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
