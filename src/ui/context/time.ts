/**
 * Helpers for calendar days and countdowns. A day is the number of days since 1 January 1970 in the
 * user's time zone.
 */

import { dayMs } from "../../app/gate/days.ts";
import type { PageContext } from "./page-context.ts";

export { dayMs, dayOf, daysBetween } from "../../app/gate/days.ts";

/** Returns local noon of the day in Unix milliseconds, for formatting its date. */
export function noonOf(day: number): number {
  const date = new Date(day * dayMs);
  return new Date(date.getUTCFullYear(), date.getUTCMonth(), date.getUTCDate(), 12).getTime();
}

/**
 * Returns the minutes until `atMs`, rounded up. The result is 0 or less once that time has passed.
 * `now` makes the result reactive but may lag, so the exact `client.nowMs()` is read too.
 */
export const minutesUntil = (
  atMs: number,
  { now, client }: Pick<PageContext, "now" | "client">,
): number => Math.ceil((atMs - Math.max(now(), client.nowMs())) / 60_000);
