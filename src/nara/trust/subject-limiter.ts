/**
 * Limits the number of events about one nara within a period of event time, whoever sent them
 * (docs/protocol/events-and-ledger.md §5, rate limit).
 */
import { setNewest } from "../base/bounded-map.ts";

export interface SubjectLimiter {
  /**
   * Counts an event about `subject` with time `tS`, Unix seconds. Returns false, and does not count
   * it, if there are too many.
   */
  allow(subject: string, tS: number): boolean;
  /**
   * Forgets events that are older than `windowS` at `nowS`. Only the vectors need it, because a nara
   * has a limit on subjects.
   */
  tidy(nowS: number): void;
  /** Number of subjects for which events are counted. */
  readonly size: number;
}

export interface SubjectLimits {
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

export function createSubjectLimiter(limits: SubjectLimits = observationLimits): SubjectLimiter {
  const { events, windowS, subjects } = limits;
  const counted = new Map<string, readonly number[]>();

  return {
    allow(subject, tS) {
      // Later events count too. Otherwise a sender could avoid the limit with old dates.
      const within = (counted.get(subject) ?? []).filter((earlierS) => earlierS >= tS - windowS);
      if (within.length >= events) return false;
      setNewest(counted, subject, [...within, tS], subjects);
      return true;
    },
    tidy(nowS) {
      for (const [subject, times] of counted) {
        const within = times.filter((tS) => tS >= nowS - windowS);
        if (within.length === 0) counted.delete(subject);
        else counted.set(subject, within);
      }
    },
    get size() {
      return counted.size;
    },
  };
}
