/**
 * The teases of or by this nara that its personality ignores (personality-filter.ts). They are not in
 * the ledger or in zines, and change no opinion. They are kept here because the owner of the nara
 * wants to know who teased it, and whom it teased.
 */
import { setNewest } from "../base/bounded-map.ts";
import { namesIn, type SyncEvent } from "../events/sync-event.ts";

export interface IgnoredTeases {
  /** Whether the event is a tease of or by this nara. */
  isWanted(event: SyncEvent): boolean;
  /** @param event proven, and wanted */
  add(event: SyncEvent): void;
  get(id: string): SyncEvent | undefined;
  /** Forgets the teases of and by this nara. */
  forget(name: string): void;
  /** In the order in which they arrived. */
  all(): readonly SyncEvent[];
}

const maxTeases = 200;

export function createIgnoredTeases(
  me: string,
  onAdd: (tease: SyncEvent) => void = () => {},
): IgnoredTeases {
  const teases = new Map<string, SyncEvent>();
  return {
    isWanted: ({ kind, payload }) =>
      kind === "social" &&
      payload.type === "tease" &&
      (payload.target === me || payload.actor === me),
    add(event) {
      setNewest(teases, event.id, event, maxTeases);
      onAdd(event);
    },
    get: (id) => teases.get(id),
    forget(name) {
      for (const [id, tease] of teases) if (namesIn(tease).includes(name)) teases.delete(id);
    },
    all: () => [...teases.values()],
  };
}
