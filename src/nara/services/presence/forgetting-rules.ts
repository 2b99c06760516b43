/** The rules by which neighbours are forgotten (docs/reference/protocol/presence-and-life.md §5). */
import type { OnlineState } from "../../identity/looks.ts";

/** Times are Unix seconds, 0 if unknown. */
interface ForgettingFacts {
  readonly online: OnlineState;
  readonly startTimeS: number;
  readonly lastSeenS: number;
  /** It has flair, buzz or chattiness, so it has sent its Status at least once. */
  readonly hasSentStatus: boolean;
}

/** What one nara knows about the life of another. Times are Unix seconds, 0 or less if unknown. */
export interface KnownLife {
  readonly online: OnlineState;
  readonly startTimeS: number;
  readonly restarts: number;
  readonly lastRestartS: number;
}

const hourS = 3600;
const dayS = 86_400;
/** Number of neighbours that must know nothing about a ghost before it is forgotten. */
const minReporters = 3;

/**
 * Whether a nara has been absent for too long. The longer it was known, the longer it is
 * remembered.
 */
export function isForgettable(absence: ForgettingFacts, nowS: number): boolean {
  const { online, startTimeS, lastSeenS, hasSentStatus } = absence;
  if (online === "ONLINE") return false;
  const ageS = startTimeS > 0 ? nowS - startTimeS : 0;
  if (lastSeenS === 0) {
    return startTimeS > 0 ? ageS > hourS : startTimeS === 0 && !hasSentStatus;
  }
  const absentS = lastSeenS > 0 ? nowS - lastSeenS : 0;
  if (ageS < 2 * dayS) return absentS > dayS;
  return ageS < 30 * dayS && absentS > 7 * dayS;
}

/** Whether nobody knows anything about the life of a nara. */
export const isGhost = (own: KnownLife, reports: readonly KnownLife[]): boolean =>
  [own, ...reports].every(
    ({ startTimeS, restarts, lastRestartS }) =>
      startTimeS <= 0 && restarts <= 0 && lastRestartS <= 0,
  );

/**
 * Whether a nara is a ghost that can be forgotten: it was not seen for a day, and enough neighbours
 * know nothing about it either.
 *
 * @param readReports is only called if this nara itself knows nothing about it
 */
export function isDeletableGhost(
  own: KnownLife & { readonly lastSeenS: number },
  readReports: () => readonly KnownLife[],
  nowS: number,
): boolean {
  if (!isGhost(own, []) || own.lastSeenS > nowS - dayS) return false;
  const reports = readReports();
  return (
    reports.length >= minReporters &&
    isGhost(own, reports) &&
    [own, ...reports].every(({ online }) => online !== "ONLINE")
  );
}
