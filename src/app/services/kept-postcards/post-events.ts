/**
 * The events in which a village keeps its postcards for a week, beside their journeys.
 *
 * Invariants:
 * 1. An author has a few slots for cards, and some for stamps. A newer event replaces the one in its slot,
 *    so no key can hold more, and a card without a text withdraws the earlier one.
 * 2. A stamp names a card by a hash, and so holds nothing of the card's author. It earns no clout.
 * 3. Each event expires after `postTtlMs`. A withdrawal is newer than its card, and so outlasts it.
 */

import { slotCounts } from "../../../nara/base/post-limits.ts";
import { safeInt, struct, text } from "../../../nara/codec/go-types.ts";
import { hashId } from "../../../nara/codec/hash-id.ts";
import { postKinds } from "../../../nara/events/service-event.ts";
import type { SyncEvent } from "../../../nara/events/sync-event.ts";
import { builtInService } from "../../../nara/runtime/service.ts";
import { type ServiceEvent, storedEvent } from "../../../nara/runtime/stored-event.ts";

const inSlots =
  (count: number) =>
  ({ slot }: { readonly slot: number }): string =>
    String(Math.abs(slot) % count);

const cardPayload = struct({ slot: safeInt, journey: text, text });

export const cardEvent = storedEvent(postKinds.card, cardPayload, {
  replaces: inSlots(slotCounts.cards),
});

export const stampEvent = storedEvent(
  postKinds.stamp,
  struct({ slot: safeInt, card: text, stamp: text }),
  { replaces: inSlots(slotCounts.stamps) },
);

/** Returns what a stamp says in `card`. */
export const cardReferenceOf = (authorKey: string, journey: string): string =>
  hashId(`${authorKey} ${journey}`);

/** Returns the text of a kept postcard, and undefined for any other event. */
export function keptTextOf({ kind, payload }: SyncEvent): string | undefined {
  if (kind !== "service" || payload.kind !== postKinds.card) return undefined;
  return cardEvent.decode(payload.data)?.payload.text;
}

/** Returns a free slot, or else that of the oldest event. @param held one author's events, oldest first */
export function chooseSlot(
  held: readonly ServiceEvent<{ readonly slot: number }>[],
  count: number,
): number {
  const taken = held.map(({ payload }) => payload.slot);
  const slots = Array.from({ length: count }, (_, slot) => slot);
  return slots.find((slot) => !taken.includes(slot)) ?? taken[0] ?? 0;
}

const sweepIntervalMs = 300_000;

/** Stores the events, and deletes them when they expire. It is all that a resident needs. */
export const postStoreService = builtInService({
  name: "post-store",
  events: [cardEvent, stampEvent],
  setup: ({ ledger, every }) => ({
    start: () =>
      void every(
        () => sweepIntervalMs,
        () => ledger.expire(ledger.ofKind("service")),
      ),
  }),
});
