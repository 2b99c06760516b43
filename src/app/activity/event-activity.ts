/** Converts events to activities. */
import { msOf } from "../../nara/base/nanoseconds.ts";
import { factsOf } from "../../nara/events/event-facts.ts";
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import type { ReaderDeps } from "../../nara/runtime/service.ts";
import type { EventActivity } from "./activity.ts";

/** Describes any event from the point of view of the nara `myName`. */
export function toActivity(event: SyncEvent, myName: string, isHearsay: boolean): EventActivity {
  const facts = factsOf(event);
  const isMine = facts.actor === myName || facts.target === myName;
  return { id: event.id, kind: event.kind, atMs: msOf(event.tsNs), isMine, isHearsay, ...facts };
}

/** Describes an event that the nara has accepted. */
export const activityOf = (event: SyncEvent, { me, ledger }: ReaderDeps<"ledger">): EventActivity =>
  toActivity(event, me.name, ledger.trustOf(event.id)?.proof === "vouched");
