/**
 * Reconstructs a nara's life (online state, start time, restarts and uptime) from events, for a
 * period that the observing nara has missed. That period is either all time before the first
 * meeting, or an offline interval of the observer. "Reports" are observations and checkpoints, and
 * "Go naras" run the reference implementation.
 *
 * Invariants: a known start time never changes, and the restart count never decreases.
 */
import { maxFutureNs } from "../base/limits.ts";
import { msOf } from "../base/nanoseconds.ts";
import {
  newSyncEvent,
  oldestFirst,
  type SyncEvent,
  type SyncEventOf,
} from "../events/sync-event.ts";
import { isRunning, type LifeSummary, livenessTtlMs } from "./fold.ts";
import {
  reportedPresence,
  reportedRestarts,
  reportedStartS,
  reportedUptime,
  reportsAbout,
  uptimeAt,
} from "./reports.ts";

export interface MissedPeriod {
  /** The name of the nara whose life is reconstructed. */
  readonly name: string;
  /**
   * The life at the start of the period. Its `lastSeenMs` is 0 if the observer had not met the
   * nara.
   */
  readonly known: LifeSummary;
  /** The end of the period, in Unix milliseconds. */
  readonly untilMs: number;
  /**
   * Whether the nara was already running when the period ended, so that its uptime extends to
   * `untilMs`.
   */
  readonly isStillRunning: boolean;
}

/**
 * Returns a nara's online state, start time, restarts and uptime at the end of a missed period.
 *
 * @param events The nara's own events, and the trusted reports about it.
 */
export function pastFromReports(
  { name, known, untilMs, isStillRunning }: MissedPeriod,
  events: readonly SyncEvent[],
): LifeSummary {
  const heyTheresMs = events.flatMap(({ kind, emitter, tsNs }) =>
    kind === "hey-there" && emitter === name ? msOf(tsNs) : [],
  );
  const missed = oldestFirst(events).filter(
    (event) =>
      msOf(event.tsNs) > known.lastSeenMs &&
      msOf(event.tsNs) < untilMs &&
      arrivalMsOf(name, event, heyTheresMs) < untilMs,
  );
  const reports = reportsAbout(name, missed);
  const wasKnown = known.lastSeenMs > 0;
  // Go naras do not sign their reports, and often count false restarts. Unsigned reports must
  // therefore not change the restart count of a known nara.
  const signed = reports.observations.filter(({ emitter }) => !wasKnown || emitter !== "");
  const { restarts, lastRestartS } = reportedRestarts({ ...reports, observations: signed });
  const restartsMs = restartTimesIn(name, known, missed);
  // Ignore observations that have no online state, such as reports of a restart. Go naras may date
  // those long after the fact, so they do not show the latest state.
  const latest = reportedPresence(
    name,
    missed.filter(({ kind, payload }) => kind !== "observation" || payload.online_state !== ""),
  );
  const online = latest?.online ?? (isRunning(known) && isStillRunning ? "ONLINE" : known.online);
  const lastSeenMs =
    online === "ONLINE" && isStillRunning
      ? untilMs
      : latest === undefined
        ? known.lastSeenMs
        : msOf(latest.event.tsNs) - (online === "MISSING" ? livenessTtlMs : 0);
  // Use all events here, including those after the period. A Go nara may report a start time and
  // restart count long after the time that they describe.
  const all = reportsAbout(name, events);
  // Go naras report no status changes, so also use the nara's own hey_theres and chaus. The nara
  // could lie in these. They are therefore used only for an offline interval, whose length bounds
  // the uptime that a lie can add.
  const ownChanges = wasKnown ? missed.flatMap((event) => toStatusChange(name, event)) : [];
  const observations = oldestFirst([...all.observations, ...ownChanges]);
  const counted = reportedUptime(
    { ...all, observations, checkpoint: reports.checkpoint },
    // Count until the nara was last seen, plus the liveness TTL if it went MISSING. `foldLife`
    // (fold.ts) counts the time after it.
    lastSeenMs + (online === "MISSING" ? livenessTtlMs : 0),
    { atMs: known.lastSeenMs, uptimeMs: known.uptimeMs, isUp: isRunning(known) },
  );
  const isStale =
    online === "ONLINE" && known.online !== "ONLINE" && untilMs - lastSeenMs > livenessTtlMs;
  return {
    online: isStale ? undefined : online,
    startMs: known.startMs || reportedStartS(all) * 1000,
    restarts: Math.max(restarts, known.restarts + restartsMs.length),
    lastRestartMs: Math.max(known.lastRestartMs, lastRestartS * 1000, ...restartsMs.slice(-1)),
    uptimeMs: uptimeAt(counted, lastSeenMs),
    lastSeenMs,
  };
}

/**
 * Returns the time of an event, corrected for clock skew. An observer with a slow clock dates its
 * ONLINE report earlier than the hey_there that caused the report. An ONLINE report therefore gets
 * the time of the nearest hey_there, if there is one within the tolerated skew.
 */
function arrivalMsOf(name: string, event: SyncEvent, heyTheresMs: readonly number[]): number {
  const atMs = msOf(event.tsNs);
  if (event.emitter === name || reportedPresence(name, [event])?.online !== "ONLINE") return atMs;
  const [nearestMs = atMs] = heyTheresMs
    .filter((ms) => Math.abs(ms - atMs) <= msOf(maxFutureNs))
    .sort((a, b) => Math.abs(a - atMs) - Math.abs(b - atMs));
  return nearestMs;
}

/**
 * Converts the nara's own hey_there or chau to a status change. Returns an empty list for other
 * events.
 */
function toStatusChange(
  name: string,
  { kind, emitter, tsNs }: SyncEvent,
): SyncEventOf<"observation">[] {
  if (emitter !== name || (kind !== "hey-there" && kind !== "chau")) return [];
  const online_state = kind === "chau" ? "OFFLINE" : "ONLINE";
  return [newSyncEvent("observation", tsNs, { type: "status-change", online_state })];
}

/** Returns the times of the nara's hey_theres that follow a chau. Each of them is a restart. */
function restartTimesIn(name: string, known: LifeSummary, events: readonly SyncEvent[]): number[] {
  const own = events.filter(({ emitter, kind }) => emitter === name && kind !== "observation");
  return own.flatMap(({ kind, tsNs }, index) => {
    const hadLeft = index === 0 ? known.online === "OFFLINE" : own[index - 1]?.kind === "chau";
    return kind === "hey-there" && hadLeft ? msOf(tsNs) : [];
  });
}
