/**
 * Fills a time that the observer has not listened through with what others have reported: the whole past
 * of a nara at the first meeting, or a gap in listening. A start that is known stays, and restarts never fall.
 */
import { maxFutureNs } from "../base/limits.ts";
import { msOf } from "../base/nanoseconds.ts";
import {
  newSyncEvent,
  oldestFirst,
  type SyncEvent,
  type SyncEventOf,
} from "../events/sync-event.ts";
import { isRunning, type LifeSummary, provenOnlineMs } from "./fold.ts";
import {
  reportedPresence,
  reportedRestarts,
  reportedStartS,
  reportedUptime,
  reportsAbout,
  uptimeAt,
} from "./reports.ts";

export interface UnwatchedTime {
  readonly name: string;
  /** What the observer knew when that time began. */
  readonly known: LifeSummary;
  /** When it ended, Unix ms. */
  readonly untilMs: number;
  /** The nara was then heard in the middle of a run, so that run goes on until `untilMs`. */
  readonly isStillRunning: boolean;
}

/** @param events the nara's own events, and the reports about it that the observer believes */
export function pastFromReports(
  { name, known, untilMs, isStillRunning }: UnwatchedTime,
  events: readonly SyncEvent[],
): LifeSummary {
  const heyTheresMs = events.flatMap(({ kind, emitter, tsNs }) =>
    kind === "hey-there" && emitter === name ? msOf(tsNs) : [],
  );
  const unwatched = oldestFirst(events).filter(
    (event) =>
      msOf(event.tsNs) > known.lastSeenMs &&
      msOf(event.tsNs) < untilMs &&
      arrivalMsOf(name, event, heyTheresMs) < untilMs,
  );
  const reports = reportsAbout(name, unwatched);
  const isGap = known.lastSeenMs > 0;
  // Go naras do not sign their reports, and invent restarts. Their numbers must not change one that is known.
  const signed = reports.observations.filter(({ emitter }) => !isGap || emitter !== "");
  const { restarts, lastRestartS } = reportedRestarts({ ...reports, observations: signed });
  const returnsMs = returnsIn(name, known, unwatched);
  // Go naras date their reports of starts and restarts with the time at which they make them.
  const latest = reportedPresence(
    name,
    unwatched.filter(({ kind, payload }) => kind !== "observation" || payload.online_state !== ""),
  );
  const online = latest?.online ?? (isRunning(known) && isStillRunning ? "ONLINE" : known.online);
  const lastSeenMs =
    online === "ONLINE" && isStillRunning
      ? untilMs
      : latest === undefined
        ? known.lastSeenMs
        : msOf(latest.event.tsNs) - (online === "MISSING" ? provenOnlineMs : 0);
  // A backfill is dated later than the time that it is about.
  const all = reportsAbout(name, events);
  // Go naras report no changes. In a gap, the nara's own word can add no more than the length of the gap.
  const ownChanges = isGap ? unwatched.flatMap((one) => asChange(name, one)) : [];
  const observations = oldestFirst([...all.observations, ...ownChanges]);
  const counted = reportedUptime(
    { ...all, observations, checkpoint: reports.checkpoint },
    // The fold counts the time after the summary.
    lastSeenMs + (online === "MISSING" ? provenOnlineMs : 0),
    { atMs: known.lastSeenMs, uptimeMs: known.uptimeMs, isUp: isRunning(known) },
  );
  const isHeardOfLongAgo =
    online === "ONLINE" && known.online !== "ONLINE" && untilMs - lastSeenMs > provenOnlineMs;
  return {
    online: isHeardOfLongAgo ? "" : online,
    startMs: known.startMs || reportedStartS(all) * 1000,
    restarts: Math.max(restarts, known.restarts + returnsMs.length),
    lastRestartMs: Math.max(known.lastRestartMs, lastRestartS * 1000, ...returnsMs.slice(-1)),
    uptimeMs: uptimeAt(counted, lastSeenMs),
    lastSeenMs,
  };
}

/**
 * The time of an event on the clock of the nara. Clocks differ, so an observer may date an arrival before its
 * hey_there. Such a report belongs to the nearest one.
 */
function arrivalMsOf(name: string, event: SyncEvent, heyTheresMs: readonly number[]): number {
  const atMs = msOf(event.tsNs);
  if (event.emitter === name || reportedPresence(name, [event])?.online !== "ONLINE") return atMs;
  const [nearestMs = atMs] = heyTheresMs
    .filter((ms) => Math.abs(ms - atMs) <= msOf(maxFutureNs))
    .sort((one, other) => Math.abs(one - atMs) - Math.abs(other - atMs));
  return nearestMs;
}

/** A hey_there or chau of the nara as a status change; nothing for other events. */
function asChange(name: string, { kind, emitter, tsNs }: SyncEvent): SyncEventOf<"observation">[] {
  if (emitter !== name || (kind !== "hey-there" && kind !== "chau")) return [];
  const online_state = kind === "chau" ? "OFFLINE" : "ONLINE";
  return [newSyncEvent("observation", tsNs, { type: "status-change", online_state })];
}

/** The times of the hey_theres that follow a chau. */
function returnsIn(name: string, known: LifeSummary, events: readonly SyncEvent[]): number[] {
  const own = events.filter(({ emitter, kind }) => emitter === name && kind !== "observation");
  return own.flatMap(({ kind, tsNs }, at) => {
    const hadLeft = at === 0 ? known.online === "OFFLINE" : own[at - 1]?.kind === "chau";
    return kind === "hey-there" && hadLeft ? msOf(tsNs) : [];
  });
}
