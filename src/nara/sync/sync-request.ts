/**
 * The server side of `POST /events/sync`: parses a request, selects the events, and encodes the
 * signed response (docs/reference/protocol/events-and-ledger.md §6).
 *
 * | mode | events in the response |
 * |---|---|
 * | `sample` | a weighted random sample (sample.ts) |
 * | `page` | all events, with cursor pagination |
 * | `recent` | the latest events |
 * | anything else (legacy) | every n-th event |
 */

import { maxBatchEvents, maxSyncEvents } from "../base/limits.ts";
import type { Random } from "../base/ports.ts";
import { err, type Result } from "../base/result.ts";
import {
  bool,
  decodeGoStream,
  int64,
  list,
  omitEmpty,
  struct,
  text,
  type ValueOf,
} from "../codec/go-types.ts";
import {
  actorOf,
  newestFirst,
  oldestFirst,
  type SyncEvent,
  targetOf,
} from "../events/sync-event.ts";
import type { Ledger } from "../ledger/ledger.ts";
import type { Author } from "./event-list.ts";
import { filterPool, sampleEvents } from "./sample.ts";
import {
  type EventPage,
  type PrintEvent,
  type WrittenResponse,
  writeSyncResponse,
} from "./sync-response.ts";

/** The wire format. */
export const syncRequest = struct({
  from: text,
  services: list(text),
  subjects: list(text),
  /** See the table above. */
  mode: omitEmpty(text),
  sample_size: omitEmpty(int64),
  /** Decimal nanoseconds. */
  cursor: omitEmpty(text),
  page_size: omitEmpty(int64),
  limit: omitEmpty(int64),
  /** Nanoseconds. */
  since_time: omitEmpty(int64),
  slice_index: omitEmpty(int64),
  slice_total: omitEmpty(int64),
  max_events: omitEmpty(int64),
  /**
   * An extension that Go naras ignore. Our naras set it to also receive the events that are withheld
   * from Go naras (life/go-naras.ts), because they sync before their first heartbeat.
   */
  unfiltered: omitEmpty(bool),
});

export interface SyncResponder extends Author {
  readonly nowNs: bigint;
  readonly random: Pick<Random, "bytes">;
  /** Serialises an event. The function may cache its results. */
  readonly printEvent: PrintEvent;
}

/** The default number of events in `recent` mode, used if the request has no valid limit (§6). */
const defaultRecentEvents = 100;

export type SyncRequest = ValueOf<typeof syncRequest>;

/** The filter of a request. On the wire, kinds of events are called services. */
export interface SyncFilter {
  /** The kinds of events to include. Null or empty means all. */
  readonly services: readonly string[] | null;
  /** The names to match against an event's actor or target. Null or empty means all. */
  readonly subjects: readonly string[] | null;
}

const noFilter: SyncFilter = { services: null, subjects: null };

/** Returns a predicate for the events that match the filter. */
export function matcherOf({ services, subjects }: SyncFilter): (event: SyncEvent) => boolean {
  const kinds = new Set<string>(services);
  const names = new Set(subjects);
  if (kinds.size === 0 && names.size === 0) return () => true;
  return (event) =>
    (kinds.size === 0 || kinds.has(event.kind)) &&
    (names.size === 0 || names.has(actorOf(event)) || names.has(targetOf(event)));
}

/** Parses the body of a request. The error is the body of the 400 response. */
export function readSyncRequest(body: string): Result<SyncRequest> {
  const request = decodeGoStream(syncRequest, body);
  if (!request.ok) return err("Invalid JSON");
  return request.value.from === "" ? err("from is required") : request;
}

/**
 * Returns the shareable events that are candidates for the response. Where possible, only the
 * relevant part of the ledger is read.
 *
 * @param maySend Returns whether the requester may receive an event.
 */
export function eventsForRequest(
  request: SyncRequest,
  ledger: Ledger,
  maySend: (event: SyncEvent) => boolean = () => true,
): Iterable<SyncEvent> {
  const matches = matcherOf(request);
  const isIncluded = (event: SyncEvent): boolean =>
    matches(event) && ledger.mayShare(event) && maySend(event);
  // Fast path: every nara requests all checkpoints at startup, and they are only a small part of
  // the ledger.
  if (request.services?.length === 1 && request.services[0] === "checkpoint") {
    return ledger.ofKind("checkpoint").filter(isIncluded);
  }
  switch (request.mode) {
    case "sample":
      return filterPool(ledger.sharedSamplePool(), maySend);
    case "page":
      return ledger.since(parseCursor(request.cursor), maxBatchEvents, isIncluded);
    case "recent": {
      const last = ledger.newest(recentSize(request), isIncluded).at(-1);
      // Include all events with the oldest selected timestamp. `recentEvents` then chooses among
      // them by order of arrival.
      return last === undefined ? [] : ledger.since(last.tsNs - 1n, undefined, isIncluded);
    }
    default:
      return request.since_time > 0n
        ? ledger.since(request.since_time, undefined, isIncluded)
        : filterPool(ledger.sharedSamplePool(), maySend);
  }
}

/**
 * Selects the events for a request, and returns the signed response as JSON.
 *
 * @param events all shareable events, or the candidates from `eventsForRequest`
 */
export function respondToSync(
  request: SyncRequest,
  events: Iterable<SyncEvent>,
  responder: SyncResponder,
): WrittenResponse {
  const page = selectEvents(request, events, responder);
  return writeSyncResponse(page, responder, responder.nowNs, responder.printEvent);
}

function selectEvents(
  request: SyncRequest,
  events: Iterable<SyncEvent>,
  { name: me, nowNs, random }: SyncResponder,
): EventPage {
  switch (request.mode) {
    case "sample": {
      const size = sizeOf(request.sample_size, maxSyncEvents);
      return singlePage(sampleEvents(events, size, { me, nowNs, random }, matcherOf(request)));
    }
    case "page":
      return eventPage(events, request.cursor, sizeOf(request.page_size, maxSyncEvents), request);
    case "recent":
      return singlePage(recentEvents(events, recentSize(request), request));
    default: {
      const { since_time: sinceNs, slice_index: index, slice_total: total } = request;
      const maxEvents = sizeOf(request.max_events, maxSyncEvents);
      return singlePage(eventSlice(events, { sinceNs, index, total, maxEvents }, request));
    }
  }
}

/** Returns the maximum number of events in a `recent` response. */
const recentSize = ({ limit }: Pick<SyncRequest, "limit">): number =>
  sizeOf(limit, defaultRecentEvents);

/** Returns the requested size, or `defaultSize` if it is outside the range 1 to 5000. */
const sizeOf = (requested: bigint, defaultSize: number): number =>
  requested <= 0n || requested > BigInt(maxSyncEvents) ? defaultSize : Number(requested);

const singlePage = (events: readonly SyncEvent[]): EventPage => ({ events, nextCursor: undefined });

/**
 * Returns one page of events, oldest first. Peers use pagination to fetch all events for backups
 * and checkpoints (docs/reference/protocol/events-and-ledger.md §6).
 *
 * The page contains the oldest `size` events after the cursor. Because a cursor is a timestamp, the
 * page is extended by all events that share its last timestamp, up to another {@link
 * maxSyncEvents}.
 *
 * @param cursor decimal nanoseconds, as received. An invalid cursor counts as 0
 */
export function eventPage(
  events: Iterable<SyncEvent>,
  cursor: string,
  size: number,
  filter: SyncFilter = noFilter,
): EventPage {
  const afterNs = parseCursor(cursor);
  const matches = matcherOf(filter);
  const sorted = oldestFirst([...events].filter((event) => event.tsNs > afterNs && matches(event)));
  const lastNs = sorted[size - 1]?.tsNs;
  if (lastNs === undefined) return { events: sorted, nextCursor: undefined };
  let end = size;
  while (sorted[end]?.tsNs === lastNs && end < size + maxSyncEvents) end++;
  return { events: sorted.slice(0, end), nextCursor: String(lastNs) };
}

/**
 * Parses a cursor as Go parses an int64: an optional sign followed by digits. Returns 0 for any
 * other text.
 */
export function parseCursor(text: string): bigint {
  if (!/^[+-]?\d{1,40}$/.test(text)) return 0n;
  const value = BigInt(text.replace(/^\+/, ""));
  return BigInt.asIntN(64, value) === value ? value : 0n;
}

/** Returns the latest events, the newest first (docs/reference/protocol/events-and-ledger.md §6). */
export function recentEvents(
  events: Iterable<SyncEvent>,
  limit: number,
  filter: SyncFilter = noFilter,
): readonly SyncEvent[] {
  return newestFirst([...events].filter(matcherOf(filter))).slice(0, limit);
}

export interface EventSlice {
  /** Only later events are included; 0 or less means all. */
  readonly sinceNs: bigint;
  /** The 0-based index of the slice. An index out of range selects the first slice. */
  readonly index: bigint;
  /** Number of slices, at least 1. */
  readonly total: bigint;
  /** The maximum number of events. If there are more, the newest are returned. */
  readonly maxEvents: number;
}

/**
 * Returns every `total`-th event, starting at `index`, oldest first. The legacy mode uses such
 * slices to spread one sync across several neighbours (docs/reference/protocol/events-and-ledger.md
 * §6, legacy mode).
 */
export function eventSlice(
  events: Iterable<SyncEvent>,
  { sinceNs, index, total, maxEvents }: EventSlice,
  filter: SyncFilter = noFilter,
): readonly SyncEvent[] {
  const matches = matcherOf(filter);
  const chosen = [...events].filter(
    (event) => (sinceNs <= 0n || event.tsNs > sinceNs) && matches(event),
  );
  const step = Number(total < 1n ? 1n : total);
  const first = index < 0n || index >= total ? 0 : Number(index);
  const slice = oldestFirst(chosen).filter((_, position) => position % step === first);
  return slice.slice(Math.max(0, slice.length - maxEvents));
}
