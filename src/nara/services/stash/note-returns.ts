/**
 * Sends a kept note back to its owner, 100–599 ms after the owner's hey_there
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §4, Push). After a restart, the owner knows no keys
 * yet and refuses messages of unknown naras. Then the runtime sends the note again later.
 */
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { Keeper, KeptNote } from "./keeper.ts";
import { type ResponsePayload, stashResponse } from "./messages.ts";

export interface NoteReturns {
  /** Sends the note to its owner after a short delay, unless it is being sent already. */
  push(ownerName: string): Outcome<void>;
  /** Like `push`. But if the note is being sent already, it is sent again later: the owner may have lost it again. */
  pushAfterRestart(ownerName: string): void;
}

const minDelayMs = 100;
const spreadMs = 500;
/** After this time, the note was accepted, or the runtime has stopped trying. */
const returnMs = 45_000;

export function createNoteReturns(
  nara: Pick<ServiceContext, "random" | "after" | "emit">,
  keeper: Pick<Keeper, "of">,
): NoteReturns {
  const openReturns = new Set<string>();
  const restartedAgain = new Set<string>();

  const sendBack = (ownerName: string): void => {
    const kept = keeper.of(ownerName);
    if (kept !== undefined)
      nara.emit(stashResponse, responseOf(kept.owner.id, "", kept), { to: kept.owner });
  };

  const push = (ownerName: string): Outcome<void> => {
    if (keeper.of(ownerName) === undefined) return refuse(`no stash for ${ownerName}`);
    if (openReturns.has(ownerName)) return accept(undefined);
    openReturns.add(ownerName);
    nara.after(minDelayMs + Math.floor(nara.random.fraction() * spreadMs), () =>
      sendBack(ownerName),
    );
    nara.after(returnMs, () => {
      openReturns.delete(ownerName);
      if (restartedAgain.delete(ownerName)) push(ownerName);
    });
    return accept(undefined);
  };

  return {
    push,
    pushAfterRestart(ownerName) {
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
