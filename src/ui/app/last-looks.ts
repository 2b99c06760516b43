/** Stores the name and the colours of my nara, so that the next start can show them immediately. */
import * as v from "valibot";
import type { Aura } from "../../nara/view/view.ts";

export interface LastLooks {
  readonly name: string;
  readonly aura: Aura;
}

const key = "nara-tab:looks";

const lastLooks = v.object({
  name: v.string(),
  aura: v.object({ primary: v.string(), secondary: v.string() }),
});

/** Undefined at the first start, if the stored text is damaged, and if the browser forbids storage. */
export const readLastLooks = (page: {
  readonly localStorage: Pick<Storage, "getItem">;
}): LastLooks | undefined => {
  try {
    return v.parse(lastLooks, JSON.parse(page.localStorage.getItem(key) ?? "null"));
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
