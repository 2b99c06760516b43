/**
 * A version of the note, and which of two versions counts. A sealed note contains the id of its
 * owner, so that another nara with the same seed does not use it.
 *
 * The newest version wins. If its writer has not seen the other one, that one is offered to the
 * person as the earlier note.
 */

import * as v from "valibot";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import { decodeBase64 } from "../../codec/base64.ts";
import {
  decodeGo,
  encodeGo,
  list,
  omitEmpty,
  safeInt,
  struct,
  text,
} from "../../codec/go-types.ts";
import { plazaLimits } from "../../codec/json-reader.ts";
import { fromUtf8, utf8 } from "../../codec/utf8.ts";
import { nonceLength } from "../../identity/seal.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { collection } from "../../user-data/records.ts";
import type { Migration, UserData } from "../../user-data/user-data.ts";

export interface Note {
  readonly text: string;
  /** When it was written, by the clock of this nara. The later of two notes counts. */
  readonly savedAtMs: number;
  /** The times of the last versions that its writer has seen. All that are older than these count as seen. */
  readonly replaces?: readonly number[];
}

export interface OwnNotes {
  readonly note?: Note;
  /** A version that has lost against `note`, although the person has not replaced it. */
  readonly earlier?: Note;
}

const maxReplaced = 32;

/** The person saves a text. It replaces all that the notebook shows. */
export function withText({ note, earlier }: OwnNotes, text: string, nowMs: number): OwnNotes {
  const versionsOf = (one: Note) => [...(one.replaces ?? []), one.savedAtMs];
  // A first note replaces only the time 0, so every older note is unseen.
  const seen = [...(note ? versionsOf(note) : [0]), ...(earlier ? versionsOf(earlier) : [])];
  const replaces = [...new Set(seen)].sort((one, other) => one - other).slice(-maxReplaced);
  return { note: { text, savedAtMs: Math.max(nowMs, Math.max(...seen) + 1), replaces } };
}

/** A copy has arrived. Returns the same object if it changes nothing. */
export function withCopy(notes: OwnNotes, copy: Note): OwnNotes {
  const known = [notes.note, notes.earlier].filter((one) => one !== undefined);
  if (known.some(({ savedAtMs }) => savedAtMs === copy.savedAtMs)) return notes;
  const [note = copy, ...older] = [...known, copy].sort((a, b) => b.savedAtMs - a.savedAtMs);
  const earlier = older.find((other) => !isReplacedBy(note, other));
  if (note === notes.note && earlier === notes.earlier) return notes;
  return earlier === undefined ? { note } : { note, earlier };
}

const isReplacedBy = ({ text, replaces = [] }: Note, older: Note): boolean =>
  text === older.text ||
  replaces.includes(older.savedAtMs) ||
  older.savedAtMs < Math.min(...replaces);

const wire = struct({
  owner_id: text,
  saved_at_ms: safeInt,
  note: text,
  replaces: omitEmpty(list(safeInt)),
  test: omitEmpty(text),
});

export const notePlaintext = (note: Note, ownerId: string): Uint8Array =>
  utf8(
    encodeGo(wire, {
      owner_id: ownerId,
      saved_at_ms: note.savedAtMs,
      note: note.text,
      replaces: note.replaces ?? null,
      test: "",
    }),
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
  const { owner_id, saved_at_ms: savedAtMs, note, replaces, test } = read.value;
  if (owner_id === "" && test === "probe") return refuse("probe");
  if (owner_id !== ownerId) return refuse("another's");
  return accept({ text: note, savedAtMs, ...(replaces && { replaces }) });
}

/**
 * The note as user data. Each version is its own record, so when two devices edit the note
 * concurrently, both texts survive until the user saves again.
 *
 * The id is `savedAtMs`.
 */
export const noteVersions = collection<Note>(
  "notes",
  v.object({
    text: v.string(),
    savedAtMs: v.number(),
    replaces: v.exactOptional(v.array(v.number())),
  }),
);

/** Stores the current versions, and deletes those that the user has replaced. */
export const storeNotes = (userData: UserData, current: () => OwnNotes): Promise<Outcome<void>> =>
  userData.update((transaction) => {
    const { note, earlier } = current();
    for (const version of [note, earlier])
      if (version) transaction.set(noteVersions, String(version.savedAtMs), version);
    for (const savedAtMs of note?.replaces ?? [])
      transaction.delete(noteVersions, String(savedAtMs));
  });

/** Version 0.2 stored one line for each version: its nonce and ciphertext in base64. */
export const migrateNotes =
  (owner: Pick<ServiceContext, "me" | "open">): Migration =>
  (document, transaction) => {
    const notes = document.split("\n").flatMap((line) => {
      const bytes = decodeBase64(line) ?? new Uint8Array();
      const [nonce, ciphertext] = [bytes.subarray(0, nonceLength), bytes.subarray(nonceLength)];
      const opened = owner.open({ nonce, ciphertext });
      const read = opened.ok ? readNote(opened.value, owner.me.id, 0) : opened;
      return read.ok ? read.value : [];
    });
    for (const note of notes) transaction.set(noteVersions, String(note.savedAtMs), note, 0);
    return notes.length > 0;
  };
