/**
 * Limits the number of events about one nara within a period of event time, whoever sent them
 * (docs/reference/protocol/events-and-ledger.md §5, rate limit).
 */
import { setNewest } from "../base/bounded-map.ts";

export interface SubjectLimiter {
  /**
   * Counts an event about `subject` with time `tS`, Unix seconds. Returns false, and does not count
   * it, if there are too many.
   */
  allow(subject: string, tS: number): boolean;
}

interface SubjectLimits {
  readonly events: number;
  readonly windowS: number;
  /**
   * Number of subjects for which events are counted. If there are more, the least recently used one
   * is forgotten.
   */
  readonly subjects: number;
}

/** Limits of the reference, which never applies them. The limit on subjects is an addition. */
export const observationLimits: SubjectLimits = { events: 10, windowS: 300, subjects: 2000 };

/** @param counted stores the times of the counted events, by subject */
export function createSubjectLimiter(
  { events, windowS, subjects }: SubjectLimits,
  counted = new Map<string, readonly number[]>(),
): SubjectLimiter {
  return {
    allow(subject, tS) {
      // Later events count too. Otherwise a sender could avoid the limit with old dates.
      const within = (counted.get(subject) ?? []).filter((earlierS) => earlierS >= tS - windowS);
      if (within.length >= events) return false;
      setNewest(counted, subject, [...within, tS], subjects);
      return true;
    },
  };
}
