/**
 * The envelope that all kinds of events share, with its encoding, id, signature and stateless
 * validation. "§" refers to docs/reference/protocol/events-and-ledger.md; see §1 and §3.
 *
 * | on the wire | in `SyncEvent` |
 * |---|---|
 * | `id` `ts` `svc` `emitter` `emitter_id` `sig` | `id` `tsNs` `kind` `emitter` `emitterId` `sig` |
 * | one of eight payload keys, selected by `svc` | `payload`, with the same field names as on the wire |
 */

import { sha256 } from "#sha256";
import type { DropReason } from "../base/drops.ts";
import { maxFieldBytes, maxFutureNs } from "../base/limits.ts";
import type { KeyPair } from "../base/ports.ts";
import { err, ok, type Result } from "../base/result.ts";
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
import type { EventKind, Priority, Retention } from "./event-kind.ts";
import { observation } from "./observation.ts";
import { ping } from "./ping.ts";
import { chau, heyThere, seen } from "./presence.ts";
import { serviceEvent } from "./service-event.ts";
import { isTransient, social } from "./social.ts";

/** All kinds of events, keyed by the name in the wire field `svc` (§1). */
export const eventKinds = {
  social,
  ping,
  observation,
  "hey-there": heyThere,
  chau,
  seen,
  checkpoint,
  service: serviceEvent,
};

/**
 * The protocol's kinds of events, and `service` for those that services declare.
 *
 * @category Events
 * @useDeclaredType
 */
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
   * The signer's id, as a hint for finding its key. The field is unsigned, and Go naras leave it
   * empty.
   */
  readonly emitterId: string;
  /** Ed25519 signature in base64; "" if unsigned. */
  readonly sig: string;
  readonly payload: Payloads[Kind];
}

export type SyncEventOf<Kind extends EventKindName> = { [Name in Kind]: EventFields<Name> }[Kind];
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

/** The codec for an event's payload alone, under the key that names its kind. */
export const eventBody = struct(payloadFields);

const wireFields = struct({ ...envelope, ...payloadFields });

export type WireEvent = ValueOf<typeof wireFields>;

const emptyWireEvent: WireEvent = Object.freeze(wireFields.zero());

/** The codec for an event in its wire format, for use in messages that contain event lists. */
export const wireEvent: GoType<WireEvent> = {
  ...wireFields,
  zero: () => emptyWireEvent,
  // When a JSON key is repeated, Go merges the second value into the first. The fast path cannot
  // merge, so it is used only if there is no previous value.
  read: (reader, before) =>
    (before === emptyWireEvent ? readPlainEvent(reader) : undefined) ??
    wireFields.read(reader, before),
};

/**
 * Decodes an event as the Go implementation does. Fails on invalid JSON, an unknown kind or a
 * missing payload. Call {@link validateEvent} to check the content.
 */
export function decodeSyncEvent(
  source: string,
  limits?: JsonLimits,
): Result<SyncEvent, DropReason> {
  const wire = decodeGo(wireEvent, source, limits);
  return wire.ok ? fromWire(wire.value) : wire;
}

/** Encodes an event as JSON, byte for byte as Go does. */
export function encodeSyncEvent(event: SyncEvent): string {
  const { id, tsNs: ts, kind, emitter, emitterId: emitter_id, sig, payload } = event;
  const fields: Record<string, unknown> = { id, ts, svc: kind, emitter, emitter_id, sig };
  fields[eventKinds[kind].payloadKey] = payload;
  return flattened(encodeGo(encodersByKind[kind], fields));
}

/**
 * Forces V8 to flatten a string. V8 represents a concatenated string as a rope until a character is
 * read. For a typical event, the rope takes 1800 bytes, and the flat string 500. Collecting the
 * ropes of a long list would take longer than encoding it.
 */
function flattened(text: string): string {
  text.charCodeAt(0);
  return text;
}

/** Converts a wire event to a `SyncEvent`, discarding any payload that does not match `svc`. */
export function fromWire(wire: WireEvent): Result<SyncEvent, "unknown_kind" | "invalid"> {
  const { id, ts, svc, emitter, emitter_id, sig } = wire;
  if (!isEventKindName(svc)) return err("unknown_kind");
  const payload = wire[eventKinds[svc].payloadKey];
  if (payload === undefined) return err("invalid");
  return ok(asSyncEvent({ id, tsNs: ts, kind: svc, emitter, emitterId: emitter_id, sig, payload }));
}

/** Creates an unsigned event and computes its id. Omitted payload fields get their zero values. */
export function newSyncEvent<Kind extends EventKindName>(
  kind: Kind,
  tsNs: bigint,
  payload: Partial<Payloads[Kind]>,
): SyncEventOf<Kind> {
  const zero = eventKinds[kind].payload.zero();
  const draft = asSyncEvent({ ...unsigned, tsNs, kind, payload: { ...zero, ...payload } });
  return { ...draft, id: eventId(draft) } as SyncEventOf<Kind>;
}

/** Signs the event as `emitter`. The signature covers the id, so the id must already be set. */
export function signSyncEvent<Event extends SyncEvent>(
  event: Event,
  emitter: string,
  keyPair: Pick<KeyPair, "sign">,
): Event {
  const named: Event = { ...event, emitter };
  return { ...named, sig: encodeBase64(keyPair.sign(signedDigest(named))) };
}

export const isSigned = (event: SyncEvent): boolean => event.emitter !== "" && event.sig !== "";

/** Computes the id of an event: the first 32 hex digits of SHA-256(`{ts}:{svc}:{content}`) (§3). */
export const eventId = (event: SyncEvent): string =>
  hashId(`${event.tsNs}:${event.kind}:${contentOf(event)}`);

/** Returns the 32-byte digest that the emitter signs (§3). */
export const signedDigest = (event: SyncEvent): Uint8Array =>
  sha256(`${event.id}:${event.tsNs}:${event.kind}:${event.emitter}:${contentOf(event)}`);

/** Returns the canonical text from which the id and the signature are computed (§2). */
export const contentOf = (event: SyncEvent): string => kindOf(event).content(event.payload);

/**
 * Validates an event against §1 and §2. Returns an error message, or undefined if the event is
 * valid.
 */
export const validateEvent = (event: SyncEvent): string | undefined =>
  event.tsNs === 0n ? "ts must not be 0" : kindOf(event).validate(event.payload);

/** Returns the name of the acting nara, or "" for a checkpoint. */
export const actorOf = (event: SyncEvent): string => kindOf(event).actor(event.payload);

/** Returns the name of the nara that the event is about. */
export const targetOf = (event: SyncEvent): string => kindOf(event).target(event.payload);

/** Returns all names in the payload. */
export const mentionsOf = (event: SyncEvent): readonly string[] =>
  kindOf(event).mentions(event.payload);

/** Returns the emitter, followed by all names in the payload. */
export const namesIn = (event: SyncEvent): readonly string[] => [
  event.emitter,
  ...mentionsOf(event),
];

/** Returns the event's eviction priority; the ledger evicts priority 0 last (§5). */
export const priorityOf = (event: SyncEvent): Priority => kindOf(event).priority(event.payload);

export const retentionOf = (event: SyncEvent): Retention =>
  kindOf(event).retention(event.payload, event.tsNs);

/**
 * Returns whether the event is always included when a peer requests a random sample of the ledger
 * (§6).
 */
export const isAlwaysSampled = (event: SyncEvent): boolean =>
  kindOf(event).alwaysSampled(event.payload);

/** Returns whether the event is a greeting, which announces the author's public key. */
export const embedsKey = (event: SyncEvent): boolean => kindOf(event).embeddedKey !== undefined;

/** Returns whether an author relies on others to keep the event: a service's event, a tease or a wave. */
export const isLasting = (event: SyncEvent): boolean =>
  event.kind === "service" || (event.kind === "social" && !isTransient(event.payload));

/** Returns the base64 key with which the event must be signed, if the event contains it. */
export function carriedKeyOf(event: SyncEvent): string | undefined {
  const { embeddedKey, authorKey } = kindOf(event);
  return (embeddedKey ?? authorKey)?.(event.payload);
}

/** Returns the declaration of the event's kind. */
export const kindOf = (event: SyncEvent): EventKind<EventPayload> => eventKinds[event.kind];

/** One encoder per kind, which has only the payload field of that kind. */
const encodersByKind = Object.fromEntries<GoType<{ readonly [field: string]: unknown }>>(
  Object.entries(eventKinds).map(([kind, { payloadKey, payload }]) => [
    kind,
    struct({ ...envelope, [payloadKey]: payload }),
  ]),
) as Record<EventKindName, GoType<{ readonly [field: string]: unknown }>>;

/**
 * Fast-path readers for the kinds whose payloads can be matched by a regular expression
 * (codec/plain-form.ts).
 */
const plainReaders: ReadonlyMap<string, PlainReader<WireEvent>> = new Map(
  Object.entries(eventKinds).flatMap(([kind, { payloadKey, payload }]) => {
    // Return the constant `kind` instead of the parsed string. Many maps are keyed by kind, and
    // lookups are fastest with an interned string.
    const svc = { ...text, plain: plainWord(kind) };
    const fields = { ...envelope, svc, [payloadKey]: payload };
    const form = plainStruct<WireEvent>(fields, emptyWireEvent);
    return form === undefined ? [] : [[kind, plainReader(form)] as const];
  }),
);

const kindAtStart = /\{"id":"[^"]*","ts":-?\d+,"svc":"([^"]*)"/y;

/**
 * Fast path: reads an event that is encoded exactly as Go encodes it, with only the payload that
 * matches `svc`. Returns undefined for any other input.
 */
function readPlainEvent(reader: JsonReader): WireEvent | undefined {
  kindAtStart.lastIndex = reader.position;
  const svc = kindAtStart.exec(reader.text)?.[1];
  return svc === undefined ? undefined : plainReaders.get(svc)?.(reader);
}

const unsigned = { id: "", emitter: "", emitterId: "", sig: "" };

/**
 * Asserts that `kind` and `payload` match. Callers guarantee this, but TypeScript cannot infer it.
 */
const asSyncEvent = (fields: EventFields<EventKindName>): SyncEvent => fields as SyncEvent;

// ── Fields that no signature covers (docs/reference/protocol/events-and-ledger.md §3) ────────

/** Returns whether the payload has an `ID` field for the author's id, as hey_there and chau do. */
export const hasIdField = (event: SyncEvent): boolean => kindOf(event).claimedId !== undefined;

/**
 * Fills in the payload's `ID` field, if it has one and the author's id is known. Receivers need the
 * id to verify the author's checkpoint votes, even after the author has gone offline.
 */
export function withKnownId(
  event: SyncEvent,
  idOf: (name: string) => string | undefined,
): SyncEvent {
  if (!hasIdField(event)) return event;
  const id = idOf(actorOf(event));
  return id === undefined
    ? event
    : ({ ...event, payload: { ...event.payload, ID: id } } as SyncEvent);
}

/**
 * Resets the fields that the signature does not cover, because any forwarding peer could have
 * changed them.
 */
export function withoutUnsignedFields<Event extends SyncEvent>(event: Event): Event {
  const payload = kindOf(event).withoutUnsignedFields?.(event.payload, event.tsNs) ?? event.payload;
  if (payload === event.payload && event.emitterId === "") return event;
  // TypeScript cannot infer that the payload still matches the kind.
  return { ...event, payload, emitterId: "" } as Event;
}

/** The earliest accepted timestamp: one second after the Unix epoch. */
const minTimestampNs = 1_000_000_000n;

/**
 * Runs all checks on a peer's event that need neither keys nor the ledger. These are stricter than
 * the checks of the Go implementation (docs/reference/differences.md, Presence and Trust;
 * docs/reference/protocol/events-and-ledger.md, section "Traps"). The id and the signature are
 * verified elsewhere.
 *
 * @returns the first reason to drop the event, or undefined if the event passes
 */
export function validateIncomingEvent(event: SyncEvent, nowNs: bigint): DropReason | undefined {
  if (validateEvent(event) !== undefined) return "invalid";
  if (hasLongText(event)) return "too_long";
  if (event.tsNs > nowNs + maxFutureNs) return "future";
  const kind = kindOf(event);
  if (event.tsNs < minTimestampNs) return "out_of_range";
  if (kind.isPossible?.(event.payload, event.tsNs) === false) return "out_of_range";
  for (const name of kind.mentions(event.payload)) if (!isValidPeerName(name)) return "bad_name";
  if (event.emitter !== "" && !isValidPeerName(event.emitter)) return "bad_name";
  for (const word of kind.freeTexts(event.payload)) if (word.includes(":")) return "invalid";
  const actor = kind.actor(event.payload);
  return isSigned(event) && actor !== "" && event.emitter !== actor ? "not_its_author" : undefined;
}

/** Returns whether any string that the ledger would store exceeds `maxFieldBytes`. */
function hasLongText({ kind, emitterId, sig, payload }: SyncEvent): boolean {
  // A valid signature is ASCII, so its length equals its size in bytes.
  if (isLong(emitterId) || sig.length > maxFieldBytes) return true;
  const { longField } = eventKinds[kind];
  for (const field in payload) {
    if (field === longField) continue;
    const value: unknown = payload[field as keyof typeof payload];
    if (typeof value === "string" ? isLong(value) : Array.isArray(value) && value.some(isLong)) {
      return true;
    }
  }
  return false;
}

/**
 * Returns whether `text` exceeds `maxFieldBytes` in UTF-8. A UTF-16 code unit takes at most three
 * bytes, so short strings are not measured.
 */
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
