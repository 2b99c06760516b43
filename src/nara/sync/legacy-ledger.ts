/**
 * The old way to ask for events over the plaza. It can transfer only social events, in their old
 * form (docs/reference/protocol/events-and-ledger.md §6).
 *
 * | topic | content |
 * |---|---|
 * | `nara/ledger/{peer}/request` | the name of the asking nara, and the names about which it asks |
 * | `nara/ledger/{asker}/response` | the events that name them |
 *
 * The reference always sends an empty `Signature` and ignores it when reading. This project sends
 * the event's signature if its actor signed it, so that the event can be verified. A copy without a
 * signature is an unsigned event. It never prevents the signed original from being added.
 */

import type { DropReason } from "../base/drops.ts";
import { maxEntries } from "../base/limits.ts";
import { accept, type Outcome, refuse } from "../base/outcome.ts";
import { decodeGo, encodeGo, int64, list, struct, text, type ValueOf } from "../codec/go-types.ts";
import { hashId } from "../codec/hash-id.ts";
import type { JsonRefusal } from "../codec/json-reader.ts";
import { utf8Length } from "../codec/utf8.ts";
import {
  newSyncEvent,
  type SyncEvent,
  type SyncEventOf,
  whyInvalid,
} from "../events/sync-event.ts";
import { isValidPeerName } from "../identity/names.ts";
import { convertEvents } from "./event-list.ts";

/** Topic on the plaza: `nara/ledger/{peer}/request`. */
export const ledgerRequest = struct({ From: text, Subjects: list(text) });

/** A social event in such a response. It has another form than other events. */
export const legacyEvent = struct({
  ID: text,
  /** Nanoseconds. */
  Timestamp: int64,
  Type: text,
  Actor: text,
  Target: text,
  Reason: text,
  Witness: text,
  Signature: text,
});

/** Topic on the plaza: `nara/ledger/{From}/response`. */
export const ledgerResponse = struct({ From: text, Events: list(legacyEvent) });

export type LegacyEvent = ValueOf<typeof legacyEvent>;

/**
 * Size of an answer. Anybody can request one with a short message, and everything that a nara
 * publishes must pass through the plaza one after the other. So a long answer would delay its howdys.
 */
export const maxAnswerBytes = 16 * 1024;

export interface LegacyRequest {
  /** Name of the nara that asks. */
  readonly from: string;
  /** Names about which it asks. If there are none, no event matches. */
  readonly subjects: readonly string[];
}

export interface LegacyResponse {
  /** Name of the nara that answers. It is not signed. */
  readonly from: string;
  /** Events that their actor signed, and unsigned ones. They are not verified yet. */
  readonly events: readonly SyncEventOf<"social">[];
  /** Number of refused events by reason. */
  readonly drops: ReadonlyMap<DropReason, number>;
}

export const ledgerRequestTopic = (peer: string): string => `nara/ledger/${peer}/request`;
export const ledgerResponseTopic = (asker: string): string => `nara/ledger/${asker}/response`;

export const writeLedgerRequest = ({ from, subjects }: LegacyRequest): string =>
  encodeGo(ledgerRequest, { From: from, Subjects: subjects });

/** Refuses names that cannot be part of a topic with `bad_name`. */
export function readLedgerRequest(
  source: string,
): Outcome<LegacyRequest, JsonRefusal | "bad_name"> {
  const wire = decodeGo(ledgerRequest, source);
  if (!wire.ok) return wire;
  const { From: from, Subjects: subjects } = wire.value;
  return isValidPeerName(from) ? accept({ from, subjects: subjects ?? [] }) : refuse("bad_name");
}

/**
 * Writes the response: all social events that name a subject, in the given order. If they do not
 * fit into {@link maxAnswerBytes}, it contains the last ones.
 *
 * @param me name of the nara that answers
 */
export function answerLedgerRequest(
  { subjects }: LegacyRequest,
  events: Iterable<SyncEvent>,
  me: string,
): string {
  const names = new Set(subjects);
  const legacyEvents: LegacyEvent[] = [];
  for (const event of events) {
    if (event.kind !== "social") continue;
    const { actor, target } = event.payload;
    if (names.has(actor) || names.has(target)) legacyEvents.push(toLegacy(event));
  }
  const fittingEvents = lastThatFit(legacyEvents, maxAnswerBytes - utf8Length(writeAnswer(me, [])));
  return writeAnswer(me, fittingEvents);
}

export function readLedgerResponse(source: string): Outcome<LegacyResponse, JsonRefusal> {
  const wire = decodeGo(ledgerResponse, source);
  if (!wire.ok) return wire;
  return accept({ from: wire.value.From, ...convertEvents(wire.value.Events, fromLegacy) });
}

/** Converts an event to the old form. It keeps its id, and its signature if the actor signed it. */
export const toLegacy = ({
  id,
  tsNs,
  emitter,
  sig,
  payload: { type, actor, target, reason, witness },
}: SyncEventOf<"social">): LegacyEvent => ({
  ID: id,
  Timestamp: tsNs,
  Type: type,
  Actor: actor,
  Target: target,
  Reason: reason,
  Witness: witness,
  Signature: emitter === actor ? sig : "",
});

/**
 * Converts an event from the old form. Its id must be the correct one, or the correct one of the
 * old form.
 */
export function fromLegacy(
  oldEvent: LegacyEvent,
): Outcome<SyncEventOf<"social">, "invalid" | "id_mismatch"> {
  // Otherwise a list of thousands of empty events would cost a hash for each.
  if (oldEvent.Actor === "") return refuse("invalid");
  const event = newSyncEvent("social", oldEvent.Timestamp, {
    type: oldEvent.Type,
    actor: oldEvent.Actor,
    target: oldEvent.Target,
    reason: oldEvent.Reason,
    witness: oldEvent.Witness,
  });
  if (whyInvalid(event) !== undefined) return refuse("invalid");
  if (oldEvent.ID !== event.id && oldEvent.ID !== legacyId(oldEvent)) return refuse("id_mismatch");
  if (oldEvent.Signature === "") return accept(event);
  return accept({ ...event, emitter: oldEvent.Actor, sig: oldEvent.Signature });
}

/** The id of an event in the old form: 32 hex digits. */
export const legacyId = (event: LegacyEvent): string => hashId(legacyText(event));

/** The text from which the old id and signature are computed. */
export const legacyText = ({
  Timestamp,
  Type,
  Actor,
  Target,
  Reason,
  Witness,
}: LegacyEvent): string => `${Timestamp}:${Type}:${Actor}:${Target}:${Reason}:${Witness}`;

const writeAnswer = (me: string, events: readonly LegacyEvent[]): string =>
  encodeGo(ledgerResponse, { From: me, Events: events.length === 0 ? null : events });

function lastThatFit(events: readonly LegacyEvent[], bytes: number): readonly LegacyEvent[] {
  let left = bytes;
  let first = events.length;
  for (const event of events.toReversed()) {
    left -= utf8Length(encodeGo(legacyEvent, event)) + 1;
    if (left < 0 || events.length - first >= maxEntries) break;
    first--;
  }
  return events.slice(first);
}

/**
 * Distributes names among neighbours, so that each is asked about a part of them
 * (docs/reference/protocol/events-and-ledger.md §6).
 *
 * Divides names into parts by their hash. All naras divide them in the same way.
 *
 * @param parts wanted number of parts; there is at least one, but never more than names
 */
export function partitionSubjects(
  subjects: readonly string[],
  parts: number,
): readonly (readonly string[])[] {
  const count = Math.min(Math.max(parts, 1), subjects.length);
  const partitions: string[][] = Array.from({ length: count }, () => []);
  for (const subject of subjects) partitions[partOf(subject, count)]?.push(subject);
  return partitions;
}

function partOf(subject: string, parts: number): number {
  let part = 0;
  for (const character of subject) {
    part = (part * 31 + (character.codePointAt(0) ?? 0)) % parts;
  }
  return part;
}
