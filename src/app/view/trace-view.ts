/**
 * The trace as pages receive it: in bounded batches, with events as activities.
 *
 * Entries wait in one short queue per sort, such as "a ping from a sync was stored", and a batch is
 * filled from the queues in turn. So a flood of one sort displaces only entries of that sort.
 */

import type { Personality } from "../../nara/base/appearance.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import type { MessageEntry } from "../../nara/base/tracer.ts";
import { factsOf } from "../../nara/events/event-facts.ts";
import { encodeSyncEvent, namesIn } from "../../nara/events/sync-event.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import type { NaraCore } from "../../nara/nara.ts";
import type { EventEntry, TraceEntry } from "../../nara/runtime/trace.ts";
import { withoutContent } from "../../nara/runtime/trace.ts";
import { findObjectingTrait } from "../../nara/trust/personality-filter.ts";
import type { EventActivity } from "../activity/activity.ts";
import { toActivity } from "../activity/event-activity.ts";

/**
 * An event in the trace. It counts as hearsay until its signature has been verified.
 *
 * @category Trace
 */
export type TracedEvent = EventActivity & {
  /** The trait because of which the nara's personality has filtered the event out. */
  readonly objection?: keyof Personality | undefined;
  /**
   * The JSON of a dropped event, which cannot be fetched later. Absent for duplicates, echoes and
   * very long events.
   */
  readonly source?: string | undefined;
};

/**
 * One entry of the trace. `atMs` is the nara's time in Unix milliseconds.
 *
 * @category Trace
 */
export type DescribedEntry = { readonly atMs: number } & (MessageEntry | EventEntry<TracedEvent>);

/**
 * About a tenth of a second of the trace.
 *
 * @category Trace
 */
export interface TraceBatch {
  /** The entries, oldest first. */
  readonly entries: readonly DescribedEntry[];
  /** The number of entries that did not fit into the batch. */
  readonly omitted: number;
}

export const traceLimits = {
  intervalMs: 100,
  entries: 200,
  entriesPerSort: 50,
  /** The length of a batch's entries as JSON. */
  characters: 128 * 1024,
  sourceCharacters: 8 * 1024,
};

/**
 * Calls `listener` with the trace of a nara, at most ten times a second.
 *
 * @param clock the viewer's, which paces the batches. A timer is set only while entries are waiting
 */
export function watchTrace(
  nara: Pick<NaraCore<unknown>, "name" | "personality" | "trace">,
  clock: Pick<Clock, "after">,
  listener: (batch: TraceBatch) => void,
): Cancel {
  const queues = new Map<string, Queued[]>();
  let count = 0;
  let cancelTimer: Cancel | undefined;

  const send = (): void => {
    const [waiting, total] = [[...queues.values()].flat(), count];
    queues.clear();
    count = 0;
    cancelTimer = undefined;
    const entries = fillBatch(waiting, (entry) =>
      describeEntry(entry, nara.name, nara.personality),
    );
    listener({ entries, omitted: total - entries.length });
  };

  const stopTracing = nara.trace((entry) => {
    const sort = sortOf(entry);
    const queue = queues.get(sort) ?? [];
    queues.set(sort, queue);
    if (queue.length < traceLimits.entriesPerSort)
      queue.push({ entry, order: count, turn: queue.length });
    count += 1;
    cancelTimer ??= clock.after(traceLimits.intervalMs, send);
  });

  return () => {
    stopTracing();
    cancelTimer?.();
  };
}

interface Queued<Entry = TraceEntry> {
  readonly entry: Entry;
  /** The entry's position in the trace. */
  readonly order: number;
  /** The entry's position in its queue. */
  readonly turn: number;
}

/** Contains no text that a sender can choose, so the number of sorts is bounded. */
function sortOf(entry: TraceEntry): string {
  const outcome = "reason" in entry ? entry.reason : entry.type;
  if ("message" in entry) return `${outcome} ${entry.message.kind} ${entry.message.transport}`;
  const path = "origin" in entry ? entry.origin.path : "";
  return `${outcome} event ${factsOf(entry.event).type} ${path}`;
}

function fillBatch(
  waiting: readonly Queued[],
  toShown: (entry: TraceEntry) => DescribedEntry,
): DescribedEntry[] {
  const chosen: Queued<DescribedEntry>[] = [];
  let characters = 0;
  for (const queued of waiting.toSorted((a, b) => a.turn - b.turn).slice(0, traceLimits.entries)) {
    const entry = toShown(queued.entry);
    const { length } = JSON.stringify(entry);
    if (characters + length > traceLimits.characters) continue;
    characters += length;
    chosen.push({ ...queued, entry });
  }
  return chosen.sort((a, b) => a.order - b.order).map(({ entry }) => entry);
}

function describeEntry(
  entry: TraceEntry,
  myName: string,
  personality: Personality,
): DescribedEntry {
  if ("message" in entry) return entry;
  const { event } = entry;
  // A page would quote whatever the sender has put in place of a name.
  if (
    entry.type === "dropped" &&
    !namesIn(event).every((name) => name === "" || isValidPeerName(name))
  )
    return withoutContent(entry);
  const isLost =
    entry.type === "dropped" && entry.reason !== "duplicate" && entry.reason !== "own_echo";
  const source = isLost ? encodeSyncEvent(event) : undefined;
  return {
    ...entry,
    event: {
      ...toActivity(event, myName, entry.isProven !== true),
      objection:
        isLost && entry.reason === "filtered" ? findObjectingTrait(personality, event) : undefined,
      source: source && source.length <= traceLimits.sourceCharacters ? source : undefined,
    },
  };
}
