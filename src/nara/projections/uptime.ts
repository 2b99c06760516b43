/**
 * How long naras have been up: the uptime in the latest checkpoint, and the status changes that
 * were observed after it (docs/reference/protocol/events-and-ledger.md §5, Uptime).
 *
 * The ledger keeps only the latest changes of each observer (ledger/retention.ts). When it drops an
 * older one, or has no room for it, the total until that change is kept. Otherwise a flood could erase uptimes.
 * A nara that starts later cannot fetch the dropped changes, so it adopts a summary (docs/explanation/uptime-summaries.md).
 * The count begins with the latest of the three: the checkpoint, the kept total or the summary.
 */

import { nsOfS, secondsOf } from "../base/nanoseconds.ts";
import type { CheckpointPayload } from "../events/checkpoint.ts";
import { mentionsOf, type SyncEvent, type SyncEventOf } from "../events/sync-event.ts";
import { latestCheckpoint } from "../ledger/latest-checkpoint.ts";
import type { ForgetReason } from "../ledger/ledger-types.ts";
import { plausibleTimeS } from "./plausible.ts";
import type { Reason } from "./reasons.ts";
import { allReportersCount, type TrustedReporters } from "./reports.ts";
import { byTime, createSortedList, type SortedList } from "./sorted-list.ts";

/** The result of all status changes of a nara, up to and including the last one. */
export interface UptimeSummary {
  /** The time of the last change, Unix nanoseconds. */
  readonly untilNs: bigint;
  readonly uptimeS: number;
  readonly isUp: boolean;
}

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
  /** All naras about whose uptime something is known. */
  names(): readonly string[];
  /** Undefined if no change is known, or if the nara was never reported online. */
  summaryOf(subject: string): UptimeSummary | undefined;
  /** Continues counting from this summary instead of older events. Does nothing if the ledger does not remember the nara. */
  adoptSummary(subject: string, summary: UptimeSummary): void;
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
  readonly totalOfDroppedChanges: TotalOfDroppedChanges | undefined;
  readonly summary?: UptimeSummary | undefined;
}

interface UptimeHistory {
  readonly changes: SortedList<SyncEvent>;
  /** In order of arrival. */
  readonly checkpoints: SyncEventOf<"checkpoint">[];
  readonly backfills: SyncEventOf<"observation">[];
  totalOfDroppedChanges: TotalOfDroppedChanges | undefined;
  /** The summary that was adopted last, with the changes that were dropped since. */
  summary?: UptimeSummary;
  /** Undefined if it must be added up again. */
  cachedTotal: UptimeTotal | undefined;
  /** See `TrustedReporters`. */
  trustedVersion: number;
}

/** The uptime of the past, and whether the nara is up now. */
interface UptimeTotal {
  /** Changes until this time are ignored, Unix nanoseconds; undefined if none are. */
  readonly afterNs?: bigint | undefined;
  readonly pastS: number;
  /** When the nara came online, Unix seconds; undefined if it is offline. */
  readonly onlineSinceS: number | undefined;
}

/** The total until the latest change or checkpoint that the ledger has dropped. */
interface TotalOfDroppedChanges extends UptimeTotal {
  /** See `baseIdOf`. The total is only valid with the same base. */
  readonly baseId: string | undefined;
}

/**
 * @param trusted the naras whose status changes and backfills are used
 * @param isRemembered whether the ledger has an event that shows the presence of this nara
 */
export function createUptimes(
  trusted: TrustedReporters = allReportersCount,
  isRemembered: (subject: string) => boolean = () => true,
): Uptimes {
  const histories = new Map<string, UptimeHistory>();

  const historyOf = (subject: string): UptimeHistory => {
    const history = histories.get(subject) ?? emptyHistory();
    histories.set(subject, history);
    return history;
  };

  const totalOf = (subject: string): UptimeTotal => {
    const history = histories.get(subject);
    if (history === undefined) return noUptime;
    if (history.trustedVersion !== trusted.version()) history.cachedTotal = undefined;
    history.trustedVersion = trusted.version();
    history.cachedTotal ??= addUp(trustedReports(history));
    return history.cachedTotal;
  };

  const isTrusted = ({ emitter }: SyncEvent): boolean => trusted.has(emitter);
  const trustedReports = ({
    changes,
    checkpoints,
    backfills,
    totalOfDroppedChanges,
    summary,
  }: UptimeHistory): UptimeReports => ({
    changes: changes.items().filter(isTrusted),
    checkpoints,
    backfills: backfills.filter(isTrusted),
    totalOfDroppedChanges,
    summary,
  });

  /** Most changes arrive in order of time. Then the earlier ones need not be added up again. */
  const addChange = (history: UptimeHistory, change: SyncEvent): void => {
    history.changes.add(change);
    if (history.changes.last() !== change) history.cachedTotal = undefined;
    if (history.cachedTotal !== undefined && isTrusted(change)) {
      history.cachedTotal = withChange(history.cachedTotal, change);
    }
  };

  const keepTotalUntil = (history: UptimeHistory, untilNs: bigint): void => {
    const reports = trustedReports(history);
    if (!isAfter(startingTotal(reports), untilNs)) return;
    const changes = reports.changes.filter(({ tsNs }) => tsNs <= untilNs);
    const total = addUp({ ...reports, changes });
    history.totalOfDroppedChanges = { ...total, afterNs: untilNs, baseId: baseIdOf(reports) };
    // An old checkpoint that arrives late makes that total invalid, but not the summary.
    if (totalOfSummary(reports) !== undefined) history.summary = summaryAt(total, untilNs);
  };

  const removeChange = (history: UptimeHistory, change: SyncEvent, reason?: ForgetReason): void => {
    const lacksRoom = reason === "compaction" || reason === "capacity";
    if (lacksRoom && isTrusted(change)) keepTotalUntil(history, change.tsNs);
    history.changes.remove(change);
  };

  const removeCheckpoint = (history: UptimeHistory, id: string, reason?: ForgetReason): void => {
    const before = startingTotal(trustedReports(history));
    removeById(history.checkpoints, id);
    if (reason === "capacity")
      history.totalOfDroppedChanges = { ...before, baseId: baseIdOf(trustedReports(history)) };
  };

  const lastChangeNs = (subject: string): bigint | undefined => {
    const history = histories.get(subject);
    if (history === undefined) return undefined;
    const reports = trustedReports(history);
    const last = reports.changes.at(-1);
    if (last && isAfter(totalOf(subject), last.tsNs)) return last.tsNs;
    return (totalOfSummary(reports) ?? validTotalOfDropped(reports))?.afterNs;
  };

  /** A history without events may still have a total. It stays as long as the ledger remembers its nara. */
  const deleteIfForgotten = (name: string): void => {
    const history = histories.get(name);
    if (history !== undefined && isEmpty(history) && !isRemembered(name)) histories.delete(name);
  };

  const checkpointOf = (subject: string): SyncEventOf<"checkpoint"> | undefined =>
    latestCheckpoint(histories.get(subject)?.checkpoints ?? []);

  return {
    add(event) {
      const role = roleOf(event);
      if (role === undefined) return;
      const history = historyOf(subjectOf(event));
      if (role === "change") {
        addChange(history, event);
        return;
      }
      history.cachedTotal = undefined;
      if (event.kind === "checkpoint") history.checkpoints.push(event);
      else if (event.kind === "observation") history.backfills.push(event);
    },
    remove(event, reason) {
      const role = roleOf(event);
      const history = histories.get(subjectOf(event));
      if (history !== undefined && role !== undefined) {
        if (role === "change") removeChange(history, event, reason);
        else if (role === "checkpoint") removeCheckpoint(history, event.id, reason);
        else removeById(history.backfills, event.id);
        history.cachedTotal = undefined;
      }
      for (const name of mentionsOf(event)) deleteIfForgotten(name);
    },
    uptimeOf: (subject, nowS) => uptimeAt(totalOf(subject), nowS),
    isUp: (subject) => totalOf(subject).onlineSinceS !== undefined,
    lastChangeNs,
    names: () => [...histories.keys()],
    summaryOf(subject) {
      const [total, untilNs] = [totalOf(subject), lastChangeNs(subject)];
      const wasNeverUp = total.pastS === 0 && total.onlineSinceS === undefined;
      return untilNs === undefined || wasNeverUp ? undefined : summaryAt(total, untilNs);
    },
    adoptSummary(subject, summary) {
      if (!isRemembered(subject)) return;
      const history = historyOf(subject);
      history.summary = summary;
      history.cachedTotal = undefined;
    },
    checkpointOf,
    why(subject) {
      const history = histories.get(subject);
      return history === undefined ? [] : reasonsOf(history, trustedReports(history));
    },
  };
}

const emptyHistory = (): UptimeHistory => ({
  changes: createSortedList<SyncEvent>(byTime("after")),
  checkpoints: [],
  backfills: [],
  totalOfDroppedChanges: undefined,
  cachedTotal: noUptime,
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

/** The id of the checkpoint or the backfill with which the total begins. */
const baseIdOf = ({ checkpoints, backfills }: UptimeReports): string | undefined =>
  (latestCheckpoint(checkpoints) ?? backfills[0])?.id;

const validTotalOfDropped = (reports: UptimeReports): TotalOfDroppedChanges | undefined =>
  reports.totalOfDroppedChanges?.baseId === baseIdOf(reports)
    ? reports.totalOfDroppedChanges
    : undefined;

/** The total to which the changes are added. */
const startingTotal = (reports: UptimeReports): UptimeTotal =>
  totalOfSummary(reports) ?? startingTotalOfEvents(reports);

/** Undefined without a summary, or if a checkpoint or a dropped change is later. */
function totalOfSummary(reports: UptimeReports): UptimeTotal | undefined {
  if (reports.summary === undefined) return undefined;
  const { untilNs, uptimeS, isUp } = reports.summary;
  if (untilNs < (startingTotalOfEvents(reports).afterNs ?? 0n)) return undefined;
  return { afterNs: untilNs, pastS: uptimeS, onlineSinceS: isUp ? secondsOf(untilNs) : undefined };
}

function startingTotalOfEvents(reports: UptimeReports): UptimeTotal {
  const checkpoint = latestCheckpoint(reports.checkpoints)?.payload;
  return (
    validTotalOfDropped(reports) ??
    (checkpoint === undefined
      ? { pastS: 0, onlineSinceS: backfilledSinceS(reports) }
      : {
          // A checkpoint contains the whole second of its time.
          afterNs: checkpoint.as_of_time > 0n ? nsOfS(checkpoint.as_of_time + 1n) - 1n : undefined,
          pastS: checkpointUptimeS(checkpoint),
          onlineSinceS: undefined,
        })
  );
}

const addUp = (reports: UptimeReports): UptimeTotal =>
  reports.changes.reduce(withChange, startingTotal(reports));

const isAfter = ({ afterNs }: UptimeTotal, tsNs: bigint): boolean =>
  afterNs === undefined || tsNs > afterNs;

const checkpointUptimeS = ({ observation }: CheckpointPayload): number =>
  Number(observation.total_uptime);

function withChange(total: UptimeTotal, change: SyncEvent): UptimeTotal {
  const { afterNs, pastS, onlineSinceS } = total;
  const isOnline = onlineSinceS !== undefined;
  if (isOnlineChange(change) === isOnline || !isAfter(total, change.tsNs)) return total;
  const atS = secondsOf(change.tsNs);
  return isOnline
    ? { afterNs, pastS: pastS + atS - onlineSinceS, onlineSinceS: undefined }
    : { afterNs, pastS, onlineSinceS: atS };
}

const noUptime: UptimeTotal = { pastS: 0, onlineSinceS: undefined };

const uptimeAt = ({ pastS, onlineSinceS }: UptimeTotal, nowS: number): number =>
  onlineSinceS === undefined ? pastS : pastS + Math.max(0, nowS - onlineSinceS);

const summaryAt = (total: UptimeTotal, untilNs: bigint): UptimeSummary => ({
  untilNs,
  uptimeS: uptimeAt(total, secondsOf(untilNs)),
  isUp: total.onlineSinceS !== undefined,
});

const isOnlineChange = (change: SyncEvent): boolean =>
  change.kind === "observation" && change.payload.online_state === "ONLINE";

/**
 * Repeated states, changes that a checkpoint or the total of dropped changes already contains, and
 * untrusted reports are superseded.
 */
function reasonsOf(history: UptimeHistory, reports: UptimeReports): readonly Reason[] {
  const trustedChanges = new Set(reports.changes);
  const checkpoint = latestCheckpoint(history.checkpoints);
  const reasons: Reason[] = history.checkpoints.map((event) => ({
    id: event.id,
    status: event === checkpoint ? "kept" : "superseded",
    reporter: "",
    value: checkpointUptimeS(event.payload),
  }));
  const sinceS = checkpoint === undefined ? backfilledSinceS(reports) : undefined;
  history.backfills.forEach((backfill) => {
    const { id, tsNs, payload } = backfill;
    const status =
      backfill === reports.backfills[0] && sinceS !== undefined ? "kept" : "superseded";
    const value = plausibleTimeS(payload.start_time, tsNs);
    reasons.push({ id, status, reporter: payload.observer, value });
  });
  const first = startingTotalOfEvents(reports);
  let wasOnline = first.onlineSinceS !== undefined;
  for (const change of history.changes.items()) {
    const value = secondsOf(change.tsNs);
    const isChange =
      isAfter(first, change.tsNs) &&
      trustedChanges.has(change) &&
      isOnlineChange(change) !== wasOnline;
    if (isChange) wasOnline = !wasOnline;
    const reporter = change.kind === "observation" ? change.payload.observer : "";
    reasons.push({ id: change.id, status: isChange ? "kept" : "superseded", reporter, value });
  }
  return reasons.reverse();
}
