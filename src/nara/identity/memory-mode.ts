/** Memory modes: how many events a nara remembers (docs/reference/protocol/identity.md §7). */

export type MemoryMode = "short" | "medium" | "hog" | "custom";

export interface MemoryProfile {
  readonly mode: MemoryMode;
  /** Published as `memory_budget_mb`. */
  readonly budgetMb: number;
  /** Capacity of the ledger; 0 in `custom` until somebody sets it. */
  readonly maxEvents: number;
  readonly backgroundSync: boolean;
}

const profiles: { readonly [Mode in MemoryMode]: MemoryProfile } = {
  short: { mode: "short", budgetMb: 256, maxEvents: 20_000, backgroundSync: false },
  medium: { mode: "medium", budgetMb: 512, maxEvents: 80_000, backgroundSync: true },
  hog: { mode: "hog", budgetMb: 2048, maxEvents: 320_000, backgroundSync: true },
  custom: { mode: "custom", budgetMb: 0, maxEvents: 0, backgroundSync: true },
};

export const memoryProfile = (mode: MemoryMode): MemoryProfile => profiles[mode];

/** @param ramMib memory that the nara may use, in MiB */
export function memoryModeForRam(ramMib: number): MemoryMode {
  if (ramMib <= 384) {
    return "short";
  }
  return ramMib <= 1024 ? "medium" : "hog";
}
