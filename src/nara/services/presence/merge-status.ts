/** Combines the known Status of a nara with a new one (docs/reference/protocol/presence-and-life.md §2). */
import type { HostStats, NaraStatus } from "../../neighbours/status.ts";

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
