/**
 * The changes feed, from which our naras read each other's history. The reference has none
 * (docs/explanation/events.md).
 *
 * A subscription is a filter and a cursor. The requester holds both, so the feed keeps no state. Each
 * event that passes the filter belongs to one part:
 *
 * | part | events |
 * |---|---|
 * | `own` | the interactions of the requester, whatever its personality |
 * | `latest` | a window of the latest interactions, the events of custom services, and all that has arrived since the subscription began |
 * | `older` | all else that had arrived before |
 * | `post` | kept postcards and their stamps, whose texts must not delay the rest |
 * | `checkpoints` | checkpoints, which can be verified only when their voters are known |
 *
 * Invariants:
 * 1. A part is read in the order of arrival, as in CouchDB's replication. Unlike a query by timestamp,
 *    that finds an old event that has arrived late.
 * 2. A response without `has_more` is the end: the requested parts have offered all their events.
 * 3. A cursor is valid for one epoch, which ends when the responder restarts, or when an unblock
 *    releases events that cursors have passed. With any other cursor, the subscription begins again.
 */

import {
  bool,
  type GoType,
  int64,
  list,
  omitEmpty,
  safeInt,
  struct,
  text,
  type ValueOf,
} from "../codec/go-types.ts";
import { isPostKind, labelOf } from "../events/service-event.ts";
import { isTransient } from "../events/social.ts";
import { actorOf, namesIn, newestFirst, type SyncEvent, targetOf } from "../events/sync-event.ts";
import type { Ledger } from "../ledger/ledger.ts";
import { storesEvent } from "../trust/personality-filter.ts";
import {
  createPacker,
  maxPackedBytes,
  maxPackedEvents,
  packedEvents,
  printedEvents,
} from "./packed-events.ts";

/** The most events or ids in a response. */
export const maxChanges = maxPackedEvents;
/** The limit for a whole response. */
export const maxFeedBytes = maxPackedBytes + 64 * 1024;
/** How many interactions the window has. */
export const windowSize = 500;
/** A subscriber that wants only a window of the past also gets this many events of any kind. */
const recentSize = 100;

/** In the order in which a response has them. */
export const feedParts = ["own", "latest", "older", "post", "checkpoints"] as const;
export type FeedPart = (typeof feedParts)[number];

const feedCursor = struct({
  /** When the responder started, in Unix nanoseconds, plus the number of unblocks since. */
  epoch: int64,
  /** The sequence number of the first event that arrived after the subscription began. */
  start: safeInt,
  /** When the window begins, in Unix nanoseconds, or 0 if it holds all interactions. */
  window_time: int64,
  // The sequence number at which each part continues.
  own: safeInt,
  latest: safeInt,
  older: safeInt,
  post: safeInt,
  checkpoints: safeInt,
});
export type FeedCursor = ValueOf<typeof feedCursor>;
export const initialCursor: FeedCursor = feedCursor.zero();

const feedFilter = struct({
  /** The events that this personality ignores are omitted. */
  personality: struct({ agreeableness: safeInt, sociability: safeInt, chill: safeInt }),
  /** Whether to include observations. */
  reports: bool,
  /** Whether `older` has only interactions. */
  window: bool,
  /** Whether to include the past pings, heartbeats and scripted gestures. New ones are never offered. */
  transient: bool,
  /** Older interactions of other naras are omitted. In Unix nanoseconds. */
  since_time: int64,
  /** The labels of the service events to include. No other field limits these. */
  service_kinds: omitEmpty(list(text)),
});
export type FeedFilter = ValueOf<typeof feedFilter>;

/** The request of `/events/feed`. */
export const feedRequest = struct({
  filter: feedFilter,
  cursor: feedCursor,
  parts: list(text),
  limit: safeInt,
  /** Whether to send the events themselves. A ledger that may have most of them asks for their ids. */
  bodies: bool,
});
export type FeedRequest = ValueOf<typeof feedRequest>;

const feedResponseWith = <Events>(events: GoType<Events>) =>
  struct({
    ids: list(text, maxChanges),
    events,
    cursor: feedCursor,
    has_more: bool,
    /** The classes of interactions and the labels of service events that the responder stores. */
    interests: list(text, 200),
  });
export const feedResponse = feedResponseWith(packedEvents);
export const printedFeedResponse = feedResponseWith(printedEvents);
export type FeedResponse = ValueOf<typeof feedResponse>;

/** The request of `/events/lookup`. */
export const lookupRequest = struct({
  /** Whether the keys are names, whose latest hey_there and chau are wanted, instead of ids. */
  greetings: bool,
  keys: list(text, maxChanges),
});
export type LookupRequest = ValueOf<typeof lookupRequest>;

/** `handled` counts the leading keys whose events have fitted. */
const lookupResponseWith = <Events>(events: GoType<Events>) => struct({ events, handled: safeInt });
export const lookupResponse = lookupResponseWith(packedEvents);
export const printedLookupResponse = lookupResponseWith(printedEvents);
export type LookupResponse = ValueOf<typeof lookupResponse>;

export interface FeedSource {
  readonly ledger: Pick<
    Ledger,
    | "arrivalsFrom"
    | "nextSequence"
    | "newest"
    | "get"
    | "targeting"
    | "mayShare"
    | "mentionsBlocked"
    | "countUnblocks"
  >;
  /** When this nara started, in Unix nanoseconds. */
  readonly epoch: bigint;
  /**
   * Returns whether a nara has been absent for so long that its events are due for deletion. They
   * are not offered, or peers that delete them at different times would pass them around forever.
   */
  hasExpired(name: string): boolean;
  idOf(name: string): string | undefined;
  /** The events that the subscriber has got from the same storage. They count as offered. */
  readonly restored?: Pick<WeakSet<SyncEvent>, "has"> | undefined;
}

/** Returns whether an event is a social event that is worth remembering, such as a tease. */
export const isInteraction = ({ kind, payload }: SyncEvent): boolean =>
  kind === "social" && !isTransient(payload);

/** Returns the next page of a subscription of the nara `subscriber`. */
export function readFeed(request: FeedRequest, subscriber: string, source: FeedSource) {
  const { ledger, restored } = source;
  const { begin, isInPart } = createSelection(request.filter, subscriber, source);
  const epoch = source.epoch + BigInt(ledger.countUnblocks());
  const cursor = { ...(request.cursor.epoch === epoch ? request.cursor : begin(epoch)) };
  const { packed: events, add } = createPacker(source.idOf);
  const ids: string[] = [];
  let room = Math.max(1, Math.min(request.limit, maxChanges));
  for (const part of feedParts.filter((it) => request.parts?.includes(it))) {
    for (const { sequence, event } of ledger.arrivalsFrom(cursor[part])) {
      if (restored?.has(event)) continue;
      if (!isInPart(part, event, sequence >= cursor.start, cursor.window_time)) continue;
      if (room-- === 0 || (request.bodies && !add(event)))
        return { ids, events, cursor: { ...cursor, [part]: sequence }, has_more: true };
      if (!request.bodies) ids.push(event.id);
    }
    cursor[part] = ledger.nextSequence();
  }
  return { ids, events, cursor, has_more: false };
}

/** Returns the events with the ids that the feed has offered, or greetings, which carry their authors' keys. */
export function lookUpEvents({ greetings, keys }: LookupRequest, { ledger, idOf }: FeedSource) {
  const isShared = (event: SyncEvent): boolean =>
    event.kind === "service" ? !ledger.mentionsBlocked(event) : ledger.mayShare(event);
  const find = (key: string): readonly SyncEvent[] =>
    (greetings
      ? [ledger.targeting("hey-there", key), ledger.targeting("chau", key)].map(
          newestFirst<SyncEvent>,
        )
      : [[ledger.get(key) ?? []].flat()]
    ).flatMap((candidates) => candidates.find(isShared) ?? []);
  const { packed: events, add } = createPacker(idOf);
  // A repeated key is searched only once, because a name may have thousands of events.
  const pending = new Set(keys);
  const unhandled = keys?.findIndex((key) => pending.delete(key) && !find(key).every(add)) ?? -1;
  return { events, handled: unhandled < 0 ? (keys?.length ?? 0) : unhandled };
}

function createSelection(
  filter: FeedFilter,
  subscriber: string,
  { ledger, hasExpired }: FeedSource,
) {
  const labels = new Set(filter.service_kinds);
  const expiries = new Map<string, boolean>();
  const isExpired = (name: string): boolean => {
    const result = expiries.get(name) ?? hasExpired(name);
    expiries.set(name, result);
    return result;
  };
  const isOffered = (event: SyncEvent): boolean =>
    event.kind === "service"
      ? labels.has(labelOf(event.payload)) && !ledger.mentionsBlocked(event)
      : ledger.mayShare(event) && !namesIn(event).some(isExpired);

  const recentNs = filter.transient ? ledger.newest(recentSize).at(-1)?.tsNs : undefined;

  /** @param isNew whether the event has arrived since the subscription began */
  const partOf = (event: SyncEvent, isNew: boolean, windowNs: bigint): FeedPart | undefined => {
    const { kind, tsNs } = event;
    if (event.kind === "service") return isPostKind(event.payload.kind) ? "post" : "latest";
    if (kind === "checkpoint") return "checkpoints";
    const isOwn = actorOf(event) === subscriber || targetOf(event) === subscriber;
    if (isOwn && isInteraction(event)) return "own";
    if (!storesEvent(filter.personality, event)) return undefined;
    if (!isInteraction(event)) return partOfBookkeeping(event, isNew);
    if (tsNs < filter.since_time) return undefined;
    return isNew || tsNs >= windowNs ? "latest" : "older";
  };

  const partOfBookkeeping = ({ kind, tsNs }: SyncEvent, isNew: boolean): FeedPart | undefined => {
    if (kind === "observation" && !filter.reports) return undefined;
    const isAboutLife = kind === "observation" || kind === "hey-there" || kind === "chau";
    if (isNew) return isAboutLife ? "latest" : undefined;
    if (filter.window) return recentNs !== undefined && tsNs >= recentNs ? "latest" : undefined;
    return isAboutLife || filter.transient ? "older" : undefined;
  };

  const isInPart = (part: FeedPart, event: SyncEvent, isNew: boolean, windowNs: bigint): boolean =>
    partOf(event, isNew, windowNs) === part && isOffered(event);

  return {
    isInPart,
    begin(epoch: bigint): FeedCursor {
      const isCounted = (event: SyncEvent) =>
        isInteraction(event) && isInPart("latest", event, false, 0n);
      const [last, beyond] = ledger.newest(windowSize + 1, isCounted).slice(windowSize - 1);
      const window_time = last !== undefined && beyond !== undefined ? last.tsNs : 0n;
      return { ...initialCursor, epoch, start: ledger.nextSequence(), window_time };
    },
  };
}
