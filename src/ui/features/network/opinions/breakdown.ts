/** Turns the explanation of an opinion into a sum whose displayed terms add up to its total. */
import type { OpinionExplanation } from "../../../../app/view/view.ts";

export type WeighedEvent = OpinionExplanation["events"][number];

/**
 * All amounts are in whole hundredths of a point. They are differences of rounded running totals
 * (cascade rounding), so that rounding errors do not accumulate.
 */
export function breakDown({ events, eventCount, eventPoints, points }: OpinionExplanation) {
  let sum = 0;
  const amounts = events.map((event) => {
    const before = hundredthsOf(sum);
    sum += event.points;
    return hundredthsOf(sum) - before;
  });
  const total = hundredthsOf(points ?? eventPoints);
  return {
    /** One for each listed event. */
    amounts,
    unlisted: {
      count: eventCount - events.length,
      amount: hundredthsOf(eventPoints) - hundredthsOf(sum),
    },
    /** The part of a reported opinion that the known events do not account for. */
    unexplained: total - hundredthsOf(eventPoints),
    total,
  };
}

/** Returns the factor by which the giver's traits and taste multiply an event's base points. */
export const personalityFactor = ({ points, base, decay }: WeighedEvent): number =>
  points / (base * decay);

export const formatDecimal = (value: number): string => value.toFixed(2).replace("-", "−");

/** Discards floating-point noise first, so that sums in different orders round alike. */
const hundredthsOf = (points: number): number => Math.round(Number((points * 100).toFixed(6)));
