/** What a plaza reads in a message before it delivers it: whether it harms Go naras, and who claims to have sent it. */
import { maxCoordinateMs } from "../../nara/base/limits.ts";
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
  jsonKindOf,
  jsonReader,
  peek,
  plazaLimits,
  readObject,
  readString,
  refuseJson,
  skipValue,
} from "../../nara/codec/json-reader.ts";
import { fromUtf8, utf8Length } from "../../nara/codec/utf8.ts";
import type { EventKind } from "../../nara/events/event-kind.ts";
import { type EventPayload, eventKinds } from "../../nara/events/sync-event.ts";
import type { Coordinate } from "../../nara/identity/barrio.ts";
import { highestBuzz, lowestBuzz } from "../../nara/neighbours/buzz.ts";
import { coordinatesOnWire } from "../../nara/neighbours/status.ts";
import { maxError } from "../../nara/services/coordinates/coordinates.ts";
import { noticeTopic } from "../../nara/services/postcards/notice.ts";
import { howdyTopic } from "../../nara/services/presence/howdy.ts";
import { newspaperTopic } from "../../nara/services/presence/newspaper.ts";
import { ledgerRequestTopic, readLedgerRequest } from "../../nara/sync/legacy-ledger.ts";

/** Go naras write the first 8 bytes of an id into their log, and crash if there are fewer. */
const minIdBytes = 8;

/**
 * Go cannot calculate with much longer distances. Anybody can move a Go nara to the farthest place that
 * the plaza allows, but not beyond: next to this number, heights and round trips are lost in rounding.
 */
const maxDistanceMs = 1e50;
const isHarmlessPlace = ({ x, y, height, error }: Coordinate): boolean =>
  Math.max(Math.abs(x), Math.abs(y)) <= maxDistanceMs &&
  height >= 0 &&
  height <= maxCoordinateMs &&
  error >= 0 &&
  error <= maxError;

/** The numbers of a Status that Go naras use without a check. */
const statusNumbers = { coordinates: coordinatesOnWire, Buzz: int64 };
type StatusNumbers = {
  readonly [Name in keyof typeof statusNumbers]: ValueOf<(typeof statusNumbers)[Name]>;
};
const arePossible = ({ coordinates, Buzz }: StatusNumbers): boolean =>
  (coordinates === undefined || isHarmlessPlace(coordinates)) &&
  Buzz >= lowestBuzz &&
  Buzz <= highestBuzz;

const neighbours = list(struct({ Name: text }));
/**
 * Refuses a second list. Go would read it into the first one, and could show elements of the first
 * one again. Naras send only one list.
 */
const neighboursOnce: typeof neighbours = {
  ...neighbours,
  read: (reader, previous) => {
    if (previous !== null) refuseJson(reader, "too_many_entries");
    return neighbours.read(reader, null);
  },
};

/**
 * Whether Go cannot read such a message either, so that it does no harm. Other messages that this
 * project refuses are above its limits.
 */
const isUnreadable = (refusal: string): boolean =>
  refusal === "malformed" || refusal === "mistyped";

/** Creates a check of one kind of message. It reads only the fields of `type`. */
const check =
  <Message>(type: GoType<Message>, isAccepted: (message: Message) => boolean) =>
  (json: string): boolean => {
    const message = decodeGo(type, json);
    return message.ok ? !isAccepted(message.value) : !isUnreadable(message.refusal);
  };

const isHarmfulHowdy = check(
  struct({
    To: text,
    Neighbors: neighboursOnce,
    Me: struct({ Observations: map(raw), ...statusNumbers }),
  }),
  ({ To, Neighbors, Me }) =>
    Me.Observations !== null &&
    arePossible(Me) &&
    !(Neighbors ?? []).some(({ Name }) => Name === To),
);
const isHarmfulStatus = check(struct(statusNumbers), arePossible);
/** Go reads the Status separately, and only the last one if there are several. */
const isHarmfulNewspaper = check(struct({ Status: raw }), ({ Status }) => !isHarmfulStatus(Status));
const isHarmfulEvent = check(struct({ id: text }), ({ id }) => utf8Length(id) >= minIdBytes);
const isHarmfulNotice = check(
  struct({ journey_id: text }),
  ({ journey_id }) => utf8Length(journey_id) >= minIdBytes,
);
const isHarmfulRequest = (json: string): boolean => {
  const request = readLedgerRequest(json);
  return !request.ok && !isUnreadable(request.refusal);
};

const checks: ReadonlyMap<string, (json: string) => boolean> = new Map([
  [howdyTopic, isHarmfulHowdy],
  [noticeTopic, isHarmfulNotice],
  ...Object.values<EventKind<EventPayload>>(eventKinds).flatMap(({ plaza }) =>
    plaza === undefined ? [] : [[plaza.filter, isHarmfulEvent] as const],
  ),
  [newspaperTopic("+"), isHarmfulNewspaper],
  [ledgerRequestTopic("+"), isHarmfulRequest],
]);

/**
 * Recognises messages that stop Go naras. The plaza drops them, because Go naras do not check them.
 *
 * | message | what it does to a Go nara (docs/reference/protocol) |
 * |---|---|
 * | a howdy whose `Me.Observations` is missing or null | the next howdy with observations crashes it (presence-and-life.md, Traps) |
 * | a howdy or newspaper with impossible coordinates | it waits forever after its next ping (presence-and-life.md, Traps), or pings only the sender (§6) |
 * | a howdy or newspaper with an impossible buzz | a large negative one makes it publish newspapers without pause, so that the plaza disconnects it (presence-and-life.md §4) |
 * | a howdy that lists its target as a neighbour | its target can believe for ever that it is booting (presence-and-life.md, Traps) |
 * | an event with an id below 8 bytes | it passes the event on, and this crashes other Go naras (events-and-ledger.md, Traps) |
 * | a notice about a postcard with such an id | it crashes if it has seen the postcard (mesh-runtime-checkpoints.md §2) |
 * | a request for events from a name that no topic can carry | it publishes the answer on that topic, and the plaza disconnects it |
 *
 * Whether a message would crash Go naras, block them, or get them disconnected.
 */
export function stopsGoNaras(topic: string, payload: Buffer): boolean {
  const withoutName = topic.replace(/^(nara\/[^/]+\/)[^/]+/, "$1+");
  const isHarmful = checks.get(topic) ?? checks.get(withoutName);
  return isHarmful?.(payload.toString("utf8")) ?? false;
}

/** Other objects, such as the events in an answer, speak of other naras. Go accepts the fields in any case. */
const objectsOfSender = /^(hey_there|chau|status)$/iu;
const fieldsOfSender = /^(from|emitter|publickey)$/iu;

/** The names and keys of the sender. Fields of another type are skipped, because naras may skip them too. */
export function sendersOf(payload: Uint8Array): readonly string[] {
  const reader = jsonReader(fromUtf8(payload), plazaLimits);
  const senders: string[] = [];
  const readField = (field: string): void => {
    const kind = jsonKindOf(peek(reader));
    if (kind === "string" && fieldsOfSender.test(field)) senders.push(readString(reader));
    else if (kind === "object" && objectsOfSender.test(field)) readObject(reader, readField);
    else skipValue(reader);
  };
  if (jsonKindOf(peek(reader)) === "object") readObject(reader, readField);
  return senders;
}
