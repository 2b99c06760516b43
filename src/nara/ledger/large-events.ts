/**
 * The capacity of a ledger counts events, but an event with the longest possible texts needs about
 * five times the memory of a usual one. So a ledger has only a few places for large events of naras
 * without standing.
 */
import type { SyncEvent } from "../events/sync-event.ts";

/** With this number of large events, a ledger takes only trusted ones. They need about 1.3 MB. */
export const maxLargeEvents = 500;

/**
 * Bytes of memory for the texts of an event that is not large. A social event with four names of 63
 * ASCII letters has about 280, and so has hearsay with two such names and their ids.
 */
const maxUsualBytes = 400;

/** Checkpoints never count as large, because naras with standing have voted for them. */
export function isLarge({ kind, emitter, emitterId, payload }: SyncEvent): boolean {
  let bytes = bytesOf(emitter) + bytesOf(emitterId);
  for (const field in payload) bytes += bytesOf(payload[field as keyof typeof payload]);
  return bytes > maxUsualBytes && kind !== "checkpoint";
}

/** One character outside of ASCII can make the engine store the whole text with two bytes a unit. */
const bytesOf = (value: unknown): number =>
  typeof value === "string" ? value.length * (/[^ -~]/.test(value) ? 2 : 1) : 0;
