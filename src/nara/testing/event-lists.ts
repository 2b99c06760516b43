/**
 * Test helpers that encode and decode event lists in one step, including the formats that only
 * other implementations send.
 */
import type { KeyPair } from "../base/ports.ts";
import { encodeGo, int64, list, omitEmpty, struct, text } from "../codec/go-types.ts";
import {
  encodeSyncEvent,
  eventKinds,
  type SyncEvent,
  type WireEvent,
  wireEvent,
} from "../events/sync-event.ts";
import { type Author, type Coroutine, idsOf, signList } from "../sync/event-list.ts";
import { type PrintedEvent, writeZine } from "../sync/zine.ts";

/** Runs an incremental computation to completion, and returns its result. */
export function runAtOnce<Value>(steps: Coroutine<Value>): Value {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/** Returns the JSON of a signed zine that contains `events`. */
export const zineText = (events: readonly SyncEvent[], author: Author, nowNs: bigint): string =>
  writeZine(events.map(toPrintedEvent), author, nowNs);

export const toPrintedEvent = (event: SyncEvent): PrintedEvent => ({
  event,
  text: encodeSyncEvent(event),
});

/** Returns the JSON of a signed import request, as the Go implementation's backup tool sends it. */
export function writeImportRequest(
  events: readonly SyncEvent[],
  keyPair: Pick<KeyPair, "sign">,
  nowNs: bigint,
): string {
  const ts = nowNs / 1_000_000_000n;
  const sig = signList(`${ts}:`, idsOf(events), keyPair);
  return encodeGo(importRequestType, { events: events.map(toWire), ts, sig });
}

/** The Go codec for a whole zine (docs/reference/protocol/events-and-ledger.md §7). */
export const zineType = struct({
  from: text,
  created_at: int64,
  events: list(wireEvent),
  signature: text,
});

/** The Go codec for a whole sync response (docs/reference/protocol/events-and-ledger.md §6). */
export const syncResponseType = struct({
  from: text,
  events: list(wireEvent),
  next_cursor: omitEmpty(text),
  ts: omitEmpty(int64),
  sig: omitEmpty(text),
});

/**
 * The Go codec for the body of `POST /api/events/import`
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */
export const importRequestType = struct({ events: list(wireEvent), ts: int64, sig: text });

function toWire(event: SyncEvent): WireEvent {
  return {
    ...wireEvent.zero(),
    id: event.id,
    ts: event.tsNs,
    svc: event.kind,
    emitter: event.emitter,
    emitter_id: event.emitterId,
    sig: event.sig,
    [eventKinds[event.kind].payloadKey]: event.payload,
  };
}
