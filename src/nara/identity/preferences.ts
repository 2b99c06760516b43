/** The preferences that control what a nara sends. The user can change them at any time. */

/**
 * A daily interval in minutes since midnight (0–1439). If `fromMinute` is greater than `toMinute`,
 * the interval spans midnight.
 *
 * @category Nara
 */
export interface QuietHours {
  readonly fromMinute: number;
  readonly toMinute: number;
}

/**
 * The choices of a user about how their nara behaves.
 *
 * @category Nara
 */
export interface NaraPreferences {
  /**
   * Whether the nara only receives messages and sends none
   * (docs/reference/protocol/presence-and-life.md §1, Read-only).
   */
  readonly readOnly: boolean;
  /**
   * *Hide technical details* in the app: whether the nara publishes nothing about its machine, mood,
   * memory or coordinates. Others still see when it is online.
   */
  readonly stealth: boolean;
  /**
   * Whether the nara teases others on its own. Teases that the user requests are always sent. In the
   * library, the default is false.
   */
  readonly teasesOthers: boolean;
  /**
   * Whether the nara starts and joins trends. Leaving a trend is always allowed. In the library, the
   * default is false.
   */
  readonly followsTrends: boolean;
  /** The daily interval in which the nara only signals that it is online, or null for none. */
  readonly quietHours: QuietHours | null;
  /** The nickname that peers display beside the nara's name, or "" for none. */
  readonly nickname: string;
}

export const defaultPreferences: NaraPreferences = {
  readOnly: false,
  stealth: false,
  teasesOthers: true,
  followsTrends: true,
  quietHours: null,
  nickname: "",
};

/**
 * Returns whether `minuteOfDay` is within the quiet hours. Returns false if the time of day is
 * unknown.
 */
export function isQuiet(
  { quietHours }: Pick<NaraPreferences, "quietHours">,
  minuteOfDay: number | undefined,
): boolean {
  if (quietHours === null || minuteOfDay === undefined) return false;
  const { fromMinute, toMinute } = quietHours;
  if (fromMinute <= toMinute) return fromMinute <= minuteOfDay && minuteOfDay < toMinute;
  return minuteOfDay >= fromMinute || minuteOfDay < toMinute;
}
