/** Builds the clout ladder: the ranking of all naras by clout. */

import { isOnline, type Neighbour } from "../../../nara/neighbours/neighbour.ts";
import { tenthsOf } from "../../base/rounding.ts";

export interface CloutPlace {
  readonly name: string;
  readonly points: number;
  /**
   * The rank, starting at 1, or 0 for a nara without clout. Naras whose points are equal to one
   * decimal place share a rank.
   */
  readonly place: number;
}

/**
 * Ranks this nara, its online neighbours and all other naras with clout, highest first. Every
 * screen that shows a rank uses this function, so that they agree.
 */
export function cloutOrder(
  me: Pick<CloutPlace, "name" | "points">,
  neighbours: readonly Neighbour[],
  scores: ReadonlyMap<string, number>,
): readonly CloutPlace[] {
  const online = neighbours.filter(isOnline).map(({ name }) => [name, 0] as const);
  const inOrder = [...new Map([...online, ...scores, [me.name, me.points]])].sort(
    ([nameA, pointsA], [nameB, pointsB]) => pointsB - pointsA || (nameA < nameB ? -1 : 1),
  );
  /** Maps tenths of points to a rank. Ties share a rank, and zero points map to rank 0. */
  const places = new Map([[0, 0]]);
  return inOrder.map(([name, points], index) => {
    const place = places.get(tenthsOf(points)) ?? index + 1;
    places.set(tenthsOf(points), place);
    return { name, points, place };
  });
}

/** The maximum number of ladder entries. This nara is listed even if it ranks lower. */
const maxSteps = 50;

export const cloutLadder = (order: readonly CloutPlace[], myName: string) => ({
  steps: order.filter(({ name }, index) => index < maxSteps || name === myName),
});
