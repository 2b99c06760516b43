/** Days of the user's calendar, numbered from 1970, and countdowns. */

import type { PageContext } from "./page-context.ts";

export const dayMs = 86_400_000;

export const dayOf = (atMs: number): number =>
  Math.floor((atMs - new Date(atMs).getTimezoneOffset() * 60_000) / dayMs);

export const daysBetween = (fromMs: number, toMs: number): number => dayOf(toMs) - dayOf(fromMs);

/** A time on that day, in Unix milliseconds, for formatting its date. */
export function noonOf(day: number): number {
  const date = new Date(day * dayMs);
  return new Date(date.getUTCFullYear(), date.getUTCMonth(), date.getUTCDate(), 12).getTime();
}

/** Whole minutes, rounded up; 0 or less if the time has come. `now` triggers updates, but may be behind. */
export const minutesUntil = (
  atMs: number,
  { now, client }: Pick<PageContext, "now" | "client">,
): number => Math.ceil((atMs - Math.max(now(), client.nowMs())) / 60_000);
