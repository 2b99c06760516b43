/**
 * Builds, parses and checks zines. A zine is a signed list of the events of the last five minutes,
 * which naras exchange as gossip (docs/reference/protocol/events-and-ledger.md §7).
 */

import type { OnlineState } from "../base/appearance.ts";
import type { DropReason } from "../base/drops.ts";
import { maxFutureNs, maxSyncEvents, zineSpanNs } from "../base/limits.ts";
import { nsOfS, nsPerS } from "../base/nanoseconds.ts";
import type { SignatureClaim } from "../base/ports.ts";
import { err, ok, type Result } from "../base/result.ts";
import { encodeGo, int64, list, raw, struct, text } from "../codec/go-types.ts";
import type { JsonError } from "../codec/json-reader.ts";
import { isHeartbeat } from "../events/social.ts";
import { encodeSyncEvent, oldestFirst, type SyncEvent } from "../events/sync-event.ts";
import type { Ledger } from "../ledger/ledger.ts";
import type { Ingestion } from "../trust/ingestion.ts";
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
export const zine = struct({
  from: text,
  /** Unix seconds. */
  created_at: int64,
  events: list(raw),
  signature: text,
});

export interface Zine extends EventList {
  /** The name of the zine's author. */
  readonly from: string;
  /** Unix seconds. */
  readonly createdAtS: bigint;
  /** Base64. */
  readonly signature: string;
}

/**
 * Returns the events that are within a zine's time window, in their given order. The window ends
 * shortly after `nowNs`, because peers drop events from further in the future. At most the last
 * 5000 events are returned.
 */
export const zineEvents = (events: readonly SyncEvent[], nowNs: bigint): readonly SyncEvent[] =>
  events
    .filter(({ tsNs }) => tsNs >= nowNs - zineSpanNs && tsNs <= nowNs + maxFutureNs)
    .slice(-maxSyncEvents);

/** An event together with its JSON, which is serialised once and reused across zines. */
export interface PrintedEvent {
  readonly event: SyncEvent;
  readonly text: string;
}

/** Returns the events for a zine at a given time (Unix nanoseconds), oldest first. */
export type ZineSelection = (nowNs: bigint) => readonly PrintedEvent[];

/** The state of the nara that builds a zine. */
export interface ZineAuthor {
  /** The nara's name. */
  readonly me: string;
  /** Returns whether an event was received from a nara other than its author. */
  isSecondHand(id: string): boolean;
  /** Returns the current online state of another nara, or undefined if that state is uncertain. */
  certainPresenceOf(name: string): OnlineState | undefined;
  /**
   * Returns the observations that the nara has signed in the last five minutes. They belong in the
   * zine even if their timestamps, which give the time of the observed incident, are older.
   */
  recentReports(): readonly SyncEvent[];
}

/**
 * The maximum number of events in a zine. It covers five minutes of a busy network with 500 naras.
 */
export const maxZineEvents = 1000;
/**
 * The maximum size of the events in a zine, in UTF-16 code units. A phone can upload this much
 * within the reference's timeout of 5 s (§7).
 */
const maxZineUnits = 512 * 1024;

/**
 * Creates the selection of events for a zine.
 *
 * A zine contains the events of the last five minutes that this nara has signed or has received
 * directly from their authors. It never contains a service event.
 *
 * When a Go nara receives a zine, it marks the author of every event as online, unless the zine
 * contains that author's chau (docs/reference/protocol/events-and-ledger.md §4, Batch order). So a
 * neighbour's events are included only while that neighbour is certainly online. Once the neighbour
 * has left, only its chau is included.
 *
 * A heartbeat is omitted if the zine has a later event by the same author. If the zine is full,
 * this nara's own events take precedence, followed by the newest.
 */
export function createZineContents(
  ledger: Pick<Ledger, "since" | "mayShare">,
  { me, isSecondHand, certainPresenceOf, recentReports }: ZineAuthor,
): ZineSelection {
  /** Caches the JSON of the previous zine's events, most of which are in the next zine too. */
  let printed = new Map<SyncEvent, string>();
  const isOwn = ({ emitter }: SyncEvent): boolean => emitter === me;
  const isIncluded = (event: SyncEvent): boolean => {
    if (isOwn(event)) return event.kind !== "service";
    if (isSecondHand(event.id) || !ledger.mayShare(event)) return false;
    // A checkpoint has no author, so it cannot make any nara appear online.
    if (event.emitter === "") return true;
    const presence = certainPresenceOf(event.emitter);
    return presence === "ONLINE" || (presence === "OFFLINE" && event.kind === "chau");
  };

  return (nowNs) => {
    const late = oldestFirst(recentReports().filter(({ tsNs }) => tsNs < nowNs - zineSpanNs));
    const recent = [...late, ...zineEvents(ledger.since(nowNs - zineSpanNs - 1n), nowNs)];
    const newest = withoutRedundantHeartbeats(recent.filter(isIncluded).reverse());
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
 * Removes each heartbeat whose author has a later event, because any event shows that its author is
 * online.
 *
 * @param newest the events, newest first
 */
function withoutRedundantHeartbeats(newest: readonly SyncEvent[]): readonly SyncEvent[] {
  const naras = new Set<string>();
  return newest.filter((event) => {
    const isOutdated =
      naras.has(event.emitter) && event.kind === "social" && isHeartbeat(event.payload);
    naras.add(event.emitter);
    return !isOutdated;
  });
}

/** Encodes and signs a zine. A nara that has no news responds with an empty zine. */
export function writeZine(events: readonly PrintedEvent[], author: Author, nowNs: bigint): string {
  const createdAtS = nowNs / nsPerS;
  const ids = idsOf(events.map(({ event }) => event));
  return encodeGo(zine, {
    from: author.name,
    created_at: createdAtS,
    events: events.map(({ text }) => text),
    signature: signList(headOf(author.name, createdAtS), ids, author.keyPair),
  });
}

/**
 * Parses a zine incrementally. As in the reference, any text after the first JSON value is ignored.
 */
export function* readZine(source: string): Coroutine<Result<Zine, JsonError>> {
  const wire = yield* readListMessage(source, { from: text, created_at: int64, signature: text });
  if (!wire.ok) return wire;
  const { head, events, ids } = wire.value;
  const { from, created_at: createdAtS, signature } = head;
  return ok({ ...readEventList(events, ids), from, createdAtS, signature });
}

/**
 * Returns the digest and signature to verify with the key of the zine's author; undefined if the
 * key or the signature is malformed.
 */
export const zineClaim = (
  { from, createdAtS, ids, signature }: Zine,
  publicKey: Uint8Array,
): SignatureClaim | undefined => listClaim(headOf(from, createdAtS), ids, signature, publicKey);

/**
 * Checks that a zine is recent and that its sender is its author. A valid signature is not enough,
 * because anybody could replay an old zine.
 *
 * @param sender the authenticated name of the peer that sent the zine
 */
export function checkZine(
  zine: Pick<Zine, "from" | "createdAtS">,
  sender: string,
  nowNs: bigint,
): Result<void, "not_its_author" | "future" | "stale"> {
  const createdAtNs = nsOfS(zine.createdAtS);
  if (zine.from !== sender) return err("not_its_author");
  if (createdAtNs > nowNs + maxFutureNs) return err("future");
  return createdAtNs < nowNs - zineSpanNs ? err("stale") : ok(undefined);
}

/**
 * Returns whether a zine contains its author's chau. Such a zine does not show that the author is
 * online.
 */
export const saysChau = ({ from, events }: Pick<Zine, "from" | "events">): boolean =>
  events.some((event) => event.kind === "chau" && event.payload.From === from);

const headOf = (from: string, createdAtS: bigint): string => `${from}:${createdAtS}:`;

export interface ZineReceiver {
  readonly ingest: Ingestion["ingest"];
  countDrop(reason: DropReason, count: number): void;
  /**
   * Records that the author of a zine is online.
   * @param atS when the zine was created, in Unix seconds
   */
  onLivenessEvidence(name: string, atS: number): void;
}

/**
 * Ingests the events of a peer's zine, and records that the peer is online
 * (docs/reference/protocol/events-and-ledger.md §7).
 *
 * @param zine a zine whose signature the caller has verified. The events in it are verified here
 */
export async function ingestZine(zine: Zine, receiver: ZineReceiver): Promise<void> {
  for (const [reason, count] of zine.drops) receiver.countDrop(reason, count);
  await receiver.ingest(zine.events, { path: "zine", from: zine.from });
  if (!saysChau(zine)) receiver.onLivenessEvidence(zine.from, Number(zine.createdAtS));
}
