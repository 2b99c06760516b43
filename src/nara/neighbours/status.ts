/**
 * The Status: what a nara publishes about itself in howdys and newspapers. Order, types and omitted
 * fields on the wire: docs/reference/protocol/identity.md §8.
 */
import type { DropReason } from "../base/drops.ts";
import { maxCoordinateMs, maxFieldBytes } from "../base/limits.ts";
import { type Outcome, refuse } from "../base/outcome.ts";
import {
  bool,
  convertedType,
  decodeGo,
  encodeGo,
  float64,
  type GoType,
  int64,
  map,
  omitEmpty,
  pointer,
  struct,
  text,
  uint64,
} from "../codec/go-types.ts";
import { utf8Length } from "../codec/utf8.ts";
import { cleanNickname } from "../codec/written-text.ts";
import type { Coordinate } from "../identity/barrio.ts";
import { type Aura, founderOf, type Personality } from "../identity/looks.ts";
import { isValidPeerName } from "../identity/names.ts";
import { highestBuzz, lowestBuzz, maxChattiness } from "./buzz.ts";
import { type LifeRecord, lifeRecordType } from "./life-record.ts";

/** What a nara publishes about its stash. */
export interface StashFigures {
  readonly stored: number;
  readonly bytes: number;
  readonly confidants: number;
}

export interface HostStats {
  /** Uptime of the host, seconds. */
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

export interface NaraStatus {
  readonly licensePlate: string;
  readonly flair: string;
  readonly hostStats: HostStats;
  /** 0–100 */
  readonly chattiness: number;
  /** 0–182 */
  readonly buzz: number;
  /** What it remembers about others, by name. Null in newspapers, never null in howdys. */
  readonly observations: ReadonlyMap<string, LifeRecord> | null;
  readonly trend: string;
  readonly trendEmoji: string;
  readonly personality: Personality;
  readonly aura: Aura;
  readonly version: string;
  readonly publicUrl: string;
  /** Base64 */
  readonly publicKey: string;
  readonly id: string;
  readonly meshEnabled: boolean;
  readonly meshIp: string;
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
   * "" for none. The reference does not know this field. It ignores it, and does not pass it on.
   */
  readonly nickname: string;
}

/** A hundred years in seconds. */
const maxUptimeS = 3_200_000_000;

/**
 * An integer of the reference as a JavaScript number. Values outside the limits are replaced by the
 * nearest one.
 */
const within = (type: GoType<bigint>, least: number, most: number): GoType<number> =>
  convertedType(
    type,
    (value) => Math.min(most, Math.max(least, Number(value))),
    (value) => BigInt(Math.trunc(value)),
  );
const amount = within(uint64, 0, Number.MAX_SAFE_INTEGER);
const signedAmount = within(int64, Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);
const percentage = within(int64, 0, 100);

const colour = convertedType(
  text,
  (value) => (/^#[0-9A-Fa-f]{6}$/.test(value) ? value : ""),
  (value) => value,
);
/** Coordinates as they are sent. They may be impossible. */
export const coordinatesOnWire = pointer(
  struct({ x: float64, y: float64, height: float64, error: float64 }),
);
const coordinatesType = convertedType(
  coordinatesOnWire,
  (value) => (value !== undefined && isPossibleCoordinate(value) ? value : undefined),
  (value) => value,
);

const wireType = struct({
  LicensePlate: text,
  Flair: text,
  HostStats: struct({
    Uptime: within(uint64, 0, maxUptimeS),
    LoadAvg: float64,
    MemAllocMB: amount,
    MemSysMB: amount,
    MemHeapMB: amount,
    MemStackMB: amount,
    NumGoroutines: signedAmount,
    NumGC: amount,
    ProcCPUPercent: float64,
  }),
  Chattiness: within(int64, 0, maxChattiness),
  Buzz: within(int64, lowestBuzz, highestBuzz),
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
});

/**
 * Numbers outside their limits are replaced by the nearest allowed value. Impossible coordinates
 * and colours are removed.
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
  }),
  (ours) => ({
    LicensePlate: ours.licensePlate,
    Flair: ours.flair,
    HostStats: {
      Uptime: ours.hostStats.uptimeS,
      LoadAvg: ours.hostStats.loadAvg,
      MemAllocMB: ours.hostStats.memAllocMb,
      MemSysMB: ours.hostStats.memSysMb,
      MemHeapMB: ours.hostStats.memHeapMb,
      MemStackMB: ours.hostStats.memStackMb,
      NumGoroutines: ours.hostStats.numGoroutines,
      NumGC: ours.hostStats.numGc,
      ProcCPUPercent: ours.hostStats.procCpuPercent,
    },
    Chattiness: ours.chattiness,
    Buzz: ours.buzz,
    Observations: ours.observations,
    Trend: ours.trend,
    TrendEmoji: ours.trendEmoji,
    Personality: {
      Agreeableness: ours.personality.agreeableness,
      Sociability: ours.personality.sociability,
      Chill: ours.personality.chill,
    },
    Aura: ours.aura,
    Version: ours.version,
    PublicUrl: ours.publicUrl,
    PublicKey: ours.publicKey,
    ID: ours.id,
    MeshEnabled: ours.meshEnabled,
    MeshIP: ours.meshIp,
    coordinates: ours.coordinates,
    transport_mode: ours.transportMode,
    event_store_total: ours.eventStoreTotal,
    event_store_by_service: ours.eventStoreByKind,
    event_store_critical: ours.eventStoreCritical,
    memory_mode: ours.memoryMode,
    memory_budget_mb: ours.memoryBudgetMb,
    memory_max_events: ours.memoryMaxEvents,
    stash_stored: ours.stashStored,
    stash_bytes: ours.stashBytes,
    stash_confidants: ours.stashConfidants,
    nickname: ours.nickname,
  }),
);

export const zeroStatus: NaraStatus = statusType.zero();

/**
 * Prints the same bytes as the reference.
 *
 * @throws RangeError for numbers that JSON cannot represent
 */
export const encodeStatus = (status: NaraStatus): string => encodeGo(statusType, status);

/** Reads a Status. Refuses malformed ones, and those with longer texts than naras send. */
export function decodeStatus(json: string): Outcome<NaraStatus, DropReason> {
  const decoded = decodeGo(statusType, json);
  if (!decoded.ok) return decoded;
  const refusal = refuseStatus(decoded.value);
  return refusal === undefined ? decoded : refuse(refusal);
}

/** Why a readable Status is refused; undefined if it is accepted. */
export function refuseStatus(status: NaraStatus): DropReason | undefined {
  const texts = [
    ...[status.licensePlate, status.flair, status.trend, status.trendEmoji, status.version],
    ...[status.publicKey, status.id, status.meshIp, status.transportMode, status.memoryMode],
    status.publicUrl,
  ];
  return texts.some((value) => utf8Length(value) > maxFieldBytes) ? "too_long" : undefined;
}

/**
 * Looks and moods are always replaced. Facts are only replaced if the new Status contains them.
 * Observations are combined by name. Every field is listed, so that the compiler finds a missing one.
 * (docs/reference/protocol/presence-and-life.md §2, "Updating a Status")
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
    flair: received.flair || old.flair,
    hostStats: hasFigures(received.hostStats) ? received.hostStats : old.hostStats,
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
    // Figures about the event store and the stash are never taken over.
    eventStoreTotal: old.eventStoreTotal,
    eventStoreByKind: old.eventStoreByKind,
    eventStoreCritical: old.eventStoreCritical,
    stashStored: old.stashStored,
    stashBytes: old.stashBytes,
    stashConfidants: old.stashConfidants,
    // Only the nara itself can say it, in a newspaper.
    nickname: old.nickname,
  };
}

function hasFigures(stats: HostStats): boolean {
  return Object.values(stats).some((value) => value !== 0);
}

/** Whether all numbers are in the range that measured round trips can cause. */
export function isPossibleCoordinate({ x, y, height, error }: Coordinate): boolean {
  const lengths = [Math.abs(x), Math.abs(y), height, error];
  return lengths.every((length) => length >= 0 && length <= maxCoordinateMs);
}

/** docs/reference/protocol/tables/trends.json; identity.md §8. */
export interface Trend {
  /** "" for none. */
  readonly name: string;
  readonly emoji: string;
}

export const noTrend: Trend = { name: "", emoji: "" };

export const trendEmojis = [
  ...["✨", "🌈", "🔥", "💎", "🍄", "☄️", "🎨", "🎭", "🧶"],
  ...["🎬", "🎤", "🎧", "🎹", "🎷", "🎸", "🎻", "🎺", "🥁"],
] as const;
const fallbackEmoji = "🕶️";
/** Length of the longest emoji with joiners, in UTF-16 units. */
const longestEmoji = 16;

/**
 * Whether this can be the name of a trend. It begins with the name of its founder, which must be an
 * allowed name.
 */
export const isValidTrend = (trend: string): boolean =>
  hasStyleSuffix(trend) && isValidPeerName(founderOf(trend));

const hasStyleSuffix = (trend: string): boolean => trend !== founderOf(trend);

/** The emoji in a Status, or the default one if it is invalid. */
export const validEmoji = (emoji: string): string => (isEmoji(emoji) ? emoji : fallbackEmoji);

const isEmoji = (emoji: string): boolean =>
  emoji.length <= longestEmoji &&
  /^\p{Extended_Pictographic}/u.test(emoji) &&
  !/[\p{L}<>&"'\s]/u.test(emoji);

/** Removes an invalid trend from a Status. */
export function withoutBadTrend(status: NaraStatus): NaraStatus {
  if (status.trend === "") return status.trendEmoji === "" ? status : { ...status, trendEmoji: "" };
  if (!isValidTrend(status.trend)) return { ...status, trend: "", trendEmoji: "" };
  const trendEmoji = validEmoji(status.trendEmoji);
  return trendEmoji === status.trendEmoji ? status : { ...status, trendEmoji };
}
