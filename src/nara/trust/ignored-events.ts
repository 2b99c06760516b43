/**
 * Holds the events that the personality has filtered out (personality-filter.ts), but that the user
 * must still see: teases from or to this nara, and its own notice that its postcard came home. They
 * are not in the ledger or in zines, and do not affect the clout that this nara gives.
 */
import { journeyStepOf } from "../events/journey-steps.ts";
import { namesIn, oldestFirst, type SyncEvent } from "../events/sync-event.ts";

export interface IgnoredEvents {
  /** Returns whether an event is of a sort that is held here. */
  isWanted(event: SyncEvent): boolean;
  /** Stores an event. It must be verified, and must pass `isWanted`. */
  add(event: SyncEvent): void;
  get(id: string): SyncEvent | undefined;
  /** Deletes all events that involve the nara `name`, and returns them. */
  forget(name: string): readonly SyncEvent[];
  removeWhere(isUnwanted: (event: SyncEvent) => boolean): void;
  /** Returns all events, in order of arrival. */
  all(): readonly SyncEvent[];
}

const maxIgnoredEvents = 200;

/** @param onlineMinutesOf decides between authors that have equally many events */
export function createIgnoredEvents(
  me: string,
  onAdd: (event: SyncEvent) => void = () => {},
  onlineMinutesOf: (name: string) => number = () => 0,
): IgnoredEvents {
  const events = new Map<string, SyncEvent>();

  /** Evicts the oldest event of the busiest author, so that a flood displaces only itself. */
  const evict = (): void => {
    const counts = new Map<string, number>();
    for (const { emitter } of events.values()) counts.set(emitter, (counts.get(emitter) ?? 0) + 1);
    const most = Math.max(...counts.values());
    const [first] = oldestFirst(
      [...events.values()].filter(({ emitter }) => counts.get(emitter) === most),
    )
      .map(({ id, emitter }) => ({ id, minutes: onlineMinutesOf(emitter) }))
      .sort((a, b) => a.minutes - b.minutes);
    if (first !== undefined) events.delete(first.id);
  };

  return {
    isWanted: ({ kind, payload }) =>
      kind === "social" &&
      (payload.type === "tease"
        ? payload.target === me || payload.actor === me
        : journeyStepOf(payload.reason) === "postcard-return" &&
          payload.target === me &&
          payload.actor === me),
    add(event) {
      events.set(event.id, event);
      if (events.size > maxIgnoredEvents) evict();
      if (events.has(event.id)) onAdd(event);
    },
    get: (id) => events.get(id),
    forget(name) {
      const involved = [...events.values()].filter((event) => namesIn(event).includes(name));
      for (const { id } of involved) events.delete(id);
      return involved;
    },
    removeWhere(isUnwanted) {
      for (const event of events.values()) if (isUnwanted(event)) events.delete(event.id);
    },
    all: () => [...events.values()],
  };
}
