/** Stores a nara's clout on this device, so that the page can show it until neighbours have answered. */
import * as v from "valibot";
import type { Identity } from "../nara/identity/identity.ts";
import type { Nara } from "../nara/nara.ts";
import { ownCloutView } from "../nara/services/own-clout/own-clout-view.ts";
import type { KeyValues } from "./key-values.ts";

export interface LastCloutParts {
  readonly nara: Pick<Nara, "followClout" | "watch">;
  readonly identity: Pick<Identity, "id">;
  readonly values: KeyValues;
}

/** Gives the stored clout to a nara that has started, and stores each change. Works without storage too. */
export async function keepClout({ nara, identity, values }: LastCloutParts): Promise<void> {
  const key = `clout of ${identity.id}`;
  const stored = v.safeParse(ownCloutView, await values.get(key).catch(() => undefined));
  nara.watch(({ clout }) => {
    if (clout?.isCurrent) values.set(key, clout).catch(() => {});
  });
  nara.followClout(stored.success ? stored.output : undefined);
}
