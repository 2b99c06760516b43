/** The items of the event log, and their arrangement in rows. */
import type { RecalledEvent } from "../../../../app/services/recall/event-filter.ts";
import type { TraceBatch, TracedEvent } from "../../../../app/view/trace-view.ts";
import type { DropReason } from "../../../../nara/base/drops.ts";
import type { TracedMessage } from "../../../../nara/runtime/trace.ts";
import { categoryOfKind, type EventCategory, isSuspicious } from "../../../../worker/protocol.ts";

export type LoggedEvent = RecalledEvent & TracedEvent;

/**
 * An event or a message, and what the nara did with it. A drop is `ignored` if it occurs in normal
 * operation, and `rejected` if it indicates a broken or hostile sender.
 *
 * Only a stored event has its id as the key, because a forgery can copy the id of a real event.
 */
export type LogItem = { readonly key: string; readonly atMs: number } & (
  | { readonly outcome: "stored"; readonly event: LoggedEvent }
  | {
      readonly outcome: "ignored" | "rejected";
      readonly reason: DropReason;
      readonly event: LoggedEvent;
    }
  | {
      readonly outcome: "rejected";
      readonly reason: DropReason;
      readonly event?: undefined;
      readonly message: TracedMessage;
    }
);
export type DroppedItem = Exclude<LogItem, { readonly outcome: "stored" }>;
export type TracedDrop = Extract<TraceBatch["entries"][number], { readonly type: "dropped" }>;

/** Consecutive pings and heartbeats, which share one row. */
export interface Run {
  readonly key: string;
  readonly atMs: number;
  readonly items: readonly LogItem[];
}

export const toStoredItem = (event: LoggedEvent): LogItem => ({
  key: event.id,
  atMs: event.atMs,
  outcome: "stored",
  event,
});

export const categoryOf = (event: TracedEvent | undefined): EventCategory | undefined =>
  Object.entries(categoryOfKind).find(([kind]) => kind === event?.kind)?.[1];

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
    const key = [atMs, message.kind, message.peer, reason].join(".");
    return isSuspicious(reason) ? { key, atMs, outcome: "rejected", reason, message } : undefined;
  }
  if (repeats.includes(reason)) return undefined;
  const event = { ...drop.event, arrival: drop.origin };
  const key = `${event.id}.${reason}`;
  // A false timestamp must neither bury a rejected event nor keep an ignored one at the top.
  return isSuspicious(reason)
    ? { key, atMs, outcome: "rejected", reason, event }
    : { key, atMs: Math.min(atMs, event.atMs), outcome: "ignored", reason, event };
}

/** Returns the id of the event to which an item's key refers. */
export const eventIdOf = (key: string): string => key.replace(/\..*/, "");

/** Bounds the number of events that must be loaded to fill the screen with rows. */
const maxRunLength = 50;

const isRoutine = ({ outcome, event }: LogItem): boolean =>
  outcome !== "rejected" && (event.kind === "ping" || event.isHeartbeat === true);

/** Collapses pings and heartbeats into runs. The open run is followed by its items. */
export function collapseRuns(
  items: readonly LogItem[],
  openRunKey?: string,
): readonly (LogItem | Run)[] {
  const groups: [LogItem, ...LogItem[]][] = [];
  for (const item of items) {
    const last = groups.at(-1);
    if (last && last.length < maxRunLength && isRoutine(last[0]) && isRoutine(item))
      last.push(item);
    else groups.push([item]);
  }
  return groups.flatMap((group): readonly (LogItem | Run)[] => {
    if (group.length === 1) return group;
    const run = { key: `run.${group[0].key}`, atMs: group[0].atMs, items: group };
    return run.key === openRunKey ? [run, ...group] : [run];
  });
}
