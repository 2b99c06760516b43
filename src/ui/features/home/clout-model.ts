/** Decides what Home's clout card shows. */

import { tenthsOf } from "../../../app/base/rounding.ts";
import type {
  CloutOpinion,
  NeighbourView,
  OwnCloutView,
  Personality,
} from "../../../app/view/view.ts";
import { formatPoints } from "../../../locales/formats.ts";
import { findIgnoringTrait } from "../../../worker/protocol.ts";

/**
 * Returns the nara's own clout, unless it is not known. The last run's value stands in while the
 * nara catches up, but not if it cannot. Zero is also what an empty ledger yields, so it is shown
 * only if neighbours could have corrected it.
 */
export function knownClout(
  clout: OwnCloutView | null,
  isCutOff: boolean,
): OwnCloutView | undefined {
  if (clout === null) return undefined;
  const isKnown =
    tenthsOf(clout.points) === 0 ? clout.isCurrent && !isCutOff : clout.isCurrent || !isCutOff;
  return isKnown ? clout : undefined;
}

/**
 * Returns the highest and the lowest opinion, or only one if they look the same. Estimates count
 * only if there are too few reported opinions to compare.
 *
 * @param opinions highest first
 */
export function findExtremes(opinions: readonly CloutOpinion[]): readonly CloutOpinion[] {
  const reported = opinions.filter(({ isGuess }) => !isGuess);
  const compared = reported.length >= 2 ? reported : opinions;
  const [most, least] = [compared[0], compared.at(-1)];
  if (most === undefined || least === undefined) return [];
  return formatPoints(most.points) === formatPoints(least.points) ? [most] : [most, least];
}

export interface CloutAction {
  readonly type: "postcard" | "tease" | "invite";
  /** A neighbour that takes part, such as the one to tease. */
  readonly name?: string;
  /** The trait because of which only other naras will count the action. */
  readonly objection?: keyof Personality | undefined;
}

/** The event by which each action earns clout. */
const events = {
  postcard: { type: "observation", reason: "journey-complete" },
  tease: { type: "tease", reason: "random" },
};

/**
 * Returns an action that at least one nara will count. A postcard is the first choice, because a
 * tease may fall flat.
 *
 * @param awake the neighbours that are online, in order of preference
 * @param wouldPostcardEarn whether a postcard can be sent now, and would earn clout
 */
export function chooseCloutAction(
  own: Personality,
  awake: readonly Pick<NeighbourView, "name" | "personality">[],
  wouldPostcardEarn: boolean,
): CloutAction {
  const ignoring = (personality: Personality, type: keyof typeof events) =>
    findIgnoringTrait(personality, events[type]);
  for (const type of wouldPostcardEarn ? (["postcard", "tease"] as const) : (["tease"] as const)) {
    const objection = ignoring(own, type);
    const counting = awake.find(({ personality }) => !ignoring(personality, type));
    const partner = counting ?? (objection ? undefined : awake[0]);
    if (partner !== undefined) return { type, name: partner.name, objection };
  }
  return { type: "invite" };
}
