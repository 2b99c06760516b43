/** Puts days and moments into words. */

import { useDisplay } from "../../../context/display-context.ts";
import { daysBetween } from "../../../context/time.ts";
import { useNetworkTexts } from "../base/network-texts.ts";
import type { Past } from "../base/source.ts";

export function useMomentTexts() {
  const { now, catalogue, names } = useDisplay();
  const { dates } = catalogue;
  const texts = useNetworkTexts("rewind");
  /** "Today", "Yesterday", a day of the last week, or a date. */
  const day = (atMs: number): string => {
    const daysAgo = daysBetween(atMs, now());
    const name = daysAgo >= 0 && daysAgo < 7 ? dates.longWeekday(atMs) : dates.date(atMs);
    return texts.lastDays[daysAgo] ?? name.replace(/^./, (first) => first.toUpperCase());
  };
  const moment = (atMs: number): string =>
    `${day(atMs)}, ${atMs % 60_000 === 0 ? dates.time(atMs) : dates.timeWithSeconds(atMs)}`;
  return {
    day,
    moment,
    /** Says how much the nara `me` knows of a moment. */
    memory: ({ state }: Past, me: string) => texts.states[state](names.shownName(me)),
  };
}
