/**
 * Whole minutes, rounded up; 0 or less if the time has come.
 *
 * @param nowMs the page's `now()`, which triggers updates, but may be behind the clock
 */
export const minutesUntil = (atMs: number, nowMs: number): number =>
  Math.ceil((atMs - Math.max(nowMs, Date.now())) / 60_000);
