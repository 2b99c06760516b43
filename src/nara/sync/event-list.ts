/**
 * Signed lists of events, which are the body of zines, sync responses and imports: how they are signed,
 * and how they are read without blocking other tasks.
 */

import { sha256 } from "#sha256";
import type { DropReason } from "../base/drops.ts";
import { maxBatchBytes, maxBatchEvents, maxCountedEvents, maxFrameBytes } from "../base/limits.ts";
import { accept, type Outcome, refuse } from "../base/outcome.ts";
import type { Clock, KeyPair, SignatureClaim } from "../base/ports.ts";
import { decodeBase64, encodeBase64 } from "../codec/base64.ts";
import { type GoType, readInto, struct, text } from "../codec/go-types.ts";
import {
  foldKey,
  type JsonLimits,
  type JsonReader,
  type JsonRefusal,
  jsonKindOf,
  jsonReader,
  nextElement,
  nextMember,
  peek,
  plazaLimits,
  readKey,
  readNull,
  refuseJson,
  skipValue,
} from "../codec/json-reader.ts";
import { fromWire, type SyncEvent, type WireEvent, wireEvent } from "../events/sync-event.ts";

/** A list of events from another nara, divided into readable and unreadable events. */
export interface EventList {
  /** The ids of all events in the list, in order. The signature of the list covers them. */
  readonly ids: readonly string[];
  /** The readable events, in order. They are not verified yet. */
  readonly events: readonly SyncEvent[];
  /** Number of unreadable events by reason. */
  readonly drops: ReadonlyMap<DropReason, number>;
}

/** Converts events from a wire form, and counts the unreadable ones, which do not affect the others. */
export function convertEvents<Wire, Event>(
  wireEvents: readonly Wire[] | null,
  convert: (wire: Wire) => Outcome<Event, DropReason>,
) {
  const events: Event[] = [];
  const drops = new Map<DropReason, number>();
  for (const wire of wireEvents ?? []) {
    const event = convert(wire);
    if (event.ok) events.push(event.value);
    else drops.set(event.refusal, (drops.get(event.refusal) ?? 0) + 1);
  }
  return { events, drops };
}

/** @param ids the ids of all events that were sent. They may be more than those in `wire` */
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

/** The nara that signs. */
export interface Author {
  /** Name. */
  readonly name: string;
  readonly keyPair: Pick<KeyPair, "sign">;
}

/** Ids that are hashed in one call: a few thousand bytes. */
const idsPerHash = 256;

/**
 * Signs lists of events: Ed25519 over SHA-256(`head` ‖ all ids), base64. Only the ids are signed,
 * so each event must still be checked against its id (docs/reference/protocol/events-and-ledger.md §6, §7;
 * docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 *
 * @returns the 32 bytes that are signed
 */
export function listDigest(head: string, ids: readonly string[]): Uint8Array {
  const pieces = [head];
  for (let start = 0; start < ids.length; start += idsPerHash) {
    pieces.push(ids.slice(start, start + idsPerHash).join(""));
  }
  return sha256(...pieces);
}

export const signList = (
  head: string,
  ids: readonly string[],
  keyPair: Pick<KeyPair, "sign">,
): string => encodeBase64(keyPair.sign(listDigest(head, ids)));

/** The signature to verify; undefined if there is no possible one. */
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
  /** The first {@link maxBatchEvents} events; null if the list is null. */
  readonly events: readonly WireEvent[] | null;
  /** The ids of all events in the message. */
  readonly ids: readonly string[];
}

/** A task that is done in steps. It stops after each step, and returns its result at the end. */
export type InSteps<Value> = Generator<void, Value, void>;

/** UTF-16 units of a piece. This is the longest allowed value, and a few ms of work. */
const pieceUnits = 2 * maxFrameBytes;

/** Elements that are read in one step, which takes about half a ms. */
const pieceElements = 256;

const limits: JsonLimits = { ...plazaLimits, size: maxBatchBytes, entries: maxCountedEvents };

const idOnly = struct({ id: text });

/**
 * Reads messages that contain a list of events, such as zines. Long messages are read in steps, so
 * that they do not block other tasks. Each step reads a piece of the text, and no single value may
 * be longer than a piece. The result is the same as that of codec/go-types.ts.
 *
 * Reads the first value in a text. Anything may follow, as in the reference.
 *
 * @param headFields the types of all fields except `events`
 */
export function* readListMessage<Head>(
  source: string,
  headFields: { readonly [Key in keyof Head]: GoType<Head[Key]> },
): InSteps<Outcome<ListMessage<Head>, JsonRefusal>> {
  if (source.length > limits.size) return refuse("too_large");
  const pieces = createPieces(source);
  const { reader } = pieces;
  const members = new Map<string, readonly [string, GoType<unknown>]>();
  const head: Record<string, unknown> = {};
  for (const [key, type] of Object.entries<GoType<unknown>>(headFields)) {
    members.set(foldKey(key), [key, type]);
    head[key] = type.zero();
  }
  let events: WireEvent[] | null = null;
  let ids: string[] = [];
  /** A message may repeat the key of the list, so the limits apply to all its lists together. */
  let count = 0;

  const isNull = readNull(reader);
  if (!isNull && jsonKindOf(peek(reader)) !== "object") {
    return refuse(jsonKindOf(peek(reader)) === "none" ? "malformed" : "mistyped");
  }
  for (let index = 0; !isNull && nextMember(reader, index); index++) {
    const key = foldKey(readKey(reader));
    const member = members.get(key);
    if (key === "events") {
      const previous: readonly WireEvent[] | null = events;
      events = null;
      ids = [];
      if (!readNull(reader)) {
        if (jsonKindOf(peek(reader)) !== "array") refuseJson(reader, "mistyped");
        events = [];
        for (let at = 0; nextElement(reader, at); at++) {
          if (++count > maxCountedEvents) refuseJson(reader, "too_many_entries");
          if (count <= maxBatchEvents) {
            const event = readInto(wireEvent, reader, previous?.[at] ?? wireEvent.zero());
            events.push(event);
            ids.push(event.id);
          } else {
            ids.push(readInto(idOnly, reader, idOnly.zero()).id);
          }
          if (pieces.isDone(count)) {
            yield;
            pieces.next();
          }
        }
      }
    } else if (member === undefined) {
      skipValue(reader);
    } else {
      const [name, type] = member;
      head[name] = readInto(type, reader, head[name]);
    }
    if (pieces.isDone(0)) {
      yield;
      pieces.next();
    }
  }
  if (reader.refusal === undefined) return accept({ head: head as Head, events, ids });
  // A value that is longer than its piece seems to end too early.
  return refuse(pieces.isLast() ? reader.refusal : "too_large");
}

/**
 * Does one step after the other, and lets other tasks run in between.
 *
 * @param measure runs a step and counts its time
 */
export async function runInTurns<Value>(
  pieces: InSteps<Value>,
  clock: Pick<Clock, "yieldToEventLoop">,
  measure = <Result>(step: () => Result): Result => step(),
): Promise<Value> {
  for (;;) {
    await clock.yieldToEventLoop();
    const step = measure(() => pieces.next());
    if (step.done === true) return step.value;
  }
}

function createPieces(source: string) {
  let start = 0;
  const pieceAt = (position: number): string =>
    source.length <= pieceUnits ? source : source.slice(position, position + pieceUnits);
  const reader: JsonReader & { text: string } = jsonReader(pieceAt(0), limits);
  const isLast = (): boolean => start + reader.text.length >= source.length;
  return {
    /** Reads the current piece. */
    reader,
    /**
     * Whether the current step should end.
     *
     * @param elements number of elements that were read
     */
    isDone: (elements: number): boolean =>
      reader.refusal === undefined &&
      reader.position < reader.text.length &&
      (elements % pieceElements === pieceElements - 1 ||
        (!isLast() && reader.position > pieceUnits / 2)),
    isLast,
    /** Continues with a new piece at the reader's position. */
    next(): void {
      if (source.length <= pieceUnits) return;
      start += reader.position;
      reader.text = pieceAt(start);
      reader.position = 0;
    },
  };
}
