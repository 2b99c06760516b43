/**
 * The legacy protocol for requesting events over the plaza. It transfers only social events, in a
 * legacy format (docs/reference/protocol/events-and-ledger.md §6).
 *
 * | topic | content |
 * |---|---|
 * | `nara/ledger/{peer}/request` | the requester's name, and the names of the subjects that it is interested in |
 * | `nara/ledger/{requester}/response` | the events that mention these subjects |
 *
 * The reference always sends an empty `Signature`, and ignores the field when reading. This
 * implementation sends the actor's signature if there is one, so that the event can be verified. An
 * unsigned copy of an event never prevents the signed original from being stored.
 */

import type { DropReason } from "../base/drops.ts";
import { maxEntries } from "../base/limits.ts";
import { err, ok, type Result } from "../base/result.ts";
import { decodeGo, encodeGo, int64, list, struct, text, type ValueOf } from "../codec/go-types.ts";
import { hashId } from "../codec/hash-id.ts";
import type { JsonError } from "../codec/json-reader.ts";
import { utf8Length } from "../codec/utf8.ts";
import {
  newSyncEvent,
  type SyncEvent,
  type SyncEventOf,
  validateEvent,
} from "../events/sync-event.ts";
import { isValidPeerName } from "../identity/names.ts";
import { convertEvents } from "./event-list.ts";

/** The payload on the topic `nara/ledger/{peer}/request`. */
export const ledgerRequest = struct({ From: text, Subjects: list(text) });

/** A social event in the legacy format, as used in a ledger response. */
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

/** The payload on the topic `nara/ledger/{requester}/response`. */
export const ledgerResponse = struct({ From: text, Events: list(legacyEvent) });

export type LegacyEvent = ValueOf<typeof legacyEvent>;

/**
 * The maximum size of a response. Anybody can request a response, and a large response would delay
 * all other messages on the nara's MQTT connection (head-of-line blocking).
 */
export const maxResponseBytes = 16 * 1024;

export interface LegacyRequest {
  /** The name of the requester. */
  readonly from: string;
  /** The names of the naras whose events are requested. An empty list matches no event. */
  readonly subjects: readonly string[];
}

export interface LegacyResponse {
  /** The name of the responder. It is not authenticated. */
  readonly from: string;
  /** The events, with or without their actor's signature. They are not verified yet. */
  readonly events: readonly SyncEventOf<"social">[];
  /** The number of dropped events by reason. */
  readonly drops: ReadonlyMap<DropReason, number>;
}

export const ledgerRequestTopic = (peer: string): string => `nara/ledger/${peer}/request`;
export const ledgerResponseTopic = (requester: string): string =>
  `nara/ledger/${requester}/response`;

export const writeLedgerRequest = ({ from, subjects }: LegacyRequest): string =>
  encodeGo(ledgerRequest, { From: from, Subjects: subjects });

/**
 * Parses a request. Fails with `bad_name` if the requester's name is not valid in an MQTT topic.
 */
export function readLedgerRequest(source: string): Result<LegacyRequest, JsonError | "bad_name"> {
  const wire = decodeGo(ledgerRequest, source);
  if (!wire.ok) return wire;
  const { From: from, Subjects: subjects } = wire.value;
  return isValidPeerName(from) ? ok({ from, subjects: subjects ?? [] }) : err("bad_name");
}

/**
 * Encodes the response to a request: all social events whose actor or target is among the subjects,
 * in the given order. If the events exceed {@link maxResponseBytes}, only the last events are
 * included.
 *
 * @param me the name of the responder
 */
export function writeLedgerResponse(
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
  const fittingEvents = lastThatFit(
    legacyEvents,
    maxResponseBytes - utf8Length(encodeResponse(me, [])),
  );
  return encodeResponse(me, fittingEvents);
}

export function readLedgerResponse(source: string): Result<LegacyResponse, JsonError> {
  const wire = decodeGo(ledgerResponse, source);
  if (!wire.ok) return wire;
  return ok({ from: wire.value.From, ...convertEvents(wire.value.Events, fromLegacy) });
}

/**
 * Converts an event to the legacy format. The id is preserved. The signature is preserved only if
 * the event's actor has made it.
 */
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
 * Converts an event from the legacy format. Its id must match its content, in either the current or
 * the legacy id scheme.
 */
export function fromLegacy(
  legacy: LegacyEvent,
): Result<SyncEventOf<"social">, "invalid" | "id_mismatch"> {
  // Reject early, so that a list of thousands of empty events does not cost one hash each.
  if (legacy.Actor === "") return err("invalid");
  const event = newSyncEvent("social", legacy.Timestamp, {
    type: legacy.Type,
    actor: legacy.Actor,
    target: legacy.Target,
    reason: legacy.Reason,
    witness: legacy.Witness,
  });
  if (validateEvent(event) !== undefined) return err("invalid");
  if (legacy.ID !== event.id && legacy.ID !== legacyId(legacy)) return err("id_mismatch");
  if (legacy.Signature === "") return ok(event);
  return ok({ ...event, emitter: legacy.Actor, sig: legacy.Signature });
}

/** Computes the legacy id of an event: 32 hex digits. */
export const legacyId = (event: LegacyEvent): string => hashId(legacyText(event));

/** Returns the text from which the legacy id and signature are computed. */
export const legacyText = ({
  Timestamp,
  Type,
  Actor,
  Target,
  Reason,
  Witness,
}: LegacyEvent): string => `${Timestamp}:${Type}:${Actor}:${Target}:${Reason}:${Witness}`;

const encodeResponse = (me: string, events: readonly LegacyEvent[]): string =>
  encodeGo(ledgerResponse, { From: me, Events: events.length === 0 ? null : events });

function lastThatFit(events: readonly LegacyEvent[], bytes: number): readonly LegacyEvent[] {
  let remainingBytes = bytes;
  let first = events.length;
  for (const event of events.toReversed()) {
    remainingBytes -= utf8Length(encodeGo(legacyEvent, event)) + 1;
    if (remainingBytes < 0 || events.length - first >= maxEntries) break;
    first--;
  }
  return events.slice(first);
}

/**
 * Partitions names by hash, so that each neighbour can be queried for one partition. The hash is
 * the same in all naras (docs/reference/protocol/events-and-ledger.md §6).
 *
 * @param partitionCount the desired number of partitions. It is raised to 1, and capped at the
 *   number of names
 */
export function partitionSubjects(
  subjects: readonly string[],
  partitionCount: number,
): readonly (readonly string[])[] {
  const count = Math.min(Math.max(partitionCount, 1), subjects.length);
  const partitions: string[][] = Array.from({ length: count }, () => []);
  for (const subject of subjects) partitions[partitionOf(subject, count)]?.push(subject);
  return partitions;
}

function partitionOf(subject: string, partitionCount: number): number {
  let partition = 0;
  for (const character of subject) {
    partition = (partition * 31 + (character.codePointAt(0) ?? 0)) % partitionCount;
  }
  return partition;
}
