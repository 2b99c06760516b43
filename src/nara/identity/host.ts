/**
 * Describes the host, which is the machine on which a nara runs: its metrics, platform and memory
 * mode. Unknown metrics are published as 0, and unknown platforms get no badge
 * (docs/reference/protocol/identity.md §4, §8).
 */

/** Resource usage that a nara publishes. Unknown values are absent, and sizes are in MiB. */
export interface HostMetrics {
  /** The machine's uptime in seconds. If absent, the nara publishes its own uptime instead. */
  readonly uptimeS?: number;
  readonly memAllocMb?: number;
  readonly memSysMb?: number;
  readonly memHeapMb?: number;
  readonly procCpuPercent?: number;
}

/**
 * Facts about the platform, which appear as emoji badges beside the nara's name
 * (docs/reference/protocol/identity.md §4). `browser` and `phone` are extensions of the protocol.
 */
export interface HostBadges {
  /** The full host name. Absent in a browser. */
  readonly hostname?: string;
  readonly raspberryPi: boolean;
  readonly nixOs: boolean;
  readonly kubernetes: boolean;
  readonly browser: boolean;
  /** True on a phone or tablet. */
  readonly phone: boolean;
}

export interface HostInfo {
  /** Returns the one-minute load average per core, or undefined if unknown. */
  load(): number | undefined;
  metrics(): HostMetrics;
  readonly badges: HostBadges;
  /** Returns the minutes since midnight in the user's time zone, or undefined if unknown. */
  minuteOfDay(): number | undefined;
}

export const noBadges: HostBadges = {
  raspberryPi: false,
  nixOs: false,
  kubernetes: false,
  browser: false,
  phone: false,
};

/** A host about which nothing is known. */
export const unknownHost: HostInfo = {
  load: () => undefined,
  metrics: () => ({}),
  badges: noBadges,
  minuteOfDay: () => undefined,
};

/**
 * A memory mode determines how many events a nara stores (docs/reference/protocol/identity.md §7).
 */
export type MemoryMode = "short" | "medium" | "hog" | "custom";

export interface MemoryProfile {
  readonly mode: MemoryMode;
  /** Published as `memory_budget_mb`. */
  readonly budgetMb: number;
  /** The capacity of the ledger. The `custom` profile has 0, which the caller must override. */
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

/** Returns the memory mode for a nara that may use `ramMib` MiB of memory. */
export function memoryModeForRam(ramMib: number): MemoryMode {
  if (ramMib <= 384) {
    return "short";
  }
  return ramMib <= 1024 ? "medium" : "hog";
}

/**
 * Bounds of `maxEvents` in the `custom` mode. A smaller ledger would hold less than an hour of
 * events, and larger ones have not been benchmarked.
 */
export const minMemoryEvents = 1000;
export const maxMemoryEvents = 1_000_000;
/** A page allows an even smaller ledger, so that its user can watch it forget within minutes. */
export const minPageMemoryEvents = 100;
