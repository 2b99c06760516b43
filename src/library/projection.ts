/**
 * Custom projections. A projection is a fold over the ledger in the order of time. A new event is
 * applied to the cached state, and a late or forgotten event makes the next read start over, from a
 * snapshot if the event is recent. Users therefore need neither an inverse nor a commutative function.
 */

import * as v from "valibot";
import { nsOfMs } from "../nara/base/nanoseconds.ts";
import { validate } from "../nara/base/validate.ts";
import type { EventType } from "../nara/events/event-facts.ts";
import type { SyncEvent } from "../nara/events/sync-event.ts";
import {
  compareEvents,
  type EventFilter,
  type FilteredEvent,
  filterSchema,
  selectEvents,
} from "../nara/runtime/event-queries.ts";
import { builtInService, type Service } from "../nara/runtime/service.ts";

/**
 * The argument of {@link projection}. Its functions must be pure, because events are replayed.
 *
 * @category Events
 */
export interface ProjectionDeclaration<
  Name extends string,
  Type extends EventType,
  State,
  Payload = never,
> {
  /** The name of the part of the view that holds the state. */
  readonly name: Name;
  /**
   * Default: all events. A narrow filter makes replays shorter and rarer. With a `kind`, the nara also
   * stores the events of that kind.
   */
  readonly filter?: EventFilter<Type, Payload> | undefined;
  /** Returns a new state for an empty ledger: plain data, or a `Map`, `Set` or `Date`. */
  readonly initial: () => State;
  /** Returns the state after an event. Events come oldest first, however they have arrived. */
  readonly apply: (
    state: NoInfer<State>,
    event: NoInfer<FilteredEvent<Type, Payload>>,
  ) => NoInfer<State>;
}

/** A snapshot ends this long ago. A running nara's heartbeats are replaced sooner. */
const snapshotAgeMs = 600_000;

const declarationSchema = {
  name: v.pipe(v.string("must be a string"), v.nonEmpty("is empty")),
  filter: v.optional(v.looseObject({}, "must be an object")),
  initial: v.function("must be a function"),
  apply: v.function("must be a function"),
} satisfies Record<keyof ProjectionDeclaration<string, EventType, unknown>, v.GenericSchema>;

/**
 * Declares state that derives from the ledger. Pass the result to `createNara` in `services`, and
 * read it with `view` or `watch`. It always equals a replay of the events that the nara remembers.
 * It is computed only while it is watched, or when it is read. If a function then throws, the
 * error is logged and passed to the `onError` of `watch`, and reading this part of the view throws it.
 *
 * @example
 * ```js
 * const teases = projection({
 *   name: "teases",
 *   filter: { types: ["tease"] },
 *   initial: () => 0,
 *   apply: (count) => count + 1,
 * });
 * const nara = await createNara({ server, services: [teases] });
 * nara.watch("teases", console.log);
 * ```
 * @throws `TypeError` if the declaration is invalid
 * @category Events
 */
export function projection<
  const Name extends string,
  State extends NonNullable<unknown> | null,
  Type extends EventType = EventType,
  Payload = never,
>(
  declared: ProjectionDeclaration<Name, Type, State, Payload>,
): Service<Record<"views", Record<Name, () => State>>> {
  validate(declarationSchema, declared);
  const { name, filter = {}, initial, apply } = declared;
  validate(filterSchema, filter);
  return builtInService({
    name: `projection ${name}`,
    // A full ledger forgets an event for each new one, so every update may be a replay.
    viewIntervalMs: 500,
    events: filter.kind ? [filter.kind] : [],
    setup(nara) {
      const { clock, ledger, viewChanged } = nara;
      const { matches, find, openReader } = selectEvents(nara, filter);
      /** The state, the events that have been added since, and the latest of all events. */
      let cache: { state: State; pending: SyncEvent[]; latest: SyncEvent | undefined } | undefined;
      /** The state after all events up to and including `untilNs`, and the latest of them. */
      let snapshot: { state: State; untilNs: bigint; latest: SyncEvent | undefined } | undefined;

      ledger.onAdd(({ event }) => {
        if (!matches(event)) return;
        if (snapshot && event.tsNs <= snapshot.untilNs) snapshot = undefined;
        if (cache?.latest && compareEvents(event, cache.latest) < 0) cache = undefined;
        if (cache !== undefined) {
          cache.pending.push(event);
          cache.latest = event;
        }
        viewChanged();
      });
      ledger.onRemove(({ event }) => {
        if (!matches(event)) return;
        if (snapshot && event.tsNs <= snapshot.untilNs) snapshot = undefined;
        cache = undefined;
        viewChanged();
      });

      nara.eventGate.changes.add(() => {
        snapshot = undefined;
        cache = undefined;
        viewChanged();
      });

      const applyAll = (start: State, events: readonly SyncEvent[]): State => {
        const readEvent = openReader();
        return events.reduce((before, event) => {
          const admitted = readEvent(event);
          const state = admitted === undefined ? before : apply(before, admitted);
          if (state === undefined) throw new TypeError('"apply" must return the new state');
          return state;
        }, start);
      };

      /** Advances the snapshot, and returns a cache in which all later events are pending. */
      const rewind = () => {
        const untilNs = clock.nowNs() - nsOfMs(snapshotAgeMs);
        const start = snapshot && snapshot.untilNs <= untilNs ? snapshot : undefined;
        snapshot = undefined;
        const events = start
          ? ledger.since(start.untilNs, Infinity, matches).toSorted(compareEvents)
          : find();
        const old = events.filter(({ tsNs }) => tsNs <= untilNs);
        const state = applyAll(start ? start.state : initial(), old);
        const latest = old.at(-1) ?? start?.latest;
        snapshot = { state: structuredClone(state), untilNs, latest };
        return { state, pending: events.slice(old.length), latest };
      };

      const read = (): State => {
        const before = cache ?? rewind();
        // If `apply` throws, the next read starts over.
        cache = undefined;
        const state = applyAll(before.state, before.pending);
        cache = { state, pending: [], latest: before.pending.at(-1) ?? before.latest };
        // Readers get a copy, so that sorting it, for example, cannot corrupt the cache.
        return structuredClone(state);
      };
      return { views: { [name]: read } as Record<Name, () => State> };
    },
  });
}
