/** Computes how much a nara wants to talk, and how often it publishes its newspaper. */

/** The highest chattiness (docs/reference/protocol/presence-and-life.md §4). */
export const maxChattiness = 100;
/** What an idle machine adds to chattiness (docs/reference/protocol/presence-and-life.md §4). */
const idleBonus = 20;
/**
 * Shortest and longest time between two newspapers, seconds (docs/reference/protocol/presence-and-life.md
 * §2).
 */
const shortestIntervalS = 30;
const longestIntervalS = 300;

/**
 * Computes the chattiness, 0–100 (docs/reference/protocol/presence-and-life.md §4).
 *
 * @param state `buzz`: the published value, 0–182; `load`: load per core in the last minute
 */
export function chattiness(state: {
  readonly buzz: number;
  readonly load: number;
  readonly booting: boolean;
}): number {
  if (state.booting) return maxChattiness;
  const bonus = state.load < 1 ? Math.trunc(idleBonus * (1 - state.load)) : 0;
  return Math.min(maxChattiness, state.buzz + bonus);
}

/**
 * Seconds between two newspapers, without the random part (docs/reference/protocol/presence-and-life.md §2).
 *
 * @param chattiness 0–100
 */
export function newspaperIntervalS(chattiness: number): number {
  const range = longestIntervalS - shortestIntervalS;
  return shortestIntervalS + Math.trunc((range * (maxChattiness - chattiness)) / maxChattiness);
}
