/** The items of the event log. */
import { namesOf } from "../../../../app/activity/activity.ts";
import type { RecalledEvent } from "../../../../app/services/recall/event-filter.ts";
import type { TraceBatch, TracedEvent } from "../../../../app/view/trace-view.ts";
import type { DropReason } from "../../../../nara/base/drops.ts";
import type { TracedMessage } from "../../../../nara/runtime/trace.ts";
import { isSuspicious } from "../../../../worker/protocol.ts";

export type LoggedEvent = RecalledEvent & TracedEvent;

/**
 * An event or a message, and what the nara did with it. A drop is `ignored` if it occurs in normal
 * operation, and `rejected` if it indicates a broken or hostile sender.
 *
 * Only a stored or verified event has its id as the key, because a forgery can copy the id of a real event.
 */
export type LogItem = { readonly key: string; readonly atMs: number } & (
  | { readonly outcome: "stored"; readonly event: LoggedEvent }
  | {
      readonly outcome: "ignored" | "rejected";
      readonly reason: DropReason;
      readonly event: LoggedEvent;
    }
  | {
      readonly outcome: "ignored" | "rejected";
      readonly reason: DropReason;
      readonly event?: undefined;
      readonly message: TracedMessage;
    }
  | {
      readonly outcome: "sent" | "received";
      readonly event?: undefined;
      readonly message: TracedMessage;
    }
);
export type DroppedItem = Extract<LogItem, { readonly reason: DropReason }>;
export type TracedDrop = Extract<TraceBatch["entries"][number], { readonly type: "dropped" }>;

/** In `LogFilter.categories`, selects the messages. They are too many to be listed by default. */
export const messagesKind = "messages";

/** Returns the item for an event that the nara has: in its ledger, or among those it has ignored. */
export const toRecalledItem = (event: LoggedEvent): LogItem => ({
  key: event.id,
  atMs: event.atMs,
  event,
  ...(event.objection ? { outcome: "ignored", reason: "filtered" } : { outcome: "stored" }),
});

/** The reasons which mean that the nara already has the event. */
const repeats: readonly DropReason[] = [
  "duplicate",
  "own_echo",
  "redundant",
  "repeated_checkpoint",
];

/** Returns the item for a drop, or undefined if the drop gets no row. */
export function toDroppedItem(drop: TracedDrop): DroppedItem | undefined {
  const { reason, atMs } = drop;
  if ("message" in drop) {
    const { message } = drop;
    // All responses share one row, because each says the same about the deployment.
    if (reason === "unsigned_history")
      return { key: reason, atMs, outcome: "ignored", reason, message };
    const key = [atMs, message.kind, message.peer, reason].join(".");
    return isSuspicious(reason) ? { key, atMs, outcome: "rejected", reason, message } : undefined;
  }
  if (repeats.includes(reason)) return undefined;
  const event = { ...drop.event, arrival: drop.origin };
  const key = event.objection && !event.isHearsay ? event.id : `${event.id}.${reason}`;
  // A false timestamp must neither bury a rejected event nor keep an ignored one at the top.
  return isSuspicious(reason)
    ? { key, atMs, outcome: "rejected", reason, event }
    : { key, atMs: Math.min(atMs, event.atMs), outcome: "ignored", reason, event };
}

/** Returns the id of the event to which an item's key refers. */
export const eventIdOf = (key: string): string => key.replace(/\..*/, "");

/** Returns the naras that an item mentions, starting with its author. */
export const narasOf = (item: LogItem): readonly string[] =>
  item.event ? namesOf(item.event) : [item.message.peer ?? []].flat();
