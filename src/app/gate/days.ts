/**
 * Times that are known only by their day (visit-times.ts). Such a time is the local midnight at
 * which its day begins, so it sorts like any other, and every formatter can recognise it.
 */

export const dayMs = 86_400_000;

/** Returns the number of days since 1 January 1970 in the user's time zone. */
export const dayOf = (atMs: number): number =>
  Math.floor((atMs - new Date(atMs).getTimezoneOffset() * 60_000) / dayMs);

export const daysBetween = (fromMs: number, toMs: number): number => dayOf(toMs) - dayOf(fromMs);

/** Removes the time of day. 0 stays, because it means unknown. */
export const toWholeDay = (atMs: number): number =>
  (atMs && new Date(atMs).setHours(0, 0, 0, 0)) || 0;

export const isWholeDay = (atMs: number): boolean => atMs > 0 && toWholeDay(atMs) === atMs;
