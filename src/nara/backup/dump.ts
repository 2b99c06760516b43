/**
 * Writes events as text with one event per line, like the reference's backup tool
 * (docs/reference/protocol/ui-and-api.md §c, Backup tool).
 */
import { encodeSyncEvent, type SyncEvent } from "../events/sync-event.ts";

/** Returns the lines, each with a line feed at its end. */
export function* dumpLines(events: Iterable<SyncEvent>): Generator<string, void> {
  for (const event of events) yield `${encodeSyncEvent(event)}\n`;
}
