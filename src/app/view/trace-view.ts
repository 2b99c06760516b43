/** The trace as pages receive it: in bounded batches, with events described for display. */
import type { TraceEntry } from "../../nara/runtime/trace.ts";
import type { TimelineEntry } from "../services/recall/event-entries.ts";

/** An event in the trace. `signed` is true only if its signature has been verified. */
export interface TracedEvent extends TimelineEntry {
  /** The JSON of a dropped event, which cannot be fetched later. Absent for duplicates. */
  readonly source?: string | undefined;
}

export interface TraceBatch {
  /** The entries, oldest first. */
  readonly entries: readonly TraceEntry<TracedEvent>[];
  /** The number of entries that did not fit into the batch. */
  readonly omitted: number;
}
