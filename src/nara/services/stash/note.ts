/**
 * The versions of the user's note (the text that a nara stashes with its confidants), their
 * encoding, and conflict resolution. The encrypted form includes the owner's id, because two naras
 * with different names can share an encryption key.
 *
 * The note is a multi-value register. A version is dropped only on evidence that the user has
 * replaced it: a newer version names it or has the same text, or the storage has its tombstone.
 * Of the remaining versions, the newest is the note, and the others are offered one at a time.
 */

import type { StorageError } from "../../base/failure.ts";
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

/**
 * A version of the user's private note.
 *
 * @category Nara
 */
export interface Note {
  readonly text: string;
  /** When the version was written, by this nara's clock. It also identifies the version. */
  readonly savedAtMs: number;
  /** The `savedAtMs` of the versions that this one overwrote, and of their nearest ancestors. */
  readonly replaces?: readonly number[];
}

/** The versions that the user has not replaced, newest first. The user sees the first two. */
export type CurrentVersions = readonly Note[];

/** A copy of the note besides those of the confidants, for example on the user's device. */
export interface NoteStorage {
  /** Returns whether stored versions survive a restart. */
  isPersistent(): boolean;
  /** Stores the versions, and leaves a tombstone for each version that one of them replaces. */
  store(versions: readonly Note[]): Promise<Result<void, StorageError>>;
  hasTombstone(version: Note): boolean;
  /** Calls `listener` with all stored versions when they have been loaded, and when they change. */
  watch(listener: (versions: readonly Note[]) => void): void;
}

/** Creates the storage of a nara that relies on its confidants alone. It keeps only tombstones. */
export function createVolatileNoteStorage(): NoteStorage {
  const tombstones = new Set<number>();
  return {
    isPersistent: () => false,
    async store(versions) {
      for (const version of versions)
        if (isReplaced(version, versions)) tombstones.add(version.savedAtMs);
      return ok(undefined);
    },
    hasTombstone: ({ savedAtMs }) => tombstones.has(savedAtMs),
    watch: () => {},
  };
}

/**
 * Bounds `Note.replaces`. A device that lacks the tombstones may offer a more distant ancestor to
 * the user again, which loses nothing.
 */
const maxReplaced = 32;

/**
 * Creates the version that saves `text`.
 *
 * @param replaces the `savedAtMs` of the versions that the user has edited or deleted. All others stay,
 *   unless they are empty. By default, the user has edited the newest.
 */
export function createVersion(
  current: CurrentVersions,
  text: string,
  nowMs: number,
  replaces: readonly number[] = current.slice(0, 1).map(({ savedAtMs }) => savedAtMs),
): Note {
  const shown = current.filter((version) => replaces.includes(version.savedAtMs) || !version.text);
  const parents = shown.map(({ savedAtMs }) => savedAtMs);
  const ancestors = shown.flatMap(({ replaces = [] }) => replaces).sort((a, b) => b - a);
  return {
    text,
    savedAtMs: Math.max(nowMs, (current[0]?.savedAtMs ?? 0) + 1),
    replaces: [...new Set([...parents, ...ancestors])].slice(0, maxReplaced),
  };
}

/**
 * Removes duplicates and replaced versions. The newest version always stays, because its tombstone
 * can arrive before its successor.
 */
export function selectCurrent(
  versions: readonly Note[],
  hasTombstone: NoteStorage["hasTombstone"],
): CurrentVersions {
  return [...new Map(versions.map((version) => [version.savedAtMs, version])).values()]
    .sort((a, b) => b.savedAtMs - a.savedAtMs)
    .filter(
      (version, index) => index === 0 || !(hasTombstone(version) || isReplaced(version, versions)),
    );
}

/** Returns whether a newer version names `older` or has its text. */
export const isReplaced = (older: Note, among: readonly Note[]): boolean =>
  among.some(
    ({ text, savedAtMs, replaces = [] }) =>
      savedAtMs > older.savedAtMs && (text === older.text || replaces.includes(older.savedAtMs)),
  );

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
