/**
 * The confidant's side of the stash: stores one encrypted note for each owner (the nara that wrote
 * the note), and sends it back when the owner returns. Only a resident persists notes. Their number
 * and size are bounded (docs/reference/protocol/mesh-runtime-checkpoints.md §4; Weaknesses 5).
 */

import pLimit from "p-limit";
import type { DropReason } from "../../base/drops.ts";
import { maxFutureNs } from "../../base/limits.ts";
import { secondsOf } from "../../base/nanoseconds.ts";
import { err, ok, type Result } from "../../base/result.ts";
import { lowestTier, type TierOf } from "../../base/tiers.ts";
import type { Sealed } from "../../identity/seal.ts";
import type { Addressee, ServiceContext } from "../../runtime/service.ts";
import {
  maxStashBytes,
  type ResponsePayload,
  type StorePayload,
  stashResponse,
  validateStorePayload,
} from "./messages.ts";

export interface StoredNote extends Sealed {
  readonly owner: Addressee;
  /** When the owner sent the note, by the owner's clock, in Unix seconds. */
  readonly ts: number;
  /** When this nara stored the note, in Unix seconds. */
  readonly storedAtS: number;
}

export interface StoreError {
  /** The error text for the response to the owner. */
  readonly message: string;
  readonly reason: DropReason;
}

/**
 * Returns the maximum number of owners for a memory mode, the setting that limits a nara's memory
 * use (§4). The Go reference implementation checks for "high", although its largest mode is called
 * "hog". This implementation copies that quirk, so "hog" stores only 5 notes.
 */
export function maxOwners(memoryMode: string): number {
  switch (memoryMode) {
    case "medium":
      return 20;
    case "high":
      return 50;
    default:
      return 5;
  }
}

/** Where a resident persists the notes that it holds. */
export interface NoteArchive {
  /** Hands over the notes of earlier runs. */
  takeNotes(): readonly StoredNote[];
  /** Replaces the owner's note, and resolves with its success. Saving a note again renews its TTL. */
  save(note: StoredNote): Promise<boolean>;
  delete(ownerName: string): void;
}

type StoreResult = Result<{ isNew: boolean }, StoreError>;

/** The encrypted notes that this nara holds as a confidant. */
export interface NoteStore {
  /**
   * Validates and stores a note. `owner` is the verified sender. `isNew` is true if the owner had
   * no note here before.
   */
  store(owner: Addressee, payload: StorePayload, nowS: number): Promise<StoreResult>;
  /**
   * Restores the notes of an archive, and writes new ones there first. An owner takes any copy that
   * it gets back as a confirmation, so a note must not be held before it is written.
   */
  useArchive(archive: NoteArchive): void;
  /** Keeps an owner's note from expiring in the archive. */
  renew(ownerName: string): Promise<unknown>;
  of(ownerName: string): StoredNote | undefined;
  delete(ownerName: string): void;
  readonly count: number;
  /** The total size of all nonces and ciphertexts. */
  readonly bytes: number;
}

/**
 * Creates the store for other naras' notes. A few Sybil identities could fill the store, so a new
 * owner may evict a less trusted owner. Among the least trusted owners, the one that was added last
 * is evicted.
 * @param limit Returns the maximum number of owners. If the limit decreases, existing notes stay,
 *   and their owners may still update them.
 */
export function createNoteStore(limit: () => number, tierOf: TierOf = () => "new"): NoteStore {
  /** The notes by owner name. Ids are not used as keys, because only names are authenticated. */
  const notes = new Map<string, StoredNote>();
  let archive: NoteArchive | undefined;
  /** Keeps the archive's notes the same as those in memory. */
  const writeMutex = pLimit(1);

  /** Returns the name of the owner to evict in favour of `owner`, or undefined if there is none. */
  const findEvictable = (owner: Addressee): string | undefined => {
    const names = [...notes.keys()];
    const lowest = lowestTier(tierOf, [...names, owner.name]);
    if (lowest === tierOf(owner.name)) return undefined;
    return names.findLast((name) => tierOf(name) === lowest);
  };

  const remove = (ownerName: string): void => {
    if (notes.delete(ownerName)) archive?.delete(ownerName);
  };

  const add = async (note: StoredNote): Promise<StoreResult> => {
    const { owner, ts } = note;
    const before = notes.get(owner.name);
    if (before !== undefined && ts < before.ts)
      return storeError("older than what is kept", "stale");
    const isFull = before === undefined && notes.size >= limit();
    const evicted = isFull ? findEvictable(owner) : undefined;
    if (isFull && evicted === undefined) return storeError("storage limit reached", "stash_full");
    if (archive !== undefined && !(await archive.save(note))) return notWritten();
    if (evicted !== undefined) remove(evicted);
    notes.set(owner.name, note);
    return ok({ isNew: before === undefined });
  };

  return {
    async store(owner, payload, nowS) {
      const invalid = validateStorePayload(payload);
      if (invalid !== undefined) return storeError(invalid, "invalid");
      const { nonce, ciphertext, ts } = payload;
      if (nonce === null || ciphertext === null)
        return storeError("ciphertext required", "invalid");
      if (payload.owner_id !== owner.id) {
        return storeError("owner_id is not the sender's id", "not_its_author");
      }
      if (ciphertext.length > maxStashBytes) {
        return storeError(`a stash may have at most ${maxStashBytes} bytes`, "too_large");
      }
      if (ts > nowS + maxFutureS) return storeError("ts lies in the future", "future");
      // Copy the bytes, because they may be a view into a much larger buffer.
      const sealed = { nonce: nonce.slice(), ciphertext: ciphertext.slice() };
      const note = { ...sealed, owner, ts, storedAtS: nowS };
      if (archive === undefined) return add(note);
      return writeMutex.pendingCount < maxWaitingWrites ? writeMutex(add, note) : notWritten();
    },
    useArchive(used) {
      archive = used;
      for (const note of used.takeNotes()) notes.set(note.owner.name, note);
    },
    async renew(ownerName) {
      if (archive === undefined || writeMutex.pendingCount > 0) return;
      await writeMutex(() => {
        const note = notes.get(ownerName);
        return note && archive?.save(note);
      });
    },
    of: (ownerName) => notes.get(ownerName),
    delete(ownerName) {
      remove(ownerName);
      // A note that is being written would otherwise return.
      if (writeMutex.activeCount + writeMutex.pendingCount > 0) void writeMutex(remove, ownerName);
    },
    get count() {
      return notes.size;
    },
    get bytes() {
      let sum = 0;
      for (const { nonce, ciphertext } of notes.values()) sum += nonce.length + ciphertext.length;
      return sum;
    },
  };
}

/** Bounds the memory of the notes that wait for a slow archive. */
const maxWaitingWrites = 32;

const maxFutureS = secondsOf(maxFutureNs);

const storeError = (message: string, reason: DropReason) => err<StoreError>({ message, reason });

const notWritten = () => storeError("the note cannot be written", "stash_full");

const minDelayMs = 100;
const spreadMs = 500;
/** After this time, either the owner has accepted the returned note, or all retries have failed. */
const returnMs = 45_000;

/**
 * Creates the sender that pushes a stored note back to its owner, 100–599 ms after the owner's
 * hey_there (docs/reference/protocol/mesh-runtime-checkpoints.md §4, Push).
 *
 * A restarted owner knows no keys yet, and rejects messages from unknown naras, so the message is
 * retried with backoff. If all attempts fail, the note stays here until the owner requests it
 * (owner.ts).
 */
export function createNoteReturns(
  nara: Pick<ServiceContext, "random" | "after" | "emit">,
  noteStore: Pick<NoteStore, "of">,
) {
  const openReturns = new Set<string>();
  const restartedAgain = new Set<string>();

  const sendBack = (ownerName: string): void => {
    const note = noteStore.of(ownerName);
    if (note !== undefined)
      nara.emit(stashResponse, responseOf(note.owner.id, "", note), { to: note.owner });
  };

  const push = (ownerName: string): void => {
    if (noteStore.of(ownerName) === undefined || openReturns.has(ownerName)) return;
    openReturns.add(ownerName);
    nara.after(minDelayMs + Math.floor(nara.random.fraction() * spreadMs), () =>
      sendBack(ownerName),
    );
    nara.after(returnMs, () => {
      openReturns.delete(ownerName);
      if (restartedAgain.delete(ownerName)) push(ownerName);
    });
  };

  return {
    /** Sends the note to its owner after a short delay, unless a push is already in progress. */
    push,
    /**
     * Like `push`, for an owner that has restarted. If a push is in progress, schedules a second
     * push, because the restart may have erased the note that the first push delivered.
     */
    pushAfterRestart(ownerName: string): void {
      if (openReturns.has(ownerName)) restartedAgain.add(ownerName);
      else push(ownerName);
    },
  };
}

export const responseOf = (
  ownerId: string,
  requestId: string,
  note: StoredNote | undefined,
): ResponsePayload => ({
  owner_id: ownerId,
  request_id: requestId,
  found: note !== undefined,
  nonce: note?.nonce ?? null,
  ciphertext: note?.ciphertext ?? null,
  stored_at: note?.storedAtS ?? 0,
});
