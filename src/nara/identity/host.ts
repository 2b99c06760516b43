/**
 * What a nara publishes about the machine on which it runs. A host provides only what it knows.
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
