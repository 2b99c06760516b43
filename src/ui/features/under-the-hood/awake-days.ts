/** When a nara was awake on each of the last days. */
import type { OnlinePeriod } from "../../../nara/view/view.ts";

export interface AwakeDay {
  /** The beginning of the day in this time zone. */
  readonly startMs: number;
  readonly awakeMs: number;
  /** Parts of the day, from 0 to 1. */
  readonly spans: readonly { readonly from: number; readonly to: number }[];
}

const shownDays = 7;

/** The last week, today last. Days before the first period are left out. */
export const awakeDays = (periods: readonly OnlinePeriod[], nowMs: number): readonly AwakeDay[] => {
  const today = new Date(nowMs);
  const startOf = (daysAgo: number): number =>
    new Date(today.getFullYear(), today.getMonth(), today.getDate() - daysAgo).getTime();
  const days = Array.from({ length: shownDays }, (_, at) => {
    const daysAgo = shownDays - 1 - at;
    return awakeOn(periods, startOf(daysAgo), startOf(daysAgo - 1), nowMs);
  });
  const first = days.findIndex(({ spans }) => spans.length > 0);
  return first < 0 ? [] : days.slice(first);
};

const awakeOn = (
  periods: readonly OnlinePeriod[],
  startMs: number,
  endMs: number,
  nowMs: number,
): AwakeDay => {
  const onThisDay = periods
    .map(({ fromMs, toMs }) => ({
      from: Math.max(fromMs, startMs),
      to: Math.min(toMs ?? nowMs, endMs),
    }))
    .filter(({ from, to }) => to > from);
  const part = (atMs: number): number => (atMs - startMs) / (endMs - startMs);
  return {
    startMs,
    awakeMs: onThisDay.reduce((sum, { from, to }) => sum + to - from, 0),
    spans: onThisDay.map(({ from, to }) => ({ from: part(from), to: part(to) })),
  };
};
