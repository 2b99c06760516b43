/** Counts a ledger's events by tier as they come and go. */
import type { MemoryTier } from "../../nara/ledger/eviction-tiers.ts";
import { trackTiers } from "../../nara/ledger/tier-tracker.ts";
import { type CastName, castNamed } from "../contract/script.ts";
import type { MemoryTruth } from "../contract/snapshot.ts";
import type { LabNara } from "./lab-nara.ts";

export const emptyMemory: MemoryTruth = { held: {}, forgotten: {}, remindedBy: [] };
const reminderTtlMs = 20_000;

/** Call this before the nara starts. Returns a function that reads the current counts. */
export function watchMemory(nara: LabNara, nowMs: () => number): () => MemoryTruth {
  const { ledger } = nara.runtime;
  const held: MemoryTruth["held"] = {};
  const forgotten: MemoryTruth["forgotten"] = {};
  const remindedAtMs = new Map<CastName, number>();
  let lastEvicted: MemoryTier | undefined;

  const count = (counts: typeof held, tier: MemoryTier, change: number): void => {
    counts[tier] = (counts[tier] ?? 0) + change;
  };
  const refreshTiers = trackTiers(ledger, {
    onHeld: (_, tier, change) => count(held, tier, change),
    onForgotten(_, tier) {
      lastEvicted = tier;
      count(forgotten, tier, 1);
    },
  });
  nara.trace((entry) => {
    if (entry.type !== "stored" || entry.origin.path !== "sync") return;
    const from = castNamed(entry.origin.from);
    if (from) remindedAtMs.set(from, nowMs());
  });

  return () => {
    refreshTiers();
    return {
      held: { ...held },
      forgotten: { ...forgotten },
      forgetting: ledger.count() >= ledger.capacity ? lastEvicted : undefined,
      remindedBy: [...remindedAtMs].flatMap(([name, atMs]) =>
        nowMs() - atMs < reminderTtlMs ? name : [],
      ),
    };
  };
}
