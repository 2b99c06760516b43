/** Identifies the villages of a server. nara/base/village-kinds.ts says what each kind allows. */

import { kindOfNumber } from "../../nara/base/village-kinds.ts";

export type VillageId =
  | { readonly kind: "first" | "numbered" | "closed"; readonly number: number }
  | { readonly kind: "website"; readonly site: string };

export const villageNumbered = (number: number): VillageId => ({
  kind: kindOfNumber(number),
  number,
});

export const ofWebsite = (site: string): VillageId => ({ kind: "website", site });

/** Returns the name of a village in the log, the store and the message bus. It is unique. */
export const labelOf = (id: VillageId): string =>
  id.kind === "website" ? `website ${id.site}` : `village ${id.number}`;
