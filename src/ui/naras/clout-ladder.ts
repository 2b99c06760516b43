/**
 * Builds the clout ladder, on which the people who live in the village compare themselves. Passers-by,
 * residents and other programs are listed apart, and have no place.
 */

import { tenthsOf } from "../../app/base/rounding.ts";
import { dayMs, isWholeDay } from "../../app/gate/days.ts";
import type { CloutScore } from "../../app/view/view.ts";
import type { NaraView } from "../../app/view/view-parts.ts";
import type { NaraNames } from "./names.ts";
import { hasUser } from "./names.ts";
import { listPeople, type PeopleSource } from "./people.ts";

export interface CloutPlace extends CloutScore {
  /**
   * The rank among people, starting at 1. Those whose points are equal to one decimal place share a
   * rank. It is 0 unless the nara has clout and somebody ranks below it, so that nobody is first
   * among one, or last.
   */
  readonly place: number;
}

/** Each list has the highest clout first. */
export interface CloutLadder {
  /** Everybody who lives in the village, including the user. */
  readonly people: readonly CloutPlace[];
  /** Those who have clout. */
  readonly passersBy: readonly CloutPlace[];
  /** Those that are awake or have clout. */
  readonly programs: readonly CloutPlace[];
}

/** Every screen that shows a rank uses this function, so that they agree. */
export function buildLadder(
  view: PeopleSource & { readonly me: { readonly name: string } },
  kindOf: NaraNames["kindOf"],
  scores: readonly CloutScore[],
): CloutLadder {
  const pointsByName = new Map(scores.map(({ name, points }) => [name, points]));
  const hasClout = ({ name }: { readonly name: string }): boolean =>
    tenthsOf(pointsByName.get(name) ?? 0) > 0;
  const stepsOf = (naras: readonly { readonly name: string }[]): readonly CloutPlace[] =>
    naras
      .map(({ name }) => ({ name, points: pointsByName.get(name) ?? 0, place: 0 }))
      .sort((a, b) => b.points - a.points || (a.name < b.name ? -1 : 1));

  const { awake, sleepers, passersBy } = listPeople(view, kindOf);
  const people = stepsOf([view.me, ...awake, ...sleepers]);
  const tenths = people.map(({ points }) => tenthsOf(points));
  const unranked = Math.max(0, tenths.at(-1) ?? 0);
  const programs = view.neighbours.filter(({ name }) => hasUser(kindOf(name)) === false);
  return {
    people: people.map((step) => {
      const own = tenthsOf(step.points);
      return { ...step, place: own > unranked ? tenths.indexOf(own) + 1 : 0 };
    }),
    passersBy: stepsOf(passersBy.filter(hasClout)),
    programs: stepsOf(programs.filter((nara) => nara.online === "ONLINE" || hasClout(nara))),
  };
}

/** Returns the people of an earlier ladder. Whoever had not come yet is not on it. */
export function listPeopleAt(
  view: Parameters<typeof buildLadder>[0] & Pick<NaraView, "neighbours">,
  kindOf: NaraNames["kindOf"],
  { atMs, scores }: { readonly atMs: number; readonly scores: readonly CloutScore[] },
): readonly CloutPlace[] {
  // A first visit that is known only by its day may have been at its end.
  const known = view.neighbours.filter(
    ({ firstSeenAtMs: firstMs }) =>
      firstMs > 0 && firstMs + (isWholeDay(firstMs) ? dayMs - 1 : 0) <= atMs,
  );
  const present = new Set([...known, ...scores].map(({ name }) => name));
  return buildLadder(view, kindOf, scores).people.filter(({ name }) => present.has(name));
}

/**
 * Returns by how many places each person has risen. Those without a place on either ladder have not
 * moved, and nobody has if the earlier ladder had no places.
 */
export function findMoves(
  before: readonly CloutPlace[],
  now: readonly CloutPlace[],
): ReadonlyMap<string, number> {
  if (!before.some(({ place }) => place > 0)) return new Map();
  /** Those without a place share the first that is free. */
  const placesIn = (steps: readonly CloutPlace[]) => {
    const free = steps.filter(({ place }) => place > 0).length + 1;
    return new Map(steps.map(({ name, place }) => [name, { place, rank: place || free }]));
  };
  const earlier = placesIn(before);
  return new Map(
    [...placesIn(now)].map(([name, { place, rank }]) => {
      const then = earlier.get(name);
      const move = then && (then.place || place) ? then.rank - rank : 0;
      // Losing a place is no rise, and gaining one is no fall, however many others have one.
      return [name, place === 0 ? Math.min(0, move) : then?.place ? move : Math.max(0, move)];
    }),
  );
}
