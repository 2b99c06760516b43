/**
 * The common form of all events that naras remember and pass on (docs/reference/protocol/events-and-ledger.md
 * §1, §3).
 *
 * | on the wire | here |
 * |---|---|
 * | `id` `ts` `svc` `emitter` `emitter_id` `sig` | `id` `tsNs` `kind` `emitter` `emitterId` `sig` |
 * | one of seven payload keys, named after svc | `payload`, with the same field names as on the wire |
 */

import { sha256 } from "#sha256";
import type { DropReason } from "../base/drops.ts";
import { maxFieldBytes, maxFutureNs } from "../base/limits.ts";
import { accept, type Outcome, refuse } from "../base/outcome.ts";
import type { KeyPair } from "../base/ports.ts";
import { english, type Texts } from "../base/texts.ts";
import { encodeBase64 } from "../codec/base64.ts";
import {
  decodeGo,
  encodeGo,
  type GoType,
  int64,
  omitEmpty,
  pointer,
  struct,
  text,
  type ValueOf,
} from "../codec/go-types.ts";
import { hashId } from "../codec/hash-id.ts";
import type { JsonLimits, JsonReader } from "../codec/json-reader.ts";
import { type PlainReader, plainReader, plainStruct, plainWord } from "../codec/plain-form.ts";
import { utf8Length } from "../codec/utf8.ts";
import { isValidPeerName } from "../identity/names.ts";
import { checkpoint } from "./checkpoint.ts";
import type { EventDescription, EventKind, Priority } from "./event-kind.ts";
import { observation } from "./observation.ts";
import { ping } from "./ping.ts";
import { chau, heyThere, seen } from "./presence.ts";
import { social } from "./social.ts";

/**
 * All kinds of events, by their names (docs/reference/protocol/events-and-ledger.md §1). On the wire, the name is
 * in the field `svc`.
 */
export const eventKinds = {
  social,
  ping,
  observation,
  "hey-there": heyThere,
  chau,
  seen,
  checkpoint,
};

export type EventKindName = keyof typeof eventKinds;
export type Payloads = {
  readonly [Name in EventKindName]: ValueOf<(typeof eventKinds)[Name]["payload"]>;
};
export type EventPayload = Payloads[EventKindName];

const isEventKindName = (name: string): name is EventKindName => Object.hasOwn(eventKinds, name);

interface EventFields<Kind extends EventKindName> {
  /** 32 lower-case hex digits, computed from time, kind and content. */
  readonly id: string;
  /** Unix nanoseconds. */
  readonly tsNs: bigint;
  readonly kind: Kind;
  /** Name of the signer; "" if unsigned. */
  readonly emitter: string;
  /**
   * The id of the signer, which can help to find its key. It is not signed, and "" in all events of
   * the reference.
   */
  readonly emitterId: string;
  /** Ed25519 signature in base64; "" if unsigned. */
  readonly sig: string;
  readonly payload: Payloads[Kind];
}

export type SyncEventOf<Kind extends EventKindName> = { [One in Kind]: EventFields<One> }[Kind];
export type SyncEvent = SyncEventOf<EventKindName>;

const envelope = {
  id: text,
  ts: int64,
  svc: text,
  emitter: omitEmpty(text),
  emitter_id: omitEmpty(text),
  sig: omitEmpty(text),
};

type Kinds = typeof eventKinds;
type PayloadFields = {
  readonly [Kind in EventKindName as Kinds[Kind]["payloadKey"]]: GoType<Payloads[Kind] | undefined>;
};
const payloadFields = Object.fromEntries(
  Object.values<EventKind<EventPayload>>(eventKinds).map(({ payloadKey, payload }) => [
    payloadKey,
    omitEmpty(pointer(payload)),
  ]),
) as PayloadFields;

const wireFields = struct({ ...envelope, ...payloadFields });

export type WireEvent = ValueOf<typeof wireFields>;

const emptyWireEvent: WireEvent = Object.freeze(wireFields.zero());

/** An event as Go decodes it, for lists of events in messages. */
export const wireEvent: GoType<WireEvent> = {
  ...wireFields,
  zero: () => emptyWireEvent,
  // The fast way cannot merge an event into a previous one, which a repeated key requires.
  read: (reader, before) =>
    (before === emptyWireEvent ? readPlainEvent(reader) : undefined) ??
    wireFields.read(reader, before),
};

/**
 * Reads an event as the reference does. It refuses unknown kinds and missing payloads.
 * `whyInvalid` checks the content.
 */
export function decodeSyncEvent(
  source: string,
  limits?: JsonLimits,
): Outcome<SyncEvent, DropReason> {
  const wire = decodeGo(wireEvent, source, limits);
  return wire.ok ? fromWire(wire.value) : wire;
}

/** Prints an event as Go does. */
export function encodeSyncEvent(event: SyncEvent): string {
  const { id, tsNs: ts, kind, emitter, emitterId: emitter_id, sig, payload } = event;
  const fields = {
    id,
    ts,
    svc: kind,
    emitter,
    emitter_id,
    sig,
    [eventKinds[kind].payloadKey]: payload,
  };
  return encodeGo(printedTypes[kind], fields);
}

/** Keeps only the payload that matches svc. */
export function fromWire(wire: WireEvent): Outcome<SyncEvent, "unknown_kind" | "invalid"> {
  const { id, ts, svc, emitter, emitter_id, sig } = wire;
  if (!isEventKindName(svc)) return refuse("unknown_kind");
  const payload = wire[eventKinds[svc].payloadKey];
  if (payload === undefined) return refuse("invalid");
  return accept(
    asSyncEvent({ id, tsNs: ts, kind: svc, emitter, emitterId: emitter_id, sig, payload }),
  );
}

/** Creates an unsigned event with its id. Missing payload fields are empty. */
export function newSyncEvent<Kind extends EventKindName>(
  kind: Kind,
  tsNs: bigint,
  payload: Partial<Payloads[Kind]>,
): SyncEventOf<Kind> {
  const zero = eventKinds[kind].payload.zero();
  const draft = asSyncEvent({ ...unsigned, tsNs, kind, payload: { ...zero, ...payload } });
  return { ...draft, id: eventId(draft) } as SyncEventOf<Kind>;
}

/** Signs the event as `emitter`. The id must already be correct, because it is signed too. */
export function signSyncEvent<Event extends SyncEvent>(
  event: Event,
  emitter: string,
  keyPair: Pick<KeyPair, "sign">,
): Event {
  const named: Event = { ...event, emitter };
  return { ...named, sig: encodeBase64(keyPair.sign(signedDigest(named))) };
}

export const isSigned = (event: SyncEvent): boolean => event.emitter !== "" && event.sig !== "";

/** The correct id of the event: 32 hex digits of SHA-256(`{ts}:{svc}:{content}`) (§3). */
export const eventId = (event: SyncEvent): string =>
  hashId(`${event.tsNs}:${event.kind}:${contentOf(event)}`);

/** The 32 bytes that are signed (§3). */
export const signedDigest = (event: SyncEvent): Uint8Array =>
  sha256(`${event.id}:${event.tsNs}:${event.kind}:${event.emitter}:${contentOf(event)}`);

/** The text from which id and signature are computed (§2). */
export const contentOf = (event: SyncEvent): string => kindOf(event).content(event.payload);

/** Which rule of §1 or §2 the event breaks; undefined if none. */
export const whyInvalid = (event: SyncEvent): string | undefined =>
  event.tsNs === 0n ? "ts must not be 0" : kindOf(event).whyInvalid(event.payload);

/** Name of the nara that did it; "" for checkpoints. */
export const actorOf = (event: SyncEvent): string => kindOf(event).actor(event.payload);

/** Name of the nara that the event is about. */
export const targetOf = (event: SyncEvent): string => kindOf(event).target(event.payload);

/** All names in the payload. */
export const mentionsOf = (event: SyncEvent): readonly string[] =>
  kindOf(event).mentions(event.payload);

/** The same, and its author. */
export const namesIn = (event: SyncEvent): readonly string[] => [
  event.emitter,
  ...mentionsOf(event),
];

/** How important the event is for the ledger; 0 is the most important (§5). */
export const priorityOf = (event: SyncEvent): Priority => kindOf(event).priority(event.payload);

/** Whether every sample contains the event (§6). */
export const isAlwaysSampled = (event: SyncEvent): boolean =>
  kindOf(event).alwaysSampled(event.payload);

/** Whether the event contains the key of its author. */
export const bringsKey = (event: SyncEvent): boolean => kindOf(event).embeddedKey !== undefined;

/** Describes the event in words. */
export const describeEvent = (event: SyncEvent, texts: Texts = english): EventDescription =>
  kindOf(event).describe(event.payload, texts);

/** The kind of the event. */
export const kindOf = (event: SyncEvent): EventKind<EventPayload> => eventKinds[event.kind];

/**
 * The types with which events are printed. Each has only the field for the payload of its own kind.
 */
const printedTypes = Object.fromEntries<GoType<{ readonly [field: string]: unknown }>>(
  Object.entries(eventKinds).map(([kind, { payloadKey, payload }]) => [
    kind,
    struct({ ...envelope, [payloadKey]: payload }),
  ]),
) as Record<EventKindName, GoType<{ readonly [field: string]: unknown }>>;

/** A fast reader for each kind whose payload has a plain form. */
const plainReaders: ReadonlyMap<string, PlainReader<WireEvent>> = new Map(
  Object.entries(eventKinds).flatMap(([kind, { payloadKey, payload }]) => {
    // Many maps use the kind as key. A lookup is fastest if the text is always the same object in
    // memory.
    const svc = { ...text, plain: plainWord(kind) };
    const fields = { ...envelope, svc, [payloadKey]: payload };
    const form = plainStruct<WireEvent>(fields, emptyWireEvent);
    return form === undefined ? [] : [[kind, plainReader(form)] as const];
  }),
);

const kindAtStart = /\{"id":"[^"]*","ts":-?\d+,"svc":"([^"]*)"/y;

/**
 * Reads an event that is printed exactly as Go prints it, with only the payload that matches svc.
 */
function readPlainEvent(reader: JsonReader): WireEvent | undefined {
  kindAtStart.lastIndex = reader.position;
  const svc = kindAtStart.exec(reader.text)?.[1] ?? "";
  return plainReaders.get(svc)?.(reader);
}

const unsigned = { id: "", emitter: "", emitterId: "", sig: "" };

/** Callers take kind and payload from the same key, but TypeScript cannot see this. */
const asSyncEvent = (fields: EventFields<EventKindName>): SyncEvent => fields as SyncEvent;

// ── Fields that no signature covers (docs/reference/protocol/events-and-ledger.md §3) ────────

/** Whether the payload has a field for the id of the author, like that of a hey_there. */
export const hasIdField = (event: SyncEvent): boolean => kindOf(event).claimedId !== undefined;

/**
 * Adds the id of its author to an event of a kind with such a field, if this nara knows the id.
 * Others can then verify the votes of this author, also after it has left.
 *
 * @param idOf returns the known id of a nara, "" if there is none
 */
export function withKnownId(event: SyncEvent, idOf: (name: string) => string): SyncEvent {
  if (!hasIdField(event)) return event;
  const id = idOf(actorOf(event));
  return id === "" ? event : ({ ...event, payload: { ...event.payload, ID: id } } as SyncEvent);
}

/** Removes the fields that its author has not signed. Anybody who passes an event on could have changed them. */
export function withoutUnsignedFields<Event extends SyncEvent>(event: Event): Event {
  const payload = kindOf(event).withoutUnsignedFields?.(event.payload, event.tsNs) ?? event.payload;
  if (payload === event.payload && event.emitterId === "") return event;
  // TypeScript cannot see that the payload still belongs to the same kind.
  return { ...event, payload, emitterId: "" } as Event;
}

/** One second after the beginning of 1970. */
const firstNs = 1_000_000_000n;

/**
 * Additional rules for events of other naras. The reference does not check them. Here are all that
 * need neither keys nor the ledger (docs/reference/differences.md, Presence and Trust;
 * docs/reference/protocol/events-and-ledger.md, Traps).
 *
 * The first reason to drop the event; undefined if it is accepted. The id is checked elsewhere.
 */
export function whyNotAccepted(event: SyncEvent, nowNs: bigint): DropReason | undefined {
  if (whyInvalid(event) !== undefined) return "invalid";
  if (hasLongText(event)) return "too_long";
  if (event.tsNs > nowNs + maxFutureNs) return "future";
  const kind = kindOf(event);
  if (event.tsNs < firstNs) return "out_of_range";
  if (kind.isPossible?.(event.payload, event.tsNs) === false) return "out_of_range";
  for (const name of kind.mentions(event.payload)) if (!isValidPeerName(name)) return "bad_name";
  if (event.emitter !== "" && !isValidPeerName(event.emitter)) return "bad_name";
  for (const word of kind.freeTexts(event.payload)) if (word.includes(":")) return "invalid";
  const actor = kind.actor(event.payload);
  return isSigned(event) && actor !== "" && event.emitter !== actor ? "not_its_author" : undefined;
}

/** Checks all texts that the ledger would keep. */
function hasLongText({ emitterId, sig, payload }: SyncEvent): boolean {
  // A valid signature is ASCII text.
  if (isLong(emitterId) || sig.length > maxFieldBytes) return true;
  for (const field in payload) {
    const value: unknown = payload[field as keyof typeof payload];
    if (typeof value === "string" ? isLong(value) : Array.isArray(value) && value.some(isLong)) {
      return true;
    }
  }
  return false;
}

/** One UTF-16 unit has three bytes at most. */
const isLong = (text: string): boolean =>
  text.length * 3 > maxFieldBytes && utf8Length(text) > maxFieldBytes;

// ── Stable sorting by time ───────────────────────────────────────────────────────────────────

interface Timed {
  readonly tsNs: bigint;
}

export const oldestFirst = <Item extends Timed>(items: Iterable<Item>): Item[] =>
  [...items].sort((left, right) => compareTimes(left.tsNs, right.tsNs));

export const newestFirst = <Item extends Timed>(items: Iterable<Item>): Item[] =>
  [...items].sort((left, right) => compareTimes(right.tsNs, left.tsNs));

export function compareTimes(left: bigint, right: bigint): number {
  if (left === right) return 0;
  return left < right ? -1 : 1;
}
