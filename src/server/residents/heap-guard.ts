/**
 * Sheds load under memory pressure. Every data structure of a nara is bounded, but a small heap
 * cannot hold the maximum for all residents, the naras that the server runs itself.
 *
 * While the heap is nearly full, the guard lowers the size limit of each resident's ledger. The
 * ledger is a resident's largest structure, and evicts the events of untrusted naras first. If even
 * the minimum size is too much, the guard stops the residents of the newest villages. Both limits
 * recover when memory is available again.
 */

import { constants, PerformanceObserver } from "node:perf_hooks";
import { getHeapSpaceStatistics, getHeapStatistics } from "node:v8";
import type { Cancel, Clock, Log } from "../../nara/base/ports.ts";
import { type MemoryProfile, minMemoryEvents } from "../../nara/identity/host.ts";
import { limits } from "../base/limits.ts";
import type { Villages } from "../villages/villages.ts";

export interface GuardedResident {
  readonly runtime: { readonly ledger: { count(): number } };
  setMemory(memory: MemoryProfile): void;
}

export interface HeapGuardDeps {
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly log: Log;
  /** The configured memory limits of a resident. The guard never raises a limit above them. */
  readonly memory: MemoryProfile;
  residents(): readonly GuardedResident[];
  readonly villages: Pick<Villages, "gauges" | "hostAtMost">;
}

/**
 * The high watermark of heap usage. The rest is headroom for decoding lists of events and for the
 * garbage collector.
 */
const highWatermark = 0.7;
/** Below this heap usage, the guard raises the limits again. */
const lowWatermark = 0.45;
/**
 * The cooldown after a change. Evicting events takes several seconds, and heap usage shows the
 * effect only then.
 */
export const cooldownMs = 10_000;

/**
 * Creates the guard. Call the returned function after each full garbage collection, with the used
 * fraction of the heap (0 to 1).
 */
export function createHeapGuard(deps: HeapGuardDeps): (usedShare: number) => void {
  const { clock, log, memory, villages } = deps;
  let maxEvents = memory.maxEvents;
  let maxVillages = limits.village.hosted;
  /** The event limit last applied to each resident. Newly started residents have no entry yet. */
  const appliedLimits = new WeakMap<object, number>();
  let changedAtMs: number | undefined;

  const wantedEvents = (usedShare: number): number => {
    if (usedShare < lowWatermark) return Math.min(memory.maxEvents, 2 * maxEvents);
    if (usedShare < highWatermark) return maxEvents;
    const counts = deps.residents().map(({ runtime }) => runtime.ledger.count());
    return Math.min(maxEvents, Math.max(minMemoryEvents, Math.floor(Math.max(0, ...counts) / 2)));
  };

  const wantedVillages = (usedShare: number): number => {
    if (usedShare < lowWatermark)
      return Math.min(limits.village.hosted, Math.ceil(1.25 * maxVillages));
    if (usedShare < highWatermark || maxEvents > minMemoryEvents) return maxVillages;
    return Math.min(maxVillages, Math.max(1, Math.floor(0.75 * villages.gauges().villages_hosted)));
  };

  const limitVillages = (wanted: number): void => {
    if (wanted === maxVillages) return;
    const text = `The heap is nearly full, so this server now hosts at most ${wanted} villages. Add memory or a server.`;
    if (wanted < maxVillages) log({ level: "warn", service: "residents", text });
    maxVillages = wanted;
    changedAtMs = clock.monotonicMs();
    villages.hostAtMost(wanted);
  };

  return (usedShare) => {
    const isTooSoon = changedAtMs !== undefined && clock.monotonicMs() - changedAtMs < cooldownMs;
    if (isTooSoon || deps.residents().length === 0) return;
    limitVillages(wantedVillages(usedShare));
    const wanted = wantedEvents(usedShare);
    if (wanted !== maxEvents) changedAtMs = clock.monotonicMs();
    if (wanted < maxEvents) {
      const text =
        `The heap is nearly full. Each resident is limited to ${wanted} events until memory is available again. ` +
        "Give Node more memory with --max-old-space-size, or use fewer residents.";
      log({ level: "warn", service: "residents", text });
    }
    maxEvents = wanted;
    for (const { runtime, setMemory } of deps.residents()) {
      if ((appliedLimits.get(runtime) ?? memory.maxEvents) !== maxEvents)
        setMemory({ ...memory, maxEvents });
      appliedLimits.set(runtime, maxEvents);
    }
  };
}

/** Calls the listener after each full garbage collection, with the used fraction of the heap. */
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

/** Returns the heap usage without the young generation, which is mostly garbage. */
const oldObjectBytes = (): number =>
  getHeapSpaceStatistics()
    .filter(({ space_name }) => !space_name.startsWith("new_"))
    .reduce((sum, { space_used_size }) => sum + space_used_size, 0);

/**
 * Returns the size limit of the old generation. It prefers `--max-old-space-size`, because the
 * limit that V8 reports includes up to 192 MB for the young generation.
 */
export function heapLimitBytes(nodeOptions: readonly string[]): number {
  const found = [...nodeOptions.join(" ").matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)];
  const megabytes = Number(found.at(-1)?.[1] ?? 0);
  return megabytes > 0 ? megabytes * 1024 * 1024 : getHeapStatistics().heap_size_limit;
}
