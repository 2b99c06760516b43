/**
 * Migrates stored summaries that do not say which naras are Go naras. A village would take those for
 * people, and forget their events as it restores them (runtime/hazy-past.ts).
 */
import { isHeartbeat } from "../../nara/events/social.ts";
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import type { Acquaintance } from "../../nara/trust/acquaintances.ts";

/**
 * Returns the naras that have announced an address, and have sent no heartbeat. A visitor who stayed too
 * briefly for a heartbeat has no address on a private mesh. Returns none if the summaries know better.
 */
export function findGoNaras(
  summaries: readonly Pick<Acquaintance, "life">[],
  events: readonly SyncEvent[],
): readonly string[] {
  if (summaries.some(({ life }) => life.implementation !== undefined)) return [];
  const names = new Set<string>();
  for (const { kind, payload, emitter } of events)
    if (kind === "hey-there" && payload.MeshIP !== "") names.add(emitter);
  for (const { kind, payload, emitter } of events)
    if (kind === "social" && isHeartbeat(payload)) names.delete(emitter);
  return [...names];
}
