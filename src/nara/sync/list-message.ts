/**
 * Reads messages that contain a list of events, such as zines. Long messages are read in steps, so
 * that they do not block other tasks. Each step reads a piece of the text, and no single value may
 * be longer than a piece. The result is the same as that of codec/go-types.ts.
 */

import {
  maxBatchBytes,
  maxBatchEvents,
  maxCountedEvents,
  maxDepth,
  maxFrameBytes,
  maxStringBytes,
} from "../base/limits.ts";
import type { Mutable } from "../base/mutable.ts";
import { accept, type Outcome, refuse } from "../base/outcome.ts";
import type { Clock } from "../base/ports.ts";
import { foldKey } from "../codec/fold-key.ts";
import { type GoType, readInto, struct, text } from "../codec/go-types.ts";
import {
  type JsonLimits,
  type JsonReader,
  type JsonRefusal,
  jsonKindOf,
  jsonReader,
  nextElement,
  nextMember,
  peek,
  readKey,
  readNull,
  refuseJson,
  skipValue,
} from "../codec/json-reader.ts";
import { type WireEvent, wireEvent } from "../events/sync-event.ts";

/** Describes a message with a list of events. */
export interface ListMessageType<Head> {
  /** Key of the list. */
  readonly list: string;
  /** Types of all other fields by key. */
  readonly head: { readonly [Key in keyof Head]: GoType<Head[Key]> };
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

const limits: JsonLimits = {
  size: maxBatchBytes,
  depth: maxDepth,
  entries: maxCountedEvents,
  stringBytes: maxStringBytes,
};

const idOnly = struct({ id: text });

/** Reads the first value in a text. Anything may follow, as in the reference. */
export function* readListMessage<Head>(
  source: string,
  messageType: ListMessageType<Head>,
): InSteps<Outcome<ListMessage<Head>, JsonRefusal>> {
  if (source.length > limits.size) return refuse("too_large");
  const pieces = createPieces(source);
  const { reader } = pieces;
  const members = new Map<string, readonly [string, GoType<unknown>]>();
  const head: Record<string, unknown> = {};
  for (const [key, type] of Object.entries<GoType<unknown>>(messageType.head)) {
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
    if (key === foldKey(messageType.list)) {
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

interface Pieces {
  /** Reads the current piece. */
  readonly reader: JsonReader;
  /**
   * Whether the current step should end.
   *
   * @param elements number of elements that were read
   */
  isDone(elements: number): boolean;
  isLast(): boolean;
  /** Continues with a new piece at the reader's position. */
  next(): void;
}

function createPieces(source: string): Pieces {
  let start = 0;
  const pieceAt = (position: number): string =>
    source.length <= pieceUnits ? source : source.slice(position, position + pieceUnits);
  const reader: Mutable<JsonReader> = jsonReader(pieceAt(0), limits);
  const isLast = (): boolean => start + reader.text.length >= source.length;
  return {
    reader,
    isDone: (elements) =>
      reader.refusal === undefined &&
      reader.position < reader.text.length &&
      (elements % pieceElements === pieceElements - 1 ||
        (!isLast() && reader.position > pieceUnits / 2)),
    isLast,
    next() {
      if (source.length <= pieceUnits) return;
      start += reader.position;
      reader.text = pieceAt(start);
      reader.position = 0;
    },
  };
}
