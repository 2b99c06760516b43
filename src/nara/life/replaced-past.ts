/**
 * Deals with the part of a life whose greetings and reports the ledgers have replaced with newer
 * ones (ledger/retention.ts). What is left of that time is misleading: if an arrival has outlived the
 * departure that followed it, the absence looks like uptime. Only a summary can account for it, or
 * the complete history that Go naras serve.
 *
 * Times are Unix milliseconds.
 */

import { maxRestarts } from "../base/limits.ts";
import { msOf } from "../base/nanoseconds.ts";
import type { Replaceable } from "../events/event-kind.ts";
import { isReconnect } from "../events/presence.ts";
import { isSigned, retentionOf, type SyncEvent } from "../events/sync-event.ts";
import {
  type Evidence,
  type LifeReport,
  type LifeSummary,
  livenessTtlMs,
  maxSkewMs,
  unknownLife,
} from "./evidence.ts";
import { type FoldContext, foldLife } from "./fold.ts";
import { type UptimePeriod, uptimePeriods } from "./go-accounting.ts";
import { isRefuted } from "./life-reports.ts";

/**
 * Returns the time before which a nara's arrivals or departures may have been replaced, or 0 if
 * there is none. Only a full series can have lost events, so it is the latest of these:
 *
 * - The oldest signed status change of each observer whose series is full.
 * - The second start, if the series of starts is full, because the first is never replaced. This
 *   applies only if the nara has said chau. Otherwise, greetings have recorded no absence, and those
 *   of a Go nara may be mere reconnects.
 *
 * @param events The nara's own events, and the trusted events about it.
 */
export function replacedUntilMs(events: readonly SyncEvent[]): number {
  const hasSaidChau = events.some(({ kind }) => kind === "chau");
  const marksChange = (event: SyncEvent): boolean =>
    event.kind === "observation"
      ? event.payload.type === "status-change" && isSigned(event)
      : event.kind === "hey-there" && !isReconnect(event.tsNs) && hasSaidChau;
  const bySeries = new Map<string, Replaceable & { readonly timesMs: number[] }>();
  for (const event of events.filter(marksChange)) {
    const retention = retentionOf(event);
    if (retention.class === "regular") continue;
    const series = bySeries.get(retention.series) ?? { ...retention, timesMs: [] };
    series.timesMs.push(msOf(event.tsNs));
    bySeries.set(retention.series, series);
  }
  const boundsMs = [...bySeries.values()]
    .filter(({ timesMs, limit }) => timesMs.length >= limit)
    .map(({ timesMs, keepsEarliest }) => timesMs.sort((a, b) => a - b)[keepsEarliest ? 1 : 0] ?? 0);
  // Other naras may have dated the same change a little earlier.
  return Math.max(0, ...boundsMs.map((atMs) => atMs - maxSkewMs));
}

/** Reduces the reports before `untilMs` to those with totals: checkpoints and restart numbers. */
export const withoutReplacedPast = (
  reports: readonly LifeReport[],
  untilMs: number,
): LifeReport[] =>
  reports.flatMap((report) => {
    if (report.atMs >= untilMs || report.type === "checkpoint") return report;
    return report.type === "restart" ? { ...report, online: undefined } : [];
  });

/** Bounds the reports about one nara that still count although the ledger has evicted them. */
const maxEvictedReports = 200;

export const byTime = (a: LifeReport, b: LifeReport): number => a.atMs - b.atMs;

interface MergeRules {
  /** The end of the replaced past, or 0 if there is none. */
  readonly untilMs: number;
  /** How many of the nara's own greetings count. At least 1. */
  readonly maxOwnWords: number;
  isUsable(report: LifeReport): boolean;
}

/** Merges the known reports with those just read. Returns the ones that count, oldest first. */
export function mergeLifeReports(
  known: readonly LifeReport[],
  read: readonly LifeReport[],
  { untilMs, maxOwnWords, isUsable }: MergeRules,
): LifeReport[] {
  // What was read before it became part of the replaced past still counts in full.
  const past = known.filter((report) => report.atMs < untilMs && isUsable(report));
  const pastIds = new Set(past.map(({ id }) => id));
  const current = withoutReplacedPast(read, untilMs).filter(
    (report) => isUsable(report) && !pastIds.has(report.id),
  );
  const ids = new Set(current.map(({ id }) => id));
  const evicted = known
    .filter(({ id, isOwnWord }) => !isOwnWord && !ids.has(id))
    .slice(-maxEvictedReports);
  // Anybody can sign any number of events about itself, so few of them are retained.
  const own = [...past, ...current].filter(({ isOwnWord }) => isOwnWord).sort(byTime);
  const surplus = new Set(own.slice(0, -maxOwnWords));
  const all = [...evicted, ...past.filter(({ isOwnWord }) => isOwnWord), ...current]
    .filter((report) => !surplus.has(report))
    .sort(byTime);
  return all.filter((report) => !isRefuted(report, all));
}

/** Returns the `uptimePeriods` after the replaced past. */
export function retainedPeriods(
  name: string,
  events: readonly SyncEvent[],
): readonly UptimePeriod[] {
  const sinceMs = replacedUntilMs(events);
  return uptimePeriods(
    name,
    events.filter(({ tsNs }) => msOf(tsNs) >= sinceMs),
  );
}

/** Returns the seconds of a total uptime that the periods do not account for. It may be negative. */
export const uptimeBeforeS = (
  periods: readonly UptimePeriod[],
  totalUptimeS: number,
  nowS: number,
): number =>
  periods.reduce(
    (restS, { isOnline, startS, endS = nowS }) => restS - (isOnline ? endS - startS : 0),
    totalUptimeS,
  );

/**
 * Returns whether a peer's summary fits into the time for which its subject has existed.
 *
 * @param startMs The start time according to signed events, or 0 if it is unknown.
 */
export function isPlausibleSummary(summary: LifeSummary, startMs: number, nowMs: number): boolean {
  const { restarts, lastRestartMs, uptimeMs, claimedMs, lastSeenMs } = summary;
  const isUpTo = (value: number, max: number): boolean => value >= 0 && value <= max;
  const ageMs = lastSeenMs - startMs;
  return (
    startMs > 0 &&
    summary.startMs > 0 &&
    isUpTo(ageMs, nowMs + maxSkewMs - startMs) &&
    isUpTo(uptimeMs, ageMs + livenessTtlMs + maxSkewMs) &&
    isUpTo(claimedMs, uptimeMs) &&
    isUpTo(restarts, Math.min(ageMs / 1000, Number(maxRestarts))) &&
    isUpTo(lastRestartMs, lastSeenMs)
  );
}

/**
 * Shortens a peer's summary so that it ends at the observer's first signed evidence, by subtracting
 * what the observer has counted since. The peer thus has no say about witnessed time or the present.
 */
export function rewindSummary(
  summary: LifeSummary,
  evidence: readonly Evidence[],
  context: FoldContext,
): LifeSummary {
  const { lastSeenMs, lastRestartMs } = summary;
  const first = evidence.find(({ kind }) => kind !== "contact");
  if (first === undefined || first.atMs > lastSeenMs) return summary;
  const end = {
    online: first.kind === "chau" ? "OFFLINE" : "ONLINE",
    lastSeenMs: first.atMs,
  } as const;
  const countUntil = (nowMs: number) =>
    foldLife(
      { ...unknownLife, ...end },
      evidence.filter(({ atMs }) => atMs > first.atMs && atMs <= nowMs),
      { ...context, reports: [], nowMs },
    );
  const graceMs = summary.online === "MISSING" ? livenessTtlMs : 0;
  return {
    ...summary,
    ...end,
    restarts: Math.max(
      0,
      summary.restarts - countUntil(lastRestartMs + maxSkewMs).summary.restarts,
    ),
    uptimeMs: Math.max(0, summary.uptimeMs - graceMs - countUntil(lastSeenMs).uptimeMs),
  };
}
