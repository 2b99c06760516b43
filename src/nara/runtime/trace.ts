/**
 * The trace: what a nara sends, receives, drops, stores and forgets, as it happens. It describes
 * messages, but never includes their payloads, so it cannot reveal letters or secrets. Events are
 * public, and are included.
 */

import type { DropReason } from "../base/drops.ts";
import { createListeners, type ErrorLog } from "../base/listeners.ts";
import { msOf } from "../base/nanoseconds.ts";
import type { Cancel, Clock } from "../base/ports.ts";
import type { MessageEntry, TracedMessage, Tracer } from "../base/tracer.ts";
import type { SyncEvent } from "../events/sync-event.ts";
import type { RemovalReason } from "../ledger/ledger.ts";
import type { EventOrigin } from "../trust/event-verifier.ts";

export type { TracedMessage };

/**
 * How an event reached a nara. `own` means that the nara emitted it.
 *
 * @category Trace
 */
export type TracedOrigin = EventOrigin | { readonly path: "own" };

/**
 * What happened to an event.
 *
 * @category Trace
 */
export type EventEntry<Event> = {
  readonly event: Event;
  /** True if the event's signature is known to be valid. Otherwise, its content is only a claim. */
  readonly isProven?: boolean;
} & (
  | { readonly type: "dropped"; readonly reason: DropReason; readonly origin: TracedOrigin }
  | { readonly type: "stored"; readonly origin: TracedOrigin }
  | { readonly type: "forgotten"; readonly reason: RemovalReason }
);

/** One entry of the trace. `atMs` is the nara's time in Unix milliseconds. */
export type TraceEntry<Event = SyncEvent> = { readonly atMs: number } & (
  | MessageEntry
  | EventEntry<Event>
);

/** Passes each entry to the current listeners, and keeps nothing. */
export interface Trace extends Tracer<MessageEntry | EventEntry<SyncEvent>> {
  listen(listener: (entry: TraceEntry) => void): Cancel;
}

export function createTrace(clock: Pick<Clock, "nowNs">, log: ErrorLog): Trace {
  const listeners = createListeners<TraceEntry>(log);
  const record: Trace["record"] = (entry) =>
    listeners.notify({ ...entry, atMs: msOf(clock.nowNs()) });
  return {
    listen: listeners.add,
    get record() {
      return listeners.size > 0 ? record : undefined;
    },
  };
}

/** Reduces the entry of a dropped event to its kind and the reason. */
export function withoutContent({
  type,
  atMs,
  reason,
  event,
  origin,
}: Extract<
  TraceEntry<{ readonly kind: string }>,
  { type: "dropped"; origin: object }
>): TraceEntry & MessageEntry {
  const transport = ["plaza", "ledger-response"].includes(origin.path) ? "plaza" : "mesh";
  return { type, atMs, reason, message: { kind: event.kind, transport } };
}
