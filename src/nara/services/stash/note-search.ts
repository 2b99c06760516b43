/** Times the rounds in which a nara searches for its note after a start. */

import type { Cancel } from "../../base/ports.ts";
import { backoffMs } from "../../base/retry.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { NotePeers } from "./note-peers.ts";

interface NoteSearchDeps {
  readonly nara: Pick<ServiceContext, "after">;
  readonly peers: Pick<NotePeers, "invalidatePaused">;
  readonly mayHaveNote: boolean;
  /** Sends the requests that are due. */
  step(): void;
  needsAnotherRound(): boolean;
  hasFoundNothing(): boolean;
  /** Called at the start of each round. */
  onRound(): void;
  /** Called after the last round, whether or not the note was found. */
  onEnd(): void;
}

export interface NoteSearch {
  /** Starts the first round, unless the search has already started. */
  start(): void;
  /** Cancels the current round of a started search, and resets the backoff. */
  restartAfter(delayMs: number): void;
}

/**
 * The duration of each search for the note. The first search lasts 45 s, which is how long
 * confidants keep trying to send a note back. Without enough responses, the search is repeated with
 * exponential backoff. Its limit lets a note return within 30 minutes of a partition's end.
 */
const searchBackoff = { firstMs: 45_000, maxMs: 1_200_000 };

export function createNoteSearch(deps: NoteSearchDeps): NoteSearch {
  const { nara, peers, step, hasFoundNothing } = deps;
  let cancelRound: Cancel | undefined;

  const startRound = (retries: number): void => {
    deps.onRound();
    cancelRound = nara.after(backoffMs(searchBackoff, retries), () => {
      if (deps.needsAnotherRound()) {
        peers.invalidatePaused();
        startRound(retries + 1);
      } else {
        deps.onEnd();
        if (deps.mayHaveNote) askSilentPeersAgain(retries + 1);
      }
      step();
    });
  };

  /** Continues a search that has found nothing, because a silent neighbour may have the note. */
  const askSilentPeersAgain = (retries: number): void => {
    nara.after(backoffMs(searchBackoff, retries), () => {
      if (!hasFoundNothing()) return;
      peers.invalidatePaused();
      step();
      askSilentPeersAgain(retries + 1);
    });
  };

  return {
    start() {
      if (cancelRound === undefined) startRound(0);
    },
    restartAfter(delayMs) {
      if (cancelRound === undefined) return;
      cancelRound();
      cancelRound = nara.after(delayMs, () => {
        peers.invalidatePaused();
        startRound(0);
        step();
      });
    },
  };
}
