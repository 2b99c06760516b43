/**
 * The text of the note that only other naras keep. It contains the id of its owner, so that another
 * nara with the same seed does not use it. (docs/reference/differences.md, stash)
 */

import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import { decodeGo, encodeGo, omitEmpty, safeInt, struct, text } from "../../codec/go-types.ts";
import { plazaLimits } from "../../codec/json-reader.ts";
import { fromUtf8, utf8 } from "../../codec/utf8.ts";

/** The note that only other naras keep. */
export interface Note {
  readonly text: string;
  /** When it was written, by the clock of this nara. The later of two notes counts. */
  readonly savedAtMs: number;
}

const wire = struct({ owner_id: text, saved_at_ms: safeInt, note: text, test: omitEmpty(text) });

export const notePlaintext = (note: Note, ownerId: string): Uint8Array =>
  utf8(
    encodeGo(wire, { owner_id: ownerId, saved_at_ms: note.savedAtMs, note: note.text, test: "" }),
  );

/** February 1970. */
const latestUnprovenTimeMs = 2 ** 32;

/**
 * Anybody can invent the time at which a copy was stored. So its seconds are read as milliseconds: such copies
 * keep their order, but never replace a note with an encrypted time.
 */
const unprovenTimeMs = (storedAtS: number): number =>
  Math.min(Math.max(1, storedAtS), latestUnprovenTimeMs);

/**
 * Reads a decrypted note. Refuses a probe, which the reference sends to find out who would keep a
 * note. The reference may store any JSON. Such a text is used as the note.
 *
 * @param storedAtS when the confidant stored it. For notes of the reference, this is the only known
 * time
 */
export function readNote(
  plaintext: Uint8Array,
  ownerId: string,
  storedAtS: number,
): Outcome<Note, "probe" | "another's"> {
  const source = fromUtf8(plaintext);
  const read = decodeGo(wire, source, { ...plazaLimits, stringBytes: plazaLimits.size });
  if (!read.ok || (read.value.owner_id === "" && read.value.test !== "probe")) {
    return accept({ text: source, savedAtMs: unprovenTimeMs(storedAtS) });
  }
  const { owner_id, saved_at_ms: savedAtMs, note, test } = read.value;
  if (owner_id === "" && test === "probe") return refuse("probe");
  return owner_id === ownerId ? accept({ text: note, savedAtMs }) : refuse("another's");
}
