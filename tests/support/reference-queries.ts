/**
 * Facts that the reference computes from its events and this project does not need
 * (docs/reference/protocol/events-and-ledger.md §5, Queries). Vectors compare our ledger with the reference by them.
 */
import type { PingPayload } from "../../src/nara/events/ping.ts";
import type { SyncEvent, SyncEventOf } from "../../src/nara/events/sync-event.ts";
import { type FactReader, latestCheckpointOf } from "../../src/nara/ledger/queries.ts";

/** The backfill that was stored first. */
export const backfillOf = (ledger: FactReader, name: string) =>
  ledger.targeting("observation", name).find(({ payload }) => payload.is_backfill)?.payload;

/** The earliest start time in all events; 0 if there is none. */
export function firstSeenOf(ledger: FactReader, name: string): bigint {
  const starts = [
    ...ledger.targeting("observation", name).map(({ payload }) => payload.start_time),
    ...ledger.targeting("checkpoint", name).map(({ payload }) => payload.observation.start_time),
  ].filter((start) => start > 0n);
  return starts.reduce((least, start) => (least === 0n || start < least ? start : least), 0n);
}

/**
 * The number of restarts. With a checkpoint it is the checkpoint's number and all later starts.
 * With a backfill it is the backfill's number and all other starts. Otherwise it is the number of
 * all starts.
 */
export function restartsOf(ledger: FactReader, name: string): bigint {
  const checkpoint = latestCheckpointOf(ledger, name)?.payload;
  if (checkpoint !== undefined) {
    const { as_of_time, observation } = checkpoint;
    return observation.restarts + startsOf(ledger, name, (start) => start > as_of_time);
  }
  const backfill = backfillOf(ledger, name);
  if (backfill === undefined) return startsOf(ledger, name, () => true);
  const { restart_num, start_time } = backfill;
  return restart_num + startsOf(ledger, name, (start) => start !== start_time);
}

/** The latest ping to a nara, if its time is positive. */
export function latestPingTo(ledger: FactReader, name: string): PingPayload | undefined {
  let latest: SyncEventOf<"ping"> | undefined;
  for (const ping of ledger.targeting("ping", name)) {
    if (ping.tsNs > (latest?.tsNs ?? 0n)) latest = ping;
  }
  return latest?.payload;
}

/** Mean round trip of all pings to a nara in ms; 0 if there are none. */
export function meanRttTo(ledger: FactReader, name: string): number {
  const pings = ledger.targeting("ping", name);
  const sum = pings.reduce((total, { payload }) => total + payload.rtt, 0);
  return pings.length === 0 ? 0 : sum / pings.length;
}

/** All pings between two naras in both directions, in order of arrival. */
export const pingsBetween = (ledger: FactReader, left: string, right: string): PingPayload[] =>
  ledger
    .ofKind("ping")
    .map(({ payload }) => payload)
    .filter(
      ({ observer, target }) =>
        (observer === left && target === right) || (observer === right && target === left),
    );

/** The latest social events, the newest first. */
export const recentSocial = (ledger: FactReader, limit: number): readonly SyncEvent[] =>
  ledger.newest(limit, ({ kind }) => kind === "social");

export interface TeaseCounts {
  readonly given: ReadonlyMap<string, number>;
  readonly received: ReadonlyMap<string, number>;
}

/** How often each nara teased others and was teased. */
export function teaseCounts(ledger: FactReader): TeaseCounts {
  const given = new Map<string, number>();
  const received = new Map<string, number>();
  for (const { payload } of ledger.ofKind("social")) {
    if (payload.type !== "tease") continue;
    given.set(payload.actor, (given.get(payload.actor) ?? 0) + 1);
    received.set(payload.target, (received.get(payload.target) ?? 0) + 1);
  }
  return { given, received };
}

/** Number of different start times in its restart events, without backfills. */
function startsOf(ledger: FactReader, name: string, counts: (start: bigint) => boolean): bigint {
  const starts = ledger
    .targeting("observation", name)
    .filter(({ payload }) => payload.type === "restart" && !payload.is_backfill)
    .map(({ payload }) => payload.start_time)
    .filter(counts);
  return BigInt(new Set(starts).size);
}

/**
 * Total time online in seconds: the uptime of the latest checkpoint and the status changes after
 * it. Without a checkpoint all status changes count, from the start time of the backfill if there
 * is one.
 */
export function uptimeOf(ledger: FactReader, name: string, nowS: bigint): bigint {
  const checkpoint = latestCheckpointOf(ledger, name)?.payload;
  if (checkpoint !== undefined) {
    const { as_of_time, observation } = checkpoint;
    return observation.total_uptime + uptimeAfter(ledger, name, as_of_time, nowS);
  }
  const onlineSince = backfillOf(ledger, name)?.start_time ?? 0n;
  return onlineSeconds(changesAfter(ledger, name, 0n), onlineSince, nowS);
}

/** Time online in seconds by the status changes after `sinceS`; 0 means all changes. */
export const uptimeAfter = (
  ledger: FactReader,
  name: string,
  sinceS: bigint,
  nowS: bigint,
): bigint => onlineSeconds(changesAfter(ledger, name, sinceS), 0n, nowS);

interface StatusChange {
  readonly atS: bigint;
  readonly state: string;
}

/** Status changes, the oldest first. Only whole seconds are compared, as in the reference. */
function changesAfter(ledger: FactReader, name: string, sinceS: bigint): readonly StatusChange[] {
  return ledger
    .targeting("observation", name)
    .filter(({ payload }) => payload.type === "status-change")
    .map(({ tsNs, payload }) => ({ atS: tsNs / nsPerS, state: payload.online_state }))
    .filter(({ atS }) => sinceS <= 0n || atS > sinceS)
    .sort((left, right) => Number(left.atS - right.atS));
}

/** @param since when it came online before the first change; 0 if it was offline */
function onlineSeconds(changes: readonly StatusChange[], since: bigint, nowS: bigint): bigint {
  let total = 0n;
  let onlineSinceS = since > 0n ? since : 0n;
  for (const { atS, state } of changes) {
    if (state === "ONLINE") {
      if (onlineSinceS === 0n) onlineSinceS = atS;
    } else if (onlineSinceS > 0n) {
      total += atS - onlineSinceS;
      onlineSinceS = 0n;
    }
  }
  return onlineSinceS > 0n ? total + nowS - onlineSinceS : total;
}

const nsPerS = 1_000_000_000n;
