/**
 * Signs and parses lists of events, which form the body of zines, sync responses and imports. A
 * list can be several megabytes long, so it is parsed incrementally, without blocking the event
 * loop.
 */

import { sha256 } from "#sha256";
import type { DropReason } from "../base/drops.ts";
import { maxBatchBytes, maxBatchEvents, maxCountedEvents, maxFrameBytes } from "../base/limits.ts";
import type { Clock, KeyPair, SignatureClaim } from "../base/ports.ts";
import { err, ok, type Result } from "../base/result.ts";
import { decodeBase64, encodeBase64 } from "../codec/base64.ts";
import { type GoType, readInto, struct, text } from "../codec/go-types.ts";
import {
  failJson,
  foldKey,
  type JsonError,
  type JsonLimits,
  type JsonReader,
  jsonKindOf,
  jsonReader,
  nextElement,
  nextMember,
  peek,
  plazaLimits,
  readKey,
  readNull,
  skipValue,
} from "../codec/json-reader.ts";
import { fromWire, type SyncEvent, type WireEvent, wireEvent } from "../events/sync-event.ts";

/** A parsed list of events from another nara. */
export interface EventList {
  /**
   * The ids of all events in the list, in order, including those that were dropped. The signature
   * of the list covers them.
   */
  readonly ids: readonly string[];
  /** The well-formed events, in order. They are not verified yet. */
  readonly events: readonly SyncEvent[];
  /** The number of dropped events by reason. */
  readonly drops: ReadonlyMap<DropReason, number>;
}

/** Converts events from a wire format. Events that fail to convert are counted and skipped. */
export function convertEvents<Wire, Event>(
  wireEvents: readonly Wire[] | null,
  convert: (wire: Wire) => Result<Event, DropReason>,
) {
  const events: Event[] = [];
  const drops = new Map<DropReason, number>();
  for (const wire of wireEvents ?? []) {
    const event = convert(wire);
    if (event.ok) events.push(event.value);
    else drops.set(event.error, (drops.get(event.error) ?? 0) + 1);
  }
  return { events, drops };
}

/**
 * Builds an `EventList` from parsed wire events.
 * @param ids the ids of all events that were sent. There are more ids than events if the parser
 *   reached its limit
 */
export function readEventList(
  wire: readonly WireEvent[] | null,
  ids: readonly string[],
): EventList {
  const { events, drops } = convertEvents(wire, fromWire);
  const unread = ids.length - (wire?.length ?? 0);
  if (unread > 0) drops.set("too_many_entries", unread);
  return { ids, events, drops };
}

export const idsOf = (events: readonly SyncEvent[]): readonly string[] =>
  events.map(({ id }) => id);

/** The signer of a list of events or of a mesh request. */
export interface Author {
  readonly name: string;
  readonly keyPair: Pick<KeyPair, "sign">;
}

/** The number of ids that are passed to the hash function at once, which is a few kilobytes. */
const idsPerHash = 256;

/**
 * Returns the 32-byte digest that the signature of a list covers: SHA-256(`head` ‖ all ids). Only
 * the ids are signed, so each event must still be checked against its id
 * (docs/reference/protocol/events-and-ledger.md §6, §7;
 * docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */
export function listDigest(head: string, ids: readonly string[]): Uint8Array {
  const chunks = [head];
  for (let start = 0; start < ids.length; start += idsPerHash) {
    chunks.push(ids.slice(start, start + idsPerHash).join(""));
  }
  return sha256(...chunks);
}

/** Returns the Ed25519 signature of a list, in base64. */
export const signList = (
  head: string,
  ids: readonly string[],
  keyPair: Pick<KeyPair, "sign">,
): string => encodeBase64(keyPair.sign(listDigest(head, ids)));

/**
 * Returns the key, digest and signature to verify for a list; undefined if the key or the signature
 * is malformed.
 */
export function listClaim(
  head: string,
  ids: readonly string[],
  base64: string,
  publicKey: Uint8Array,
): SignatureClaim | undefined {
  const signature = decodeBase64(base64);
  if (publicKey.length !== 32 || signature?.length !== 64) return undefined;
  return { publicKey, signature, message: listDigest(head, ids) };
}

export interface ListMessage<Head> {
  readonly head: Head;
  /** The first {@link maxBatchEvents} events; null if the JSON value is null or missing. */
  readonly events: readonly WireEvent[] | null;
  /** The ids of all events in the message. */
  readonly ids: readonly string[];
}

/**
 * A cooperative task: a generator that yields after each step of work, and returns its result. Run
 * it with {@link runCoroutine}.
 */
export type Coroutine<Value> = Generator<void, Value, void>;

/**
 * The size of a chunk, in UTF-16 code units. A chunk takes a few milliseconds to parse. No single
 * JSON value may be longer than a chunk.
 */
const chunkUnits = 2 * maxFrameBytes;

/**
 * The number of list elements that are parsed in one step, which takes about half a millisecond.
 */
const elementsPerStep = 256;

const limits: JsonLimits = { ...plazaLimits, size: maxBatchBytes, entries: maxCountedEvents };

const idOnly = struct({ id: text });

/**
 * Incrementally parses a JSON object with an `events` list, such as a zine. Each step parses at
 * most one chunk of the text, and no single value may be longer than a chunk. Decoding follows the
 * rules of codec/go-types.ts. Any text after the first JSON value is ignored.
 *
 * @param headFields the codecs of all fields except `events`
 */
export function* readListMessage<Head>(
  source: string,
  headFields: { readonly [Key in keyof Head]: GoType<Head[Key]> },
): Coroutine<Result<ListMessage<Head>, JsonError>> {
  if (source.length > limits.size) return err("too_large");
  const chunks = createChunks(source);
  const { reader } = chunks;
  const members = new Map<string, readonly [string, GoType<unknown>]>();
  const head: Record<string, unknown> = {};
  for (const [key, type] of Object.entries<GoType<unknown>>(headFields)) {
    members.set(foldKey(key), [key, type]);
    head[key] = type.zero();
  }
  let list: ParsedEvents = { events: null, ids: [], count: 0 };

  const isNull = readNull(reader);
  if (!isNull && jsonKindOf(peek(reader)) !== "object") {
    return err(jsonKindOf(peek(reader)) === "none" ? "malformed" : "mistyped");
  }
  for (let index = 0; !isNull && nextMember(reader, index); index++) {
    const key = foldKey(readKey(reader));
    const member = members.get(key);
    if (key === "events") {
      list = yield* readEvents(chunks, list);
    } else if (member === undefined) {
      skipValue(reader);
    } else {
      const [name, type] = member;
      head[name] = readInto(type, reader, head[name]);
    }
    if (chunks.isDone(0)) {
      yield;
      chunks.next();
    }
  }
  const { events, ids } = list;
  if (reader.error === undefined) return ok({ head: head as Head, events, ids });
  // A value that is longer than its chunk looks truncated to the parser, so report it as too large.
  return err(chunks.isLast() ? reader.error : "too_large");
}

interface ParsedEvents extends Omit<ListMessage<unknown>, "head"> {
  /**
   * The total number of events in the message. It is not reset for a repeated `events` key, so that
   * repeating the key cannot bypass the limits.
   */
  readonly count: number;
}

/** Parses the value of an `events` key. As in Go, a repeated key decodes into the `previous` events. */
function* readEvents(
  chunks: ReturnType<typeof createChunks>,
  previous: ParsedEvents,
): Coroutine<ParsedEvents> {
  const { reader } = chunks;
  let { count } = previous;
  if (readNull(reader)) return { events: null, ids: [], count };
  if (jsonKindOf(peek(reader)) !== "array") failJson(reader, "mistyped");
  const events: WireEvent[] = [];
  const ids: string[] = [];
  for (let position = 0; nextElement(reader, position); position++) {
    if (++count > maxCountedEvents) failJson(reader, "too_many_entries");
    if (count <= maxBatchEvents) {
      const event = readInto(wireEvent, reader, previous.events?.[position] ?? wireEvent.zero());
      events.push(event);
      ids.push(event.id);
    } else {
      ids.push(readInto(idOnly, reader, idOnly.zero()).id);
    }
    if (chunks.isDone(count)) {
      yield;
      chunks.next();
    }
  }
  return { events, ids, count };
}

/**
 * Runs a coroutine to completion, yielding to the event loop before each step.
 *
 * @param measure wraps each step, so that the caller can measure its CPU time
 */
export async function runCoroutine<Value>(
  coroutine: Coroutine<Value>,
  clock: Pick<Clock, "yieldToEventLoop">,
  measure = <Output>(step: () => Output): Output => step(),
): Promise<Value> {
  for (;;) {
    await clock.yieldToEventLoop();
    const step = measure(() => coroutine.next());
    if (step.done === true) return step.value;
  }
}

/** Creates a sliding window over `source`, so that the JSON reader sees one chunk at a time. */
function createChunks(source: string) {
  let start = 0;
  const chunkAt = (position: number): string =>
    source.length <= chunkUnits ? source : source.slice(position, position + chunkUnits);
  const reader: JsonReader & { text: string } = jsonReader(chunkAt(0), limits);
  const isLast = (): boolean => start + reader.text.length >= source.length;
  return {
    /** The JSON reader for the current chunk. */
    reader,
    /**
     * Returns whether the current step should end.
     *
     * @param elements the number of list elements that have been parsed so far
     */
    isDone: (elements: number): boolean =>
      reader.error === undefined &&
      reader.position < reader.text.length &&
      (elements % elementsPerStep === elementsPerStep - 1 ||
        (!isLast() && reader.position > chunkUnits / 2)),
    isLast,
    /** Starts a new chunk at the reader's position. */
    next(): void {
      if (source.length <= chunkUnits) return;
      start += reader.position;
      reader.text = chunkAt(start);
      reader.position = 0;
    },
  };
}
