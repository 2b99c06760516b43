/**
 * How long naras have been up: the uptime in the latest checkpoint, and the status changes that
 * were observed after it (docs/protocol/events-and-ledger.md §5, Uptime).
 *
 * The ledger keeps only the latest changes of each observer (ledger/retention.ts). When it drops an
 * older one, the count until that change is kept.
 */

import { secondsOf } from "../base/nanoseconds.ts";
import type { CheckpointPayload } from "../events/checkpoint.ts";
import type { SyncEvent, SyncEventOf } from "../events/sync-event.ts";
import { latestCheckpoint } from "../ledger/latest-checkpoint.ts";
import type { ForgetReason } from "../ledger/ledger-types.ts";
import { plausibleTimeS } from "./plausible.ts";
import type { Reason } from "./reasons.ts";
import { allReportersCount, type TrustedReporters } from "./reports.ts";
import { byTime, createSortedList, type SortedList } from "./sorted-list.ts";

export interface Uptimes {
  add(event: SyncEvent): void;
  /** Removes an event that the ledger has forgotten. */
  remove(event: SyncEvent, reason?: ForgetReason): void;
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
  readonly compacted: CompactedCount | undefined;
}

interface UptimeHistory {
  readonly changes: SortedList<SyncEvent>;
  /** In order of arrival. */
  readonly checkpoints: SyncEventOf<"checkpoint">[];
  readonly backfills: SyncEventOf<"observation">[];
  compacted: CompactedCount | undefined;
  /** Undefined if it must be counted again. */
  counted: UptimeCount | undefined;
  /** See `TrustedReporters`. */
  trustedVersion: number;
}

/** The uptime of the past, and whether the nara is up now. */
interface UptimeCount {
  /** Changes until this time do not count, Unix nanoseconds; undefined if all count. */
  readonly afterNs?: bigint | undefined;
  readonly pastS: number;
  /** When the nara came online, Unix seconds; undefined if it is offline. */
  readonly onlineSinceS: number | undefined;
}

/** The count until the latest change that the ledger has compacted. */
interface CompactedCount extends UptimeCount {
  readonly afterNs: bigint;
  /** See `baseIdOf`. The count is only valid with the same base. */
  readonly baseId: string | undefined;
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
  const reportsThatCount = ({
    changes,
    checkpoints,
    backfills,
    compacted,
  }: UptimeHistory): UptimeReports => ({
    changes: changes.items().filter(isTrusted),
    checkpoints,
    backfills: backfills.filter(isTrusted),
    compacted,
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
    remove(event, reason) {
      const kind = roleOf(event);
      const subject = subjectOf(event);
      const history = histories.get(subject);
      if (history === undefined) return;
      const isCompacted = reason === "compaction";
      if (kind === "change") {
        if (isCompacted && isTrusted(event)) {
          history.compacted = countUntil(reportsThatCount(history), event.tsNs);
        }
        history.changes.remove(event);
      } else if (kind !== undefined) {
        removeById(kind === "checkpoint" ? history.checkpoints : history.backfills, event.id);
      }
      if (kind !== undefined) history.counted = undefined;
      const keepsCount = isCompacted && history.compacted !== undefined;
      if (isEmpty(history) && !keepsCount) histories.delete(subject);
    },
    uptimeOf: (subject, nowS) => totalUntil(countOf(subject), nowS),
    isUp: (subject) => countOf(subject).onlineSinceS !== undefined,
    lastChangeNs(subject) {
      const history = histories.get(subject);
      if (history === undefined) return undefined;
      const reports = reportsThatCount(history);
      const last = reports.changes.at(-1);
      return last && isAfter(countOf(subject), last.tsNs)
        ? last.tsNs
        : compactedOf(reports)?.afterNs;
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
  compacted: undefined,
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

/** The id of the checkpoint or the backfill with which the count begins. */
const baseIdOf = ({ checkpoints, backfills }: UptimeReports): string | undefined =>
  (latestCheckpoint(checkpoints) ?? backfills[0])?.id;

const compactedOf = (reports: UptimeReports): CompactedCount | undefined =>
  reports.compacted?.baseId === baseIdOf(reports) ? reports.compacted : undefined;

/** The count to which the changes are added. */
function firstCount(reports: UptimeReports): UptimeCount {
  const checkpoint = latestCheckpoint(reports.checkpoints)?.payload;
  return (
    compactedOf(reports) ??
    (checkpoint === undefined
      ? { pastS: 0, onlineSinceS: backfilledSinceS(reports) }
      : {
          // A checkpoint contains the whole second of its time.
          afterNs:
            checkpoint.as_of_time > 0n
              ? checkpoint.as_of_time * 1_000_000_000n + 999_999_999n
              : undefined,
          pastS: countedUptimeS(checkpoint),
          onlineSinceS: undefined,
        })
  );
}

const countAll = (reports: UptimeReports): UptimeCount =>
  reports.changes.reduce(countChange, firstCount(reports));

function countUntil(reports: UptimeReports, untilNs: bigint): CompactedCount | undefined {
  if (!isAfter(firstCount(reports), untilNs)) return reports.compacted;
  const changes = reports.changes.filter(({ tsNs }) => tsNs <= untilNs);
  return { ...countAll({ ...reports, changes }), afterNs: untilNs, baseId: baseIdOf(reports) };
}

const isAfter = ({ afterNs }: UptimeCount, tsNs: bigint): boolean =>
  afterNs === undefined || tsNs > afterNs;

const countedUptimeS = ({ observation }: CheckpointPayload): number =>
  Number(observation.total_uptime);

function countChange(counted: UptimeCount, change: SyncEvent): UptimeCount {
  const { afterNs, pastS, onlineSinceS } = counted;
  const isOnline = onlineSinceS !== undefined;
  if (isOnlineChange(change) === isOnline || !isAfter(counted, change.tsNs)) return counted;
  const atS = secondsOf(change.tsNs);
  return isOnline
    ? { afterNs, pastS: pastS + atS - onlineSinceS, onlineSinceS: undefined }
    : { afterNs, pastS, onlineSinceS: atS };
}

const noUptime: UptimeCount = { pastS: 0, onlineSinceS: undefined };

const totalUntil = ({ pastS, onlineSinceS }: UptimeCount, nowS: number): number =>
  onlineSinceS === undefined ? pastS : pastS + Math.max(0, nowS - onlineSinceS);

const isOnlineChange = (change: SyncEvent): boolean =>
  change.kind === "observation" && change.payload.online_state === "ONLINE";

/**
 * Repeated states, changes that a checkpoint or the compacted count already contains, and reports
 * that do not count are superseded.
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
  const first = firstCount(thatCount);
  let wasOnline = first.onlineSinceS !== undefined;
  for (const change of history.changes.items()) {
    const value = secondsOf(change.tsNs);
    const isChange =
      isAfter(first, change.tsNs) && counted.has(change) && isOnlineChange(change) !== wasOnline;
    if (isChange) wasOnline = !wasOnline;
    const reporter = change.kind === "observation" ? change.payload.observer : "";
    reasons.push({ id: change.id, status: isChange ? "kept" : "superseded", reporter, value });
  }
  return reasons.reverse();
}
