/**
 * Writes and restores a dump of the ledger. The format is JSON Lines with one event per line, as in
 * the reference's backup tool (docs/reference/protocol/ui-and-api.md §c, Backup tool).
 */

import type { DropReason } from "../base/drops.ts";
import { maxFrameBytes } from "../base/limits.ts";
import { err } from "../base/result.ts";
import {
  decodeSyncEvent,
  embedsKey,
  encodeSyncEvent,
  type SyncEvent,
} from "../events/sync-event.ts";
import type { IngestionResult } from "../trust/list-ingestion.ts";

/** Yields one line per event, each ending with a line feed. */
export function* dumpLines(events: Iterable<SyncEvent>): Generator<string, void> {
  for (const event of events) yield `${encodeSyncEvent(event)}\n`;
}

/** The methods of a nara that are used to dump and restore its ledger. */
export interface EventArchive {
  /** Returns the events in the ledger, in order of arrival. */
  dumpEvents(): readonly SyncEvent[];
  /** Verifies previously exported events, and adds them to the ledger. Never rejects. */
  restoreEvents(events: readonly SyncEvent[]): Promise<Pick<IngestionResult, "added" | "dropped">>;
  /**
   * Responds to requests for history with 503 until `restoration` has settled, so that no peer
   * mistakes a part of the ledger for all of it.
   */
  whileRestoring<Value>(restoration: Promise<Value>): Promise<Value>;
}

/** Where a resident writes events before it confirms them. Each write resolves with its success. */
export interface EventStorage {
  /** Writes a service's event or a social event of the ledger. */
  saveEvent(event: SyncEvent): Promise<boolean>;
  /** Writes the whole ledger, which is expensive. */
  saveLedger(): Promise<boolean>;
  /** Returns the events that this storage has also given to the resident `name`, if it is one. */
  restoredTo(name: string): Pick<WeakSet<SyncEvent>, "has"> | undefined;
}

export interface RestoreStats extends DumpStats {
  /** Number of events that were added to the ledger. */
  readonly stored: number;
  /** The number of dropped events by reason, including duplicates. */
  readonly dropped: Readonly<Partial<Record<DropReason, number>>>;
}

/** The number of events that are imported in one batch. */
const eventsPerBatch = 2000;

/**
 * Restores events from a dump. They are verified like any other incoming events.
 *
 * The dump is read twice. The first pass imports the hey_there and chau events, because they
 * contain the keys that are needed to verify all others.
 *
 * @param open returns the text of the dump in chunks, and is called once per pass. If reading
 *   throws, the batches that were already imported remain in the ledger
 */
export async function restoreDump(
  open: () => AsyncIterable<string>,
  importBatch: EventArchive["restoreEvents"],
): Promise<RestoreStats> {
  let stored = 0;
  const dropped: Partial<Record<DropReason, number>> = {};

  const flush = async (events: readonly SyncEvent[]): Promise<void> => {
    const result = await importBatch(events);
    stored += result.added;
    for (const [reason, count] of result.dropped) dropped[reason] = (dropped[reason] ?? 0) + count;
  };

  const read = async (isWanted: (event: SyncEvent) => boolean): Promise<DumpStats> => {
    const reader = createDumpReader();
    const waiting: SyncEvent[] = [];
    const collect = async (events: readonly SyncEvent[]): Promise<void> => {
      for (const event of events) if (isWanted(event)) waiting.push(event);
      while (waiting.length >= eventsPerBatch) await flush(waiting.splice(0, eventsPerBatch));
    };
    for await (const chunk of open()) await collect(reader.push(chunk));
    await collect(reader.end());
    if (waiting.length > 0) await flush(waiting);
    return reader.stats();
  };

  await read(embedsKey);
  const stats = await read((event) => !embedsKey(event));
  return { ...stats, stored, dropped };
}

export interface DumpStats {
  /** The number of non-empty lines. */
  readonly lines: number;
  /** Number of lines that contain an event. */
  readonly events: number;
  /** The number of invalid lines by reason. */
  readonly bad: Readonly<Partial<Record<DropReason, number>>>;
  /** The first few invalid lines. */
  readonly firstBad: readonly BadLine[];
}

export interface BadLine {
  /** The 1-based line number. Empty lines count too. */
  readonly line: number;
  readonly reason: DropReason;
}

/**
 * The maximum length of a line, in UTF-16 code units. An event is never longer than a plaza
 * message.
 */
const maxLine = maxFrameBytes;
const maxFirstBad = 20;

/**
 * Creates a streaming parser for a dump, which accepts chunks of any length. Invalid lines are
 * counted and skipped.
 */
export function createDumpReader() {
  let unfinished = "";
  let isTooLong = false;
  let lineNumber = 0;
  let lines = 0;
  let events = 0;
  const bad: Partial<Record<DropReason, number>> = {};
  const firstBad: BadLine[] = [];

  /**
   * Parses and resets the line buffer. Returns the line's event, or an empty array if it has none.
   */
  const finishLine = (): SyncEvent[] => {
    // `trim` also removes a byte order mark.
    const line = isTooLong ? undefined : unfinished.trim();
    unfinished = "";
    isTooLong = false;
    lineNumber++;
    if (line === "") return [];
    lines++;
    const event = line === undefined ? err("too_large" as const) : decodeSyncEvent(line);
    if (event.ok) {
      events++;
      return [event.value];
    }
    const reason = event.error;
    bad[reason] = (bad[reason] ?? 0) + 1;
    if (firstBad.length < maxFirstBad) firstBad.push({ line: lineNumber, reason });
    return [];
  };

  /**
   * Appends text to the line buffer. An overlong line is discarded, so that the buffer stays
   * bounded.
   */
  const append = (chunk: string): void => {
    if (unfinished.length + chunk.length > maxLine) {
      isTooLong = true;
      unfinished = "";
    } else if (!isTooLong) {
      unfinished += chunk;
    }
  };

  return {
    /** Adds a chunk of text, and returns the events of all lines that the chunk completes. */
    push: (text: string): readonly SyncEvent[] =>
      text.split("\n").flatMap((part, index) => {
        const completed = index > 0 ? finishLine() : [];
        append(part);
        return completed;
      }),
    /** Ends the input, and returns the event of a final line that has no line feed. */
    end: finishLine,
    stats: (): DumpStats => ({ lines, events, bad: { ...bad }, firstBad: [...firstBad] }),
  };
}
