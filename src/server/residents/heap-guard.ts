/**
 * Lets the residents remember fewer events while the heap is nearly full. Each store of a nara has a
 * limit, but a small heap cannot hold all of them for all residents.
 * A ledger is the largest store, and first forgets the events of untrusted naras. If the smallest ledgers
 * are too much, the latest villages lose their residents.
 */

import { constants, PerformanceObserver } from "node:perf_hooks";
import { getHeapSpaceStatistics, getHeapStatistics } from "node:v8";
import type { Cancel, Clock, Log } from "../../nara/base/ports.ts";
import { type MemoryProfile, minMemoryEvents } from "../../nara/identity/host.ts";
import { limits } from "../base/limits.ts";
import type { Villages } from "../plaza/villages.ts";

export interface GuardedResident {
  readonly runtime: { readonly ledger: { count(): number } };
  setMemory(memory: MemoryProfile): void;
}

export interface HeapGuardDeps {
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly log: Log;
  /** What the operator has chosen. */
  readonly memory: MemoryProfile;
  residents(): readonly GuardedResident[];
  readonly villages: Pick<Villages, "gauges" | "hostAtMost">;
}

/** The rest of the heap is needed for lists that are being read, and by the garbage collector. */
const nearlyFullShare = 0.7;
/** Below this share, there is room for twice as many events. */
const enoughRoomShare = 0.45;
/** Forgetting takes some seconds. Only then does the heap show the effect. */
export const pauseAfterChangeMs = 10_000;

/** @returns a function to call after each full garbage collection, with the share of the heap that is in use */
export function createHeapGuard(deps: HeapGuardDeps): (usedShare: number) => void {
  const { clock, log, memory, villages } = deps;
  let maxEvents = memory.maxEvents;
  let maxVillages = limits.village.hosted;
  /** The limit that each resident has got. Residents of new villages have none yet. */
  const limited = new WeakMap<object, number>();
  let changedAtMs = Number.NEGATIVE_INFINITY;

  const wantedEvents = (usedShare: number): number => {
    if (usedShare < enoughRoomShare) return Math.min(memory.maxEvents, 2 * maxEvents);
    if (usedShare < nearlyFullShare) return maxEvents;
    const counts = deps.residents().map(({ runtime }) => runtime.ledger.count());
    return Math.min(maxEvents, Math.max(minMemoryEvents, Math.floor(Math.max(0, ...counts) / 2)));
  };

  const wantedVillages = (usedShare: number): number => {
    if (usedShare < enoughRoomShare)
      return Math.min(limits.village.hosted, Math.ceil(1.25 * maxVillages));
    if (usedShare < nearlyFullShare || maxEvents > minMemoryEvents) return maxVillages;
    return Math.min(maxVillages, Math.max(1, Math.floor(0.75 * villages.gauges().villages_hosted)));
  };

  const limitVillages = (wanted: number): void => {
    if (wanted === maxVillages) return;
    const text = `The heap is nearly full, so only ${wanted} villages have residents. Add memory or a server.`;
    if (wanted < maxVillages) log({ level: "warn", service: "residents", text });
    maxVillages = wanted;
    changedAtMs = clock.monotonicMs();
    villages.hostAtMost(wanted);
  };

  return (usedShare) => {
    const isTooSoon = clock.monotonicMs() - changedAtMs < pauseAfterChangeMs;
    if (isTooSoon || deps.residents().length === 0) return;
    limitVillages(wantedVillages(usedShare));
    const wanted = wantedEvents(usedShare);
    if (wanted !== maxEvents) changedAtMs = clock.monotonicMs();
    if (wanted < maxEvents) {
      const text =
        `The heap is nearly full. Each resident now remembers at most ${wanted} events, until there is room again. ` +
        "Give Node more memory with --max-old-space-size, or use fewer residents.";
      log({ level: "warn", service: "residents", text });
    }
    maxEvents = wanted;
    for (const { runtime, setMemory } of deps.residents()) {
      if ((limited.get(runtime) ?? memory.maxEvents) !== maxEvents)
        setMemory({ ...memory, maxEvents });
      limited.set(runtime, maxEvents);
    }
  };
}

/** Calls the listener after each full garbage collection, with the share of the heap that is in use. */
export function watchHeap(listener: (usedShare: number) => void): Cancel {
  const limitBytes = heapLimitBytes([process.env.NODE_OPTIONS ?? "", ...process.execArgv]);
  const observer = new PerformanceObserver((list) => {
    if (list.getEntries().some(isFullCollection)) listener(oldObjectBytes() / limitBytes);
  });
  observer.observe({ entryTypes: ["gc"] });
  return () => observer.disconnect();
}

const isFullCollection = (entry: object): boolean =>
  (entry as { detail?: { kind?: number } }).detail?.kind === constants.NODE_PERFORMANCE_GC_MAJOR;

/** New objects are left out, because most of them are garbage. */
const oldObjectBytes = (): number =>
  getHeapSpaceStatistics()
    .filter(({ space_name }) => !space_name.startsWith("new_"))
    .reduce((sum, { space_used_size }) => sum + space_used_size, 0);

/** The limit that Node reports includes up to 192 MB for new objects, so the option is more exact. */
export function heapLimitBytes(nodeOptions: readonly string[]): number {
  const found = [...nodeOptions.join(" ").matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)];
  const megabytes = Number(found.at(-1)?.[1] ?? 0);
  return megabytes > 0 ? megabytes * 1024 * 1024 : getHeapStatistics().heap_size_limit;
}
