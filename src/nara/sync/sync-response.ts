/**
 * Encodes and parses the response to a sync request, which is a signed list of events
 * (docs/reference/protocol/events-and-ledger.md §6).
 */

import { nsPerS } from "../base/nanoseconds.ts";
import { noSharing, type SignatureClaim } from "../base/ports.ts";
import { ok, type Result } from "../base/result.ts";
import { encodeGo, int64, list, omitEmpty, raw, struct, text } from "../codec/go-types.ts";
import type { JsonError } from "../codec/json-reader.ts";
import { encodeSyncEvent, hasIdField, type SyncEvent, withKnownId } from "../events/sync-event.ts";
import {
  type Author,
  type Coroutine,
  type EventList,
  idsOf,
  listClaim,
  readEventList,
  readListMessage,
  signList,
} from "./event-list.ts";

/** The wire format. Its events are already serialised as JSON. */
export const syncResponse = struct({
  from: text,
  events: list(raw),
  next_cursor: omitEmpty(text),
  /** Unix seconds. */
  ts: omitEmpty(int64),
  sig: omitEmpty(text),
});

export interface EventPage {
  /** The oldest first. */
  readonly events: readonly SyncEvent[];
  /** The cursor for the next request; undefined if this is the last page. */
  readonly nextCursor: string | undefined;
}

export interface SyncResponse extends EventList {
  /** The name of the responder. */
  readonly from: string;
  /** The cursor as received. It is not signed, so use {@link cursorAfter} instead. */
  readonly nextCursor: string | undefined;
  /** Unix seconds. */
  readonly atS: bigint;
  /** Base64. */
  readonly signature: string;
}

export interface WrittenResponse {
  readonly json: string;
  readonly eventCount: number;
}

/**
 * Encodes and signs a response. If the events exceed the size limit, the response contains the
 * first events and a cursor for the rest.
 *
 * @param printEvent serialises one event, and may cache its results
 */
export function writeSyncResponse(
  { events, nextCursor }: EventPage,
  author: Author,
  nowNs: bigint,
  printEvent?: PrintEvent,
): WrittenResponse {
  const atS = nowNs / nsPerS;
  const texts = printFirstThatFit(events, printEvent);
  const leftOutNs = events[texts.length]?.tsNs;
  // A cursor is a timestamp, so events with the same timestamp must be on the same page. Split them
  // only if they alone exceed the size limit.
  const end = events.findIndex(({ tsNs }) => tsNs === leftOutNs);
  const sent = events.slice(0, end > 0 ? end : texts.length);
  const json = encodeGo(syncResponse, {
    from: author.name,
    events: sent.length === 0 ? null : texts.slice(0, sent.length),
    next_cursor: leftOutNs === undefined ? (nextCursor ?? "") : String(sent.at(-1)?.tsNs),
    ts: atS,
    sig: signList(headOf(author.name, atS), idsOf(sent), author.keyPair),
  });
  return { json, eventCount: sent.length };
}

/**
 * Parses a response incrementally. As in the reference, any text after the first JSON value is
 * ignored.
 */
export function* readSyncResponse(source: string): Coroutine<Result<SyncResponse, JsonError>> {
  const wire = yield* readListMessage(source, {
    from: text,
    next_cursor: text,
    ts: int64,
    sig: text,
  });
  if (!wire.ok) return wire;
  const { head, events, ids } = wire.value;
  const { from, ts: atS, sig: signature } = head;
  const nextCursor = head.next_cursor || undefined;
  return ok({ ...readEventList(events, ids), from, nextCursor, atS, signature });
}

/**
 * Returns the digest and signature to verify with the responder's key; undefined if the key or the
 * signature is malformed.
 */
export const syncResponseClaim = (
  { from, atS, ids, signature }: SyncResponse,
  publicKey: Uint8Array,
): SignatureClaim | undefined => listClaim(headOf(from, atS), ids, signature, publicKey);

/**
 * Returns the cursor for the next page, or undefined if this page is the last. The cursor in the
 * response is not signed, so the timestamp of the latest event is used instead. A page that does
 * not advance the cursor counts as the last.
 *
 * @param requestCursorNs the cursor of the request, in Unix nanoseconds
 */
export function cursorAfter(
  { events, nextCursor }: SyncResponse,
  requestCursorNs: bigint,
): bigint | undefined {
  if (nextCursor === undefined) return undefined;
  let lastNs = requestCursorNs;
  for (const { tsNs } of events) if (tsNs > lastNs) lastNs = tsNs;
  return lastNs > requestCursorNs ? lastNs : undefined;
}

const headOf = (from: string, atS: bigint): string => `${from}:${atS}:`;

export type PrintEvent = (event: SyncEvent) => string;

/**
 * The maximum size of the events in one response, in UTF-16 code units. A page of 5000 typical
 * events has 2.5 million units. A code unit takes at most three bytes in UTF-8, so a response
 * always fits into `maxBatchBytes`.
 */
export const maxListUnits = 4 * 1024 * 1024;

/**
 * Serialises as many of the leading events as fit into {@link maxListUnits}, including separators.
 */
export function printFirstThatFit(
  events: readonly SyncEvent[],
  printEvent: PrintEvent = encodeSyncEvent,
): string[] {
  const texts: string[] = [];
  let units = 0;
  for (const event of events) {
    const text = printEvent(event);
    units += text.length + 1;
    if (units > maxListUnits) break;
    texts.push(text);
  }
  return texts;
}

/**
 * Creates a memoized event serialiser. Serialisation dominates the cost of a sync response, and
 * consecutive responses share many events.
 *
 * A full cache is cleared entirely, because evicting only the oldest entries would cost more than
 * serialising them again.
 *
 * @param maxUnits the capacity of the cache, in UTF-16 code units
 * @param idOf returns the known id of a nara, which is filled into its hey_there and chau events
 */
export function createEventPrinter(
  maxUnits: number,
  idOf: (name: string) => string | undefined,
  sharing = noSharing,
): PrintEvent {
  const print = sharing.once(`printer of ${maxUnits}`, encodeSyncEvent, () =>
    createCachingPrinter(maxUnits),
  );
  // Do not cache hey_there and chau events, because their author's id may become known later, which
  // changes their JSON.
  return (event) => (hasIdField(event) ? encodeSyncEvent(withKnownId(event, idOf)) : print(event));
}

function createCachingPrinter(maxUnits: number): PrintEvent {
  const texts = new Map<SyncEvent, string>();
  let units = 0;

  return (event) => {
    const cached = texts.get(event);
    if (cached !== undefined) return cached;
    const text = encodeSyncEvent(event);
    if (units + text.length > maxUnits) {
      texts.clear();
      units = 0;
    }
    texts.set(event, text);
    units += text.length;
    return text;
  };
}
