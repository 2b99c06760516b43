/** Adds up how many events the nara has forgotten. */
import type { MemoryView } from "../../../../nara/view/view.ts";

/** Number of forgotten events of all kinds. */
export const forgottenEvents = ({ kinds }: Pick<MemoryView, "kinds">): number =>
  kinds.reduce((sum, { forgotten }) => sum + sumOf(forgotten), 0);

export const sumOf = (counts: { readonly [reason: string]: number }): number =>
  Object.values(counts).reduce((sum, count) => sum + count, 0);
