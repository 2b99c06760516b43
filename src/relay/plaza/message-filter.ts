/**
 * Inspects a plaza message before it is delivered. `harmsGoNaras` detects messages that would crash
 * or block a Go nara, that is, a nara running the reference implementation. `sendersOf` extracts
 * the claimed sender for the blocklist.
 */

import { maxCoordinateError, maxCoordinateMs } from "../../nara/base/limits.ts";
import {
  decodeGo,
  type GoType,
  int64,
  list,
  map,
  raw,
  struct,
  text,
  type ValueOf,
} from "../../nara/codec/go-types.ts";
import {
  failJson,
  jsonKindOf,
  jsonReader,
  peek,
  plazaLimits,
  readObject,
  readString,
  skipValue,
} from "../../nara/codec/json-reader.ts";
import { fromUtf8, utf8Length } from "../../nara/codec/utf8.ts";
import type { EventKind } from "../../nara/events/event-kind.ts";
import { type EventPayload, eventKinds } from "../../nara/events/sync-event.ts";
import { type Coordinate, coordinatesOnWire } from "../../nara/identity/barrio.ts";
import { highestBuzz, lowestBuzz } from "../../nara/neighbours/buzz.ts";
import { readLedgerRequest } from "../../nara/sync/legacy-ledger.ts";
import { patternOf, topicPatterns } from "./topics.ts";

/** Go naras log the first 8 bytes of an id, and panic if the id is shorter. */
const minIdBytes = 8;

/**
 * The largest allowed network coordinate (naras estimate latency as the distance between their
 * coordinates). Much larger values overflow Go's distance calculation. An attacker can pull an
 * honest Go nara's coordinates up to this bound, but not beyond it, because any further step is
 * lost in floating-point rounding.
 */
const maxDistanceMs = 1e50;
const isSafeCoordinate = ({ x, y, height, error }: Coordinate): boolean =>
  Math.max(Math.abs(x), Math.abs(y)) <= maxDistanceMs &&
  height >= 0 &&
  height <= maxCoordinateMs &&
  error >= 0 &&
  error <= maxCoordinateError;

/** The numeric fields of a Status that Go naras use without validation. */
const statusNumbers = { coordinates: coordinatesOnWire, Buzz: int64 };
type StatusNumbers = {
  readonly [Name in keyof typeof statusNumbers]: ValueOf<(typeof statusNumbers)[Name]>;
};
const areInRange = ({ coordinates, Buzz }: StatusNumbers): boolean =>
  (coordinates === undefined || isSafeCoordinate(coordinates)) &&
  Buzz >= lowestBuzz &&
  Buzz <= highestBuzz;

const neighbours = list(struct({ Name: text }));
/**
 * Decodes the `Neighbors` list, and rejects a duplicate key. Go would decode a second list over the
 * first, so elements of the first list could survive without this filter having seen them. Real
 * naras send only one list.
 */
const neighboursOnce: typeof neighbours = {
  ...neighbours,
  read: (reader, previous) => {
    if (previous !== null) failJson(reader, "too_many_entries");
    return neighbours.read(reader, null);
  },
};

/**
 * Returns whether Go would fail to decode the message too, in which case the message is harmless.
 * Any other error means that the message exceeds this server's decoding limits, and cannot be
 * inspected.
 */
export const isUnreadable = (error: string): boolean =>
  error === "malformed" || error === "mistyped";

/**
 * Creates a predicate that returns true if a JSON message is harmful. It decodes only the fields of
 * `type`.
 */
const createCheck =
  <Message>(type: GoType<Message>, isSafe: (message: Message) => boolean) =>
  (json: string): boolean => {
    const message = decodeGo(type, json);
    return message.ok ? !isSafe(message.value) : !isUnreadable(message.error);
  };

const isHarmfulHowdy = createCheck(
  struct({
    To: text,
    Neighbors: neighboursOnce,
    Me: struct({ Observations: map(raw), ...statusNumbers }),
  }),
  ({ To, Neighbors, Me }) =>
    Me.Observations !== null &&
    areInRange(Me) &&
    !(Neighbors ?? []).some(({ Name }) => Name === To),
);
const isHarmfulStatus = createCheck(struct(statusNumbers), areInRange);
/**
 * Go decodes a newspaper's `Status` field separately. If the field is repeated, Go uses only its
 * last value.
 */
const isHarmfulNewspaper = createCheck(
  struct({ Status: raw }),
  ({ Status }) => !isHarmfulStatus(Status),
);
const isHarmfulEvent = createCheck(struct({ id: text }), ({ id }) => utf8Length(id) >= minIdBytes);
const isHarmfulNotice = createCheck(
  struct({ journey_id: text }),
  ({ journey_id }) => utf8Length(journey_id) >= minIdBytes,
);
const isHarmfulRequest = (json: string): boolean => {
  const request = readLedgerRequest(json);
  return !request.ok && !isUnreadable(request.error);
};

const checks: ReadonlyMap<string, (json: string) => boolean> = new Map([
  [topicPatterns.howdy, isHarmfulHowdy],
  [topicPatterns.postcardNotice, isHarmfulNotice],
  ...Object.values<EventKind<EventPayload>>(eventKinds).flatMap(({ plaza }) =>
    plaza === undefined ? [] : [[plaza.filter, isHarmfulEvent] as const],
  ),
  [topicPatterns.newspaper, isHarmfulNewspaper],
  [topicPatterns.ledgerRequest, isHarmfulRequest],
]);

/**
 * Returns whether a message would crash a Go nara, block it or get it disconnected. Go naras do not
 * validate these messages, so the plaza drops them.
 *
 * The sources are in docs/reference/protocol, where each document lists pitfalls in a section
 * called "Traps".
 *
 * | message | effect on a Go nara |
 * |---|---|
 * | howdy with missing or null `Me.Observations` | Crashes on the next howdy that has observations (presence-and-life.md, Traps) |
 * | howdy or newspaper with out-of-range coordinates | Hangs after its next ping (presence-and-life.md, Traps), or pings only the sender (§6) |
 * | howdy or newspaper with out-of-range buzz | With a large negative buzz, publishes newspapers in a tight loop until it is disconnected (presence-and-life.md §4) |
 * | howdy that lists its recipient as a neighbour | The recipient may stay in the booting state forever (presence-and-life.md, Traps) |
 * | event with an id shorter than 8 bytes | Forwards the event, which crashes other Go naras (events-and-ledger.md, Traps) |
 * | postcard notice with an id shorter than 8 bytes | Crashes if it has seen the postcard (mesh-runtime-checkpoints.md §2) |
 * | ledger request from a name that is invalid in a topic | Publishes its response to that topic, and is disconnected |
 */
export function harmsGoNaras(topic: string, payload: Buffer): boolean {
  const isHarmful = checks.get(patternOf(topic) ?? topic);
  return isHarmful?.(payload.toString("utf8")) ?? false;
}

/**
 * The nested objects that describe the sender. Other objects, such as the events in a ledger
 * response, describe other naras. Matching is case-insensitive, as in Go's JSON decoder.
 */
const senderObjects = /^(hey_there|chau|status)$/iu;
const senderFields = /^(from|emitter|publickey)$/iu;

/**
 * Returns the names and public keys that a JSON message claims for its sender, unverified. A field
 * of an unexpected type is skipped rather than treated as an error, because naras may accept such a
 * message too.
 */
export function sendersOf(payload: Uint8Array): readonly string[] {
  const reader = jsonReader(fromUtf8(payload), plazaLimits);
  const senders: string[] = [];
  const readField = (field: string): void => {
    const kind = jsonKindOf(peek(reader));
    if (kind === "string" && senderFields.test(field)) senders.push(readString(reader));
    else if (kind === "object" && senderObjects.test(field)) readObject(reader, readField);
    else skipValue(reader);
  };
  if (jsonKindOf(peek(reader)) === "object") readObject(reader, readField);
  return senders;
}
