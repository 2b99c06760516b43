/** Blind spots: the topics of events that a nara's personality keeps out of its ledger. */

import type { Personality } from "../../../nara/base/appearance.ts";
import type { TypeAndReason } from "../../../nara/projections/clout-groups.ts";
import { findFailingTrait, storesSocial } from "../../../nara/trust/personality-filter.ts";

export interface BlindSpot {
  readonly trait: keyof Personality;
  /** Never empty. */
  readonly topics: readonly TypicalEvent["topic"][];
}

/** One event of each class that a personality can ignore, the most significant first. */
const typicalEvents = [
  { topic: "postcard", type: "observation", reason: "journey-complete", canLower: false },
  { topic: "tease", type: "tease", reason: "random", canLower: true },
  { topic: "tease", type: "tease", reason: "nice-number", canLower: true },
  { topic: "kept-note", type: "service", reason: "stash-stored", canLower: false },
  { topic: "news", type: "observation", reason: "offline", canLower: true },
  { topic: "tease", type: "tease", reason: "trend-abandon", canLower: true },
] as const;
type TypicalEvent = (typeof typicalEvents)[number];

/** Returns the trait because of which a nara ignores such events, if it does. */
export const findIgnoringTrait = (personality: Personality, { type, reason }: TypeAndReason) =>
  findFailingTrait(personality, (tested) => storesSocial(tested, type, reason));

/**
 * Returns the blind spots of a personality, one for each trait, the most significant first.
 *
 * @param isRelevant selects the events to consider. `canLower` says whether one can lower clout
 */
export function listBlindSpots(
  personality: Personality,
  isRelevant: (event: TypicalEvent) => boolean = () => true,
): readonly BlindSpot[] {
  const topicsByTrait = new Map<keyof Personality, BlindSpot["topics"]>();
  for (const event of typicalEvents.filter(isRelevant)) {
    const trait = findIgnoringTrait(personality, event);
    if (trait) topicsByTrait.set(trait, [...(topicsByTrait.get(trait) ?? []), event.topic]);
  }
  return [...topicsByTrait].map(([trait, topics]) => ({ trait, topics: [...new Set(topics)] }));
}
