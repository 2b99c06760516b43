/** Stores the name and the colours of my nara, so that the next start can show them immediately. */
import * as v from "valibot";
import type { Aura } from "../../nara/view/view.ts";
import { type PageValues, parseJson } from "./page-values.ts";

export interface LastLooks {
  readonly name: string;
  readonly aura: Aura;
}

const key = "looks";

const lastLooks = v.object({
  name: v.string(),
  aura: v.object({ primary: v.string(), secondary: v.string() }),
});

/** Undefined at the first start, if the stored text is damaged, and if the browser forbids storage. */
export const readLastLooks = (values: PageValues): LastLooks | undefined => {
  const stored = v.safeParse(lastLooks, parseJson(values.read(key)));
  return stored.success ? stored.output : undefined;
};

export const writeLastLooks = (values: PageValues, looks: LastLooks): void => {
  values.write(key, JSON.stringify(looks));
};
