/**
 * Builds the clout ladder, on which people compare themselves with people. Residents and other
 * programs never sleep, so they are listed apart, and have no place.
 */

import { tenthsOf } from "../../base/rounding.ts";

export interface CloutPlace {
  readonly name: string;
  readonly points: number;
  readonly isPerson: boolean;
  readonly isOnline: boolean;
  /**
   * The rank among people, starting at 1. Those whose points are equal to one decimal place share a
   * rank. It is 0 unless the nara has clout and somebody ranks below it, so that nobody is first
   * among one, or last.
   */
  readonly place: number;
}

interface LadderInput {
  readonly me: Pick<CloutPlace, "name" | "points">;
  /** The names of the online neighbours. */
  readonly online: readonly string[];
  readonly scores: ReadonlyMap<string, number>;
  isProgram(name: string): boolean;
}

/**
 * Lists this nara, its online neighbours and all other naras with clout: people first, and then
 * highest first. Every screen that shows a rank uses this function, so that they agree.
 */
export function cloutOrder({ me, online, scores, isProgram }: LadderInput): readonly CloutPlace[] {
  const onlineNames = new Set([me.name, ...online]);
  const listed = new Map([
    ...online.map((name) => [name, scores.get(name) ?? 0] as const),
    ...[...scores].filter(([, points]) => tenthsOf(points) > 0),
    [me.name, me.points],
  ]);
  const all = [...listed]
    .map(([name, points]) => ({
      name,
      points,
      isPerson: !isProgram(name),
      isOnline: onlineNames.has(name),
      place: 0,
    }))
    .sort((a, b) => b.points - a.points || (a.name < b.name ? -1 : 1));
  const people = all.filter(({ isPerson }) => isPerson);
  const tenths = people.map(({ points }) => tenthsOf(points));
  const unranked = Math.max(0, tenths.at(-1) ?? 0);
  return [
    ...people.map((step) => {
      const own = tenthsOf(step.points);
      return { ...step, place: own > unranked ? tenths.indexOf(own) + 1 : 0 };
    }),
    ...all.filter(({ isPerson }) => !isPerson),
  ];
}

/** The most people that the ladder lists besides this nara, and the most programs. */
const maxSteps = 25;
/** An old village has many people who are away, so the ladder lists only the leading ones. */
const maxPlaceOfAbsent = 5;

export function cloutLadder(order: readonly CloutPlace[], myName: string) {
  const people = order.filter(({ isPerson }) => isPerson);
  const listed = people
    .filter(({ isOnline }, index) => isOnline || index < maxPlaceOfAbsent)
    .filter(({ name }, index) => index < maxSteps || name === myName);
  const programs = order.filter(({ isPerson }) => !isPerson).slice(0, maxSteps);
  return { steps: [...listed, ...programs], peopleCount: people.length };
}
