/**
 * The capacity of a ledger counts events, but an event with the longest possible texts needs about
 * five times the memory of a usual one. So a ledger has only a few places for large events of
 * untrusted naras.
 */
import type { SyncEvent } from "../events/sync-event.ts";

/** With this number of large events, a ledger takes only trusted ones. They need about 1.3 MB. */
export const maxLargeEvents = 500;

/**
 * Bytes of memory for the texts of an event that is not large. A social event with four names of 63
 * ASCII letters has about 280, and so has hearsay with two such names and their ids.
 */
const maxUsualBytes = 400;

/** Checkpoints have their own limit (checkpoints-of-strangers.ts). */
export const isLarge = (event: SyncEvent): boolean =>
  // Most events are so short that it is not necessary to look at their characters.
  2 * sumOfTexts(event, lengthOf) > maxUsualBytes &&
  sumOfTexts(event, bytesOf) > maxUsualBytes &&
  event.kind !== "checkpoint";

function sumOfTexts(
  { emitter, emitterId, payload }: SyncEvent,
  measure: (text: string) => number,
): number {
  let sum = measure(emitter) + measure(emitterId);
  for (const field in payload) {
    const value: unknown = payload[field as keyof typeof payload];
    if (typeof value === "string") sum += measure(value);
  }
  return sum;
}

const lengthOf = (text: string): number => text.length;

/** One character outside of ASCII can make the engine store the whole text with two bytes a unit. */
const bytesOf = (text: string): number => text.length * (/[^ -~]/.test(text) ? 2 : 1);
