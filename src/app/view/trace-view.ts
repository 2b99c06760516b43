/**
 * The trace as pages receive it: in bounded batches, with events described for display.
 *
 * Entries wait in one short queue per sort, such as "a ping from a sync was stored", and a batch is
 * filled from the queues in turn. So a flood of one sort displaces only entries of that sort.
 */
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import type { CurrentTexts, Texts } from "../../nara/base/texts.ts";
import type { MessageEntry } from "../../nara/base/tracer.ts";
import { socialAction } from "../../nara/events/social.ts";
import { encodeSyncEvent, namesIn, type SyncEvent } from "../../nara/events/sync-event.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import type { NaraCore } from "../../nara/nara.ts";
import type { EventEntry, TraceEntry } from "../../nara/runtime/trace.ts";
import { withoutContent } from "../../nara/runtime/trace.ts";
import {
  descriptionOf,
  entryFieldsOf,
  type TimelineEntry,
} from "../services/recall/event-entries.ts";

/**
 * An event in the trace. `signed` is true only if its signature has been verified.
 *
 * @category Trace
 */
export interface TracedEvent extends TimelineEntry {
  /**
   * The JSON of a dropped event, which cannot be fetched later. Absent for duplicates, echoes and
   * very long events.
   */
  readonly source?: string | undefined;
}

/**
 * One entry of a batch. `atMs` is the nara's time in Unix milliseconds.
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

export interface TraceWatchDeps {
  /** The viewer's clock, which paces the batches. A timer is set only while entries are waiting. */
  readonly clock: Pick<Clock, "after">;
  readonly texts: CurrentTexts;
}

/** Calls `listener` with the trace of a nara, at most ten times a second. */
export function watchTrace(
  nara: Pick<NaraCore<unknown>, "name" | "trace">,
  { clock, texts }: TraceWatchDeps,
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
    const entries = fillBatch(waiting, (entry) => describeEntry(entry, nara.name, texts()));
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

/** Describes an event for display, from the point of view of the nara `myName`. */
export const describeTracedEvent = (
  { event, isProven }: Pick<EventEntry<SyncEvent>, "event" | "isProven">,
  myName: string,
  texts: Texts,
): TracedEvent => ({
  ...descriptionOf(event, texts),
  ...entryFieldsOf(event, myName),
  id: event.id,
  atMs: msOf(event.tsNs),
  signed: isProven === true,
});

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
  const { kind, payload } = entry.event;
  const path = "origin" in entry ? entry.origin.path : "";
  return `${outcome} event ${kind === "social" ? socialAction(payload) : kind} ${path}`;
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

function describeEntry(entry: TraceEntry, myName: string, texts: Texts): DescribedEntry {
  if ("message" in entry) return entry;
  const { event } = entry;
  // The sentence would quote whatever the sender has put in place of a name.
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
      ...describeTracedEvent(entry, myName, texts),
      source: source && source.length <= traceLimits.sourceCharacters ? source : undefined,
    },
  };
}
