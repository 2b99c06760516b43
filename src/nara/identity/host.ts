/**
 * The machine on which a nara runs: its figures, badges and memory. A host provides only what it knows.
 * Unknown numbers are sent as 0, and unknown badges are left out (docs/reference/protocol/identity.md §4,
 * §8).
 */

/** A field is absent if the host does not know it. Sizes are in MiB. */
export interface HostFigures {
  /** Uptime of the machine in seconds. If it is absent, the nara sends its own uptime. */
  readonly uptimeS?: number;
  readonly memAllocMb?: number;
  readonly memSysMb?: number;
  readonly memHeapMb?: number;
  readonly procCpuPercent?: number;
}

/**
 * What the flair shows about the machine (identity.md §4.1). `browser` and `phone` do not exist in
 * the reference.
 */
export interface HostBadges {
  /** Full host name; "" for none. */
  readonly hostname: string;
  readonly raspberryPi: boolean;
  readonly nixOs: boolean;
  readonly kubernetes: boolean;
  /** Runs in a browser. */
  readonly browser: boolean;
  /** Runs on a phone or tablet. */
  readonly phone: boolean;
}

export interface HostInfo {
  /** Load per core in the last minute, 0 if idle; undefined if unknown. */
  load(): number | undefined;
  figures(): HostFigures;
  readonly badges: HostBadges;
  /** Minutes since midnight in the time zone of the person; undefined if unknown. */
  minuteOfDay(): number | undefined;
}

export const noBadges: HostBadges = {
  hostname: "",
  raspberryPi: false,
  nixOs: false,
  kubernetes: false,
  browser: false,
  phone: false,
};

/** A host about which nothing is known. */
export const unknownHost: HostInfo = {
  load: () => undefined,
  figures: () => ({}),
  badges: noBadges,
  minuteOfDay: () => undefined,
};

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

/** Bounds of `MemoryProfile.maxEvents` in mode `custom`. Fewer are not enough for an hour, and more was never measured. */
export const minMemoryEvents = 1000;
export const maxMemoryEvents = 1_000_000;
