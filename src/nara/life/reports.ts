/**
 * What a list of events says about the life of one nara, read as Go naras read it
 * (docs/reference/protocol/events-and-ledger.md §5, §8). It has two uses: it supplies the past of a nara
 * that the observer has not watched (past.ts), and it shows what Go naras have yet to be told (`MissingReport`).
 */

import { msOf, nsOfMs, secondsOf } from "../base/nanoseconds.ts";
import type { ObservationPayload } from "../events/observation.ts";
import { oldestFirst, type SyncEvent, type SyncEventOf } from "../events/sync-event.ts";
import type { OnlineState } from "../identity/looks.ts";
import type { Ledger } from "../ledger/ledger.ts";
import { latestCheckpoint } from "../ledger/queries.ts";
import type { FoldedLife, ListeningGap } from "./fold.ts";

/** What one event says about the presence of a nara. */
export interface ShownPresence {
  readonly online: Exclude<OnlineState, "">;
  readonly event: SyncEvent;
}

/** The newest event that shows the presence of the nara decides, and of equally new ones the first (§8, Online). */
export function reportedPresence(
  name: string,
  events: readonly SyncEvent[],
): ShownPresence | undefined {
  let latest: ShownPresence | undefined;
  for (const event of events) {
    const online = presenceIn(name, event);
    if (online !== "" && (latest === undefined || event.tsNs > latest.event.tsNs))
      latest = { online, event };
  }
  return latest;
}

function presenceIn(name: string, { kind, payload }: SyncEvent): OnlineState {
  const onlineIf = (isShown: boolean): OnlineState => (isShown ? "ONLINE" : "");
  switch (kind) {
    case "hey-there":
      return onlineIf(payload.From === name);
    case "chau":
      return payload.From === name ? "OFFLINE" : "";
    case "seen":
      return onlineIf(payload.subject === name);
    case "social":
      return onlineIf(payload.actor === name);
    case "ping":
      return onlineIf(payload.observer === name || payload.target === name);
    case "observation":
      if (payload.subject !== name) return "";
      return payload.type === "status-change" ? onlineState(payload.online_state) : "ONLINE";
    default:
      return "";
  }
}

/** "" for any other text. */
export const onlineState = (text: string): OnlineState =>
  text === "ONLINE" || text === "OFFLINE" || text === "MISSING" ? text : "";

/** The reports about one nara. */
export interface Reports {
  /** The latest one. */
  readonly checkpoint: SyncEventOf<"checkpoint"> | undefined;
  /** The start in the backfill that arrived first, Unix seconds; 0 if there is none. */
  readonly backfillStartS: number;
  /** The oldest first. */
  readonly observations: readonly SyncEventOf<"observation">[];
}

/** @param events in the order of their arrival */
export function reportsAbout(name: string, events: readonly SyncEvent[]): Reports {
  const checkpoints = events.flatMap((one) =>
    one.kind === "checkpoint" && one.payload.subject === name ? one : [],
  );
  const observations = events.flatMap((one) =>
    one.kind === "observation" && one.payload.subject === name ? one : [],
  );
  const backfill = observations.find(({ payload }) => payload.is_backfill)?.payload;
  return {
    checkpoint: latestCheckpoint(checkpoints),
    backfillStartS: Number(backfill?.start_time ?? 0n),
    observations: oldestFirst(observations),
  };
}

/**
 * What a Go nara with the events of this ledger goes by. It believes all of them, whoever has made them.
 *
 * @param untilMs later checkpoints are ignored
 */
export const reportsInLedger = (
  ledger: Pick<Ledger, "targeting">,
  name: string,
  untilMs = Infinity,
): Reports =>
  reportsAbout(name, [
    ...ledger.targeting("observation", name),
    ...ledger
      .targeting("checkpoint", name)
      .filter(({ payload }) => Number(payload.as_of_time) * 1000 <= untilMs),
  ]);

/** The times at which these reports stop a Go nara's count of an uptime. Unix ms, the oldest first. */
export const absencesIn = (
  observations: readonly SyncEventOf<"observation">[],
): readonly number[] =>
  observations
    .filter(({ payload }) => payload.type === "status-change" && payload.online_state !== "ONLINE")
    .map(({ tsNs }) => msOf(tsNs))
    .sort((left, right) => left - right);

/** An uptime at one moment. */
export interface CountedUptime {
  /** Unix milliseconds. */
  readonly atMs: number;
  readonly uptimeMs: number;
  readonly isUp: boolean;
}

const nothingCounted: CountedUptime = { atMs: 0, uptimeMs: 0, isUp: false };

/**
 * Adds up the status changes after `known`, or after the checkpoint if that is later (§5, Uptime). After a
 * checkpoint, a nara counts as up only from the next change. Without both, a backfill says since when it is up.
 *
 * @param untilMs later changes are ignored
 * @returns the count at the last change
 */
export function reportedUptime(
  { checkpoint, backfillStartS, observations }: Reports,
  untilMs = Infinity,
  known = nothingCounted,
): CountedUptime {
  let count = known;
  // A checkpoint contains the whole second of its time.
  const checkpointMs = checkpoint ? Number(checkpoint.payload.as_of_time) * 1000 + 999 : 0;
  if (checkpoint !== undefined && checkpointMs > known.atMs) {
    const uptimeMs = Number(checkpoint.payload.observation.total_uptime) * 1000;
    count = { atMs: checkpointMs, uptimeMs, isUp: false };
  } else if (backfillStartS > 0 && known.atMs === 0) {
    count = { atMs: backfillStartS * 1000, uptimeMs: 0, isUp: true };
  }
  const afterMs = Math.max(known.atMs, checkpointMs);
  for (const { tsNs, payload } of observations) {
    const atMs = msOf(tsNs);
    const isUp = payload.online_state === "ONLINE";
    const counts = payload.type === "status-change" && atMs > afterMs && atMs <= untilMs;
    if (counts && isUp !== count.isUp) count = { atMs, isUp, uptimeMs: uptimeAt(count, atMs) };
  }
  return count;
}

/** Go naras count whole seconds. */
export const uptimeAt = ({ atMs, uptimeMs, isUp }: CountedUptime, untilMs: number): number =>
  uptimeMs + (isUp ? Math.max(0, Math.floor(untilMs / 1000) - Math.floor(atMs / 1000)) * 1000 : 0);

/**
 * The start in the checkpoint, or else the median of the observers. Of each observer the earliest time
 * counts, because a Go nara that has restarted may report an old nara as new.
 *
 * @returns Unix seconds; 0 if there is none
 */
export function reportedStartS({ checkpoint, observations }: Reports): number {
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
  /** Unix seconds; 0 if unknown. */
  readonly lastRestartS: number;
}

/**
 * The highest number that a checkpoint or a signed report has. Go naras do not sign, and often count a
 * restart twice, so of their latest numbers only the median counts.
 */
export function reportedRestarts({ checkpoint, observations }: Reports): CountedRestarts {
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

/** Of an even number of values, the lower one in the middle; 0 for none. */
const median = (values: readonly number[]): number =>
  values.toSorted((one, other) => one - other)[(values.length - 1) >> 1] ?? 0;

export interface UptimePeriod {
  readonly isOnline: boolean;
  /** Unix seconds. */
  readonly startS: number;
  /** Undefined if the period has not ended. */
  readonly endS: number | undefined;
}

/**
 * When a nara was online and offline, as far as the ledger remembers it. This is for charts. The figures of a
 * life come from the fold, which also knows the periods whose events are forgotten.
 *
 * @param events that the observer believes. @returns the oldest period first
 */
export function uptimePeriods(name: string, events: readonly SyncEvent[]): readonly UptimePeriod[] {
  const starts: Omit<UptimePeriod, "endS">[] = [];
  for (const event of oldestFirst(events.filter(isChange))) {
    const shown = reportedPresence(name, [event]);
    const isOnline = shown?.online === "ONLINE";
    if (shown !== undefined && isOnline !== starts.at(-1)?.isOnline)
      starts.push({ isOnline, startS: secondsOf(event.tsNs) });
  }
  return starts.map((period, at) => ({ ...period, endS: starts[at + 1]?.startS }));
}

const isChange = ({ kind, payload }: SyncEvent): boolean =>
  kind === "observation"
    ? payload.type === "status-change"
    : kind === "hey-there" || kind === "chau";

/**
 * The reports that follow from a life, and that the ledger lacks. They are output only: no nara that has
 * watched a life reads them. Go naras need them, because they compute uptimes from status changes alone, and
 * send none themselves (docs/reference/protocol/events-and-ledger.md §5, Uptime).
 *
 * Go naras take each report except OFFLINE and MISSING as proof that the nara was online at its time. So a
 * report has the time of what it reports, and not the time at which it is made.
 */
export interface MissingReport {
  readonly atNs: bigint;
  readonly fields: Partial<ObservationPayload>;
}

/** The last evidence may be a contact that was on its way while the nara left. This much earlier, it was online. */
const certainlyOnlineMs = 60_000;

/**
 * The oldest status change that is missing. Ask again when it is in the ledger.
 *
 * @param isGuide a guide's gap in listening is the downtime of its plaza, so it reports the naras that timed out in it
 * @param unknownTimes past gaps in which the nara may have been online or not. No absence in them is reported or refuted
 */
export function missingChange(
  { summary, changes }: FoldedLife,
  reports: Reports,
  isGuide: boolean,
  unknownTimes: readonly ListeningGap[] = [],
): MissingReport | undefined {
  const knownFromMs = (atMs: number): number =>
    unknownTimes.find(({ fromMs, toMs }) => fromMs < atMs && atMs < toMs)?.toMs ?? atMs;
  const countedFromMs = reportedUptime({ ...reports, backfillStartS: 0, observations: [] }).atMs;
  for (const { online, atMs: changedAtMs } of changes) {
    const atMs = online === "MISSING" ? knownFromMs(changedAtMs) : changedAtMs;
    if ((online === "" && !isGuide) || atMs <= countedFromMs) continue;
    if (reportedUptime(reports, atMs).isUp !== (online === "ONLINE"))
      return statusChange(online, atMs);
  }
  // A checkpoint or false reports have stopped the count during the present run.
  const { isUp, atMs: stoppedAtMs } = reportedUptime(reports);
  const hasGoneOn = stoppedAtMs === countedFromMs || stoppedAtMs < summary.lastSeenMs;
  if (summary.online !== "ONLINE" || isUp || !hasGoneOn) return undefined;
  const refutedMs = absencesIn(reports.observations).findLast(
    (atMs) => atMs < Math.min(summary.lastSeenMs, stoppedAtMs + goReportSpreadMs),
  );
  return statusChange(
    "ONLINE",
    nextWholeSecondMs(Math.max(stoppedAtMs, knownFromMs(refutedMs ?? 0))),
  );
}

/** Go naras report an absence within this time of each other, so one correction answers all of them. */
const goReportSpreadMs = 15_000;

/** Go naras sort status changes by whole seconds. */
const nextWholeSecondMs = (ms: number): number => (Math.floor(ms / 1000) + 1) * 1000;

const statusChange = (online: OnlineState, atMs: number): MissingReport => ({
  atNs: nsOfMs(atMs),
  fields: { type: "status-change", importance: 2n, online_state: online || "MISSING" },
});

/** Only restarts that the observer has seen. Its signature must not confirm a number that it was only told. */
export function missingRestart(
  { summary, changes }: FoldedLife,
  { observations }: Reports,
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

/** Undefined if the start is reported, or unknown. */
export function missingStart({ summary }: FoldedLife, reports: Reports): MissingReport | undefined {
  const { startMs, lastSeenMs, online } = summary;
  if (startMs === 0 || reportedStartS(reports) > 0) return undefined;
  // Go naras pass on only the events of the last five minutes.
  const atMs = online === "ONLINE" ? Math.max(startMs, lastSeenMs - certainlyOnlineMs) : startMs;
  const fields = { type: "first-seen", importance: 3n, start_time: wholeSeconds(startMs) };
  return { atNs: nsOfMs(atMs), fields };
}

const wholeSeconds = (ms: number): bigint => BigInt(Math.floor(ms / 1000));
