/**
 * Decides which events a nara stores in its ledger, based on its personality: three traits from 0
 * to 100, called chill, agreeableness and sociability (docs/reference/protocol/events-and-ledger.md
 * §5, social filter and importance rule).
 */

import type { Personality } from "../base/appearance.ts";
import { journeyStepOf } from "../events/journey-steps.ts";
import type { SyncEvent } from "../events/sync-event.ts";

/**
 * The thresholds of docs/reference/protocol/events-and-ledger.md §5. They are inclusive: at exactly
 * these values, an event is still stored.
 */
const highestChill = { random: 70, all: 85 };
const highestAgreeableness = 80;
const lowestSociability = { random: 20, journeys: 30 };

/**
 * Returns whether a nara with this personality stores the event. Status changes are always stored,
 * because uptimes are computed from them. The reference also stores them unfiltered when they arrive
 * in a zine or at startup (docs/reference/differences.md, Ledger).
 */
export const storesEvent = (personality: Personality, event: SyncEvent): boolean =>
  (event.kind === "observation" && event.payload.type === "status-change") ||
  passesPersonalityFilter(personality, event);

/** Returns whether a nara with this personality stores every event. */
export const isAttentive = ({ chill, agreeableness, sociability }: Personality): boolean =>
  chill <= highestChill.random &&
  agreeableness <= highestAgreeableness &&
  sociability >= lowestSociability.journeys;

/** Returns whether a nara stores the teases of users or the events of postcards, and so counts their clout. */
export const noticesClout = (personality: Personality): boolean =>
  storesSocial(personality, "tease", "random") || storesPostcards(personality);

const averagePersonality: Personality = { chill: 50, agreeableness: 50, sociability: 50 };

/** Returns a trait that alone makes a nara fail the filter `stores`, if there is one. */
export const findFailingTrait = (
  personality: Personality,
  stores: (personality: Personality) => boolean,
) =>
  (["chill", "agreeableness", "sociability"] as const).find(
    (trait) => !stores({ ...averagePersonality, [trait]: personality[trait] }),
  );

/** Returns the trait because of which a nara does not store the event, if there is one. */
export const findObjectingTrait = (personality: Personality, event: SyncEvent) =>
  findFailingTrait(personality, (tested) => storesEvent(tested, event));

/** Applies the reference's filter, which drops only social events and observations. */
export const passesPersonalityFilter = (personality: Personality, event: SyncEvent): boolean =>
  event.kind === "social"
    ? storesSocial(personality, event.payload.type, event.payload.reason)
    : isImportantEnough(personality, event);

/**
 * Returns whether a social event passes the filter.
 * @param type "tease", "observed", "gossip", "observation" or "service"
 */
export function storesSocial(personality: Personality, type: string, reason: string): boolean {
  const { agreeableness, sociability, chill } = personality;
  if (reason === "random" && chill > highestChill.random) return false;
  if (type === "observation") return storesSocialObservation(personality, reason);
  if (chill > highestChill.all) return reason === "comeback" || reason === "high-restarts";
  if (reason === "trend-abandon") return agreeableness <= highestAgreeableness;
  return reason !== "random" || sociability >= lowestSociability.random;
}

/** One example of each class of social events that `storesSocial` distinguishes. */
const socialClasses = [
  ["tease", "comeback"],
  ["tease", "random"],
  ["tease", "trend-abandon"],
  ["tease", "nice-number"],
  ["observation", "journey-pass"],
] as const;

/**
 * Returns labels for the classes of social events that a personality stores. A nara that has all
 * the interests of another stores every social event that the other stores.
 */
export const interestsOf = (personality: Personality): readonly string[] =>
  socialClasses
    .filter(([type, reason]) => storesSocial(personality, type, reason))
    .map(([, reason]) => reason);

/**
 * Returns false for an observation of normal importance if the nara's chill is very high. All other
 * events pass.
 */
export const isImportantEnough = ({ chill }: Personality, event: SyncEvent): boolean =>
  event.kind !== "observation" || event.payload.importance !== 2n || chill <= highestChill.all;

/**
 * Returns whether a nara stores events about the journeys of postcards. If not, it awards no clout
 * for them.
 */
export const storesPostcards = ({ sociability }: Personality): boolean =>
  sociability >= lowestSociability.journeys;

function storesSocialObservation(personality: Personality, reason: string): boolean {
  if (reason === "online" || reason === "offline") return personality.chill <= highestChill.all;
  const step = journeyStepOf(reason);
  return step === undefined || step === "postcard-lost" || storesPostcards(personality);
}
