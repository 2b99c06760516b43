/** Turns the explanation of an opinion into a sum whose displayed terms add up to its total. */

import { roundSum, roundTerms } from "../../../../app/base/rounding.ts";
import type { OpinionExplanation } from "../../../../app/view/view.ts";

export type WeighedEvent = OpinionExplanation["events"][number];

/** All amounts are in whole hundredths of a point. */
export function breakDown({
  events,
  eventCount,
  eventPoints,
  limitPoints,
  points,
}: OpinionExplanation) {
  const amounts = roundTerms(events.map((event) => 100 * event.points));
  const total = hundredthsOf(points ?? eventPoints + limitPoints);
  const limited = hundredthsOf(eventPoints + limitPoints);
  return {
    /** One for each listed event. */
    amounts,
    unlisted: {
      count: eventCount - events.length,
      amount: amounts.reduce((rest, amount) => rest - amount, hundredthsOf(eventPoints)),
    },
    /** The part of a reported opinion that the known events do not account for. */
    unexplained: total - limited,
    limit: limited - hundredthsOf(eventPoints),
    total,
  };
}

/** Returns the factor by which the giver's traits and taste multiply an event's base points. */
export const personalityFactor = ({ points, base, decay }: WeighedEvent): number =>
  points / (base * decay);

export const formatDecimal = (value: number): string => value.toFixed(2).replace("-", "−");

const hundredthsOf = (points: number): number => roundSum(100 * points);
