/**
 * Selects the events that a nara sends to others (docs/reference/differences.md, Lists of events).
 *
 * It sends no hearsay, and no reports of naras that are not trusted. The signature of a list covers only the ids of
 * its events. So a free key could remove its signature from its report, and pass it on as hearsay of this nara.
 */

import { maxSyncEvents } from "../base/limits.ts";
import { isEvidence } from "../events/social.ts";
import { encodeSyncEvent, oldestFirst, type SyncEvent } from "../events/sync-event.ts";
import type { OnlineState } from "../identity/looks.ts";
import type { Ledger } from "../ledger/ledger-types.ts";
import { matcherOf } from "./event-filter.ts";
import { parseCursor, recentSize, type SyncRequest } from "./sync-request.ts";
import { type PrintedEvent, zineEvents, zineSpanNs } from "./zine.ts";

type ShareableLedger = Pick<Ledger, "since" | "mayShare">;

/** The nara that makes the zine. */
export interface ZineAuthor {
  /** Name of the nara. */
  readonly me: string;
  /** Whether the event came from another nara than its author. */
  isSecondHand(id: string): boolean;
  /** What it knows for certain about the presence of another nara at this moment. */
  certainPresenceOf(name: string): OnlineState;
  /** The reports that it has signed in the last five minutes. They are included also if their times are earlier. */
  recentReports(): readonly SyncEvent[];
}

/** The longest page: its events, and others with the same time as the last one (sync/sync-request.ts). */
const maxPageEvents = 2 * maxSyncEvents;
/** Events in one zine: five minutes of a busy network with 500 naras. */
export const maxZineEvents = 1000;
/**
 * UTF-16 units of all events in one zine. A phone can send this in the 5 s that the reference waits
 * (§7).
 */
const maxZineUnits = 512 * 1024;

/**
 * Returns the events from which a sync request can be answered. In a large ledger it reads
 * only the part that the request is about.
 */
export function eventsForRequest(
  request: SyncRequest,
  ledger: ShareableLedger & Pick<Ledger, "ofKind" | "newest" | "sharedSamplePool">,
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
      return ledger.since(parseCursor(request.cursor), maxPageEvents, isIncluded);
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
 * Returns a function that selects the events for a zine at a given time (Unix nanoseconds), the
 * oldest first.
 *
 * A zine contains events of the last five minutes that this nara signed or received from their
 * authors. Events that came from other naras are missing, because those naras send them themselves.
 *
 * Go naras take the authors of all events in a zine as online, unless it contains their chau
 * (docs/reference/protocol/events-and-ledger.md §4, Batch order). So the events of another nara are only
 * included while it is certainly online. Of a nara that has left, only the chau is included.
 *
 * Of each nara's evidence only the latest piece is included. If there are too many events, those of
 * this nara come first, then the newest. Most events were in the previous zine, so their JSON is
 * used again.
 */
export function createZineContents(
  ledger: ShareableLedger,
  { me, isSecondHand, certainPresenceOf, recentReports }: ZineAuthor,
): (nowNs: bigint) => readonly PrintedEvent[] {
  /** The JSON of the events in the previous zine. */
  let printed = new Map<SyncEvent, string>();
  const isOwn = ({ emitter }: SyncEvent): boolean => emitter === me;
  const isIncluded = (event: SyncEvent): boolean => {
    if (isOwn(event)) return true;
    if (isSecondHand(event.id) || !ledger.mayShare(event)) return false;
    // Checkpoints have no author, so they show nobody online.
    if (event.emitter === "") return true;
    const presence = certainPresenceOf(event.emitter);
    return presence === "ONLINE" || (presence === "OFFLINE" && event.kind === "chau");
  };

  return (nowNs) => {
    const late = oldestFirst(recentReports().filter(({ tsNs }) => tsNs < nowNs - zineSpanNs));
    const recent = [...late, ...zineEvents(ledger.since(nowNs - zineSpanNs - 1n), nowNs)];
    const newest = withoutOldEvidence(recent.filter(isIncluded).reverse());
    const texts = new Map<SyncEvent, string>();
    let units = 0;
    for (const event of [...newest.filter(isOwn), ...newest.filter((event) => !isOwn(event))]) {
      const text = printed.get(event) ?? encodeSyncEvent(event);
      units += text.length;
      if (texts.size === maxZineEvents || units > maxZineUnits) break;
      texts.set(event, text);
    }
    printed = texts;
    return recent.flatMap((event) => {
      const text = texts.get(event);
      return text === undefined ? [] : [{ event, text }];
    });
  };
}

/**
 * Removes evidence of naras that sent a later event, because that shows the same.
 *
 * @param newest events, the newest first
 */
function withoutOldEvidence(newest: readonly SyncEvent[]): readonly SyncEvent[] {
  const naras = new Set<string>();
  return newest.filter((event) => {
    const isOutdated =
      naras.has(event.emitter) && event.kind === "social" && isEvidence(event.payload);
    naras.add(event.emitter);
    return !isOutdated;
  });
}
