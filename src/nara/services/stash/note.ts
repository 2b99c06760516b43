/**
 * The versions of the user's note (the text that a nara stashes with its confidants), their
 * encoding, and conflict resolution. The encrypted form includes the owner's id, because two naras
 * with different names can share an encryption key.
 * Conflicts are resolved by last-writer-wins. If the winning version was written without knowledge
 * of the losing one, the losing version is offered to the user as the earlier note.
 */

import * as v from "valibot";
import { err, ok, type Result } from "../../base/result.ts";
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
import { collection } from "../../user-data/records.ts";
import type { UserData } from "../../user-data/user-data.ts";

/**
 * A version of the user's private note.
 *
 * @category Nara
 */
export interface Note {
  readonly text: string;
  /** When the version was written, by this nara's clock. It also identifies the version. */
  readonly savedAtMs: number;
  /**
   * The `savedAtMs` of the most recent versions that the writer had seen. Versions older than all
   * of these also count as seen.
   */
  readonly replaces?: readonly number[];
}

export interface OwnNotes {
  readonly note?: Note;
  /** A concurrent version that lost to `note`, and that the user has not overwritten yet. */
  readonly earlier?: Note;
}

const maxReplaced = 32;

/**
 * Returns the state after the user saves `text`. The new version supersedes both `note` and
 * `earlier`.
 */
export function withText({ note, earlier }: OwnNotes, text: string, nowMs: number): OwnNotes {
  const versionsOf = (version: Note) => [...(version.replaces ?? []), version.savedAtMs];
  // A first note lists the time 0, so that no older version counts as seen (see `Note.replaces`).
  const seen = [...(note ? versionsOf(note) : [0]), ...(earlier ? versionsOf(earlier) : [])];
  const replaces = [...new Set(seen)].sort((a, b) => a - b).slice(-maxReplaced);
  return { note: { text, savedAtMs: Math.max(nowMs, Math.max(...seen) + 1), replaces } };
}

/** Merges a received copy into the state. Returns `notes` itself if nothing changes. */
export function withCopy(notes: OwnNotes, copy: Note): OwnNotes {
  const known = [notes.note, notes.earlier].filter((version) => version !== undefined);
  if (known.some(({ savedAtMs }) => savedAtMs === copy.savedAtMs)) return notes;
  const [note = copy, ...older] = [...known, copy].sort((a, b) => b.savedAtMs - a.savedAtMs);
  const earlier = older.find((version) => !isReplacedBy(note, version));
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

/** The upper bound for unauthenticated times. As milliseconds, this is February 1970. */
const latestUnprovenTimeMs = 2 ** 32;

/**
 * Returns a `savedAtMs` for a note that contains no time of its own. The only known time is the
 * confidant's, which could be false. Its seconds are therefore read as milliseconds, which gives a
 * date in 1970. Such notes keep their relative order, but lose to every note with its own time.
 */
const unprovenTimeMs = (storedAtS: number): number =>
  Math.min(Math.max(1, storedAtS), latestUnprovenTimeMs);

/**
 * Parses a decrypted note. Rejects another nara's note. Also rejects a probe: a dummy note that a
 * nara of the Go reference implementation stashes to find willing confidants. Any other content
 * that a Go nara has stashed becomes the note's text.
 * @param storedAtS When the confidant stored the note. For a Go nara's stash, this is the only
 *   known time.
 */
export function parseNote(
  plaintext: Uint8Array,
  ownerId: string,
  storedAtS: number,
): Result<Note, "probe" | "wrong-owner"> {
  const source = fromUtf8(plaintext);
  const parsed = decodeGo(wire, source, { ...plazaLimits, stringBytes: plazaLimits.size });
  if (!parsed.ok || (parsed.value.owner_id === "" && parsed.value.test !== "probe")) {
    return ok({ text: source, savedAtMs: unprovenTimeMs(storedAtS) });
  }
  const { owner_id, saved_at_ms: savedAtMs, note, replaces, test } = parsed.value;
  if (owner_id === "" && test === "probe") return err("probe");
  if (owner_id !== ownerId) return err("wrong-owner");
  return ok({ text: note, savedAtMs, ...(replaces && { replaces }) });
}

/**
 * The note's versions in the user data, with `savedAtMs` as the record id. Each version is a
 * separate record, so that concurrent edits on two devices both survive until the user saves again.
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
export const storeNotes = (userData: UserData, current: () => OwnNotes): Promise<Result<void>> =>
  userData.update((transaction) => {
    const { note, earlier } = current();
    for (const version of [note, earlier])
      if (version) transaction.set(noteVersions, String(version.savedAtMs), version);
    for (const savedAtMs of note?.replaces ?? [])
      transaction.delete(noteVersions, String(savedAtMs));
  });
