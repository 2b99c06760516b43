/**
 * The changes feed, `POST /events/changes`: the ids of a ledger's events in their order of arrival,
 * as in CouchDB's replication. Unlike a query by timestamp, it finds an old event that arrived late.
 * The reference has no such endpoint (docs/explanation/events.md).
 *
 * The requester holds the cursor, so the feed keeps no state. A cursor is valid for one epoch, which
 * ends when the responder restarts, or when an unblock releases events that cursors have passed.
 * Without a valid cursor, the feed starts at the first event, or with a window of the latest
 * interactions.
 */

import {
  bool,
  int64,
  list,
  omitEmpty,
  safeInt,
  struct,
  text,
  type ValueOf,
} from "../codec/go-types.ts";
import { utf8Length } from "../codec/utf8.ts";
import { labelOf } from "../events/service-event.ts";
import { isTransient } from "../events/social.ts";
import { encodeSyncEvent, namesIn, type SyncEvent } from "../events/sync-event.ts";
import type { Ledger } from "../ledger/ledger.ts";
import { storesEvent } from "../trust/personality-filter.ts";

/** The number of ids in a full response, and the size of a window. The events take about 200 KB. */
export const maxChanges = 500;

/** No event but a checkpoint exceeds this size as JSON, even if all its characters are escaped. */
const slotBytes = 4096;
/** The limit for a sync response with the events of one page, including its envelope. */
export const maxListedBytes = (maxChanges + 1) * slotBytes;
/** The limit for a response of the feed itself. */
export const maxChangesBytes = maxChanges * 40;

const slotsOf = (event: SyncEvent): number =>
  event.kind === "checkpoint" ? Math.ceil(utf8Length(encodeSyncEvent(event)) / (slotBytes - 1)) : 1;

const feedCursor = struct({
  /** When the responder started, in Unix nanoseconds, plus the number of unblocks since. */
  epoch: int64,
  /** The sequence number at which to continue. */
  sequence: safeInt,
});
export type FeedCursor = ValueOf<typeof feedCursor>;
export const initialCursor: FeedCursor = feedCursor.zero();

export const changesRequest = struct({
  cursor: feedCursor,
  /** The kinds of events to list. Heartbeats and scripted gestures are never listed. */
  kinds: list(text),
  /** The events that this personality ignores are not listed. */
  personality: struct({ agreeableness: safeInt, sociability: safeInt, chill: safeInt }),
  /** Whether to start with the latest interactions, instead of all events. */
  window: bool,
  /** Older interactions are not listed. In Unix nanoseconds. */
  since_time: int64,
  /** The labels of the service events to list. No other field limits these. */
  service_kinds: omitEmpty(list(text)),
});
export type ChangesRequest = ValueOf<typeof changesRequest>;

export const changesResponse = struct({
  ids: list(text, maxChanges),
  cursor: feedCursor,
  has_more: bool,
  /** Whether the request lists a kind of service event that the responder does not store. */
  lacks_kinds: omitEmpty(bool),
});
export type ChangesResponse = ValueOf<typeof changesResponse>;

export interface ChangesSource {
  readonly ledger: Pick<
    Ledger,
    "arrivalsFrom" | "nextSequence" | "newest" | "mayShare" | "mentionsBlocked" | "countUnblocks"
  >;
  /** When this nara started, in Unix nanoseconds. */
  readonly epoch: bigint;
  /**
   * Returns whether a nara has been absent for so long that its events are due for deletion. They
   * are not listed, or peers that delete them at different times would pass them around forever.
   */
  hasExpired(name: string): boolean;
}

/** Returns whether an event is a social event that is worth remembering, such as a tease. */
export const isInteraction = ({ kind, payload }: SyncEvent): boolean =>
  kind === "social" && !isTransient(payload);

export function listChanges(
  request: ChangesRequest,
  { ledger, epoch: firstEpoch, hasExpired }: ChangesSource,
): Omit<ChangesResponse, "lacks_kinds"> {
  const epoch = firstEpoch + BigInt(ledger.countUnblocks());
  const kinds = new Set(request.kinds);
  const labels = new Set(request.service_kinds);
  const expiries = new Map<string, boolean>();
  const isExpired = (name: string): boolean => {
    const result = expiries.get(name) ?? hasExpired(name);
    expiries.set(name, result);
    return result;
  };
  const isListed = (event: SyncEvent): boolean =>
    event.kind === "service"
      ? labels.has(labelOf(event.payload)) && !ledger.mentionsBlocked(event)
      : isListedBuiltIn(event);
  const isListedBuiltIn = (event: SyncEvent): boolean =>
    kinds.has(event.kind) &&
    (event.kind !== "social" || (isInteraction(event) && event.tsNs >= request.since_time)) &&
    storesEvent(request.personality, event) &&
    ledger.mayShare(event) &&
    !namesIn(event).some(isExpired);
  const end = { cursor: { epoch, sequence: ledger.nextSequence() }, has_more: false };
  const isResumed = request.cursor.epoch === epoch;
  if (request.window && !isResumed) {
    const latest = ledger.newest(maxChanges, (event) => isInteraction(event) && isListed(event));
    return { ids: latest.map(({ id }) => id), ...end };
  }
  const ids: string[] = [];
  let slots = 0;
  for (const { sequence, event } of ledger.arrivalsFrom(isResumed ? request.cursor.sequence : 0)) {
    if (!isListed(event)) continue;
    slots += slotsOf(event);
    if (slots > maxChanges) return { ids, cursor: { epoch, sequence }, has_more: true };
    ids.push(event.id);
  }
  return { ids, ...end };
}
