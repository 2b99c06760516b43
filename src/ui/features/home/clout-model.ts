/** Decides what Home's clout card shows. */

import type { NeighbourView, OwnCloutView, Personality } from "../../../app/view/view.ts";
import { formatPoints } from "../../../locales/formats.ts";
import { findIgnoringTrait } from "../../../worker/protocol.ts";

/**
 * Says what the card's figure is. Without one, as on a new device, the nara is `counting`, or it is
 * `offline` and cannot count.
 */
export function cloutStateOf(
  clout: OwnCloutView | null,
  isCutOff: boolean,
): "current" | "lastKnown" | "counting" | "offline" {
  if (clout === null) return isCutOff ? "offline" : "counting";
  return clout.isCurrent && !isCutOff ? "current" : "lastKnown";
}

/** Returns the corners of a line in a unit square. The scale includes 0, so a small change looks small. */
export function drawLine(line: readonly number[]): string {
  const [low, high] = [Math.min(0, ...line), Math.max(1, ...line)];
  return line
    .map((points, at) => [at / (line.length - 1), (high - points) / (high - low)])
    .join(" ");
}

/**
 * Returns the highest and the lowest opinion, or only one if they look the same. Estimates count
 * only if there are too few reported opinions to compare.
 *
 * @param opinions highest first
 */
export function findExtremes<
  Opinion extends { readonly points: number; readonly isGuess?: boolean },
>(opinions: readonly Opinion[]): readonly Opinion[] {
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
