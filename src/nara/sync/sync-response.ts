/**
 * The answer to a sync request: a signed list of events (docs/reference/protocol/events-and-ledger.md §6).
 */

import { nsPerS } from "../base/nanoseconds.ts";
import { accept, type Outcome } from "../base/outcome.ts";
import { noSharing, type SignatureClaim } from "../base/ports.ts";
import { encodeGo, int64, list, omitEmpty, raw, struct, text } from "../codec/go-types.ts";
import type { JsonRefusal } from "../codec/json-reader.ts";
import { encodeSyncEvent, hasIdField, type SyncEvent, withKnownId } from "../events/sync-event.ts";
import {
  type Author,
  type EventList,
  type InSteps,
  idsOf,
  listClaim,
  readEventList,
  readListMessage,
  signList,
} from "./event-list.ts";

/** The wire format. Its events are already printed as JSON. */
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
  /** The cursor for the next request; "" if this is the last page. */
  readonly nextCursor: string;
}

export interface SyncResponse extends EventList {
  /** Name of the nara that answers. */
  readonly from: string;
  /** As received. It is not signed, so use {@link cursorAfter}. */
  readonly nextCursor: string;
  /** Unix seconds. */
  readonly atS: bigint;
  /** Base64. */
  readonly signature: string;
}

/**
 * Writes the response. If the events are too large for one answer, it contains the first ones and
 * always a cursor.
 *
 * @param printEvent prints one event; it may remember the texts
 */
export function writeSyncResponse(
  { events, nextCursor }: EventPage,
  author: Author,
  nowNs: bigint,
  printEvent?: PrintEvent,
): string {
  const atS = nowNs / nsPerS;
  const texts = printFirstThatFit(events, printEvent);
  const leftOutNs = events[texts.length]?.tsNs;
  // A cursor is a time, so events of the same time stay together, unless they alone are too large.
  const end = events.findIndex(({ tsNs }) => tsNs === leftOutNs);
  const sent = events.slice(0, end > 0 ? end : texts.length);
  return encodeGo(syncResponse, {
    from: author.name,
    events: sent.length === 0 ? null : texts.slice(0, sent.length),
    next_cursor: leftOutNs === undefined ? nextCursor : String(sent.at(-1)?.tsNs),
    ts: atS,
    sig: signList(headOf(author.name, atS), idsOf(sent), author.keyPair),
  });
}

/** Reads the first value in a text. Anything may follow, as in the reference. */
export function* readSyncResponse(source: string): InSteps<Outcome<SyncResponse, JsonRefusal>> {
  const wire = yield* readListMessage(source, {
    from: text,
    next_cursor: text,
    ts: int64,
    sig: text,
  });
  if (!wire.ok) return wire;
  const { head, events, ids } = wire.value;
  const { from, next_cursor: nextCursor, ts: atS, sig: signature } = head;
  return accept({ ...readEventList(events, ids), from, nextCursor, atS, signature });
}

/** The signature to verify with the key of the nara that answered; undefined if there is none. */
export const syncResponseClaim = (
  { from, atS, ids, signature }: SyncResponse,
  publicKey: Uint8Array,
): SignatureClaim | undefined => listClaim(headOf(from, atS), ids, signature, publicKey);

/**
 * The cursor for the next page; undefined if this was the last one. It is the time of the last
 * event, because the cursor in the response is not signed. If the page contains no later event, it
 * is the last one.
 *
 * @param asked cursor of the request, Unix nanoseconds
 */
export function cursorAfter(
  { events, nextCursor }: SyncResponse,
  asked: bigint,
): bigint | undefined {
  if (nextCursor === "") return undefined;
  let lastNs = asked;
  for (const { tsNs } of events) if (tsNs > lastNs) lastNs = tsNs;
  return lastNs > asked ? lastNs : undefined;
}

const headOf = (from: string, atS: bigint): string => `${from}:${atS}:`;

export type PrintEvent = (event: SyncEvent) => string;

/**
 * UTF-16 units of the events in one answer. A page of 5000 usual events has 2.5 million. A unit has
 * three bytes at most, so an answer always fits into `maxBatchBytes`.
 */
export const maxListUnits = 4 * 1024 * 1024;

/** Prints the first events, as many as fit into {@link maxListUnits} with their commas. */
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
 * Remembers the JSON of recently sent events. Printing takes most of the time of a sync answer, and
 * the next answer contains many of the same events.
 *
 * When the memory is full, all texts are forgotten. Finding the oldest ones would take longer than
 * printing them.
 *
 * @param maxUnits largest number of UTF-16 units to remember
 * @param idOf see `withKnownId`
 */
export function createEventPrinter(
  maxUnits: number,
  idOf: (name: string) => string,
  sharing = noSharing,
): PrintEvent {
  const print = sharing.once(`printer of ${maxUnits}`, encodeSyncEvent, () =>
    rememberTexts(maxUnits),
  );
  // Not remembered, because the id may become known later.
  return (event) => (hasIdField(event) ? encodeSyncEvent(withKnownId(event, idOf)) : print(event));
}

function rememberTexts(maxUnits: number): PrintEvent {
  const texts = new Map<SyncEvent, string>();
  let units = 0;

  return (event) => {
    const known = texts.get(event);
    if (known !== undefined) return known;
    const text = flattened(encodeSyncEvent(event));
    if (units + text.length > maxUnits) {
      texts.clear();
      units = 0;
    }
    texts.set(event, text);
    units += text.length;
    return text;
  };
}

/**
 * Returns the same text, but makes V8 store it in one piece. V8 stores a concatenated text as a
 * tree of its parts until somebody reads a character. For an event the tree takes 1800 bytes, the
 * text 500.
 */
function flattened(text: string): string {
  text.charCodeAt(0);
  return text;
}
