/**
 * `POST /events/sync`: reads a request, selects the events and signs the answer
 * (docs/reference/protocol/events-and-ledger.md §6).
 *
 * | mode | events in the answer |
 * |---|---|
 * | `sample` | a random sample (sample.ts) |
 * | `page` | all, page by page (page.ts) |
 * | `recent` | the latest (recent.ts) |
 * | anything else | every n-th (slices.ts) |
 */

import { maxSyncEvents } from "../base/limits.ts";
import { type Outcome, refuse } from "../base/outcome.ts";
import type { Random } from "../base/ports.ts";
import { decodeGoStream, type ValueOf } from "../codec/go-types.ts";
import { syncRequest } from "../events/event-messages.ts";
import type { SyncEvent } from "../events/sync-event.ts";
import type { PrintEvent } from "./event-printer.ts";
import { type EventPage, eventPage } from "./page.ts";
import { recentEvents } from "./recent.ts";
import { sampleEvents } from "./sample.ts";
import type { Author } from "./signed-list.ts";
import { eventSlice } from "./slices.ts";
import { writeSyncResponse } from "./sync-response.ts";

export interface SyncAnswerer extends Author {
  readonly nowNs: bigint;
  readonly random: Pick<Random, "bytes">;
  /** Prints an event. It may remember the texts. */
  readonly printEvent: PrintEvent;
}

/** Number of events in an answer to `recent` if the request contains no valid number (§6). */
const defaultRecentEvents = 100;

export type SyncRequest = ValueOf<typeof syncRequest>;

/** Reads the body of a request. The refusal is the text of the answer with status 400. */
export function readSyncRequest(body: string): Outcome<SyncRequest> {
  const request = decodeGoStream(syncRequest, body);
  if (!request.ok) return refuse("Invalid JSON");
  return request.value.from === "" ? refuse("from is required") : request;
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
      return singlePage(sampleEvents(events, size, { me, nowNs, random }, request));
    }
    case "page":
      return eventPage(events, request.cursor, sizeOf(request.page_size, maxSyncEvents), request);
    case "recent":
      return singlePage(recentEvents(events, recentSize(request), request));
    default:
      return singlePage(
        eventSlice(
          events,
          {
            sinceNs: request.since_time,
            index: request.slice_index,
            total: request.slice_total,
            maxEvents: sizeOf(request.max_events, maxSyncEvents),
          },
          request,
        ),
      );
  }
}

/** Largest number of events in an answer to `recent`. */
export const recentSize = ({ limit }: Pick<SyncRequest, "limit">): number =>
  sizeOf(limit, defaultRecentEvents);

/** Returns the default for numbers outside 1 to 5000. */
const sizeOf = (request: bigint, defaultSize: number): number =>
  request <= 0n || request > BigInt(maxSyncEvents) ? defaultSize : Number(request);

const singlePage = (events: readonly SyncEvent[]): EventPage => ({ events, nextCursor: "" });
