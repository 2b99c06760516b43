/** Reads the ledger for services and for the library's users: filters, queries and subscriptions. */
import * as v from "valibot";
import type { Listeners } from "../base/listeners.ts";
import { msOf } from "../base/nanoseconds.ts";
import { validate } from "../base/validate.ts";
import { type EventFacts, type EventType, eventTypes, factsOf } from "../events/event-facts.ts";
import { type EventKindName, eventKinds, type SyncEvent } from "../events/sync-event.ts";
import type { Ledger } from "../ledger/ledger.ts";
import { type FollowOptions, followEvents, type MissedEvents, positiveInteger } from "./follow.ts";
import {
  describeUndeclared,
  isServiceEventKind,
  type ServiceEvent,
  type ServiceEventKind,
  type ServiceKinds,
  toServiceEvent,
} from "./stored-event.ts";

/**
 * An event in a nara's ledger. Its `type` determines its further fields: see {@link EventFacts}.
 *
 * @category Events
 */
export type LedgerEvent<Type extends EventType = EventType> = EventFacts & {
  readonly type: Type;
  /** A hash of the content, which is the same at every nara. */
  readonly id: string;
  /** The protocol's kind. Teases, waves and postcards are all `social`. */
  readonly kind: EventKindName;
  /** When it happened by its author's clock, in Unix milliseconds. */
  readonly atMs: number;
  /**
   * - `signed`: its author's signature is valid. The author is the `observer`, or else the `actor`.
   * - `voted`: it is a checkpoint, and enough trusted naras have signed it.
   * - `hearsay`: only the peer that relayed it vouches for it. Go naras do not sign observations.
   */
  readonly verification: "signed" | "voted" | "hearsay";
};

/**
 * Selects the events that meet all given conditions.
 *
 * @category Events
 */
export interface EventFilter<Type extends EventType = EventType, Payload = never> {
  /** A declaration from `storedEvent`. The results are then of the type {@link ServiceEvent}. */
  readonly kind?: ServiceEventKind<Payload> | undefined;
  /** Also narrows the TypeScript type of the results. */
  readonly types?: readonly Type[] | undefined;
  readonly kinds?: readonly EventKindName[] | undefined;
  /** The name of the event's author, actor, target or observer. */
  readonly nara?: string | undefined;
  /** The earliest `atMs`, inclusive. */
  readonly sinceMs?: number | undefined;
  /** The latest `atMs`, inclusive. */
  readonly untilMs?: number | undefined;
}

/**
 * The argument of `nara.events`.
 *
 * @category Events
 */
export interface LedgerQuery<Type extends EventType = EventType, Payload = never>
  extends EventFilter<Type, Payload> {
  /** Returns only this many events, the latest. Default: all. */
  readonly limit?: number | undefined;
}

/**
 * What a filter yields: a {@link ServiceEvent} if it has a `kind`, and otherwise a {@link LedgerEvent}.
 *
 * @category Events
 */
export type FilteredEvent<Type extends EventType, Payload> = [Payload] extends [never]
  ? LedgerEvent<Type>
  : ServiceEvent<Payload>;

/**
 * Reads a nara's ledger. The ledger is subjective: it lacks what this nara has not heard, what its
 * personality ignores, and what it has forgotten. The events of blocked and deleted naras are left out.
 *
 * @category Events
 */
export interface EventReader {
  /**
   * Returns the matching events of the ledger, oldest first.
   *
   * @throws `TypeError` if the query is invalid, or no service lists its `kind`
   */
  events<Type extends EventType = EventType, Payload = never>(
    query?: LedgerQuery<Type, Payload>,
  ): FilteredEvent<Type, Payload>[];
  /**
   * Yields the matching events that enter the ledger from this call on, until the nara stops. They
   * come in the order of arrival, and include old ones that neighbours remember. An `id` repeats if
   * a better verified copy arrives, or if the nara forgets the event and hears it again.
   *
   * @example
   * ```js
   * for await (const event of nara.follow({ types: ["tease"] }, { signal })) {
   *   if (event.type === "missed") console.log(`Missed ${event.count} teases`);
   *   else console.log(`${event.actor} teases ${event.target}`);
   * }
   * ```
   * @throws `TypeError` if the filter or an option is invalid, or no service lists the `kind`
   */
  follow<Type extends EventType = EventType, Payload = never>(
    filter?: EventFilter<Type, Payload>,
    options?: FollowOptions,
  ): AsyncIterableIterator<FilteredEvent<Type, Payload> | MissedEvents>;
}

/** A filter, applied to one ledger. */
export interface FilteredLedger<Selected> {
  matches(event: SyncEvent): boolean;
  /** Returns the matching events, oldest first. */
  find(): SyncEvent[];
  /**
   * Returns a function that describes matching events of the ledger, or returns undefined if the gate
   * omits one. It serves one synchronous pass.
   */
  openReader(): (event: SyncEvent) => Selected | undefined;
}

/** Decides what reaches a service or a program. The app's gate replaces the functions. */
export interface EventGate {
  /** Returns the rules for one synchronous pass. They return undefined for an event that is left out. */
  open(): {
    admitEvent(event: LedgerEvent): LedgerEvent | undefined;
    admitServiceEvent(event: ServiceEvent): ServiceEvent | undefined;
  };
  /** Returns whether the user or the operator has blocked a nara. */
  isBlocked(name: string, key: string | undefined): boolean;
  /** Notified when the gate may decide otherwise. */
  readonly changes: Listeners<void>;
}

interface ReaderState {
  readonly eventGate: EventGate;
  readonly ledger: Ledger;
  readonly serviceKinds: Pick<ServiceKinds, "has">;
}

function listOf(choices: readonly string[]) {
  const message = `must be an array of: ${choices.join(", ")}`;
  return v.optional(v.array(v.picklist(choices, message), message));
}
const time = v.optional(v.number("must be a time in Unix milliseconds"));

export const filterSchema = {
  kind: v.optional(v.custom(isServiceEventKind, "must be a declaration from storedEvent")),
  types: listOf(Object.keys(eventTypes)),
  kinds: listOf(Object.keys(eventKinds)),
  nara: v.optional(v.string("must be a name")),
  sinceMs: time,
  untilMs: time,
} satisfies Record<keyof EventFilter, v.GenericSchema>;

/** @param stopped aborts when the nara has stopped */
export const createEventReader = (state: ReaderState, stopped: AbortSignal): EventReader => ({
  events(query = {}) {
    validate({ ...filterSchema, limit: positiveInteger }, query);
    return readLatest(selectEvents(state, query), query.limit);
  },
  follow(filter = {}, options = {}) {
    validate(filterSchema, filter);
    const subscribe = subscriberTo(state.ledger, selectEvents(state, filter));
    return followEvents(subscribe, stopped, options);
  },
});

/**
 * Calls `listener` with each event of a service's kind that enters the ledger.
 *
 * @throws TypeError if no service lists the kind
 */
export const onServiceEvent = <Payload>(
  state: ReaderState,
  kind: ServiceEventKind<Payload>,
  listener: (event: FilteredEvent<EventType, Payload>) => void,
) => subscriberTo(state.ledger, selectEvents(state, { kind }))(listener);

function readLatest<Selected>(
  { find, openReader }: FilteredLedger<Selected>,
  limit: number | undefined,
) {
  const read = openReader();
  const latestFirst: Selected[] = [];
  for (const event of find().reverse()) {
    if (latestFirst.length === limit) break;
    const admitted = read(event);
    if (admitted !== undefined) latestFirst.push(admitted);
  }
  return latestFirst.reverse();
}

const subscriberTo =
  <Selected>(ledger: Ledger, { matches, openReader }: FilteredLedger<Selected>) =>
  (listener: (event: Selected) => void) =>
    ledger.onAdd(({ event }) => {
      const admitted = matches(event) ? openReader()(event) : undefined;
      return admitted === undefined ? undefined : listener(admitted);
    });

/** @throws TypeError if no service lists the filter's `kind`, because nothing could ever match */
export function selectEvents<Type extends EventType, Payload>(
  { ledger, serviceKinds, eventGate }: ReaderState,
  filter: EventFilter<Type, Payload>,
): FilteredLedger<FilteredEvent<Type, Payload>> {
  const { kind } = filter;
  if (kind !== undefined && !serviceKinds.has(kind)) throw new TypeError(describeUndeclared(kind));
  const matches = (event: SyncEvent): boolean => matchesFilter(event, filter);
  return {
    matches,
    find: () =>
      (kind ? ledger.ofKind("service") : ledger.events()).filter(matches).sort(compareEvents),
    openReader() {
      const { admitEvent, admitServiceEvent } = eventGate.open();
      // The cast is safe, because `Payload` is `never` exactly if the filter has no `kind`.
      return (event) =>
        (kind && event.kind === "service"
          ? admitServiceEvent(toServiceEvent(kind, event))
          : admitEvent(toLedgerEvent(ledger, event))) as FilteredEvent<Type, Payload> | undefined;
    },
  };
}

function matchesFilter(event: SyncEvent, filter: EventFilter<EventType, unknown>): boolean {
  const { kind, types, kinds, nara, sinceMs = -Infinity, untilMs = Infinity } = filter;
  if (kind !== undefined && !isOfKind(event, kind)) return false;
  const [{ type, actor, target, observer }, atMs] = [factsOf(event), msOf(event.tsNs)];
  return (
    (types?.includes(type) ?? true) &&
    (kinds?.includes(event.kind) ?? true) &&
    (nara === undefined || [actor, target, observer].includes(nara)) &&
    atMs >= sinceMs &&
    atMs <= untilMs
  );
}

const isOfKind = ({ kind, payload }: SyncEvent, declared: ServiceEventKind): boolean =>
  kind === "service" && payload.kind === declared.kind && payload.version === declared.version;

/** Orders events by time. Ids break ties, so that the order of arrival does not matter. */
export const compareEvents = (a: SyncEvent, b: SyncEvent): number =>
  Number(a.tsNs - b.tsNs) || (a.id < b.id ? -1 : 1);

/** Describes an event that is in the ledger, and has passed a filter for `Type`. */
export function toLedgerEvent<Type extends EventType>(
  ledger: Ledger,
  event: SyncEvent,
): LedgerEvent<Type> {
  const { id, kind, tsNs } = event;
  const proof = kind === "checkpoint" ? "voted" : "signed";
  const verification = ledger.trustOf(id)?.proof === "proven" ? proof : "hearsay";
  const stored = { id, kind, atMs: msOf(tsNs), verification };
  // V8 is much slower at adding a property after a spread, and at reading the result.
  return Object.assign({}, factsOf(event), stored) as LedgerEvent<Type>;
}
