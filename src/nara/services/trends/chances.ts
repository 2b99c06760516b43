/**
 * The chances with which a nara joins, leaves and starts trends. It decides every 30 s
 * (docs/reference/protocol/presence-and-life.md §7, Trends). Each decision draws a random number below
 * `trendSides`. The functions return the limit below which the answer is yes.
 */
import type { Personality } from "../../identity/looks.ts";

export const trendSides = { join: 150, leave: 500, start: 100 } as const;
/** How much a decision adds to the buzz (presence-and-life.md §4). */
export const trendBuzz = { join: 3, leave: 2, start: 5 } as const;

/** @param sameVibe number of followers with the same monthly vibe as this nara */
export const joinsBelow = (
  { agreeableness }: Pick<Personality, "agreeableness">,
  sameVibe: number,
): number => agreeableness + 20 * sameVibe;

/** @param others number of other online naras that follow the trend */
export const leavesBelow = ({ chill }: Pick<Personality, "chill">, others: number): number =>
  100 - chill + (others === 0 ? 30 : 0);

/**
 * @param followers number of online followers of each trend
 * @param online number of online naras
 */
export function startsBelow(
  { agreeableness, sociability }: Pick<Personality, "agreeableness" | "sociability">,
  followers: readonly number[],
  online: number,
): number {
  const trendCount = 1 + followers.length;
  const chance = sociability / 10 / trendCount;
  const topPercent = online === 0 ? 0 : Math.trunc((Math.max(0, ...followers) * 100) / online);
  if (followers.length === 0 || topPercent <= 50) return Math.trunc(chance);
  const rebellion = ((100 - agreeableness) * (topPercent - 50)) / 100;
  return Math.max(0, Math.trunc(chance + rebellion / trendCount));
}
