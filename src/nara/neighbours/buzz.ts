/**
 * Buzz is how excited a nara is. Events increase it, and it decreases with time. The published value
 * also depends on the buzz of others. It determines the chattiness, which determines how often the nara
 * publishes its newspaper (docs/reference/protocol/presence-and-life.md §4).
 */
import type { OnlineState } from "../identity/looks.ts";

/** The buzz of a nara when it starts. */
export const startingBuzz = 100;
export const lowestBuzz = 0;
export const highestBuzz = 182;
/** After each such period buzz decreases and is published. */
export const buzzPeriodS = 10;

/** How much each thing that happens adds (§2, §4). An arrival is a first meeting or a restart. */
export const buzzOf = {
  ownHeyThere: 2,
  heyThere: 1,
  howdy: 1,
  chau: 2,
  social: 5,
  arrival: 3,
  missing: 10,
  newFlair: 2,
};

/** How much buzz decreases in each period. */
const coolingPerPeriod = 30;

export interface BuzzPeer {
  readonly buzz: number;
  readonly online: OnlineState;
}

/** Increases the buzz. */
export function raiseBuzz(count: number, by: number): number {
  return Math.min(highestBuzz, count + by);
}

/** Decreases the buzz after one or more periods. After a sleep there may be many. */
export function coolBuzz(count: number, periods: number): number {
  return Math.max(lowestBuzz, count - periods * coolingPerPeriod);
}

/**
 * Computes the value to publish.
 *
 * @param published the last published value
 * @param peers all other naras; only those that are ONLINE count, with their values unchanged
 */
export function publishedBuzz(
  count: number,
  published: number,
  peers: readonly BuzzPeer[],
): number {
  const around = peers.filter((peer) => peer.online === "ONLINE").map((peer) => peer.buzz);
  const total = around.reduce((sum, buzz) => sum + buzz, 0);
  const average = around.length === 0 ? 0 : Math.trunc(total / around.length);
  const highest = around.reduce((most, buzz) => Math.max(most, buzz), published);
  const mixed = Math.trunc(count * 0.5) + Math.trunc(average * 0.2) + Math.trunc(highest * 0.3);
  return Math.min(highestBuzz, mixed);
}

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
