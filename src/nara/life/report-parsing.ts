/**
 * Reads what the events in the ledger say about a nara's life: the reports that fill the observer's
 * gaps (evidence.ts), and the start time. Go naras run the reference implementation.
 */

import { parseOnlineState } from "../base/appearance.ts";
import { msOf } from "../base/nanoseconds.ts";
import { signersOf } from "../events/checkpoint.ts";
import { isReconnect } from "../events/presence.ts";
import { isSigned, type SyncEvent, type SyncEventOf } from "../events/sync-event.ts";
import { type LifeReport, livenessTtlMs, maxSkewMs } from "./evidence.ts";
import { reportedRestarts, reportedStartS, reportsAbout } from "./go-accounting.ts";

export interface LifeReportRules {
  /** The name of the nara that the events are about. */
  readonly name: string;
  /** The time of the observer's first evidence about the nara, in Unix milliseconds. */
  readonly firstSeenMs: number;
  /** Whether the nara is known not to be a Go nara. Default: false. */
  readonly isOurs?: boolean;
  /** Returns whether to believe the nara's own hey_there of this date, which may be backdated. */
  believesHeyThere(atMs: number): boolean;
}

/**
 * Converts events to life reports, in no particular order.
 *
 * @param events The nara's own events, and the trusted events about it, in order of arrival.
 */
export function toLifeReports(events: readonly SyncEvent[], rules: LifeReportRules): LifeReport[] {
  return [
    ...events.flatMap((event) => toLifeReport(event, rules) ?? []),
    ...goLifeReports(events, rules),
  ];
}

function toLifeReport(event: SyncEvent, rules: LifeReportRules): LifeReport | undefined {
  const { id, kind, payload, tsNs } = event;
  const atMs = msOf(tsNs);
  const report = { kind: "report", id, atMs } as const;
  switch (kind) {
    case "chau":
      return payload.From === rules.name
        ? { ...report, type: kind, online: "OFFLINE", isSelfReported: true }
        : undefined;
    case "hey-there":
      if (payload.From !== rules.name || isReconnect(tsNs) || !rules.believesHeyThere(atMs)) return;
      return { ...report, type: kind, online: "ONLINE", isSelfReported: true };
    case "checkpoint":
      return checkpointLifeReport(event, rules);
    case "observation":
      if (payload.type !== "restart") return toStatusChange(event);
      if (!isSigned(event)) return undefined;
      return {
        ...report,
        type: payload.type,
        online: "ONLINE",
        restarts: Number(payload.restart_num),
        lastRestartMs: payload.restart_num > 0n ? Number(payload.last_restart) * 1000 : 0,
      };
    default:
      return undefined;
  }
}

/** Converts an observation to a life report. Returns undefined unless it is a status change. */
export function toStatusChange({
  id,
  tsNs,
  payload,
}: SyncEventOf<"observation">): LifeReport | undefined {
  if (payload.type !== "status-change") return undefined;
  return {
    kind: "report",
    type: payload.type,
    id,
    atMs: msOf(tsNs),
    online: parseOnlineState(payload.online_state),
  };
}

/**
 * Returns whether a checkpoint's subject is among its signers. If not, anybody may have assembled it
 * from two votes that disagreed with the subject's proposal.
 */
export const isSignedBySubject = ({ payload }: SyncEventOf<"checkpoint">): boolean =>
  signersOf(payload).has(payload.subject_id);

function checkpointLifeReport(
  event: SyncEventOf<"checkpoint">,
  rules: LifeReportRules,
): LifeReport | undefined {
  const { subject, as_of_time, observation } = event.payload;
  // A checkpoint's time has a resolution of one second, and it covers that whole second.
  const atMs = Number(as_of_time) * 1000 + 999;
  if (subject !== rules.name || !(isSignedBySubject(event) || atMs < rules.firstSeenMs)) return;
  return {
    kind: "report",
    type: "checkpoint",
    id: event.id,
    atMs,
    online: "ONLINE",
    restarts: Number(observation.restarts),
    uptimeMs: Number(observation.total_uptime) * 1000,
  };
}

/**
 * Returns what Go naras say about the time before the first meeting. They do not sign their reports,
 * date them long after the fact, and often count a restart twice, so they fill no later gap. They
 * also take every return from MISSING for a restart, so their count is ignored for one of our naras,
 * whose hey_theres tell a start from a reconnect.
 */
function goLifeReports(events: readonly SyncEvent[], rules: LifeReportRules): LifeReport[] {
  const { name, firstSeenMs, isOurs = false } = rules;
  const unsigned = reportsAbout(
    name,
    events.filter((event) => event.kind === "observation" && !isSigned(event)),
  );
  const observations = unsigned.observations.filter(
    ({ tsNs, payload }) => payload.type === "restart" && msOf(tsNs) < firstSeenMs,
  );
  const { restarts, lastRestartS } = reportedRestarts({
    ...unsigned,
    observations: isOurs ? [] : observations,
  });
  const reports: LifeReport[] = [];
  const startMs = unsigned.backfillStartS * 1000;
  if (startMs > 0 && startMs < firstSeenMs)
    reports.push({
      kind: "report",
      type: "status-change",
      id: "backfill",
      atMs: startMs,
      online: "ONLINE",
    });
  const last = observations.at(-1);
  if (last !== undefined) {
    const totals = { restarts, lastRestartMs: lastRestartS * 1000 };
    reports.push({
      kind: "report",
      type: "restart",
      id: "restarts",
      atMs: msOf(last.tsNs),
      online: undefined,
      ...totals,
    });
  }
  return reports;
}

/**
 * Returns whether a report of an absence is refuted. MISSING claims five minutes of silence, so a
 * report that the nara was ONLINE in that time refutes it. One report thus answers all observers
 * that were cut off together.
 *
 * @param reports Oldest first.
 */
export function isRefuted(absence: LifeReport, reports: readonly LifeReport[]): boolean {
  if (absence.online !== "MISSING") return false;
  const onlineMs = reports.findLast(
    ({ type, online, atMs }) =>
      type === "status-change" && online === "ONLINE" && atMs < absence.atMs,
  )?.atMs;
  return onlineMs !== undefined && absence.atMs - onlineMs < livenessTtlMs - maxSkewMs;
}

/** The start times that events claim for a nara, in Unix milliseconds. 0 means none. */
export interface StartClaims {
  /** The start time that Go naras compute from the reports. */
  readonly agreedMs: number;
  /** The same from first-seen observations only. Those of restarts may repeat hearsay. */
  readonly firstHandMs: number;
  /** The start times in signed first-seen observations. */
  readonly sightings: readonly { readonly observer: string; readonly atMs: number }[];
  /** The time of the nara's earliest hey_there that was not a reconnect. */
  readonly heyThereMs: number;
}

export function startClaimsIn(name: string, events: readonly SyncEvent[]): StartClaims {
  const reports = reportsAbout(name, events);
  const sightings = reports.observations.filter(({ payload }) => payload.type === "first-seen");
  const starts = events.filter(
    ({ kind, emitter, tsNs }) => kind === "hey-there" && emitter === name && !isReconnect(tsNs),
  );
  return {
    agreedMs: reportedStartS(reports) * 1000,
    firstHandMs: reportedStartS({ ...reports, observations: sightings }) * 1000,
    sightings: sightings.filter(isSigned).map(({ emitter, payload }) => ({
      observer: emitter,
      atMs: Number(payload.start_time) * 1000,
    })),
    heyThereMs: earliest(starts.map(({ tsNs }) => msOf(tsNs))),
  };
}

/** Returns the earliest of some times, in which 0 means unknown. */
export const earliest = (timesMs: readonly number[]): number =>
  timesMs.filter((atMs) => atMs > 0).sort((a, b) => a - b)[0] ?? 0;
