/**
 * Computes buzz, which measures how excited a nara is. Activity raises it, and it decays over time.
 *
 * The published buzz blends the nara's own buzz with that of its peers. It determines the
 * chattiness (0–100), which in turn sets how often the nara publishes its newspaper
 * (docs/reference/protocol/presence-and-life.md §4).
 */
import type { OnlineState } from "../base/appearance.ts";

/** The buzz of a nara when it starts. */
export const startingBuzz = 100;
export const lowestBuzz = 0;
export const highestBuzz = 182;
/** Buzz decays and its published value is recomputed once per period. */
export const buzzPeriodS = 10;

/**
 * The buzz that each kind of activity adds (§2, §4). `arrival` applies when a peer is first seen or
 * has restarted.
 */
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
  readonly online: OnlineState | undefined;
}

/** Returns the buzz increased by `by`, capped at the maximum. */
export function raiseBuzz(ownBuzz: number, by: number): number {
  return Math.min(highestBuzz, ownBuzz + by);
}

/**
 * Returns the buzz after `periods` periods of decay. Many periods may have elapsed if the machine
 * was suspended.
 */
export function coolBuzz(ownBuzz: number, periods: number): number {
  return Math.max(lowestBuzz, ownBuzz - periods * coolingPerPeriod);
}

/**
 * Computes the buzz to publish, which is the sum of 50 % of this nara's own buzz, 20 % of the
 * peers' average, and 30 % of the highest current value among the peers and `published`.
 *
 * @param published the value that this nara published last
 * @param peers all other naras. Only ONLINE peers count, and their values are not clamped
 */
export function publishedBuzz(
  ownBuzz: number,
  published: number,
  peers: readonly BuzzPeer[],
): number {
  const peerBuzz = peers.filter((peer) => peer.online === "ONLINE").map((peer) => peer.buzz);
  const total = peerBuzz.reduce((sum, buzz) => sum + buzz, 0);
  const average = peerBuzz.length === 0 ? 0 : Math.trunc(total / peerBuzz.length);
  const highest = peerBuzz.reduce((max, buzz) => Math.max(max, buzz), published);
  const mixed = Math.trunc(ownBuzz * 0.5) + Math.trunc(average * 0.2) + Math.trunc(highest * 0.3);
  return Math.min(highestBuzz, mixed);
}

/** The highest chattiness (docs/reference/protocol/presence-and-life.md §4). */
export const maxChattiness = 100;
/**
 * The chattiness that a fully idle machine adds (docs/reference/protocol/presence-and-life.md §4).
 */
const idleBonus = 20;
/**
 * The bounds of the interval between two newspapers (docs/reference/protocol/presence-and-life.md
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
 * Returns the interval between two newspapers in seconds, before jitter
 * (docs/reference/protocol/presence-and-life.md §2).
 *
 * @param chattiness 0–100
 */
export function newspaperIntervalS(chattiness: number): number {
  const range = longestIntervalS - shortestIntervalS;
  return shortestIntervalS + Math.trunc((range * (maxChattiness - chattiness)) / maxChattiness);
}
