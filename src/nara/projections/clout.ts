/**
 * The clout projection: how highly one nara, the "giver", regards each other nara
 * (docs/reference/protocol/events-and-ledger.md §8, Clout).
 *
 * An event's contribution is its weight, decayed by its age, times a factor. Weight and factor
 * depend only on the event's type, its reason and whether the giver likes it (its "weight class").
 * So the projection keeps the times of each nara's events by weight class (clout-groups.ts). A score
 * is summed on demand, and limited by the trust that the signers have then (clout-limits.ts).
 *
 * Where the village forgets visits, an event that it is going to forget weighs nothing, so forgetting
 * changes no score.
 */

import { createTextHasher } from "#sha256";
import type { Personality } from "../base/appearance.ts";
import { secondsOf } from "../base/nanoseconds.ts";
import type { SyncEvent, SyncEventOf } from "../events/sync-event.ts";
import {
  type CloutGroup,
  createCloutGroups,
  type Forgetting,
  isLasting,
  partiesOf,
  type SocialEvent,
  type TypeAndReason,
  type WeighedGroup,
  type WeightClass,
} from "./clout-groups.ts";
import {
  applyLimits,
  type CloutLimits,
  type CloutSource,
  type CloutTerm,
  type CloutTrust,
  type LimitedTerm,
  sourceOf,
  sumLimited,
} from "./clout-limits.ts";

/**
 * This nara's subjective score for each nara, derived from the events in its ledger. `nowS` is in
 * Unix seconds.
 */
export interface Clout {
  /** The age at which an event's weight has halved. */
  readonly halfLifeS: number;
  add(event: SyncEvent): void;
  /** Removes the contribution of an event that has left the ledger. */
  remove(event: SyncEvent): void;
  /** Returns the score of every nara that has one, by name. */
  scores(nowS: number): ReadonlyMap<string, number>;
  /** Returns the score of one nara, or 0 if no event affects it. */
  scoreOf(name: string, nowS: number): number;
  /** Returns the terms whose sum is a nara's score, without reading the ledger. */
  termsOf(name: string, nowS: number): CloutTerms;
  /** Returns the names of all naras that have a score, sorted. */
  names(): readonly string[];
  /** Returns a nara's clout as a function of the time. It does not follow later changes. */
  replayOf(name: string): CloutReplay;
  /**
   * Returns the nara that an event credits, and the points before any limit. Returns undefined if
   * the event does not affect clout.
   */
  contributionOf(
    event: SyncEvent,
    nowS: number,
  ): (CloutTerm & { readonly name: string }) | undefined;
  /** Returns false for an event that weighs nothing, because the village is going to forget it. */
  isLasting(event: SyncEvent): boolean;
  /** Returns the source of the events that a nara signs in its own favour. */
  ownSourceOf(name: string): CloutSource;
  /** Returns the limits on a nara's clout in the eyes of `giver`, by default this nara. */
  limitsOf(name: string, giver?: Personality, atS?: number): CloutLimits;
}

export type CloutTerms = readonly LimitedTerm<CloutGroup & CloutTerm>[];

/** One nara's clout at any time, as far as the ledger still holds its events. */
export interface CloutReplay {
  /** The events that count, in no particular order. */
  readonly events: readonly SocialEvent[];
  /**
   * Returns the terms from the events up to a time.
   *
   * @param counts can leave out some of those events
   * @param limitsAtS the time whose limits apply
   */
  termsAt(atS: number, counts?: (event: SocialEvent) => boolean, limitsAtS?: number): CloutTerms;
}

export function createClout(
  giver: CloutGiver,
  trust: CloutTrust,
  forgetting: Forgetting = () => undefined,
): Clout {
  const { personality } = giver;
  const resonates = createResonance(giver);
  const halfLife = halfLifeS(personality);
  const groups = createCloutGroups(trust, forgetting);

  /** A reason can be any text, so all unknown reasons count as one, which bounds the classes. */
  const weightClasses: WeightClass[] = [];

  const changeBy = ({ id, payload }: SyncEventOf<"social">) => {
    const { type, actor, target } = payload;
    const effect = effectOf(payload, dependsOnResonance(type) && resonates(id));
    if (effect === undefined) return undefined;
    const { factor, recipient } = effect;
    const reason = reasonFactor(payload.reason, personality) === undefined ? "" : payload.reason;
    let weightClass = weightClasses.find(
      (known) => known.factor === factor && known.type === type && known.reason === reason,
    );
    if (weightClass === undefined) {
      weightClass = { type, reason, factor, weight: freshWeight(payload, personality) };
      weightClasses.push(weightClass);
    }
    return { name: recipient === "actor" ? actor : target, weightClass };
  };

  const pointsOf = ({ weight, factor }: WeightClass, timesS: readonly number[], nowS: number) =>
    factor * sumWeights(timesS, weight, halfLife, nowS);

  const limitsOf: Clout["limitsOf"] = (name, traits = personality, atS) =>
    trust.cloutLimitsOf(name, traits, atS);

  const weigh = (weighed: readonly WeighedGroup[], atS: number, limits: CloutLimits): CloutTerms =>
    applyLimits(
      weighed.map(([weightClass, group]) => ({
        points: pointsOf(weightClass, group.timesS, atS),
        ...group,
      })),
      limits,
    );

  const score = (name: string, weighed: readonly WeighedGroup[], nowS: number): number =>
    sumLimited(
      weighed.map(([weightClass, group]) => ({
        source: group.source,
        points: pointsOf(weightClass, group.timesS, nowS),
      })),
      limitsOf(name),
    );

  const replayOf = (name: string): CloutReplay => {
    const all = groups.of(name);
    return {
      events: all.flatMap(([, , events]) => events),
      termsAt(atS, counts = () => true, limitsAtS = atS) {
        const earlier = all.flatMap(([weightClass, group, events]): WeighedGroup[] => {
          const timesS = group.timesS.filter(
            (timeS, index) => timeS <= atS && events[index] && counts(events[index]),
          );
          return timesS.length > 0 ? [[weightClass, { ...group, timesS }, []]] : [];
        });
        return weigh(earlier, atS, limitsOf(name, personality, limitsAtS));
      },
    };
  };

  return {
    halfLifeS: halfLife,
    add(event) {
      if (event.kind !== "social") return;
      const change = changeBy(event);
      if (change !== undefined) groups.add(change.name, event, change.weightClass);
    },
    remove(event) {
      if (event.kind === "social") groups.remove(event);
    },
    scores: (nowS) => new Map(groups.all().map(([name, all]) => [name, score(name, all, nowS)])),
    scoreOf: (name, nowS) => score(name, groups.of(name), nowS),
    termsOf: (name, nowS) => weigh(groups.of(name), nowS, limitsOf(name)),
    names: () =>
      groups
        .all()
        .map(([name]) => name)
        .sort(),
    replayOf,
    isLasting: (event) => isLasting(event, forgetting()),
    contributionOf(event, nowS) {
      if (event.kind !== "social" || !isLasting(event, forgetting())) return undefined;
      const change = changeBy(event);
      if (change === undefined) return undefined;
      const points = pointsOf(change.weightClass, [secondsOf(event.tsNs)], nowS);
      return {
        name: change.name,
        source: sourceOf(change.name, partiesOf(event.payload), trust),
        points,
      };
    },
    ownSourceOf: (name) => sourceOf(name, { signer: name, client: undefined }, trust),
    limitsOf,
  };
}

/** Returns what is left at `nowS` of a group whose events have each had the weight `fresh`. */
export function sumWeights(
  timesS: readonly number[],
  fresh: number,
  halfLife: number,
  nowS: number,
): number {
  let sum = 0;
  for (const atS of timesS) sum += agedWeight(fresh, nowS - atS, halfLife);
  return sum;
}

/**
 * Estimates the points that another nara gives for a group of events, before any limit. Whether a
 * nara likes a tease depends on its secret soul, so each tease contributes its expected value.
 *
 * @param giver the personality of the nara whose opinion is estimated
 * @param nowS the current time, in Unix seconds
 * @param liked the share of the teases that the giver likes, from 0 to 1
 */
export function expectedPoints(
  group: Omit<CloutGroup, "source">,
  giver: Personality,
  nowS: number,
  liked = chanceOf(giver) / 100,
): number {
  const factor = liked * factorOf(group, true) + (1 - liked) * factorOf(group, false);
  return factor * sumWeights(group.timesS, freshWeight(group, giver), halfLifeS(giver), nowS);
}

/** Returns the points of a new, liked event before any trait of the giver changes its weight. */
export const basePoints = (event: TypeAndReason): number =>
  factorOf(event, true) * freshWeight(event, { agreeableness: 0, sociability: 0, chill: 0 });

const factorOf = (event: TypeAndReason, resonates: boolean): number =>
  effectOf(event, resonates)?.factor ?? 0;

/**
 * The nara from whose point of view clout is computed. Its soul and personality determine the
 * weights.
 */
export interface CloutGiver {
  /** The soul in base58. Secret. */
  readonly soulText: string;
  readonly personality: Personality;
}

/**
 * Returns a predicate that decides, from an event's id, whether the giver likes that tease or
 * observation. The protocol calls this "resonance".
 */
export function createResonance({ soulText, personality }: CloutGiver): (id: string) => boolean {
  const hash = createTextHasher();
  const chance = chanceOf(personality);
  return (id) => modulo100(hash(id + soulText)) < chance;
}

/** Returns the percentage of teases that a giver with this personality likes. */
function chanceOf({ agreeableness, sociability, chill }: Personality): number {
  const chance =
    50 + Math.trunc(sociability / 5) - Math.trunc(chill / 10) - Math.trunc(agreeableness / 20);
  return Math.min(95, Math.max(5, chance));
}

/**
 * Returns the first 8 bytes of the digest as a big-endian integer, modulo 100. Avoids bigints,
 * because this runs for every tease.
 */
function modulo100(digest: Uint8Array): number {
  let rest = 0;
  for (let index = 0; index < 8; index++) rest = (rest * 256 + (digest[index] ?? 0)) % 100;
  return rest;
}

/** Returns the weight of an event before decay. */
export function freshWeight({ type, reason }: TypeAndReason, personality: Personality): number {
  const character = 1 + personality.sociability / 200 - personality.chill / 400;
  return character * (reasonFactor(reason, personality) ?? 1) * (typeFactors.get(type) ?? 1);
}

const typeFactors: ReadonlyMap<string, number> = new Map([
  ["observed", 0.7],
  ["gossip", 0.4],
]);

/** Returns undefined for an unknown reason. */
function reasonFactor(
  reason: string,
  { agreeableness, sociability, chill }: Personality,
): number | undefined {
  switch (reason) {
    case "high-restarts":
      return sociability > 70 ? 0.7 : 1;
    case "comeback":
      return sociability > 60 ? 1.4 : 1;
    case "trend-abandon":
      return (agreeableness > 70 ? 0.5 : 1) * (sociability > 60 ? 1.2 : 1);
    case "random":
      return (chill > 60 ? 0.3 : 1) * (agreeableness > 70 ? 0.6 : 1);
    case "nice-number":
      return 1.1;
    case "online":
    case "offline":
      return 0.5;
    case "journey-pass":
      return 0.8;
    case "journey-complete":
      return 1.3;
    case "journey-timeout":
      return 1.2;
    case "stash-stored":
      return 1.5;
    default:
      return undefined;
  }
}

/** The floor below which a weight does not decay. */
const leastWeight = 0.1;
/** An event that is dated in the future is treated as one week old. */
const futureAgeS = 604_800;
const dayS = 86_400;

/** Returns the age, in seconds, at which an event's weight has halved. */
export const halfLifeS = ({ chill, sociability }: Personality): number =>
  dayS * (1 + (50 - chill) / 100) * (1 + sociability / 333);

/** Returns the weight of an event after `ageS` seconds of hyperbolic decay. */
export function agedWeight(fresh: number, ageS: number, halfLife: number): number {
  const age = ageS < 0 ? futureAgeS : ageS;
  const weight = age > 0 ? fresh / (1 + age / halfLife) : fresh;
  return Math.max(weight, leastWeight);
}

/** Whose clout an event changes, and the factor that is applied to its weight. */
export interface CloutEffect {
  readonly recipient: "actor" | "target";
  readonly factor: number;
}

/**
 * Returns the effect of a social event on clout, if any. `resonates` matters only if {@link
 * dependsOnResonance} is true for the type.
 */
function effectOf({ type, reason }: TypeAndReason, resonates: boolean): CloutEffect | undefined {
  switch (type) {
    case "tease":
      return { recipient: "actor", factor: resonates ? 1 : -0.3 };
    case "observed":
      return resonates ? { recipient: "actor", factor: 0.5 } : undefined;
    case "gossip":
      return { recipient: "actor", factor: 0.1 };
    case "service":
      return { recipient: "actor", factor: reason === "stash-stored" ? 2 : 0.5 };
    case "observation": {
      const factor = observationFactors.get(reason);
      return factor === undefined ? undefined : { recipient: "target", factor };
    }
    default:
      return undefined;
  }
}

/**
 * Returns whether the effect of this type of social event depends on whether the giver likes it.
 */
export const dependsOnResonance = (type: string): boolean =>
  type === "tease" || type === "observed";

const observationFactors: ReadonlyMap<string, number> = new Map([
  ["online", 0.1],
  ["offline", -0.05],
  ["journey-pass", 0.2],
  ["journey-complete", 0.5],
  ["journey-timeout", -0.3],
]);
