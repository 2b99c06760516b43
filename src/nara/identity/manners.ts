/** Settings for what a nara sends. The person can change them at any time. */

/**
 * Minutes since midnight, 0–1439. If `fromMinute` is the larger one, the time includes midnight.
 */
export interface QuietHours {
  readonly fromMinute: number;
  readonly toMinute: number;
}

export interface Manners {
  /** Receives messages, but sends none (docs/reference/protocol/presence-and-life.md §1, Read-only). */
  readonly readOnly: boolean;
  /** Publishes who it is, but nothing about its machine, mood, memory and coordinates. */
  readonly stealth: boolean;
  /** Teases others without being asked. It always teases if its person asks it to. */
  readonly teasesOthers: boolean;
  /** Starts and joins trends. It can always leave the one that it follows. */
  readonly followsTrends: boolean;
  /** The time in which it only shows that it is online; null for never. */
  readonly quietHours: QuietHours | null;
  /** Shown to others beside its name; "" for none. */
  readonly nickname: string;
}

export const openManners: Manners = {
  readOnly: false,
  stealth: false,
  teasesOthers: true,
  followsTrends: true,
  quietHours: null,
  nickname: "",
};

/** @param minuteOfDay undefined if unknown; there are no quiet hours then */
export function isQuiet(
  { quietHours }: Pick<Manners, "quietHours">,
  minuteOfDay: number | undefined,
): boolean {
  if (quietHours === null || minuteOfDay === undefined) return false;
  const { fromMinute, toMinute } = quietHours;
  if (fromMinute <= toMinute) return fromMinute <= minuteOfDay && minuteOfDay < toMinute;
  return minuteOfDay >= fromMinute || minuteOfDay < toMinute;
}
