/**
 * Tells the regulars of a village from those who have only looked in. Opening the page creates a
 * nara, and keys are free, so the latter can be many more.
 */

const maxShortStayMs = 15 * 60_000;

/** The times of a nara's first and latest appearance, in Unix milliseconds, or 0 if unknown. */
export interface Stay {
  readonly firstSeenAtMs: number;
  readonly lastSeenAtMs: number;
  /** What the exact times said, if the gate has rounded them to days. */
  readonly isRegular?: boolean | undefined;
}

/** Returns whether a nara has come back after its first visit, or has stayed for long. */
export const isRegular = (stay: Stay): boolean =>
  stay.isRegular ??
  (stay.firstSeenAtMs > 0 && stay.lastSeenAtMs - stay.firstSeenAtMs >= maxShortStayMs);
