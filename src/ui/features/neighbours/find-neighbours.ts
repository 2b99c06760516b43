/** Finds and sorts neighbours. Pure functions. */

import { hasWords } from "../../../nara/base/has-words.ts";
import type { NeighbourView } from "../../../nara/view/view.ts";
import { sortNeighbours } from "../under-the-hood/network/sort-neighbours.ts";

export const orders = ["online", "name", "oldest", "newest", "buzz"] as const;

export type Order = (typeof orders)[number];

export interface NeighbourFilter {
  /** Parts of the name or nickname (`hasWords`); "" for all. */
  readonly text: string;
  /** Name of a barrio; "" for all. */
  readonly barrio: string;
  readonly order: Order;
}

export const findNeighbours = (
  neighbours: readonly NeighbourView[],
  { text, barrio, order }: NeighbourFilter,
): readonly NeighbourView[] => {
  const found = neighbours.filter(
    (one) =>
      hasWords(`${one.name} ${one.nickname}`, text) &&
      (barrio === "" || one.barrio.name === barrio),
  );
  // Those with equal values stay in this order.
  const sorted = sortNeighbours(found);
  const value = valueFor[order];
  return value === undefined
    ? sorted
    : sorted.sort((one, other) =>
        value(one) < value(other) ? -1 : value(one) > value(other) ? 1 : 0,
      );
};

/** What neighbours are sorted by, the lowest first. The default order needs nothing. */
const valueFor: { readonly [Name in Order]?: (one: NeighbourView) => string | number } = {
  name: ({ name }) => name,
  // An unknown age comes last.
  oldest: ({ firstSeenAtMs }) => firstSeenAtMs || Number.POSITIVE_INFINITY,
  newest: ({ firstSeenAtMs }) => -firstSeenAtMs,
  buzz: ({ buzz }) => -buzz,
};

/** The barrios in which neighbours live, by name. */
export const barriosOf = (neighbours: readonly NeighbourView[]) =>
  [...new Map(neighbours.map(({ barrio }) => [barrio.name, barrio])).values()]
    .filter(({ name }) => name !== "")
    .sort((one, other) => (one.name < other.name ? -1 : 1));
