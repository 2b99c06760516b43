import type { PageContext } from "../base/page-context.ts";

/** Whole minutes, rounded up; 0 or less if the time has come. `now` triggers updates, but may be behind. */
export const minutesUntil = (
  atMs: number,
  { now, client }: Pick<PageContext, "now" | "client">,
): number => Math.ceil((atMs - Math.max(now(), client.nowMs())) / 60_000);
