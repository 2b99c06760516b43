/**
 * `POST /events/sync`: reads a request, selects the events and signs the answer
 * (docs/reference/protocol/events-and-ledger.md §6).
 *
 * | mode | events in the answer |
 * |---|---|
 * | `sample` | a random sample (sample.ts) |
 * | `page` | all, page by page |
 * | `recent` | the latest |
 * | anything else | every n-th |
 */

import { maxBatchEvents, maxSyncEvents } from "../base/limits.ts";
import { type Outcome, refuse } from "../base/outcome.ts";
import type { Random } from "../base/ports.ts";
import {
  decodeGoStream,
  int64,
  list,
  omitEmpty,
  struct,
  text,
  type ValueOf,
} from "../codec/go-types.ts";
import { isEvidence } from "../events/social.ts";
import {
  actorOf,
  newestFirst,
  oldestFirst,
  type SyncEvent,
  targetOf,
} from "../events/sync-event.ts";
import type { Ledger } from "../ledger/ledger.ts";
import type { Author } from "./event-list.ts";
import { sampleEvents } from "./sample.ts";
import { type EventPage, type PrintEvent, writeSyncResponse } from "./sync-response.ts";

/** The wire format. */
export const syncRequest = struct({
  from: text,
  services: list(text),
  subjects: list(text),
  /** "sample", "page" or "recent". Anything else means the old mode. */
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
});

export interface SyncAnswerer extends Author {
  readonly nowNs: bigint;
  readonly random: Pick<Random, "bytes">;
  /** Prints an event. It may remember the texts. */
  readonly printEvent: PrintEvent;
}

/** Number of events in an answer to `recent` if the request contains no valid number (§6). */
const defaultRecentEvents = 100;

export type SyncRequest = ValueOf<typeof syncRequest>;

/** The filter of a request. On the wire, kinds of events are called services. */
export interface EventFilter {
  /** Null or empty means all. */
  readonly services: readonly string[] | null;
  /** Names of actor or target. Null or empty means all. */
  readonly subjects: readonly string[] | null;
}

const noFilter: EventFilter = { services: null, subjects: null };

/**
 * Among the kinds, it leaves out evidence, which most social events are. For Go naras it is a kind without events,
 * so they send evidence too.
 */
export const withoutEvidence = "without-evidence";

/** Returns a function that tells whether an event matches the filter. */
export function matcherOf({ services, subjects }: EventFilter): (event: SyncEvent) => boolean {
  const kinds = new Set<string>(services);
  const names = new Set(subjects);
  if (kinds.size === 0 && names.size === 0) return () => true;
  return (event) =>
    (kinds.size === 0 || kinds.has(event.kind)) &&
    !(event.kind === "social" && kinds.has(withoutEvidence) && isEvidence(event.payload)) &&
    (names.size === 0 || names.has(actorOf(event)) || names.has(targetOf(event)));
}

/** Reads the body of a request. The refusal is the text of the answer with status 400. */
export function readSyncRequest(body: string): Outcome<SyncRequest> {
  const request = decodeGoStream(syncRequest, body);
  if (!request.ok) return refuse("Invalid JSON");
  return request.value.from === "" ? refuse("from is required") : request;
}

/**
 * Returns the shareable events from which a sync request can be answered. In a large ledger it
 * reads only the part that the request is about.
 */
export function eventsForRequest(
  request: SyncRequest,
  ledger: Pick<Ledger, "since" | "mayShare" | "ofKind" | "newest" | "sharedSamplePool">,
): Iterable<SyncEvent> {
  const matches = matcherOf(request);
  const isIncluded = (event: SyncEvent): boolean => matches(event) && ledger.mayShare(event);
  // Naras that start ask for all checkpoints. There are few of them.
  if (request.services?.length === 1 && request.services[0] === "checkpoint") {
    return ledger.ofKind("checkpoint").filter(isIncluded);
  }
  switch (request.mode) {
    case "sample":
      return ledger.sharedSamplePool();
    case "page":
      return ledger.since(parseCursor(request.cursor), maxBatchEvents, isIncluded);
    case "recent": {
      const last = ledger.newest(recentSize(request), isIncluded).at(-1);
      // Of several events with the time of the last one, the answer contains those that arrived
      // first.
      return last === undefined ? [] : ledger.since(last.tsNs - 1n, undefined, isIncluded);
    }
    default:
      return request.since_time > 0n
        ? ledger.since(request.since_time, undefined, isIncluded)
        : ledger.sharedSamplePool();
  }
}

/**
 * Writes the answer to a request.
 *
 * @param events all events that may be shared, or at least those that this request needs
 */
export function writeSyncAnswer(
  request: SyncRequest,
  events: Iterable<SyncEvent>,
  answerer: SyncAnswerer,
): string {
  const page = selectEvents(request, events, answerer);
  return writeSyncResponse(page, answerer, answerer.nowNs, answerer.printEvent);
}

function selectEvents(
  request: SyncRequest,
  events: Iterable<SyncEvent>,
  { name: me, nowNs, random }: SyncAnswerer,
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

/** Largest number of events in an answer to `recent`. */
const recentSize = ({ limit }: Pick<SyncRequest, "limit">): number =>
  sizeOf(limit, defaultRecentEvents);

/** Returns the default for numbers outside 1 to 5000. */
const sizeOf = (request: bigint, defaultSize: number): number =>
  request <= 0n || request > BigInt(maxSyncEvents) ? defaultSize : Number(request);

const singlePage = (events: readonly SyncEvent[]): EventPage => ({ events, nextCursor: "" });

/**
 * Returns all events page by page, the oldest first, for naras that need all of them: for backups
 * and checkpoints (docs/reference/protocol/events-and-ledger.md §6).
 *
 * Returns the oldest `size` events after the cursor. A cursor is a time. So the page also contains
 * all other events with the same time as its last one, but at most another {@link maxSyncEvents}.
 *
 * @param cursor decimal nanoseconds, as received; invalid texts count as 0
 */
export function eventPage(
  events: Iterable<SyncEvent>,
  cursor: string,
  size: number,
  filter: EventFilter = noFilter,
): EventPage {
  const afterNs = parseCursor(cursor);
  const matches = matcherOf(filter);
  const sorted = oldestFirst([...events].filter((event) => event.tsNs > afterNs && matches(event)));
  const lastNs = sorted[size - 1]?.tsNs;
  if (lastNs === undefined) return { events: sorted, nextCursor: "" };
  let end = size;
  while (sorted[end]?.tsNs === lastNs && end < size + maxSyncEvents) end++;
  return { events: sorted.slice(0, end), nextCursor: String(lastNs) };
}

/**
 * Reads a cursor as Go does: an optional sign and digits, within an int64. Anything else gives 0.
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
  filter: EventFilter = noFilter,
): readonly SyncEvent[] {
  return newestFirst([...events].filter(matcherOf(filter))).slice(0, limit);
}

export interface EventSlice {
  /** Only later events are included; 0 or less means all. */
  readonly sinceNs: bigint;
  /** Number of the slice, from 0. Invalid numbers mean the first slice. */
  readonly index: bigint;
  /** Number of slices, at least 1. */
  readonly total: bigint;
  /** Largest number of events. If there are more, the newest are returned. */
  readonly maxEvents: number;
}

/**
 * The old way to distribute the work among neighbours: each sends every n-th event
 * (docs/reference/protocol/events-and-ledger.md §6, legacy mode).
 *
 * Returns every `total`-th event, beginning with number `index`, the oldest first.
 */
export function eventSlice(
  events: Iterable<SyncEvent>,
  { sinceNs, index, total, maxEvents }: EventSlice,
  filter: EventFilter = noFilter,
): readonly SyncEvent[] {
  const matches = matcherOf(filter);
  const chosen = [...events].filter(
    (event) => (sinceNs <= 0n || event.tsNs > sinceNs) && matches(event),
  );
  const step = Number(total < 1n ? 1n : total);
  const first = index < 0n || index >= total ? 0 : Number(index);
  const slice = oldestFirst(chosen).filter((_, at) => at % step === first);
  return slice.slice(Math.max(0, slice.length - maxEvents));
}
