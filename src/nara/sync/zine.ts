/**
 * A zine: a signed list of events of the last five minutes, which naras exchange
 * (docs/reference/protocol/events-and-ledger.md §7).
 */

import type { DropReason } from "../base/drops.ts";
import { maxFutureNs, maxSyncEvents } from "../base/limits.ts";
import { nsOfS, nsPerS } from "../base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../base/outcome.ts";
import type { SignatureClaim } from "../base/ports.ts";
import { encodeGo, int64, list, raw, struct, text } from "../codec/go-types.ts";
import type { JsonRefusal } from "../codec/json-reader.ts";
import { isEvidence } from "../events/social.ts";
import { encodeSyncEvent, oldestFirst, type SyncEvent } from "../events/sync-event.ts";
import type { OnlineState } from "../identity/looks.ts";
import type { Ledger } from "../ledger/ledger.ts";
import type { Intake } from "../trust/intake.ts";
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
export const zine = struct({
  from: text,
  /** Unix seconds. */
  created_at: int64,
  events: list(raw),
  signature: text,
});

export interface Zine extends EventList {
  /** Name of the nara that made it. */
  readonly from: string;
  /** Unix seconds. */
  readonly createdAtS: bigint;
  /** Base64. */
  readonly signature: string;
}

/**
 * The age of the oldest event in a new zine (§7), and the age of the oldest zine that is accepted.
 */
export const zineSpanNs = 300_000_000_000n;

/**
 * Selects the events for a zine, and keeps their order. It leaves out events that are so far in the
 * future that others would refuse them. If there are more than 5000, the last ones are returned.
 */
export const zineEvents = (events: readonly SyncEvent[], nowNs: bigint): readonly SyncEvent[] =>
  events
    .filter(({ tsNs }) => tsNs >= nowNs - zineSpanNs && tsNs <= nowNs + maxFutureNs)
    .slice(-maxSyncEvents);

/** An event and its JSON, which is printed once for all zines. */
export interface PrintedEvent {
  readonly event: SyncEvent;
  readonly text: string;
}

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

/** Events in one zine: five minutes of a busy network with 500 naras. */
export const maxZineEvents = 1000;
/**
 * UTF-16 units of all events in one zine. A phone can send this in the 5 s that the reference waits
 * (§7).
 */
const maxZineUnits = 512 * 1024;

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
  ledger: Pick<Ledger, "since" | "mayShare">,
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

/** Writes a zine. Without events it is the answer of a nara that has nothing new. */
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

/** Reads the first value in a text. Anything may follow, as in the reference. */
export function* readZine(source: string): InSteps<Outcome<Zine, JsonRefusal>> {
  const wire = yield* readListMessage(source, { from: text, created_at: int64, signature: text });
  if (!wire.ok) return wire;
  const { head, events, ids } = wire.value;
  const { from, created_at: createdAtS, signature } = head;
  return accept({ ...readEventList(events, ids), from, createdAtS, signature });
}

/**
 * The signature to verify with the key of the nara that made the zine; undefined if there is none.
 */
export const zineClaim = (
  { from, createdAtS, ids, signature }: Zine,
  publicKey: Uint8Array,
): SignatureClaim | undefined => listClaim(headOf(from, createdAtS), ids, signature, publicKey);

/**
 * Checks that the sender made the zine itself, and that it is recent. The signature proves neither:
 * anybody could send a copy of an old zine.
 *
 * @param sender name that the connection has proved
 */
export function checkZine(
  zine: Pick<Zine, "from" | "createdAtS">,
  sender: string,
  nowNs: bigint,
): Outcome<void, "not_its_author" | "future" | "stale"> {
  const createdAtNs = nsOfS(zine.createdAtS);
  if (zine.from !== sender) return refuse("not_its_author");
  if (createdAtNs > nowNs + maxFutureNs) return refuse("future");
  return createdAtNs < nowNs - zineSpanNs ? refuse("stale") : accept(undefined);
}

/**
 * Whether the zine contains the chau of its author. Such a zine does not show that the nara is
 * online.
 */
export const saysChau = ({ from, events }: Pick<Zine, "from" | "events">): boolean =>
  events.some((event) => event.kind === "chau" && event.payload.From === from);

const headOf = (from: string, createdAtS: bigint): string => `${from}:${createdAtS}:`;

export interface ZineReceiver {
  readonly take: Intake["take"];
  countDrop(reason: DropReason, count: number): void;
  /** @param atS when the zine was made, Unix seconds */
  signOfLife(name: string, atS: number): void;
}

/**
 * Remembers what another nara says in a zine (docs/reference/protocol/events-and-ledger.md §7).
 *
 * @param zine its signature must be verified. The events in it are verified here
 */
export async function takeZine(zine: Zine, receiver: ZineReceiver): Promise<void> {
  for (const [reason, count] of zine.drops) receiver.countDrop(reason, count);
  await receiver.take(zine.events, { path: "zine", from: zine.from });
  if (!saysChau(zine)) receiver.signOfLife(zine.from, Number(zine.createdAtS));
}
