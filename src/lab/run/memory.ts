/** Counts a ledger's events by tier as they come and go. A frame rereads only those about strangers. */
import type { MemoryTier } from "../../app/base/event-categories.ts";
import { memoryTierOf } from "../../app/services/memory/memory-tier.ts";
import type { AddedEvent } from "../../nara/ledger/ledger.ts";
import { type CastName, castNamed } from "../contract/script.ts";
import type { MemoryTruth } from "../contract/snapshot.ts";
import type { LabNara } from "./lab-nara.ts";

type HeldEvent = Pick<AddedEvent, "event" | "proof">;

export const emptyMemory: MemoryTruth = { held: {}, forgotten: {}, remindedBy: [] };
const reminderTtlMs = 20_000;

/** Call this before the nara starts. Returns a function that reads the current counts. */
export function watchMemory(nara: LabNara, nowMs: () => number): () => MemoryTruth {
  const { ledger, keyring } = nara.runtime;
  const held: MemoryTruth["held"] = {};
  const forgotten: MemoryTruth["forgotten"] = {};
  /** These events are counted apart, because they change their tier when a key becomes known. */
  const aboutStrangers = new Map<string, HeldEvent>();
  const remindedAtMs = new Map<CastName, number>();
  let lastEvicted: MemoryTier | undefined;

  const hasKey = (name: string) => keyring.keyOf(name) !== undefined;
  const tierOf = ({ event, proof }: HeldEvent, isKnown = hasKey) =>
    memoryTierOf(event, proof === "vouched", isKnown);
  const count = (counts: typeof held, tier: MemoryTier, change: number): void => {
    counts[tier] = (counts[tier] ?? 0) + change;
  };
  const classify = (added: HeldEvent): void => {
    const tier = tierOf(added);
    if (tier === "stranger") {
      aboutStrangers.set(added.event.id, added);
    } else {
      aboutStrangers.delete(added.event.id);
      count(held, tier, 1);
    }
  };

  ledger.onAdd(classify);
  ledger.onRemove((removed) => {
    if (!aboutStrangers.delete(removed.event.id))
      count(
        held,
        tierOf(removed, () => true),
        -1,
      );
    if (removed.reason !== "capacity") return;
    lastEvicted = tierOf(removed);
    count(forgotten, lastEvicted, 1);
  });
  nara.trace((entry) => {
    if (entry.type !== "stored" || entry.origin.path !== "sync") return;
    const from = castNamed(entry.origin.from);
    if (from) remindedAtMs.set(from, nowMs());
  });

  return () => {
    aboutStrangers.forEach(classify);
    return {
      held: { ...held, stranger: aboutStrangers.size },
      forgotten: { ...forgotten },
      forgetting: ledger.count() >= ledger.capacity ? lastEvicted : undefined,
      remindedBy: [...remindedAtMs].flatMap(([name, atMs]) =>
        nowMs() - atMs < reminderTtlMs ? name : [],
      ),
    };
  };
}
