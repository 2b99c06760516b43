/**
 * How much one nara, the giver of clout, thinks of each other nara (docs/reference/protocol/events-and-ledger.md §8,
 * Clout).
 *
 * What an event adds to a nara's clout depends only on the event's weight, its factor and its time.
 * For one giver, there are a few dozen pairs of weight and factor ("weight classes"). So for each
 * nara and weight class only a sorted list of times is kept. The sum over all lists is computed on
 * demand, and kept until the second or the lists change.
 */
import { secondsOf } from "../base/nanoseconds.ts";
import type { SyncEvent } from "../events/sync-event.ts";
import {
  agedWeight,
  type CloutGiver,
  createResonance,
  dependsOnResonance,
  effectOf,
  freshWeight,
  halfLifeS,
} from "./social-weight.ts";
import { byValue, createSortedList, type SortedList } from "./sorted-list.ts";

export interface Clout {
  add(event: SyncEvent): void;
  /** Removes an event that the ledger has forgotten. */
  remove(event: SyncEvent): void;
  /** The clout of all naras that have any, by name. @param nowS Unix seconds. */
  scores(nowS: number): ReadonlyMap<string, number>;
  /** The clout at an earlier time, without later events. @param atS Unix seconds. */
  scoresAt(atS: number): ReadonlyMap<string, number>;
  /** 0 if no event changed it. */
  scoreOf(name: string, nowS: number): number;
  /** What this event adds, and to whom; undefined if it changes no clout. */
  contributionOf(
    event: SyncEvent,
    nowS: number,
  ): { readonly name: string; readonly points: number } | undefined;
}

/** A weight and a factor that some events have in common. */
interface WeightClass {
  readonly weight: number;
  readonly factor: number;
}

/** The times of the events that change one nara's clout, and their sum. */
interface NaraTally {
  readonly secondsByClass: Map<WeightClass, SortedList<number>>;
  /** The clout at `atS`; undefined if events were added or removed since. */
  sum: number | undefined;
  atS: number;
}

interface CountedCloutChange {
  readonly name: string;
  readonly weightClass: WeightClass;
}

export function createClout(giver: CloutGiver): Clout {
  const { personality } = giver;
  const resonates = createResonance(giver);
  const halfLife = halfLifeS(personality);
  const tallies = new Map<string, NaraTally>();
  const weightClasses = createWeightClasses();

  const changeBy = (event: SyncEvent): CountedCloutChange | undefined => {
    if (event.kind !== "social") return undefined;
    const { payload } = event;
    const effect = effectOf(payload, dependsOnResonance(payload.type) && resonates(event.id));
    if (effect === undefined) return undefined;
    const name = effect.recipient === "actor" ? payload.actor : payload.target;
    return {
      name,
      weightClass: weightClasses.of(freshWeight(payload, personality), effect.factor),
    };
  };

  const pointsOf = ({ weight, factor }: WeightClass, atS: number, nowS: number): number =>
    factor * agedWeight(weight, nowS - atS, halfLife);

  /** @param lastS later events do not count. Unix seconds */
  const addUp = ({ secondsByClass }: NaraTally, nowS: number, lastS: number): number => {
    let sum = 0;
    for (const weightClass of weightClasses.all()) {
      const seconds = secondsByClass.get(weightClass);
      if (seconds === undefined) continue;
      let weights = 0;
      for (const atS of seconds.items()) {
        if (atS > lastS) break;
        weights += agedWeight(weightClass.weight, nowS - atS, halfLife);
      }
      sum += weightClass.factor * weights;
    }
    return sum;
  };

  const sumOf = (tally: NaraTally, nowS: number): number => {
    if (tally.sum !== undefined && tally.atS === nowS) return tally.sum;
    tally.sum = addUp(tally, nowS, Number.POSITIVE_INFINITY);
    tally.atS = nowS;
    return tally.sum;
  };

  return {
    add(event) {
      const change = changeBy(event);
      if (change === undefined) return;
      const tally = tallies.get(change.name) ?? {
        secondsByClass: new Map(),
        sum: undefined,
        atS: 0,
      };
      tallies.set(change.name, tally);
      const seconds = tally.secondsByClass.get(change.weightClass) ?? createSortedList(byValue);
      tally.secondsByClass.set(change.weightClass, seconds);
      seconds.add(secondsOf(event.tsNs));
      tally.sum = undefined;
    },
    remove(event) {
      const change = changeBy(event);
      const tally = change === undefined ? undefined : tallies.get(change.name);
      const seconds =
        change === undefined ? undefined : tally?.secondsByClass.get(change.weightClass);
      if (change === undefined || tally === undefined || seconds === undefined) return;
      seconds.remove(secondsOf(event.tsNs));
      tally.sum = undefined;
      if (seconds.size === 0) tally.secondsByClass.delete(change.weightClass);
      if (tally.secondsByClass.size === 0) tallies.delete(change.name);
    },
    scores: (nowS) => new Map([...tallies].map(([name, tally]) => [name, sumOf(tally, nowS)])),
    scoresAt: (atS) => new Map([...tallies].map(([name, tally]) => [name, addUp(tally, atS, atS)])),
    scoreOf(name, nowS) {
      const tally = tallies.get(name);
      return tally === undefined ? 0 : sumOf(tally, nowS);
    },
    contributionOf(event, nowS) {
      const change = changeBy(event);
      if (change === undefined) return undefined;
      return {
        name: change.name,
        points: pointsOf(change.weightClass, secondsOf(event.tsNs), nowS),
      };
    },
  };
}

/**
 * Makes one object for each pair of weight and factor, so that it can be a key. There are few,
 * because most reasons have the same weight.
 */
function createWeightClasses() {
  const known = new Map<number, Map<number, WeightClass>>();
  let sorted: readonly WeightClass[] = [];
  return {
    of(weight: number, factor: number): WeightClass {
      const ofWeight = known.get(weight) ?? new Map<number, WeightClass>();
      const weightClass = ofWeight.get(factor) ?? { weight, factor };
      if (!ofWeight.has(factor)) {
        known.set(weight, ofWeight.set(factor, weightClass));
        sorted = [...sorted, weightClass].sort(
          (a, b) => a.weight - b.weight || a.factor - b.factor,
        );
      }
      return weightClass;
    },
    /** Always in the same order, so that equal lists have exactly equal sums. */
    all: () => sorted,
  };
}
