/**
 * Tells pages how full the ledger is, and what it remembers and has forgotten since startup, by
 * tier and age. The counts follow each change of the ledger, so a query never scans it.
 */

import * as v from "valibot";
import { BoundedMap } from "../../../nara/base/bounded-map.ts";
import { msOf } from "../../../nara/base/nanoseconds.ts";
import { actorOf, mentionsOf, type SyncEvent, targetOf } from "../../../nara/events/sync-event.ts";
import type { MemoryMode } from "../../../nara/identity/host.ts";
import type { Ledger, RemovalReason } from "../../../nara/ledger/ledger.ts";
import { builtInService } from "../../../nara/runtime/service.ts";
import { query, shortText } from "../../../nara/runtime/service-api.ts";
import type { MemoryTier } from "../../base/event-categories.ts";
import { type AgeBucket, type AgeHistogram, createAgeHistogram } from "./age-histogram.ts";
import { memoryTierOf } from "./memory-tier.ts";

export interface MemoryView {
  readonly mode: MemoryMode;
  /** The maximum number of events. */
  readonly capacity: number;
  readonly held: number;
  /** The number of events that lack their author's signature, and rest on the word of peers. */
  readonly hearsay: number;
}

/** The timestamps of all events of one tier that are remembered, or were removed for one reason. */
export interface MemorySeries {
  readonly tier: MemoryTier;
  readonly fate: "remembered" | RemovalReason;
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

/** Removals are counted separately for this many naras. Sybil identities could add any number. */
export const maxCountedNaras = 500;

export const memoryService = builtInService({
  name: "memory",
  viewIntervalMs: 500,
  setup({ clock, keyring, ledger, settings, viewChanged }) {
    ledger.onAdd(viewChanged);
    ledger.onRemove(viewChanged);
    settings.onMemoryChange(viewChanged);
    const memory = (): MemoryView => ({
      mode: settings.memory.mode,
      capacity: ledger.capacity,
      held: ledger.count(),
      hearsay: ledger.vouchedCount(),
    });
    const statsAbout = trackMemory(
      ledger,
      (name) => keyring.keyOf(name) !== undefined,
      () => msOf(clock.nowNs()),
    );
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
  isKnown: (name: string) => boolean,
  nowMs: () => number,
): (name: string | null) => MemoryStats {
  const all = createTally(nowMs);
  const removalsByNara = new BoundedMap<string, ReturnType<typeof createTally>>(maxCountedNaras);
  let hasReachedLimit = false;
  /** The ids of the events in the tier `stranger`, by one unknown nara that they mention. */
  const idsByStranger = new Map<string, Set<string>>();

  const tierOf = (event: SyncEvent): MemoryTier =>
    memoryTierOf(event, ledger.trustOf(event.id)?.proof === "vouched", isKnown);
  const remember = (event: SyncEvent, tier = tierOf(event)): void => {
    all.count(event, tier, "remembered", 1);
    const stranger =
      tier === "stranger" ? mentionsOf(event).find((name) => !isKnown(name)) : undefined;
    if (stranger !== undefined)
      idsByStranger.set(stranger, (idsByStranger.get(stranger) ?? new Set<string>()).add(event.id));
  };
  /** Subtracts an event from the tier in which it was counted, which may be outdated by now. */
  const uncount = (event: SyncEvent, isHearsay: boolean): void => {
    let tier = memoryTierOf(event, isHearsay, () => true);
    for (const name of mentionsOf(event)) {
      const ids = idsByStranger.get(name);
      if (ids?.delete(event.id)) tier = "stranger";
      if (ids?.size === 0) idsByStranger.delete(name);
    }
    all.count(event, tier, "remembered", -1);
  };
  const recountFormerStrangers = (): void => {
    for (const [name, ids] of idsByStranger) {
      if (!isKnown(name)) continue;
      idsByStranger.delete(name);
      for (const event of [...ids].flatMap((id) => ledger.get(id) ?? [])) {
        all.count(event, "stranger", "remembered", -1);
        remember(event);
      }
    }
  };
  const tallyAbout = (name: string) => {
    const tally = createTally(nowMs);
    for (const event of ledger.about(name)) tally.count(event, tierOf(event), "remembered", 1);
    return tally;
  };

  for (const event of ledger.events()) remember(event);
  ledger.onAdd(({ event, proof }) =>
    remember(event, memoryTierOf(event, proof === "vouched", isKnown)),
  );
  ledger.onRemove(({ event, proof, reason }) => {
    uncount(event, proof === "vouched");
    if (reason === "exchanged") return;
    const tier = memoryTierOf(event, proof === "vouched", isKnown);
    all.count(event, tier, reason, 1);
    for (const name of new Set([actorOf(event), targetOf(event)])) {
      const removals = removalsByNara.get(name) ?? createTally(nowMs);
      removals.count(event, tier, reason, 1);
      removalsByNara.set(name, removals);
      hasReachedLimit ||= removalsByNara.size === maxCountedNaras;
    }
  });

  return (name) => {
    recountFormerStrangers();
    const tallies = name === null ? [all] : [tallyAbout(name), removalsByNara.get(name)];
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
