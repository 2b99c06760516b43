/**
 * What one nara remembers about another one, and how it is sent in howdys and newspapers
 * (docs/reference/protocol/presence-and-life.md, notation; identity.md §8).
 */

import { maxRestarts } from "../base/limits.ts";
import { convertedType } from "../codec/converted-type.ts";
import {
  encodeGo,
  float64,
  type GoType,
  omitEmpty,
  safeInt,
  struct,
  text,
} from "../codec/go-types.ts";
import type { OnlineState } from "../identity/looks.ts";

/**
 * The protocol calls this record an observation, like an event kind (docs/reference/glossary.md). Times are
 * Unix seconds; 0 means never.
 */
export interface LifeRecord {
  readonly restarts: number;
  readonly totalUptimeS: number;
  /** When any nara saw it for the first time. */
  readonly startTimeS: number;
  /** "" if it was never seen. */
  readonly online: OnlineState;
  readonly lastSeenS: number;
  readonly lastRestartS: number;
  readonly clusterName: string;
  readonly clusterEmoji: string;
  readonly lastPingRttMs: number;
  readonly avgPingRttMs: number;
  readonly lastPingTimeS: number;
}

export const noLife: LifeRecord = {
  restarts: 0,
  totalUptimeS: 0,
  startTimeS: 0,
  online: "",
  lastSeenS: 0,
  lastRestartS: 0,
  clusterName: "",
  clusterEmoji: "",
  lastPingRttMs: 0,
  avgPingRttMs: 0,
  lastPingTimeS: 0,
};

/**
 * The order of the fields, and which are left out, is the same as in the reference
 * (docs/reference/protocol/identity.md §8).
 */
export const lifeRecordType: GoType<LifeRecord> = convertedType(
  struct({
    restarts: omitEmpty(safeInt),
    total_uptime: omitEmpty(safeInt),
    start_time: omitEmpty(safeInt),
    online: omitEmpty(text),
    last_seen: omitEmpty(safeInt),
    last_restart: omitEmpty(safeInt),
    cluster_name: omitEmpty(text),
    cluster_emoji: omitEmpty(text),
    last_ping_rtt: omitEmpty(float64),
    avg_ping_rtt: omitEmpty(float64),
    last_ping_time: omitEmpty(safeInt),
  }),
  (wire): LifeRecord => ({
    restarts: wire.restarts,
    totalUptimeS: wire.total_uptime,
    startTimeS: wire.start_time,
    online: onlineState(wire.online),
    lastSeenS: wire.last_seen,
    lastRestartS: wire.last_restart,
    clusterName: wire.cluster_name,
    clusterEmoji: wire.cluster_emoji,
    lastPingRttMs: wire.last_ping_rtt,
    avgPingRttMs: wire.avg_ping_rtt,
    lastPingTimeS: wire.last_ping_time,
  }),
  (ours) => ({
    restarts: ours.restarts,
    total_uptime: ours.totalUptimeS,
    start_time: ours.startTimeS,
    online: ours.online,
    last_seen: ours.lastSeenS,
    last_restart: ours.lastRestartS,
    cluster_name: ours.clusterName,
    cluster_emoji: ours.clusterEmoji,
    last_ping_rtt: ours.lastPingRttMs,
    avg_ping_rtt: ours.avgPingRttMs,
    last_ping_time: ours.lastPingTimeS,
  }),
);

export const encodeLifeRecord = (life: LifeRecord): string => encodeGo(lifeRecordType, life);

/**
 * Combines the own record with that of a neighbour: it adds a start time if the own one is
 * unknown, and uses the larger counters and times (docs/reference/protocol/presence-and-life.md §2, Howdy).
 */
export function mergeLife(own: LifeRecord, reported: LifeRecord): LifeRecord {
  return {
    ...own,
    startTimeS:
      own.startTimeS === 0 && reported.startTimeS > 0 ? reported.startTimeS : own.startTimeS,
    lastSeenS: Math.max(own.lastSeenS, reported.lastSeenS),
    restarts: Math.max(own.restarts, reported.restarts),
    lastRestartS: Math.max(own.lastRestartS, reported.lastRestartS),
  };
}

/**
 * Adds unknown times from the record of another nara, but changes none that are known. It adds
 * nothing about restarts, because this nara counts them itself: 0 is a count, too
 * (docs/reference/differences.md, Presence).
 */
export const fillBlanks = (own: LifeRecord, reported: LifeRecord): LifeRecord => ({
  ...own,
  startTimeS: own.startTimeS || reported.startTimeS,
  lastSeenS: own.lastSeenS || reported.lastSeenS,
});

/** Marks a nara that was offline or missing as online, without counting a restart. */
export const onlineWithoutRestart = (life: LifeRecord): LifeRecord =>
  isAbsent(life) ? { ...life, online: "ONLINE" } : life;

/** Whether the nara is offline or missing. */
export const isAbsent = (life: LifeRecord | undefined): boolean =>
  life?.online === "OFFLINE" || life?.online === "MISSING";

/**
 * Removes impossible values from the record of another nara: negative ones and times after
 * `nowS`.
 */
export function plausibleLife(life: LifeRecord, nowS: number): LifeRecord {
  const past = (timeS: number): number => (timeS > 0 && timeS <= nowS ? timeS : 0);
  return {
    ...life,
    restarts: Math.min(maxRestarts, Math.max(0, life.restarts)),
    // No uptime is longer than the time since 1970.
    totalUptimeS: past(life.totalUptimeS),
    startTimeS: past(life.startTimeS),
    lastSeenS: past(life.lastSeenS),
    lastRestartS: past(life.lastRestartS),
    lastPingTimeS: past(life.lastPingTimeS),
  };
}

/** "" for any other text. */
export function onlineState(wire: string): OnlineState {
  return wire === "ONLINE" || wire === "OFFLINE" || wire === "MISSING" ? wire : "";
}
