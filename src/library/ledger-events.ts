/** The events of the ledger as the library shows them, and the filter that selects them. */
import * as v from "valibot";
import { namesOf } from "../app/activity/activity.ts";
import { events as sentences } from "../locales/en/events.ts";
import { msOf } from "../nara/base/nanoseconds.ts";
import { type EventFacts, factsOf } from "../nara/events/event-facts.ts";
import { type EventKindName, eventKinds, type SyncEvent } from "../nara/events/sync-event.ts";
import type { Ledger } from "../nara/ledger/ledger.ts";

/**
 * What an event says, such as `"tease"` or `"restart"`.
 *
 * @category Events
 * @useDeclaredType
 */
export type EventType = EventFacts["type"];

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
export interface EventFilter<Type extends EventType = EventType> {
  /** Also narrows the TypeScript type of the results. */
  readonly types?: readonly Type[] | undefined;
  readonly kinds?: readonly EventKindName[] | undefined;
  /** The name of the event's actor, target or observer. */
  readonly nara?: string | undefined;
  /** The earliest `atMs`, inclusive. */
  readonly sinceMs?: number | undefined;
  /** The latest `atMs`, inclusive. */
  readonly untilMs?: number | undefined;
}

function listOf(choices: readonly string[]) {
  const message = `must be an array of: ${choices.join(", ")}`;
  return v.optional(v.array(v.picklist(choices, message), message));
}
const time = v.optional(v.number("must be a time in Unix milliseconds"));

export const filterSchema = {
  types: listOf(Object.keys(sentences)),
  kinds: listOf(Object.keys(eventKinds)),
  nara: v.optional(v.string("must be a name")),
  sinceMs: time,
  untilMs: time,
} satisfies Record<keyof EventFilter, v.GenericSchema>;

export function matches(event: SyncEvent, filter: EventFilter): boolean {
  const { types, kinds, nara, sinceMs = -Infinity, untilMs = Infinity } = filter;
  const [facts, atMs] = [factsOf(event), msOf(event.tsNs)];
  return (
    (types?.includes(facts.type) ?? true) &&
    (kinds?.includes(event.kind) ?? true) &&
    (nara === undefined || namesOf(facts).includes(nara)) &&
    atMs >= sinceMs &&
    atMs <= untilMs
  );
}

/** Orders events by time. Ids break ties, so that the order of arrival does not matter. */
export const compareEvents = (a: SyncEvent, b: SyncEvent): number =>
  Number(a.tsNs - b.tsNs) || (a.id < b.id ? -1 : 1);

/** Returns the matching events, oldest first. */
export const findEvents = (ledger: Ledger, filter: EventFilter): SyncEvent[] =>
  ledger
    .events()
    .filter((event) => matches(event, filter))
    .sort(compareEvents);

/** Describes an event that is in the ledger, and has passed a filter for `Type`. */
export function toLedgerEvent<Type extends EventType>(
  ledger: Ledger,
  event: SyncEvent,
): LedgerEvent<Type> {
  const { id, kind, tsNs } = event;
  const proof = kind === "checkpoint" ? "voted" : "signed";
  const verification = ledger.trustOf(id)?.proof === "proven" ? proof : "hearsay";
  return { ...factsOf(event), id, kind, atMs: msOf(tsNs), verification } as LedgerEvent<Type>;
}
