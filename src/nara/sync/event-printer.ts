/**
 * Remembers the JSON of recently sent events. Printing takes most of the time of a sync answer, and
 * the next answer contains many of the same events.
 */
import { noSharing } from "../base/sharing.ts";
import { encodeSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import { hasIdField, withKnownId } from "../events/unsigned-fields.ts";

export type PrintEvent = (event: SyncEvent) => string;

/**
 * UTF-16 units of the events in one answer. A page of 5000 usual events has 2.5 million. A unit has
 * three bytes at most, so an answer always fits into `maxBatchBytes`.
 */
export const maxListUnits = 4 * 1024 * 1024;

/** Prints the first events, as many as fit into {@link maxListUnits} with their commas. */
export function printFirstThatFit(
  events: readonly SyncEvent[],
  printEvent: PrintEvent = encodeSyncEvent,
): string[] {
  const texts: string[] = [];
  let units = 0;
  for (const event of events) {
    const text = printEvent(event);
    units += text.length + 1;
    if (units > maxListUnits) break;
    texts.push(text);
  }
  return texts;
}

/**
 * When the memory is full, all texts are forgotten. Finding the oldest ones would take longer than
 * printing them.
 *
 * @param maxUnits largest number of UTF-16 units to remember
 * @param idOf see `withKnownId`
 */
export function createEventPrinter(
  maxUnits: number,
  idOf: (name: string) => string,
  sharing = noSharing,
): PrintEvent {
  const print = sharing.once(`printer of ${maxUnits}`, encodeSyncEvent, () =>
    rememberTexts(maxUnits),
  );
  // Not remembered, because the id may become known later.
  return (event) => (hasIdField(event) ? encodeSyncEvent(withKnownId(event, idOf)) : print(event));
}

function rememberTexts(maxUnits: number): PrintEvent {
  const texts = new Map<SyncEvent, string>();
  let units = 0;

  return (event) => {
    const known = texts.get(event);
    if (known !== undefined) return known;
    const text = flattened(encodeSyncEvent(event));
    if (units + text.length > maxUnits) {
      texts.clear();
      units = 0;
    }
    texts.set(event, text);
    units += text.length;
    return text;
  };
}

/**
 * Returns the same text, but makes V8 store it in one piece. V8 stores a concatenated text as a
 * tree of its parts until somebody reads a character. For an event the tree takes 1800 bytes, the
 * text 500.
 */
function flattened(text: string): string {
  text.charCodeAt(0);
  return text;
}
