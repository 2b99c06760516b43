/**
 * A life as howdys, newspapers and the web API send it
 * (docs/reference/protocol/presence-and-life.md, notation; identity.md §8).
 */

import {
  convertedType,
  encodeGo,
  float64,
  type GoType,
  omitEmpty,
  safeInt,
  struct,
  text,
} from "../codec/go-types.ts";
import type { OnlineState } from "../identity/looks.ts";
import { onlineState } from "../life/reports.ts";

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

export interface RoundTrip {
  readonly lastMs: number;
  readonly averageMs: number;
  /** Unix seconds. */
  readonly measuredAtS: number;
}

/** Weight of a new round trip in the average (docs/reference/protocol/presence-and-life.md §6). */
const newShare = 0.3;

/** @param before the average so far; 0 if there is none */
export const averageRtt = (before: number, rttMs: number): number =>
  before === 0 ? rttMs : newShare * rttMs + (1 - newShare) * before;

export const lifeRecordOf = (life: Partial<LifeRecord>, roundTrip?: RoundTrip): LifeRecord => ({
  ...noLife,
  ...life,
  lastPingRttMs: roundTrip?.lastMs ?? 0,
  avgPingRttMs: roundTrip?.averageMs ?? 0,
  lastPingTimeS: roundTrip?.measuredAtS ?? 0,
});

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
