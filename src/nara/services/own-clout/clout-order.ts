/** The order of naras by their clout. Home, the ladder and the page of a nara all take places from here. */
import { isOnline, type Neighbour } from "../../neighbours/neighbour.ts";

export interface CloutPlace {
  readonly name: string;
  readonly points: number;
  /** From 1; 0 for a nara without clout. Naras with the same tenths of points share a place. */
  readonly place: number;
}

/** Pages show tenths of points. */
export const tenthsOf = (points: number): number => Math.round(points * 10);

/** This nara, its online neighbours, and all others with clout; the highest first. */
export function cloutOrder(
  me: Pick<CloutPlace, "name" | "points">,
  neighbours: readonly Neighbour[],
  scores: ReadonlyMap<string, number>,
): readonly CloutPlace[] {
  const online = neighbours.filter(isOnline).map(({ name }) => [name, 0] as const);
  const inOrder = [...new Map([...online, ...scores, [me.name, me.points]])].sort(
    ([nameA, pointsA], [nameB, pointsB]) => pointsB - pointsA || (nameA < nameB ? -1 : 1),
  );
  /** By tenths of points. Equal points share a place, and no clout has the place 0. */
  const places = new Map([[0, 0]]);
  return inOrder.map(([name, points], at) => {
    const place = places.get(tenthsOf(points)) ?? at + 1;
    places.set(tenthsOf(points), place);
    return { name, points, place };
  });
}
