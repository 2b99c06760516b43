/**
 * How many events a nara requests from its neighbours after its start
 * (docs/reference/protocol/presence-and-life.md §3).
 */
import type { MemoryMode } from "../../identity/memory-mode.ts";

export interface RecoveryPlan {
  /** Total number of events. */
  readonly wanted: number;
  /** Events in one sample. */
  readonly page: number;
  /** Number of samples, from all neighbours together. */
  readonly calls: number;
  /** Largest number of neighbours that are asked. */
  readonly maxPeers: number;
  /** Neighbours that are asked at the same time. */
  readonly parallel: number;
}

/** §3, Mesh sample. */
const sizes: { readonly [Mode in MemoryMode]: { readonly wanted: number; readonly page: number } } =
  {
    short: { wanted: 5_000, page: 1_000 },
    medium: { wanted: 50_000, page: 5_000 },
    hog: { wanted: 80_000, page: 5_000 },
    custom: { wanted: 50_000, page: 5_000 },
  };

/** @param capacity of the ledger. It limits the total, but at least one sample is requested */
export function planFor(mode: MemoryMode, capacity: number): RecoveryPlan {
  const { page } = sizes[mode];
  const wanted = Math.min(sizes[mode].wanted, Math.max(page, capacity));
  const isShort = mode === "short";
  return {
    wanted,
    page,
    calls: Math.floor(wanted / page),
    maxPeers: isShort ? 4 : Number.POSITIVE_INFINITY,
    parallel: isShort ? 3 : 10,
  };
}

/**
 * Delays before the first search for neighbours, and between the searches. The last one is repeated
 * (§3).
 */
export const searchDelaysMs = [30_000, 30_000, 60_000] as const;
