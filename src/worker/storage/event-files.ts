/** Exports remembered events to a file, and imports them from one. */
import { accept, errorMessage, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { type Texts, withDetail } from "../../nara/base/texts.ts";
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import {
  dumpLines,
  type MemoryOwner,
  type RestoreReport,
  restoreMemories,
} from "../../nara/sync/dump.ts";

/** JSON lines, one event each (docs/reference/protocol/ui-and-api.md §c, Backup tool). */
const fileType = "application/x-ndjson";
/** Events that are written in one step: a few milliseconds of work. */
const eventsPerChunk = 500;

export async function exportEvents(
  events: readonly SyncEvent[],
  clock: Pick<Clock, "yieldToEventLoop">,
): Promise<Blob> {
  const parts: string[] = [];
  for (let from = 0; from < events.length; from += eventsPerChunk) {
    parts.push([...dumpLines(events.slice(from, from + eventsPerChunk))].join(""));
    await clock.yieldToEventLoop();
  }
  return new Blob(parts, { type: fileType });
}

/**
 * If the file cannot be read to its end, the nara remembers the events before the error.
 *
 * @param stillRuns returns false when the nara was replaced, which ends the import.
 */
export async function importEvents(
  dump: Blob,
  nara: Pick<MemoryOwner, "remember">,
  stillRuns: () => boolean,
  texts: Texts,
): Promise<Outcome<RestoreReport>> {
  const textOf = async function* (): AsyncIterable<string> {
    const decoder = new TextDecoder();
    for await (const bytes of chunksOf(dump.stream()))
      yield decoder.decode(bytes, { stream: true });
    yield decoder.decode();
  };
  const remember: MemoryOwner["remember"] = async (events) => {
    if (!stillRuns()) throw new Error("another nara runs now");
    return nara.remember(events);
  };
  try {
    return accept(await restoreMemories(textOf, remember));
  } catch (error) {
    return refuse(withDetail(texts, texts.host.importStopped, errorMessage(error)));
  }
}

/** Not every browser can read a stream with `for await`. */
async function* chunksOf(stream: ReadableStream<Uint8Array>): AsyncIterable<Uint8Array> {
  const reader = stream.getReader();
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) yield next.value;
  } finally {
    reader.releaseLock();
  }
}
