/**
 * Tells pages how full the ledger is, and what it remembers and has forgotten since startup, by
 * tier and age. The counts follow each change of the ledger, so a query never scans it.
 */

import * as v from "valibot";
import { BoundedMap } from "../../../nara/base/bounded-map.ts";
import { msOf } from "../../../nara/base/nanoseconds.ts";
import { actorOf, type SyncEvent, targetOf } from "../../../nara/events/sync-event.ts";
import type { MemoryMode } from "../../../nara/identity/host.ts";
import type { MemoryTier } from "../../../nara/ledger/eviction-tiers.ts";
import type { Ledger } from "../../../nara/ledger/ledger.ts";
import { trackTiers } from "../../../nara/ledger/tier-tracker.ts";
import { builtInService } from "../../../nara/runtime/service.ts";
import { query, shortText } from "../../../nara/runtime/service-api.ts";
import { type AgeBucket, type AgeHistogram, createAgeHistogram } from "./age-histogram.ts";

export interface MemoryView {
  readonly mode: MemoryMode;
  /** The maximum number of events. */
  readonly capacity: number;
  readonly held: number;
  /** The number of events that lack their author's signature, and rest on the word of peers. */
  readonly hearsay: number;
}

/** The timestamps of all events of one tier that are remembered, or were evicted for lack of space. */
export interface MemorySeries {
  readonly tier: MemoryTier;
  readonly fate: "remembered" | "forgotten";
  /** Oldest first, and never empty. */
  readonly buckets: readonly AgeBucket[];
}

export interface MemoryStats {
  /** The time of the query, in Unix milliseconds. */
  readonly atMs: number;
  readonly series: readonly MemorySeries[];
  /** Whether more may have been forgotten about the requested nara than was counted. */
  readonly isPartial: boolean;
}

/** Evictions are counted separately for this many naras. Sybil identities could add any number. */
export const maxCountedNaras = 500;

export const memoryService = builtInService({
  name: "memory",
  viewIntervalMs: 500,
  setup({ clock, ledger, settings, viewChanged }) {
    ledger.onAdd(viewChanged);
    ledger.onRemove(viewChanged);
    settings.onMemoryChange(viewChanged);
    const memory = (): MemoryView => ({
      mode: settings.memory.mode,
      capacity: ledger.capacity,
      held: ledger.count(),
      hearsay: ledger.vouchedCount(),
    });
    const statsAbout = trackMemory(ledger, () => msOf(clock.nowNs()));
    return {
      views: { memory },
      commands: { describeMemory: query([v.nullable(shortText)], statsAbout) },
    };
  },
});

/**
 * Starts counting. Returns a function that describes the events whose actor or target is `name`, or
 * all events for null.
 */
export function trackMemory(
  ledger: Ledger,
  nowMs: () => number,
): (name: string | null) => MemoryStats {
  const all = createTally(nowMs);
  const forgottenByNara = new BoundedMap<string, ReturnType<typeof createTally>>(maxCountedNaras);
  let hasReachedLimit = false;

  const refreshTiers = trackTiers(ledger, {
    onHeld: (event, tier, change) => all.count(event, tier, "remembered", change),
    onForgotten(event, tier) {
      all.count(event, tier, "forgotten", 1);
      for (const name of new Set([actorOf(event), targetOf(event)])) {
        const tally = forgottenByNara.get(name) ?? createTally(nowMs);
        tally.count(event, tier, "forgotten", 1);
        forgottenByNara.set(name, tally);
        hasReachedLimit ||= forgottenByNara.size === maxCountedNaras;
      }
    },
  });
  const tallyAbout = (name: string) => {
    const tally = createTally(nowMs);
    for (const event of ledger.about(name)) {
      const trust = ledger.trustOf(event.id);
      if (trust) tally.count(event, ledger.memoryTierOf(event, trust), "remembered", 1);
    }
    return tally;
  };

  return (name) => {
    refreshTiers();
    const tallies = name === null ? [all] : [tallyAbout(name), forgottenByNara.get(name)];
    return {
      atMs: nowMs(),
      series: tallies.flatMap((tally) => tally?.series() ?? []),
      isPartial: name !== null && hasReachedLimit,
    };
  };
}

/** Creates one histogram for each tier and fate, on demand. */
function createTally(nowMs: () => number) {
  const entries: (Omit<MemorySeries, "buckets"> & { readonly ages: AgeHistogram })[] = [];
  const count = (
    { tsNs }: SyncEvent,
    tier: MemoryTier,
    fate: MemorySeries["fate"],
    change: 1 | -1,
  ): void => {
    let entry = entries.find((other) => other.tier === tier && other.fate === fate);
    if (entry === undefined) {
      entry = { tier, fate, ages: createAgeHistogram() };
      entries.push(entry);
    }
    entry.ages.count(msOf(tsNs), change, nowMs());
  };
  return {
    count,
    series: (): readonly MemorySeries[] =>
      entries
        .map(({ tier, fate, ages }) => ({ tier, fate, buckets: ages.buckets() }))
        .filter(({ buckets }) => buckets.length > 0),
  };
}
