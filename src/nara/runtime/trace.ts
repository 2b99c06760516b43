/**
 * The trace: what a nara sends, receives, drops, stores and forgets, as it happens. It describes
 * messages, but never includes their payloads, so it cannot reveal letters or secrets. Events are
 * public, and are included.
 */
import type { DropReason } from "../base/drops.ts";
import type { SyncEvent } from "../events/sync-event.ts";
import type { RemovalReason } from "../ledger/ledger.ts";
import type { EventOrigin } from "../trust/event-verifier.ts";

/** One message on the wire, without its payload. */
export interface TracedMessage {
  /**
   * The kind of an event or a behaviour, such as "social", "howdy" or "stash:store", or of a mesh
   * request: "ping", "zine", "sync" or "postcard". It is "unknown" if the nara does not know the
   * kind, and never a text that the sender chose.
   */
  readonly kind: string;
  readonly transport: "plaza" | "mesh";
  /**
   * The sender of an incoming message, or the recipient of an outgoing one. Undefined for this
   * nara's broadcasts, and for a sender that is not authenticated.
   */
  readonly peer?: string | undefined;
  /** The number of events in a zine or a sync response. */
  readonly eventCount?: number | undefined;
  /** The id of the event, if the message is a single event. */
  readonly eventId?: string | undefined;
}

/** How an event reached a nara. `own` means that the nara emitted it. */
export type TracedOrigin = EventOrigin | { readonly path: "own" };

/** One entry of the trace. `atMs` is the nara's time in Unix milliseconds. */
export type TraceEntry<Event = SyncEvent> = { readonly atMs: number } & (
  | { readonly type: "sent" | "received"; readonly message: TracedMessage }
  | { readonly type: "dropped"; readonly reason: DropReason; readonly message: TracedMessage }
  /** A dropped event may be forged, so everything in it is only a claim. */
  | {
      readonly type: "dropped";
      readonly reason: DropReason;
      readonly event: Event;
      readonly origin: TracedOrigin;
    }
  | { readonly type: "stored"; readonly event: Event; readonly origin: TracedOrigin }
  | { readonly type: "forgotten"; readonly reason: RemovalReason; readonly event: Event }
);
