/** The search for the note after a start: its phase, and the timing of its rounds. */

import type { Cancel } from "../../base/ports.ts";
import { backoffMs } from "../../base/retry.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import {
  hasSearchQuorum,
  isFullyReplicated,
  type NotePhase,
  type NoteSituation,
} from "./confidant-selection.ts";
import type { NotePeers } from "./note-peers.ts";

interface NoteSearchDeps {
  readonly nara: Pick<ServiceContext, "after" | "log">;
  readonly peers: NotePeers;
  readonly mayHaveNote: boolean;
  situation(): NoteSituation;
  /** Returns whether every neighbour that has the note could return it now. */
  canBeReached(): boolean;
  broadcastRequest(): void;
  /** Sends the requests that are due. */
  step(): void;
  /** Called after the last round, whether or not the note was found. */
  onEnd(): void;
}

export interface NoteSearch {
  phase(): NotePhase;
  /** Returns whether the search has ended without a note. Nobody who has responded is asked again. */
  hasFoundNothing(): boolean;
  /** Starts the first round, unless the search has already started. */
  start(): void;
  /** Cancels the current round of an unsuccessful search, and resets the backoff. */
  restartAfter(delayMs: number): void;
  recordFirstCopy(): void;
  recordWrite(): void;
}

/**
 * The duration of each search for the note. The first search lasts 45 s, which is how long
 * confidants keep trying to send a note back. Without enough responses, the search is repeated with
 * exponential backoff. Its limit lets a note return within 30 minutes of a partition's end.
 */
const searchBackoff = { firstMs: 45_000, maxMs: 1_200_000 };

export function createNoteSearch(deps: NoteSearchDeps): NoteSearch {
  const { nara, peers, situation, step } = deps;
  let phase: NotePhase = deps.mayHaveNote ? "searching" : "settled";
  let cancelRound: Cancel | undefined;
  const hasFoundNothing = (): boolean => phase === "settled" && situation().version === undefined;

  const startRound = (retries: number): void => {
    if (phase !== "settled" && !isFullyReplicated(situation())) deps.broadcastRequest();
    cancelRound = nara.after(backoffMs(searchBackoff, retries), () => {
      if (phase === "searching" && !(deps.canBeReached() && hasSearchQuorum(situation()))) {
        peers.invalidatePaused();
        startRound(retries + 1);
      } else end(retries);
      step();
    });
  };

  const end = (retries: number): void => {
    if (phase === "searching")
      nara.log.info(
        peers.count() === 0 ? "no confidants configured" : "no confidant had our stash",
      );
    phase = "settled";
    peers.forgetEarlySenders();
    deps.onEnd();
    if (deps.mayHaveNote) askSilentPeersAgain(retries + 1);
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
    phase: () => phase,
    hasFoundNothing,
    recordFirstCopy() {
      if (phase === "searching") phase = "recovering";
    },
    recordWrite() {
      if (phase === "recovering") phase = "settled";
    },
    start() {
      if (cancelRound === undefined) startRound(0);
    },
    restartAfter(delayMs) {
      if (phase !== "searching" || cancelRound === undefined) return;
      cancelRound();
      cancelRound = nara.after(delayMs, () => {
        peers.invalidatePaused();
        startRound(0);
        step();
      });
    },
  };
}
