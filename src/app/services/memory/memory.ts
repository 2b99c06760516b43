/**
 * Tells pages how full the ledger is, and what it remembers and has forgotten since startup, by
 * kind and age. The counts follow each change of the ledger, so a query never scans it.
 */
import * as v from "valibot";
import { BoundedMap } from "../../../nara/base/bounded-map.ts";
import { msOf } from "../../../nara/base/nanoseconds.ts";
import {
  actorOf,
  type EventKindName,
  type SyncEvent,
  targetOf,
} from "../../../nara/events/sync-event.ts";
import type { MemoryMode } from "../../../nara/identity/host.ts";
import type { Ledger, RemovalReason } from "../../../nara/ledger/ledger.ts";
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

/** The timestamps of all events of one kind that are remembered, or were removed for one reason. */
export interface MemorySeries {
  readonly kind: EventKindName;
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
  const all = createTally(ledger.events(), nowMs);
  const removalsByNara = new BoundedMap<string, ReturnType<typeof createTally>>(maxCountedNaras);
  let hasReachedLimit = false;

  ledger.onAdd(({ event }) => all.count(event, "remembered", 1));
  ledger.onRemove(({ event, reason }) => {
    all.count(event, "remembered", -1);
    if (reason === "exchanged") return;
    all.count(event, reason, 1);
    for (const name of new Set([actorOf(event), targetOf(event)])) {
      const removals = removalsByNara.get(name) ?? createTally([], nowMs);
      removals.count(event, reason, 1);
      removalsByNara.set(name, removals);
      hasReachedLimit ||= removalsByNara.size === maxCountedNaras;
    }
  });

  return (name) => {
    const tallies =
      name === null ? [all] : [createTally(ledger.about(name), nowMs), removalsByNara.get(name)];
    return {
      atMs: nowMs(),
      series: tallies.flatMap((tally) => tally?.series() ?? []),
      isPartial: name !== null && hasReachedLimit,
    };
  };
}

/** Creates one histogram for each kind and fate, on demand. */
function createTally(remembered: readonly SyncEvent[], nowMs: () => number) {
  const entries: (Omit<MemorySeries, "buckets"> & { readonly ages: AgeHistogram })[] = [];
  const count = ({ kind, tsNs }: SyncEvent, fate: MemorySeries["fate"], change: 1 | -1): void => {
    let entry = entries.find((other) => other.kind === kind && other.fate === fate);
    if (entry === undefined) {
      entry = { kind, fate, ages: createAgeHistogram() };
      entries.push(entry);
    }
    entry.ages.count(msOf(tsNs), change, nowMs());
  };
  for (const event of remembered) count(event, "remembered", 1);
  return {
    count,
    series: (): readonly MemorySeries[] =>
      entries
        .map(({ kind, fate, ages }) => ({ kind, fate, buckets: ages.buckets() }))
        .filter(({ buckets }) => buckets.length > 0),
  };
}
