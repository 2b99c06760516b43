/**
 * Ledgers retain only the latest greetings and reports about a nara (ledger/retention.ts), so the
 * early history of a frequent visitor is incomplete. The remaining events of that time mislead: if an
 * arrival is retained but the next departure is not, the absence looks like uptime. They are
 * therefore ignored, and a peer's summary takes their place.
 * That happens only once, so an equal peer that later sleeps through more than ten visits of a nara
 * can misjudge the earlier ones.
 *
 * Times are Unix milliseconds.
 */

import { maxRestarts } from "../base/limits.ts";
import { msOf, secondsOf } from "../base/nanoseconds.ts";
import type { Replaceable } from "../events/event-kind.ts";
import { isReconnect } from "../events/presence.ts";
import {
  embedsKey,
  isSigned,
  oldestFirst,
  retentionOf,
  type SyncEvent,
} from "../events/sync-event.ts";
import {
  byTime,
  type Evidence,
  type LifeReport,
  type LifeSummary,
  livenessTtlMs,
  maxSkewMs,
  unknownLife,
} from "./evidence.ts";
import { type FoldContext, foldLife } from "./fold.ts";
import { reportedPresence } from "./go-accounting.ts";
import { isRefuted } from "./report-parsing.ts";

/**
 * Returns the time until which a nara's history is incomplete, or 0 if it is complete. The ledger
 * drops events only from a series that has reached its limit, so the result is the latest of these:
 *
 * - The oldest signed status change of each observer whose series is full.
 * - The second start, if the series of starts is full. The first start is never dropped. A nara that
 *   has never said chau is exempt: no departure can be lost, and a Go nara's starts may be reconnects.
 *
 * @param events The nara's own events, and the trusted events about it.
 */
export function incompleteUntilMs(events: readonly SyncEvent[]): number {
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
const withoutIncompleteHistory = (reports: readonly LifeReport[], untilMs: number): LifeReport[] =>
  reports.flatMap((report) => {
    if (report.atMs >= untilMs || report.type === "checkpoint") return report;
    return report.type === "restart" ? { ...report, online: undefined } : [];
  });

/** Bounds the reports about one nara that still count although the ledger has evicted them. */
const maxEvictedReports = 200;

interface MergeRules {
  /** The end of the incomplete history, or 0 if there is none. */
  readonly untilMs: number;
  /** How many of the nara's own greetings count. At least 1. */
  readonly maxSelfReports: number;
  isUsable(report: LifeReport): boolean;
}

/** Merges the known reports with those just read. Returns the ones that count, oldest first. */
export function mergeLifeReports(
  known: readonly LifeReport[],
  read: readonly LifeReport[],
  { untilMs, maxSelfReports, isUsable }: MergeRules,
): LifeReport[] {
  // Reports that were read while their part of the history was complete still count in full.
  const past = known.filter((report) => report.atMs < untilMs && isUsable(report));
  const pastIds = new Set(past.map(({ id }) => id));
  const current = withoutIncompleteHistory(read, untilMs).filter(
    (report) => isUsable(report) && !pastIds.has(report.id),
  );
  const ids = new Set(current.map(({ id }) => id));
  const evicted = known
    .filter(({ id, isSelfReported }) => !isSelfReported && !ids.has(id))
    .slice(-maxEvictedReports);
  // Anybody can sign any number of events about itself, so few of them are retained.
  const own = [...past, ...current].filter(({ isSelfReported }) => isSelfReported).sort(byTime);
  const surplus = new Set(own.slice(0, -maxSelfReports));
  const all = [...evicted, ...past.filter(({ isSelfReported }) => isSelfReported), ...current]
    .filter((report) => !surplus.has(report))
    .sort(byTime);
  return all.filter((report) => !isRefuted(report, all));
}

export interface UptimePeriod {
  readonly isOnline: boolean;
  /** Unix seconds. */
  readonly startS: number;
  /** Undefined if the period has not ended. */
  readonly endS: number | undefined;
}

/**
 * Returns a nara's online and offline periods since its history is complete, oldest first. They
 * cover only the events in the ledger, so use `foldLife` for the total uptime.
 *
 * @param events The nara's own events, and the trusted reports about it.
 */
export function uptimePeriods(name: string, events: readonly SyncEvent[]): readonly UptimePeriod[] {
  const sinceMs = incompleteUntilMs(events);
  const changes = events.filter((event) => isChange(event) && msOf(event.tsNs) >= sinceMs);
  const starts: Omit<UptimePeriod, "endS">[] = [];
  for (const event of oldestFirst(changes)) {
    const shown = reportedPresence(name, [event]);
    const isOnline = shown?.online === "ONLINE";
    if (shown !== undefined && isOnline !== starts.at(-1)?.isOnline)
      starts.push({ isOnline, startS: secondsOf(event.tsNs) });
  }
  return starts.map((period, index) => ({ ...period, endS: starts[index + 1]?.startS }));
}

const isChange = (event: SyncEvent): boolean =>
  event.kind === "observation" ? event.payload.type === "status-change" : embedsKey(event);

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
  const restartsSince = countUntil(lastRestartMs + maxSkewMs).summary.restarts;
  const graceMs = summary.online === "MISSING" ? livenessTtlMs : 0;
  return {
    ...summary,
    ...end,
    restarts: Math.max(0, summary.restarts - restartsSince),
    uptimeMs: Math.max(0, summary.uptimeMs - graceMs - countUntil(lastSeenMs).uptimeMs),
  };
}
