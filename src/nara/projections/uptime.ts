/**
 * How long naras have been up: the uptime in the latest checkpoint, and the status changes that
 * were observed after it (docs/protocol/events-and-ledger.md §5, Uptime).
 */

import { secondsOf } from "../base/nanoseconds.ts";
import type { CheckpointPayload } from "../events/checkpoint.ts";
import type { SyncEvent, SyncEventOf } from "../events/sync-event.ts";
import { latestCheckpoint } from "../ledger/latest-checkpoint.ts";
import { plausibleTimeS } from "./plausible.ts";
import type { Reason } from "./reasons.ts";
import { allReportersCount, type TrustedReporters } from "./reports.ts";
import { byTime, createSortedList, type SortedList } from "./sorted-list.ts";

export interface Uptimes {
  add(event: SyncEvent): void;
  /** Removes an event that the ledger has forgotten. */
  remove(event: SyncEvent): void;
  /** Uptime in seconds until `nowS`, Unix seconds. */
  uptimeOf(subject: string, nowS: number): number;
  /** Whether the nara is online, by status changes and backfills. */
  isUp(subject: string): boolean;
  /** The time of the last status change; undefined if none was reported after the latest checkpoint. */
  lastChangeNs(subject: string): bigint | undefined;
  /** The latest checkpoint about a nara. Of two with the same time the first that arrived. */
  checkpointOf(subject: string): SyncEventOf<"checkpoint"> | undefined;
  /** The events behind the uptime, the newest first. */
  why(subject: string): readonly Reason[];
}

/** Everything from which an uptime follows. */
interface UptimeReports {
  /** In order of time. */
  readonly changes: readonly SyncEvent[];
  /** In order of arrival. */
  readonly checkpoints: readonly SyncEventOf<"checkpoint">[];
  readonly backfills: readonly SyncEventOf<"observation">[];
}

interface UptimeHistory {
  readonly changes: SortedList<SyncEvent>;
  /** In order of arrival. */
  readonly checkpoints: SyncEventOf<"checkpoint">[];
  readonly backfills: SyncEventOf<"observation">[];
  /** Undefined if it must be counted again. */
  counted: UptimeCount | undefined;
  /** See `TrustedReporters`. */
  trustedVersion: number;
}

/** The uptime of the past, and whether the nara is up now. */
interface UptimeCount {
  /** Changes until this time do not count, Unix seconds; 0 if all count. */
  readonly afterS: number;
  readonly pastS: number;
  /** When the nara came online, Unix seconds; undefined if it is offline. */
  readonly onlineSinceS: number | undefined;
}

/** @param trusted whose status changes and backfills count */
export function createUptimes(trusted: TrustedReporters = allReportersCount): Uptimes {
  const histories = new Map<string, UptimeHistory>();

  const historyOf = (subject: string): UptimeHistory => {
    const history = histories.get(subject) ?? emptyHistory();
    histories.set(subject, history);
    return history;
  };

  const countOf = (subject: string): UptimeCount => {
    const history = histories.get(subject);
    if (history === undefined) return noUptime;
    if (history.trustedVersion !== trusted.version()) history.counted = undefined;
    history.trustedVersion = trusted.version();
    history.counted ??= countAll(reportsThatCount(history));
    return history.counted;
  };

  const isTrusted = ({ emitter }: SyncEvent): boolean => trusted.has(emitter);
  const reportsThatCount = ({ changes, checkpoints, backfills }: UptimeHistory): UptimeReports => ({
    changes: changes.items().filter(isTrusted),
    checkpoints,
    backfills: backfills.filter(isTrusted),
  });

  /** Most changes arrive in order of time. Then the earlier ones need not be counted again. */
  const addChange = (history: UptimeHistory, change: SyncEvent): void => {
    history.changes.add(change);
    if (history.changes.last() !== change) history.counted = undefined;
    if (history.counted !== undefined && isTrusted(change)) {
      history.counted = countChange(history.counted, change);
    }
  };

  const checkpointOf = (subject: string): SyncEventOf<"checkpoint"> | undefined =>
    latestCheckpoint(histories.get(subject)?.checkpoints ?? []);

  return {
    add(event) {
      const kind = roleOf(event);
      if (kind === undefined) return;
      const history = historyOf(subjectOf(event));
      if (kind === "change") {
        addChange(history, event);
        return;
      }
      history.counted = undefined;
      if (event.kind === "checkpoint") history.checkpoints.push(event);
      else if (event.kind === "observation") history.backfills.push(event);
    },
    remove(event) {
      const kind = roleOf(event);
      const subject = subjectOf(event);
      const history = histories.get(subject);
      if (kind === undefined || history === undefined) return;
      history.counted = undefined;
      if (kind === "change") history.changes.remove(event);
      else removeById(kind === "checkpoint" ? history.checkpoints : history.backfills, event.id);
      if (isEmpty(history)) histories.delete(subject);
    },
    uptimeOf: (subject, nowS) => totalUntil(countOf(subject), nowS),
    isUp: (subject) => countOf(subject).onlineSinceS !== undefined,
    lastChangeNs(subject) {
      const history = histories.get(subject);
      const last = history && reportsThatCount(history).changes.at(-1);
      return last && secondsOf(last.tsNs) > countOf(subject).afterS ? last.tsNs : undefined;
    },
    checkpointOf,
    why(subject) {
      const history = histories.get(subject);
      return history === undefined ? [] : reasonsOf(history, reportsThatCount(history));
    },
  };
}

const emptyHistory = (): UptimeHistory => ({
  changes: createSortedList<SyncEvent>(byTime("after")),
  checkpoints: [],
  backfills: [],
  counted: noUptime,
  trustedVersion: 0,
});

const isEmpty = ({ changes, checkpoints, backfills }: UptimeHistory): boolean =>
  changes.size === 0 && checkpoints.length === 0 && backfills.length === 0;

/** How an event affects the uptime; undefined if it does not. */
function roleOf(event: SyncEvent): "checkpoint" | "change" | "backfill" | undefined {
  if (event.kind === "checkpoint") return "checkpoint";
  if (event.kind !== "observation") return undefined;
  if (event.payload.type === "status-change") return "change";
  return event.payload.is_backfill ? "backfill" : undefined;
}

function subjectOf(event: SyncEvent): string {
  return event.kind === "checkpoint" || event.kind === "observation" ? event.payload.subject : "";
}

function removeById(events: { readonly id: string }[], id: string): void {
  const index = events.findIndex((event) => event.id === id);
  if (index >= 0) events.splice(index, 1);
}

/**
 * The start time in the first backfill that arrived; undefined if there is none, or an impossible
 * one.
 */
function backfilledSinceS({ backfills }: Pick<UptimeReports, "backfills">): number | undefined {
  const first = backfills[0];
  if (first === undefined) return undefined;
  return plausibleTimeS(first.payload.start_time, first.tsNs) || undefined;
}

function countAll({ changes, checkpoints, backfills }: UptimeReports): UptimeCount {
  const checkpoint = latestCheckpoint(checkpoints)?.payload;
  const from: UptimeCount =
    checkpoint === undefined
      ? { ...noUptime, onlineSinceS: backfilledSinceS({ backfills }) }
      : {
          afterS: asOfS(checkpoint),
          pastS: countedUptimeS(checkpoint),
          onlineSinceS: undefined,
        };
  return countChanges(changes, from);
}

const asOfS = ({ as_of_time }: CheckpointPayload): number => Number(as_of_time);
const countedUptimeS = ({ observation }: CheckpointPayload): number =>
  Number(observation.total_uptime);

/** @param changes in order of time. */
function countChanges(changes: readonly SyncEvent[], from: UptimeCount): UptimeCount {
  let counted = from;
  for (const change of changes) counted = countChange(counted, change);
  return counted;
}

function countChange(counted: UptimeCount, change: SyncEvent): UptimeCount {
  const { afterS, pastS, onlineSinceS } = counted;
  const isOnline = onlineSinceS !== undefined;
  if (isOnlineChange(change) === isOnline) return counted;
  const atS = secondsOf(change.tsNs);
  if (afterS > 0 && atS <= afterS) return counted;
  return isOnline
    ? { afterS, pastS: pastS + atS - onlineSinceS, onlineSinceS: undefined }
    : { afterS, pastS, onlineSinceS: atS };
}

const noUptime: UptimeCount = { afterS: 0, pastS: 0, onlineSinceS: undefined };

const totalUntil = ({ pastS, onlineSinceS }: UptimeCount, nowS: number): number =>
  onlineSinceS === undefined ? pastS : pastS + nowS - onlineSinceS;

const isOnlineChange = (change: SyncEvent): boolean =>
  change.kind === "observation" && change.payload.online_state === "ONLINE";

/**
 * Repeated states, changes that a checkpoint already contains, and reports that do not count are
 * superseded.
 */
function reasonsOf(history: UptimeHistory, thatCount: UptimeReports): readonly Reason[] {
  const counted = new Set(thatCount.changes);
  const checkpoint = latestCheckpoint(history.checkpoints);
  const reasons: Reason[] = history.checkpoints.map((event) => ({
    id: event.id,
    status: event === checkpoint ? "kept" : "superseded",
    reporter: "",
    value: countedUptimeS(event.payload),
  }));
  const sinceS = checkpoint === undefined ? backfilledSinceS(thatCount) : undefined;
  history.backfills.forEach((backfill) => {
    const { id, tsNs, payload } = backfill;
    const status =
      backfill === thatCount.backfills[0] && sinceS !== undefined ? "kept" : "superseded";
    const value = plausibleTimeS(payload.start_time, tsNs);
    reasons.push({ id, status, reporter: payload.observer, value });
  });
  let wasOnline = sinceS !== undefined;
  for (const change of history.changes.items()) {
    const value = secondsOf(change.tsNs);
    const isCovered = checkpoint !== undefined && value <= asOfS(checkpoint.payload);
    const isChange = !isCovered && counted.has(change) && isOnlineChange(change) !== wasOnline;
    if (isChange) wasOnline = !wasOnline;
    const reporter = change.kind === "observation" ? change.payload.observer : "";
    reasons.push({ id: change.id, status: isChange ? "kept" : "superseded", reporter, value });
  }
  return reasons.reverse();
}
