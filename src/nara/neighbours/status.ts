/**
 * The Status, which a nara publishes about itself in howdys and newspapers: its type, JSON codec,
 * validation and merging. For field order, types and omitted fields on the wire, see
 * docs/reference/protocol/identity.md §8.
 */

import { type Appearance, founderOf } from "../base/appearance.ts";
import type { DropReason } from "../base/drops.ts";
import { maxCoordinateMs, maxFieldBytes } from "../base/limits.ts";
import { err, type Result } from "../base/result.ts";
import {
  bool,
  convertedType,
  decodeGo,
  encodeGo,
  float64,
  type GoType,
  int64,
  list,
  map,
  omitEmpty,
  struct,
  text,
  uint64,
} from "../codec/go-types.ts";
import { utf8Length } from "../codec/utf8.ts";
import { cleanNickname } from "../codec/written-text.ts";
import { type Coordinate, coordinatesOnWire } from "../identity/barrio.ts";
import { isValidPeerName } from "../identity/names.ts";
import { highestBuzz, lowestBuzz, maxChattiness } from "./buzz.ts";
import { type LifeRecord, lifeRecordType } from "./life-record.ts";

/** The statistics that a nara publishes about its stash. */
export interface StashStats {
  readonly stored: number;
  readonly bytes: number;
  readonly confidants: number;
}

export interface HostStats {
  /** The uptime of the machine, in seconds. */
  readonly uptimeS: number;
  /** Load per core in the last minute. */
  readonly loadAvg: number;
  readonly memAllocMb: number;
  readonly memSysMb: number;
  readonly memHeapMb: number;
  readonly memStackMb: number;
  readonly numGoroutines: number;
  readonly numGc: number;
  readonly procCpuPercent: number;
}

/**
 * The self-description that a nara publishes in howdys and newspapers.
 *
 * @category Services
 */
export interface NaraStatus extends Appearance {
  readonly licensePlate: string;
  readonly flair: string;
  /** @internal */
  readonly hostStats: HostStats;
  /** 0–100 */
  readonly chattiness: number;
  /** 0–182 */
  readonly buzz: number;
  /**
   * The author's records of other naras, by name. Null in newspapers, and never null in howdys.
   *
   * @internal
   */
  readonly observations: ReadonlyMap<string, LifeRecord> | null;
  readonly trend: string;
  readonly trendEmoji: string;
  readonly version: string;
  readonly publicUrl: string;
  /** Base64 */
  readonly publicKey: string;
  readonly meshEnabled: boolean;
  readonly meshIp: string;
  /** @internal */
  readonly coordinates: Coordinate | undefined;
  readonly transportMode: string;
  readonly eventStoreTotal: number;
  readonly eventStoreByKind: ReadonlyMap<string, number> | null;
  readonly eventStoreCritical: number;
  readonly memoryMode: string;
  readonly memoryBudgetMb: number;
  readonly memoryMaxEvents: number;
  readonly stashStored: number;
  readonly stashBytes: number;
  readonly stashConfidants: number;
  /**
   * "" if there is none. This field is an extension, which the reference ignores and does not
   * forward.
   */
  readonly nickname: string;
  /**
   * The kinds of direct messages that the nara handles beyond those of the protocol, such as
   * `rps:challenge`. Undefined if it has not listed them, which Go naras never do.
   */
  readonly extensions: readonly string[] | undefined;
}

/** A hundred years in seconds. */
const maxUptimeS = 3_200_000_000;

/** Returns a codec that decodes a Go integer as a JavaScript number, clamped to the given range. */
const clampedInt = (type: GoType<bigint>, min: number, max: number): GoType<number> =>
  convertedType(
    type,
    (value) => Math.min(max, Math.max(min, Number(value))),
    (value) => BigInt(Math.trunc(value)),
  );
const amount = clampedInt(uint64, 0, Number.MAX_SAFE_INTEGER);
const signedAmount = clampedInt(int64, Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);
const percentage = clampedInt(int64, 0, 100);

const colour = convertedType(
  text,
  (value) => (/^#[0-9A-Fa-f]{6}$/.test(value) ? value : ""),
  (value) => value,
);
const coordinatesType = convertedType(
  coordinatesOnWire,
  (value) => (value !== undefined && isPossibleCoordinate(value) ? value : undefined),
  (value) => value,
);

/** A longer list of extensions is ignored, which bounds the memory per neighbour. */
const maxExtensions = { count: 64, bytes: 1024 };
const extensionsType = convertedType(
  // An empty list is written too, because it differs from an absent one.
  { ...list(text, maxExtensions.count), isEmpty: (kinds) => kinds === null },
  (kinds) =>
    kinds &&
    kinds.length <= maxExtensions.count &&
    utf8Length(kinds.join("")) <= maxExtensions.bytes
      ? kinds
      : undefined,
  (kinds) => kinds ?? null,
);

const wireType = struct({
  LicensePlate: text,
  Flair: text,
  HostStats: struct({
    Uptime: clampedInt(uint64, 0, maxUptimeS),
    LoadAvg: float64,
    MemAllocMB: amount,
    MemSysMB: amount,
    MemHeapMB: amount,
    MemStackMB: amount,
    NumGoroutines: signedAmount,
    NumGC: amount,
    ProcCPUPercent: float64,
  }),
  Chattiness: clampedInt(int64, 0, maxChattiness),
  Buzz: clampedInt(int64, lowestBuzz, highestBuzz),
  Observations: map(lifeRecordType),
  Trend: text,
  TrendEmoji: text,
  Personality: struct({ Agreeableness: percentage, Sociability: percentage, Chill: percentage }),
  Aura: struct({ primary: colour, secondary: colour }),
  Version: text,
  PublicUrl: text,
  PublicKey: text,
  ID: text,
  MeshEnabled: bool,
  MeshIP: text,
  coordinates: omitEmpty(coordinatesType),
  transport_mode: omitEmpty(text),
  event_store_total: omitEmpty(signedAmount),
  event_store_by_service: omitEmpty(map(signedAmount)),
  event_store_critical: omitEmpty(signedAmount),
  memory_mode: omitEmpty(text),
  memory_budget_mb: omitEmpty(signedAmount),
  memory_max_events: omitEmpty(signedAmount),
  stash_stored: omitEmpty(signedAmount),
  stash_bytes: omitEmpty(signedAmount),
  stash_confidants: omitEmpty(signedAmount),
  nickname: omitEmpty(text),
  extensions: omitEmpty(extensionsType),
});

/**
 * The JSON codec of a Status. Decoding clamps numbers to their ranges, and removes invalid
 * coordinates and colours.
 */
export const statusType: GoType<NaraStatus> = convertedType(
  wireType,
  (wire): NaraStatus => ({
    licensePlate: wire.LicensePlate,
    flair: wire.Flair,
    hostStats: {
      uptimeS: wire.HostStats.Uptime,
      loadAvg: wire.HostStats.LoadAvg,
      memAllocMb: wire.HostStats.MemAllocMB,
      memSysMb: wire.HostStats.MemSysMB,
      memHeapMb: wire.HostStats.MemHeapMB,
      memStackMb: wire.HostStats.MemStackMB,
      numGoroutines: wire.HostStats.NumGoroutines,
      numGc: wire.HostStats.NumGC,
      procCpuPercent: wire.HostStats.ProcCPUPercent,
    },
    chattiness: wire.Chattiness,
    buzz: wire.Buzz,
    observations: wire.Observations,
    trend: wire.Trend,
    trendEmoji: wire.TrendEmoji,
    personality: {
      agreeableness: wire.Personality.Agreeableness,
      sociability: wire.Personality.Sociability,
      chill: wire.Personality.Chill,
    },
    aura: wire.Aura,
    version: wire.Version,
    publicUrl: wire.PublicUrl,
    publicKey: wire.PublicKey,
    id: wire.ID,
    meshEnabled: wire.MeshEnabled,
    meshIp: wire.MeshIP,
    coordinates: wire.coordinates,
    transportMode: wire.transport_mode,
    eventStoreTotal: wire.event_store_total,
    eventStoreByKind: wire.event_store_by_service,
    eventStoreCritical: wire.event_store_critical,
    memoryMode: wire.memory_mode,
    memoryBudgetMb: wire.memory_budget_mb,
    memoryMaxEvents: wire.memory_max_events,
    stashStored: wire.stash_stored,
    stashBytes: wire.stash_bytes,
    stashConfidants: wire.stash_confidants,
    nickname: cleanNickname(wire.nickname),
    extensions: wire.extensions,
  }),
  (status) => ({
    LicensePlate: status.licensePlate,
    Flair: status.flair,
    HostStats: {
      Uptime: status.hostStats.uptimeS,
      LoadAvg: status.hostStats.loadAvg,
      MemAllocMB: status.hostStats.memAllocMb,
      MemSysMB: status.hostStats.memSysMb,
      MemHeapMB: status.hostStats.memHeapMb,
      MemStackMB: status.hostStats.memStackMb,
      NumGoroutines: status.hostStats.numGoroutines,
      NumGC: status.hostStats.numGc,
      ProcCPUPercent: status.hostStats.procCpuPercent,
    },
    Chattiness: status.chattiness,
    Buzz: status.buzz,
    Observations: status.observations,
    Trend: status.trend,
    TrendEmoji: status.trendEmoji,
    Personality: {
      Agreeableness: status.personality.agreeableness,
      Sociability: status.personality.sociability,
      Chill: status.personality.chill,
    },
    Aura: status.aura,
    Version: status.version,
    PublicUrl: status.publicUrl,
    PublicKey: status.publicKey,
    ID: status.id,
    MeshEnabled: status.meshEnabled,
    MeshIP: status.meshIp,
    coordinates: status.coordinates,
    transport_mode: status.transportMode,
    event_store_total: status.eventStoreTotal,
    event_store_by_service: status.eventStoreByKind,
    event_store_critical: status.eventStoreCritical,
    memory_mode: status.memoryMode,
    memory_budget_mb: status.memoryBudgetMb,
    memory_max_events: status.memoryMaxEvents,
    stash_stored: status.stashStored,
    stash_bytes: status.stashBytes,
    stash_confidants: status.stashConfidants,
    nickname: status.nickname,
    extensions: status.extensions,
  }),
);

export const zeroStatus: NaraStatus = statusType.zero();

/**
 * Serialises a Status to the same bytes as the reference.
 *
 * @throws RangeError for numbers that JSON cannot represent
 */
export const encodeStatus = (status: NaraStatus): string => encodeGo(statusType, status);

/** Parses and validates a Status. Fails if the JSON is malformed or a text field is too long. */
export function decodeStatus(json: string): Result<NaraStatus, DropReason> {
  const decoded = decodeGo(statusType, json);
  if (!decoded.ok) return decoded;
  const error = validateStatus(decoded.value);
  return error === undefined ? decoded : err(error);
}

/** Returns the reason to drop a decoded Status, or undefined if it is valid. */
export function validateStatus(status: NaraStatus): DropReason | undefined {
  const texts = [
    status.licensePlate,
    status.flair,
    status.trend,
    status.trendEmoji,
    status.version,
    status.publicKey,
    status.id,
    status.meshIp,
    status.transportMode,
    status.memoryMode,
    status.publicUrl,
  ];
  return texts.some((value) => utf8Length(value) > maxFieldBytes) ? "too_long" : undefined;
}

/**
 * Merges a received Status into the stored Status (docs/reference/protocol/presence-and-life.md §2,
 * "Updating a Status").
 *
 * Volatile fields, such as the trend and the buzz, are always replaced. Stable fields, such as the
 * version and the key, are replaced only by a non-empty value. Observations are merged by name.
 * Every field is listed explicitly, so that the compiler reports a missing field.
 */
export function mergeStatus(old: NaraStatus, received: NaraStatus): NaraStatus {
  return {
    licensePlate: received.licensePlate,
    trend: received.trend,
    trendEmoji: received.trendEmoji,
    personality: received.personality,
    chattiness: received.chattiness,
    buzz: received.buzz,
    meshEnabled: received.meshEnabled,
    meshIp: received.meshIp,
    extensions: received.extensions,
    flair: received.flair || old.flair,
    hostStats: hasValues(received.hostStats) ? received.hostStats : old.hostStats,
    version: received.version || old.version,
    aura: received.aura.primary === "" ? old.aura : received.aura,
    publicUrl: received.publicUrl || old.publicUrl,
    publicKey: received.publicKey || old.publicKey,
    id: received.id || old.id,
    coordinates: received.coordinates ?? old.coordinates,
    transportMode: received.transportMode || old.transportMode,
    memoryMode: received.memoryMode || old.memoryMode,
    memoryBudgetMb: received.memoryBudgetMb || old.memoryBudgetMb,
    memoryMaxEvents: received.memoryMaxEvents || old.memoryMaxEvents,
    observations:
      received.observations === null || received.observations.size === 0
        ? old.observations
        : new Map([...(old.observations ?? []), ...received.observations]),
    // The statistics of the event store and the stash are never merged.
    eventStoreTotal: old.eventStoreTotal,
    eventStoreByKind: old.eventStoreByKind,
    eventStoreCritical: old.eventStoreCritical,
    stashStored: old.stashStored,
    stashBytes: old.stashBytes,
    stashConfidants: old.stashConfidants,
    // The nickname is never merged. Only the handler of newspapers sets it.
    nickname: old.nickname,
  };
}

function hasValues(stats: HostStats): boolean {
  return Object.values(stats).some((value) => value !== 0);
}

/**
 * Returns whether all components of a coordinate are in the range that real round-trip times can
 * produce.
 */
export function isPossibleCoordinate({ x, y, height, error }: Coordinate): boolean {
  const lengths = [Math.abs(x), Math.abs(y), height, error];
  return lengths.every((length) => length >= 0 && length <= maxCoordinateMs);
}

/**
 * A fashion that one nara starts and others join (docs/reference/protocol/tables/trends.json;
 * identity.md §8).
 */
export interface Trend {
  /** "" if the nara follows no trend. */
  readonly name: string;
  readonly emoji: string;
}

export const noTrend: Trend = { name: "", emoji: "" };

export const trendEmojis = [
  "✨",
  "🌈",
  "🔥",
  "💎",
  "🍄",
  "☄️",
  "🎨",
  "🎭",
  "🧶",
  "🎬",
  "🎤",
  "🎧",
  "🎹",
  "🎷",
  "🎸",
  "🎻",
  "🎺",
  "🥁",
] as const;
const fallbackEmoji = "🕶️";
/** The maximum length of an emoji, including zero-width joiners, in UTF-16 code units. */
const longestEmoji = 16;

/**
 * Returns whether a text is a valid trend name: the valid name of the nara that started the trend,
 * followed by `-style`.
 */
export const isValidTrend = (trend: string): boolean =>
  hasStyleSuffix(trend) && isValidPeerName(founderOf(trend));

const hasStyleSuffix = (trend: string): boolean => trend !== founderOf(trend);

/** Returns the emoji if it is valid, and otherwise the default emoji. */
export const validEmoji = (emoji: string): string => (isEmoji(emoji) ? emoji : fallbackEmoji);

const isEmoji = (emoji: string): boolean =>
  emoji.length <= longestEmoji &&
  /^\p{Extended_Pictographic}/u.test(emoji) &&
  !/[\p{L}<>&"'\s]/u.test(emoji);

/**
 * Returns the Status with an invalid trend removed, and an invalid trend emoji replaced by the
 * default.
 */
export function withoutBadTrend(status: NaraStatus): NaraStatus {
  if (status.trend === "") return status.trendEmoji === "" ? status : { ...status, trendEmoji: "" };
  if (!isValidTrend(status.trend)) return { ...status, trend: "", trendEmoji: "" };
  const trendEmoji = validEmoji(status.trendEmoji);
  return trendEmoji === status.trendEmoji ? status : { ...status, trendEmoji };
}
