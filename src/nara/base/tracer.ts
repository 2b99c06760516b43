/** How the layers below the runtime write to the trace (runtime/trace.ts). */
import type { DropReason } from "./drops.ts";

export interface Tracer<Entry> {
  /**
   * Undefined while nobody listens, so `tracer.record?.({ … })` does not even build the entry.
   * Never destructure it.
   */
  readonly record: ((entry: Entry) => void) | undefined;
}

/**
 * One message on the wire, without its payload.
 *
 * @category Trace
 */
export interface TracedMessage {
  /**
   * The kind of an event or a behaviour, such as "social", "howdy" or "stash:store", or of a mesh
   * request: "ping", "zine", "sync", "postcard", "coordinates", "peer-query", "checkpoints",
   * "acquaintances", "clout" or "import". It is "unknown" if the nara does not know the
   * kind, and never a text that the sender chose.
   */
  readonly kind: string;
  readonly transport: "plaza" | "mesh";
  /**
   * The sender of an incoming message, or the recipient of an outgoing one. Undefined for this
   * nara's broadcasts, and for a sender that is not authenticated.
   */
  readonly peer?: string | undefined;
  /** True for the response to a zine or a sync request. Other HTTP responses are not traced. */
  readonly isResponse?: boolean | undefined;
  /**
   * The number of events in a zine or a sync response. In a `dropped` entry, only this many
   * unreadable events of the list were dropped.
   */
  readonly eventCount?: number | undefined;
  /** The id of the event, if the message is a single event. */
  readonly eventId?: string | undefined;
}

/**
 * What happened to a message. A message that was `received` may still be `dropped` afterwards.
 *
 * @category Trace
 */
export type MessageEntry =
  | { readonly type: "sent" | "received"; readonly message: TracedMessage }
  | { readonly type: "dropped"; readonly reason: DropReason; readonly message: TracedMessage };
