/**
 * The confidant's side: stores one encrypted note for each owner, and sends it back. Notes are only in memory, and
 * their number and size are limited (docs/reference/protocol/mesh-runtime-checkpoints.md §4; Weaknesses 5).
 */

import type { DropReason } from "../../base/drops.ts";
import { maxFutureNs } from "../../base/limits.ts";
import { secondsOf } from "../../base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import { lowestTier, type TierOf } from "../../base/tiers.ts";
import type { Sealed } from "../../identity/seal.ts";
import type { Addressee, ServiceContext } from "../../runtime/service.ts";
import {
  maxStashBytes,
  type ResponsePayload,
  type StorePayload,
  stashResponse,
  whyStoreIsInvalid,
} from "./messages.ts";

export interface KeptNote extends Sealed {
  readonly owner: Addressee;
  /** Time by the owner's clock, in Unix seconds. */
  readonly ts: number;
  /** When it was stored, in Unix seconds. */
  readonly storedAtS: number;
}

export interface StoreRefusal {
  /** The reason that is sent to the owner. */
  readonly why: string;
  readonly reason: DropReason;
}

/**
 * Largest number of owners (§4). The reference checks `high`, which is the name of no mode. So `hog`
 * keeps only 5 notes.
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

export type Keeper = ReturnType<typeof createKeeper>;

/**
 * Anybody can create keys, so a few invented naras could use up all room. So a full keeper replaces the last
 * added owner of the lowest tier, if that tier is lower than the new owner's.
 *
 * @param limit of owners. If it decreases, the stored notes stay, and their owners may still update
 * them
 */
export function createKeeper(limit: () => number, tierOf: TierOf = () => "new") {
  /** By the name of the owner. Its key is pinned for the name, but anybody can claim its id. */
  const notes = new Map<string, KeptNote>();

  /** The name of the owner that must make room for this one; undefined if there is none. */
  const findReplaceable = (owner: Addressee): string | undefined => {
    const names = [...notes.keys()];
    const lowest = lowestTier(tierOf, [...names, owner.name]);
    if (lowest === tierOf(owner.name)) return undefined;
    return names.findLast((name) => tierOf(name) === lowest);
  };

  return {
    /** @param owner the verified sender. @returns whether it had no note here before */
    store(
      owner: Addressee,
      payload: StorePayload,
      nowS: number,
    ): Outcome<{ isNew: boolean }, StoreRefusal> {
      const invalid = whyStoreIsInvalid(payload);
      if (invalid !== undefined) return refuseStore(invalid, "invalid");
      const { nonce, ciphertext, ts } = payload;
      if (nonce === null || ciphertext === null)
        return refuseStore("ciphertext required", "invalid");
      if (payload.owner_id !== owner.id) {
        return refuseStore("owner_id is not the sender's id", "not_its_author");
      }
      if (ciphertext.length > maxStashBytes) {
        return refuseStore(`a stash may have at most ${maxStashBytes} bytes`, "too_large");
      }
      if (ts > nowS + maxFutureS) return refuseStore("ts lies in the future", "future");
      const before = notes.get(owner.name);
      if (before !== undefined && ts < before.ts)
        return refuseStore("older than what is kept", "stale");
      if (before === undefined && notes.size >= limit()) {
        const replaced = findReplaceable(owner);
        if (replaced === undefined) return refuseStore("storage limit reached", "stash_full");
        notes.delete(replaced);
      }
      // Copies, because the bytes of a message may be a part of a larger buffer.
      const sealed = { nonce: nonce.slice(), ciphertext: ciphertext.slice() };
      notes.set(owner.name, { ...sealed, owner, ts, storedAtS: nowS });
      return accept({ isNew: before === undefined });
    },
    of: (ownerName: string): KeptNote | undefined => notes.get(ownerName),
    delete: (ownerName: string) => void notes.delete(ownerName),
    get count() {
      return notes.size;
    },
    /** Size of all nonces and ciphertexts. */
    get bytes() {
      let sum = 0;
      for (const { nonce, ciphertext } of notes.values()) sum += nonce.length + ciphertext.length;
      return sum;
    },
  };
}

const maxFutureS = secondsOf(maxFutureNs);

const refuseStore = (why: string, reason: DropReason) => refuse<StoreRefusal>({ why, reason });

const minDelayMs = 100;
const spreadMs = 500;
/** After this time, the note was accepted, or the runtime has stopped trying. */
const returnMs = 45_000;

/**
 * Sends a kept note back to its owner, 100–599 ms after the owner's hey_there
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §4, Push). After a restart, the owner knows no keys
 * yet and refuses messages of unknown naras. Then the runtime sends the note again later. If all attempts
 * fail, the note stays here, and the owner's search requests it (own-note.ts).
 */
export function createNoteReturns(
  nara: Pick<ServiceContext, "random" | "after" | "emit">,
  keeper: Pick<Keeper, "of">,
) {
  const openReturns = new Set<string>();
  const restartedAgain = new Set<string>();

  const sendBack = (ownerName: string): void => {
    const kept = keeper.of(ownerName);
    if (kept !== undefined)
      nara.emit(stashResponse, responseOf(kept.owner.id, "", kept), { to: kept.owner });
  };

  const push = (ownerName: string): void => {
    if (keeper.of(ownerName) === undefined || openReturns.has(ownerName)) return;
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
    /** Sends the note to its owner after a short delay, unless it is being sent already. */
    push,
    /** Like `push`. But if the note is being sent already, it is sent again later: the owner may have lost it again. */
    pushAfterRestart(ownerName: string): void {
      if (openReturns.has(ownerName)) restartedAgain.add(ownerName);
      else push(ownerName);
    },
  };
}

export const responseOf = (
  ownerId: string,
  requestId: string,
  kept: KeptNote | undefined,
): ResponsePayload => ({
  owner_id: ownerId,
  request_id: requestId,
  found: kept !== undefined,
  nonce: kept?.nonce ?? null,
  ciphertext: kept?.ciphertext ?? null,
  stored_at: kept?.storedAtS ?? 0,
});
