/**
 * Interprets reports (observations and checkpoints) about a nara's life: its online state, start
 * time, restarts and uptime. It follows the rules of Go naras, which run the reference
 * implementation (docs/reference/protocol/events-and-ledger.md §5, §8). A "backfill" is a restart
 * report in which a Go nara records the start time and restart count that it already knew.
 *
 * The module has two uses:
 * - Reading the start time and restarts of a nara from before this nara met it (report-parsing.ts).
 * - Finding the reports that Go naras still need to compute the same life as this nara
 *   (`MissingReport`).
 */

import { type OnlineState, parseOnlineState } from "../base/appearance.ts";
import { msOf, nsOfMs, secondsOf } from "../base/nanoseconds.ts";
import type { ObservationPayload } from "../events/observation.ts";
import { isSigned, oldestFirst, type SyncEvent, type SyncEventOf } from "../events/sync-event.ts";
import type { Ledger } from "../ledger/ledger.ts";
import { latestCheckpoint } from "../ledger/queries.ts";
import { maxSkewMs } from "./evidence.ts";
import type { FoldedLife } from "./fold.ts";
import { intervalAt, type OfflineInterval } from "./own-offline-intervals.ts";

/** An online state, and the event that shows it. */
export interface ReportedPresence {
  readonly online: OnlineState;
  readonly event: SyncEvent;
}

/**
 * Returns a nara's online state according to the newest event that shows one, or undefined if no
 * event does. On a tie, the first event in the list wins (§8, Online).
 */
export function reportedPresence(
  name: string,
  events: readonly SyncEvent[],
): ReportedPresence | undefined {
  let latest: ReportedPresence | undefined;
  for (const event of events) {
    const online = presenceIn(name, event);
    if (online !== undefined && (latest === undefined || event.tsNs > latest.event.tsNs))
      latest = { online, event };
  }
  return latest;
}

function presenceIn(name: string, { kind, payload }: SyncEvent): OnlineState | undefined {
  const onlineIf = (isShown: boolean) => (isShown ? "ONLINE" : undefined);
  switch (kind) {
    case "hey-there":
      return onlineIf(payload.From === name);
    case "chau":
      return payload.From === name ? "OFFLINE" : undefined;
    case "seen":
      return onlineIf(payload.subject === name);
    case "social":
      return onlineIf(payload.actor === name);
    case "ping":
      return onlineIf(payload.observer === name || payload.target === name);
    case "observation":
      if (payload.subject !== name) return undefined;
      return payload.type === "status-change" ? parseOnlineState(payload.online_state) : "ONLINE";
    default:
      return undefined;
  }
}

/** The reports about one nara, as the events that carry them. */
export interface ReportEvents {
  /** The latest checkpoint. */
  readonly checkpoint: SyncEventOf<"checkpoint"> | undefined;
  /** The start time in the first backfill that arrived, in Unix seconds, or 0 if there is none. */
  readonly backfillStartS: number;
  /** The observations, oldest first. */
  readonly observations: readonly SyncEventOf<"observation">[];
}

/**
 * Selects the reports about a nara.
 *
 * @param events In order of arrival.
 */
export function reportsAbout(name: string, events: readonly SyncEvent[]): ReportEvents {
  const checkpoints = events.flatMap((event) =>
    event.kind === "checkpoint" && event.payload.subject === name ? event : [],
  );
  const observations = events.flatMap((event) =>
    event.kind === "observation" && event.payload.subject === name ? event : [],
  );
  const backfill = observations.find(
    ({ payload }) => payload.is_backfill && payload.start_time > 0n,
  )?.payload;
  return {
    checkpoint: latestCheckpoint(checkpoints),
    backfillStartS: Number(backfill?.start_time ?? 0n),
    observations: oldestFirst(observations),
  };
}

/**
 * Returns the reports that a Go nara with the same ledger would use. Go naras accept every report,
 * so the result includes untrusted ones.
 *
 * @param untilMs Checkpoints after this Unix time in milliseconds are ignored.
 */
export const reportsInLedger = (
  ledger: Pick<Ledger, "targeting">,
  name: string,
  untilMs = Infinity,
): ReportEvents =>
  reportsAbout(name, [
    ...ledger.targeting("observation", name),
    ...ledger
      .targeting("checkpoint", name)
      .filter(({ payload }) => Number(payload.as_of_time) * 1000 <= untilMs),
  ]);

/** The state of an uptime counter at the time `atMs`. */
export interface CountedUptime {
  /** Unix milliseconds. */
  readonly atMs: number;
  readonly uptimeMs: number;
  readonly isUp: boolean;
}

/**
 * Accumulates uptime from status changes (§5, Uptime). The count starts at the checkpoint, or
 * else at the backfill's start time. After a checkpoint, the nara counts as down until its next
 * change to ONLINE.
 *
 * @param untilMs Status changes after this Unix time in milliseconds are ignored.
 * @returns The counter at the last change.
 */
export function reportedUptime(
  { checkpoint, backfillStartS, observations }: ReportEvents,
  untilMs = Infinity,
): CountedUptime {
  let count: CountedUptime = { atMs: 0, uptimeMs: 0, isUp: false };
  // A checkpoint's time has a resolution of one second, and the checkpoint covers that whole
  // second.
  const checkpointMs = checkpoint ? Number(checkpoint.payload.as_of_time) * 1000 + 999 : 0;
  if (checkpoint !== undefined) {
    const uptimeMs = Number(checkpoint.payload.observation.total_uptime) * 1000;
    count = { atMs: checkpointMs, uptimeMs, isUp: false };
  } else if (backfillStartS > 0) {
    count = { atMs: backfillStartS * 1000, uptimeMs: 0, isUp: true };
  }
  for (const { tsNs, payload } of observations) {
    const atMs = msOf(tsNs);
    const isUp = payload.online_state === "ONLINE";
    const counts = payload.type === "status-change" && atMs > checkpointMs && atMs <= untilMs;
    if (counts && isUp !== count.isUp) count = { atMs, isUp, uptimeMs: uptimeAt(count, atMs) };
  }
  return count;
}

/** Returns the counter's uptime at `untilMs`. Counts whole seconds, as Go naras do. */
export const uptimeAt = ({ atMs, uptimeMs, isUp }: CountedUptime, untilMs: number): number =>
  uptimeMs + (isUp ? Math.max(0, Math.floor(untilMs / 1000) - Math.floor(atMs / 1000)) * 1000 : 0);

/**
 * Returns the uptime that Go naras compute for one of their own, in seconds. Signed reports are by
 * our naras, and do not reach them (go-naras.ts).
 */
export function uptimeAmongGoNarasS(reports: ReportEvents, nowMs: number): number {
  const observations = reports.observations.filter((event) => !isSigned(event));
  return uptimeAt(reportedUptime({ ...reports, observations }), nowMs) / 1000;
}

/**
 * Returns the start time from the checkpoint, or else the median over all observers. Only each
 * observer's earliest value counts, because a Go nara that has restarted may report an old nara as
 * new.
 *
 * @returns Unix seconds, or 0 if no report has a start time.
 */
export function reportedStartS({ checkpoint, observations }: ReportEvents): number {
  const earliest = new Map<string, number>();
  for (const { payload } of observations) {
    const startS = Number(payload.start_time);
    if (startS > 0 && startS < (earliest.get(payload.observer) ?? Infinity))
      earliest.set(payload.observer, startS);
  }
  return Number(checkpoint?.payload.observation.start_time ?? 0n) || median([...earliest.values()]);
}

export interface CountedRestarts {
  readonly restarts: number;
  /** Unix seconds, or 0 if unknown. */
  readonly lastRestartS: number;
}

/**
 * Returns the highest restart count in the checkpoint or in any signed report. Unsigned reports
 * come from Go naras, which often count a restart twice, so they contribute only the median of each
 * observer's latest count.
 */
export function reportedRestarts({ checkpoint, observations }: ReportEvents): CountedRestarts {
  let restarts = Number(checkpoint?.payload.observation.restarts ?? 0n);
  let lastRestartS = 0;
  const unsigned = new Map<string, number>();
  for (const { emitter, tsNs, payload } of observations) {
    if (payload.type !== "restart") continue;
    if (emitter === "") unsigned.set(payload.observer, Number(payload.restart_num));
    else restarts = Math.max(restarts, Number(payload.restart_num));
    lastRestartS = Math.max(lastRestartS, Math.min(Number(payload.last_restart), secondsOf(tsNs)));
  }
  restarts = Math.max(restarts, median([...unsigned.values()]));
  return { restarts, lastRestartS: restarts > 0 ? lastRestartS : 0 };
}

/** Returns the lower median, or 0 for an empty list. */
const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[(values.length - 1) >> 1] ?? 0;

/**
 * A status change or restart that this nara knows of, but that the ledger does not record yet. Go
 * naras need such reports, because they compute uptime from status changes alone and send none
 * themselves (§5, Uptime). Naras of this implementation need them only for periods that they
 * missed.
 *
 * Go naras treat every report other than OFFLINE and MISSING as proof that its subject was online
 * at the report's timestamp. The timestamp is therefore the time of the reported change, and not
 * the time of signing.
 */
export interface MissingReport {
  readonly atNs: bigint;
  readonly fields: Partial<ObservationPayload>;
}

/**
 * A nara was certainly online this long before its last message arrived. The margin is needed
 * because that message may have been in transit when the nara left.
 */
const certainlyOnlineMs = 60_000;

/**
 * Returns the oldest status change that the reports lack, or undefined if they match the life. Call
 * this function again once that change is in the ledger.
 * @param isBootstrapPeer If true, a change to an unknown state is reported as MISSING. The state
 *   becomes unknown if a nara times out while this nara is offline. A bootstrap peer runs on the
 *   plaza's server, so it is offline only when the plaza is down for everyone.
 * @param unknownTimes Past intervals in which the state of the reported nara is unknown. A status
 *   change that falls into such an interval is dated at the end of the interval.
 */
export function missingChange(
  { summary, changes }: FoldedLife,
  reports: ReportEvents,
  isBootstrapPeer: boolean,
  unknownTimes: readonly OfflineInterval[] = [],
): MissingReport | undefined {
  const knownFromMs = (atMs: number): number => intervalAt(unknownTimes, atMs)?.toMs ?? atMs;
  const countedFromMs = reportedUptime({ ...reports, backfillStartS: 0, observations: [] }).atMs;
  for (const { online, atMs: changedAtMs, isFirstHand } of changes) {
    if (!isFirstHand) continue;
    const atMs = online === "MISSING" ? knownFromMs(changedAtMs) : changedAtMs;
    if ((online === undefined && !isBootstrapPeer) || atMs <= countedFromMs) continue;
    if (reportedUptime(reports, atMs).isUp !== (online === "ONLINE"))
      return statusChange(online ?? "MISSING", atMs);
  }
  // A checkpoint or a false report of absence stops the uptime count, even if the nara is still
  // running. An ONLINE report resumes the count.
  const { isUp, atMs: stoppedAtMs } = reportedUptime(reports);
  const isStillRunning = stoppedAtMs === countedFromMs || stoppedAtMs < summary.lastSeenMs;
  const isSeenOnline = summary.online === "ONLINE" && changes.at(-1)?.isFirstHand;
  if (!isSeenOnline || isUp || !isStillRunning) return undefined;
  const untilMs = Math.min(summary.lastSeenMs, stoppedAtMs + goReportSpreadMs);
  const lastAbsence = reports.observations.findLast(
    ({ tsNs, payload }) =>
      payload.type === "status-change" && payload.online_state !== "ONLINE" && msOf(tsNs) < untilMs,
  );
  const absenceMs = knownFromMs(msOf(lastAbsence?.tsNs ?? 0n));
  return statusChange("ONLINE", nextWholeSecondMs(Math.max(stoppedAtMs, absenceMs)));
}

/**
 * When several Go naras report the same absence, their reports are at most this far apart. One
 * ONLINE report, dated after the last of them, overrides all these reports.
 */
const goReportSpreadMs = 15_000;

/** Rounds up to the next second, because Go naras order status changes by whole seconds. */
export const nextWholeSecondMs = (ms: number): number => (Math.floor(ms / 1000) + 1) * 1000;

export const statusChange = (online: OnlineState, atMs: number): MissingReport => ({
  atNs: nsOfMs(atMs),
  fields: { type: "status-change", importance: 2n, online_state: online },
});

/**
 * Returns a report of the latest restart, unless a signed report already covers it. Only restarts
 * that this nara observed directly qualify, because its signature must not confirm a second-hand
 * count.
 */
export function missingRestart(
  { summary, changes }: FoldedLife,
  { observations }: ReportEvents,
): MissingReport | undefined {
  const last = changes.findLast(({ restart }) => restart > 0);
  if (last === undefined || summary.startMs === 0) return undefined;
  const isReported = observations.some(
    ({ emitter, payload }) => emitter !== "" && payload.restart_num >= last.restart,
  );
  if (isReported) return undefined;
  const fields = {
    type: "restart",
    importance: 3n,
    start_time: wholeSeconds(summary.startMs),
    restart_num: BigInt(last.restart),
    last_restart: wholeSeconds(last.atMs),
  };
  return { atNs: nsOfMs(last.atMs), fields };
}

/**
 * Returns a first-seen report, or undefined if the start time is unknown or has been reported.
 *
 * @param firstSeenMs The time of this nara's first evidence. If it equals the start time, this nara
 *   saw the start itself, and ignores reports of a later one, whose authors must have missed it.
 */
export function missingStart(
  { summary }: FoldedLife,
  reports: ReportEvents,
  firstSeenMs?: number,
): MissingReport | undefined {
  const { startMs, lastSeenMs, online } = summary;
  const latestMs = startMs === firstSeenMs ? startMs + maxSkewMs : Infinity;
  const isReported = [
    reportedStartS(reports),
    ...reports.observations.map(({ payload }) => Number(payload.start_time)),
  ].some((startS) => startS > 0 && startS * 1000 < latestMs);
  if (startMs === 0 || isReported) return undefined;
  // Give the report a recent timestamp if possible, because Go naras gossip only the events of the
  // last five minutes.
  const atMs = online === "ONLINE" ? Math.max(startMs, lastSeenMs - certainlyOnlineMs) : startMs;
  const fields = { type: "first-seen", importance: 3n, start_time: wholeSeconds(startMs) };
  return { atNs: nsOfMs(atMs), fields };
}

const wholeSeconds = (ms: number): bigint => BigInt(Math.floor(ms / 1000));
