/**
 * The wire format of a nara's life: its online state, first start, restarts and uptime. Howdys,
 * newspapers and the web API use it (docs/reference/protocol/presence-and-life.md, notation;
 * identity.md §8).
 */

import type { OnlineState } from "../base/appearance.ts";
import { parseOnlineState } from "../base/appearance.ts";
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

/**
 * What an observer knows about one nara. The protocol calls this record an observation, but it is
 * unrelated to the event kind of that name (docs/reference/glossary.md). Times are Unix seconds,
 * and 0 means never.
 */
export interface LifeRecord {
  readonly restarts: number;
  readonly totalUptimeS: number;
  /** When the nara was first seen by any observer. */
  readonly startTimeS: number;
  /** Undefined if the nara has never been seen. */
  readonly online: OnlineState | undefined;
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
  online: undefined,
  lastSeenS: 0,
  lastRestartS: 0,
  clusterName: "",
  clusterEmoji: "",
  lastPingRttMs: 0,
  avgPingRttMs: 0,
  lastPingTimeS: 0,
};

/**
 * The measured round-trip time to a neighbour.
 *
 * @category Services
 */
export interface RoundTrip {
  readonly lastMs: number;
  readonly averageMs: number;
  /** Unix seconds. */
  readonly measuredAtS: number;
}

/**
 * The weight of a new sample in the moving average of the round-trip time
 * (docs/reference/protocol/presence-and-life.md §6).
 */
const smoothingFactor = 0.3;

/**
 * Updates the exponentially weighted moving average of the round-trip time.
 * @param before the previous average; 0 if there is none
 */
export const averageRtt = (before: number, rttMs: number): number =>
  before === 0 ? rttMs : smoothingFactor * rttMs + (1 - smoothingFactor) * before;

export const lifeRecordOf = (life: Partial<LifeRecord>, roundTrip?: RoundTrip): LifeRecord => ({
  ...noLife,
  ...life,
  lastPingRttMs: roundTrip?.lastMs ?? 0,
  avgPingRttMs: roundTrip?.averageMs ?? 0,
  lastPingTimeS: roundTrip?.measuredAtS ?? 0,
});

/**
 * The JSON codec. Field order and omitted fields match the reference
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
    online: parseOnlineState(wire.online),
    lastSeenS: wire.last_seen,
    lastRestartS: wire.last_restart,
    clusterName: wire.cluster_name,
    clusterEmoji: wire.cluster_emoji,
    lastPingRttMs: wire.last_ping_rtt,
    avgPingRttMs: wire.avg_ping_rtt,
    lastPingTimeS: wire.last_ping_time,
  }),
  (record) => ({
    restarts: record.restarts,
    total_uptime: record.totalUptimeS,
    start_time: record.startTimeS,
    online: record.online ?? "",
    last_seen: record.lastSeenS,
    last_restart: record.lastRestartS,
    cluster_name: record.clusterName,
    cluster_emoji: record.clusterEmoji,
    last_ping_rtt: record.lastPingRttMs,
    avg_ping_rtt: record.avgPingRttMs,
    last_ping_time: record.lastPingTimeS,
  }),
);

export const encodeLifeRecord = (life: LifeRecord): string => encodeGo(lifeRecordType, life);
