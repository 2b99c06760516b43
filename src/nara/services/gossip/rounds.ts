/**
 * When a nara sends its zine, and to how many others (docs/reference/protocol/events-and-ledger.md §7,
 * Round).
 */
import { newspaperIntervalS } from "../../neighbours/chattiness.ts";

/** Time before the first pause begins. */
export const firstRoundDelayMs = 30_000;

/** Pause before the next round, the same as between two newspapers. @param chattiness 0–100 */
export const roundPauseMs = (chattiness: number): number => 1000 * newspaperIntervalS(chattiness);

/** Number of receivers: `min` plus a random whole number below `choices`. */
const receivers = { min: 3, choices: 3 };
const receiversWithShortMemory = { min: 1, choices: 2 };

/**
 * How many of the receivers are trusted: half of them. Half a receiver is rounded up or down by
 * chance.
 *
 * @param fraction random in [0, 1)
 */
export const trustedReceiverCount = (receiverCount: number, fraction: number): number =>
  Math.floor(receiverCount / 2 + fraction);

/** @param fraction random in [0, 1) */
export function receiverCount(hasShortMemory: boolean, fraction: number): number {
  const { min, choices } = hasShortMemory ? receiversWithShortMemory : receivers;
  return min + Math.floor(choices * fraction);
}
