/**
 * Writes and restores a dump: a text with one event per line, as in the reference's backup tool
 * (docs/reference/protocol/ui-and-api.md §c, Backup tool).
 */

import type { DropReason } from "../base/drops.ts";
import { maxFrameBytes } from "../base/limits.ts";
import { refuse } from "../base/outcome.ts";
import {
  bringsKey,
  decodeSyncEvent,
  encodeSyncEvent,
  type SyncEvent,
} from "../events/sync-event.ts";
import type { IntakeResult } from "../trust/intake.ts";

/** Returns the lines, each with a line feed at its end. */
export function* dumpLines(events: Iterable<SyncEvent>): Generator<string, void> {
  for (const event of events) yield `${encodeSyncEvent(event)}\n`;
}

/** The functions of a nara that are used for saving and restoring. */
export interface MemoryOwner {
  /** All events in its ledger, in order of arrival. */
  memories(): readonly SyncEvent[];
  /** Adds its own saved events through the gate. Never rejects. */
  remember(events: readonly SyncEvent[]): Promise<IntakeResult>;
}

export interface RestoreReport extends DumpReport {
  /** Number of events that were added to the ledger. */
  readonly remembered: number;
  /** Number of other events by reason, including those that are already known. */
  readonly refused: Readonly<Partial<Record<DropReason, number>>>;
}

/** Number of events that are passed to the gate together. */
const eventsPerBatch = 2000;

/**
 * Restores events from a dump. They pass the same gate as all events from outside.
 *
 * The dump is read twice: first for hey_there and chau events, because they contain the keys with
 * which all others are verified.
 *
 * @param open returns the text of the dump in pieces, and is called twice; if it throws, all events
 * before that are kept
 */
export async function restoreMemories(
  open: () => AsyncIterable<string>,
  take: MemoryOwner["remember"],
): Promise<RestoreReport> {
  let remembered = 0;
  const refused: Partial<Record<DropReason, number>> = {};

  const takeBatch = async (events: readonly SyncEvent[]): Promise<void> => {
    const { added, dropped } = await take(events);
    remembered += added;
    for (const [reason, count] of dropped) refused[reason] = (refused[reason] ?? 0) + count;
  };

  const read = async (isWanted: (event: SyncEvent) => boolean): Promise<DumpReport> => {
    const reader = createDumpReader();
    const waiting: SyncEvent[] = [];
    const collect = async (events: readonly SyncEvent[]): Promise<void> => {
      for (const event of events) if (isWanted(event)) waiting.push(event);
      while (waiting.length >= eventsPerBatch) await takeBatch(waiting.splice(0, eventsPerBatch));
    };
    for await (const piece of open()) await collect(reader.push(piece));
    await collect(reader.end());
    if (waiting.length > 0) await takeBatch(waiting);
    return reader.report();
  };

  await read(bringsKey);
  const report = await read((event) => !bringsKey(event));
  return { ...report, remembered, refused };
}

export interface DumpReport {
  /** Number of lines that are not empty. */
  readonly lines: number;
  /** Number of lines that contain an event. */
  readonly events: number;
  /** Number of other lines by reason. */
  readonly bad: Readonly<Partial<Record<DropReason, number>>>;
  /** The first of these lines. */
  readonly firstBad: readonly BadLine[];
}

export interface BadLine {
  /** Number of the line, from 1, including empty lines. */
  readonly line: number;
  readonly reason: DropReason;
}

/** Longest line in UTF-16 units. Events are never longer than a plaza message. */
const maxLine = maxFrameBytes;
const maxFirstBad = 20;

/**
 * Reads a file of saved events in pieces of any length. Lines that are not events are counted and
 * reported, and do not affect the others.
 */
export function createDumpReader() {
  let unfinished = "";
  let isTooLong = false;
  let lineNumber = 0;
  let lines = 0;
  let events = 0;
  const bad: Partial<Record<DropReason, number>> = {};
  const firstBad: BadLine[] = [];

  /** Reads the current line and begins the next one. Returns its event, if it has one. */
  const finishLine = (): SyncEvent[] => {
    // `trim` also removes a byte order mark.
    const line = isTooLong ? undefined : unfinished.trim();
    unfinished = "";
    isTooLong = false;
    lineNumber++;
    if (line === "") return [];
    lines++;
    const event = line === undefined ? refuse("too_large" as const) : decodeSyncEvent(line);
    if (event.ok) {
      events++;
      return [event.value];
    }
    const reason = event.refusal;
    bad[reason] = (bad[reason] ?? 0) + 1;
    if (firstBad.length < maxFirstBad) firstBad.push({ line: lineNumber, reason });
    return [];
  };

  /** Adds text to the current line, but forgets lines that are too long. */
  const append = (piece: string): void => {
    if (unfinished.length + piece.length > maxLine) {
      isTooLong = true;
      unfinished = "";
    } else if (!isTooLong) {
      unfinished += piece;
    }
  };

  return {
    /** Adds a piece of text. Returns the events of all lines that it completes. */
    push: (text: string): readonly SyncEvent[] =>
      text.split("\n").flatMap((part, index) => {
        const completed = index > 0 ? finishLine() : [];
        append(part);
        return completed;
      }),
    /** Returns the event in the last line, if that has no line feed. */
    end: finishLine,
    report: (): DumpReport => ({ lines, events, bad: { ...bad }, firstBad: [...firstBad] }),
  };
}
