/** Decides when a nara checks that three confidants keep its note (docs/decisions/stash.md). */
import type { ServiceContext } from "../../runtime/service.ts";
import { wantedConfidants } from "./confidants.ts";
import type { OwnNote } from "./own-note.ts";

/** Time between two checks. It doubles up to the maximum while only one or two naras keep the note. */
const minPauseMs = 15_000;
const maxPauseMs = 240_000;
/** Time from news about a confidant to a check. By then, one that has returned knows this nara's key. */
const settledMs = 4000;

export function createConfidantChecks(
  nara: Pick<ServiceContext, "after" | "every">,
  own: Pick<OwnNote, "confidants" | "distribute" | "isDistributing">,
) {
  let pauseMs = minPauseMs;
  let sinceCheckMs = 0;

  const check = async (): Promise<void> => {
    if (own.isDistributing()) return;
    sinceCheckMs = 0;
    await own.distribute();
    pauseMs = Math.min(maxPauseMs, 2 * pauseMs);
  };

  const checkIfDue = (): void => {
    const count = own.confidants().length;
    if (count === 0 || count >= wantedConfidants) pauseMs = minPauseMs;
    sinceCheckMs += minPauseMs;
    if (sinceCheckMs >= pauseMs) void check();
  };

  return {
    start: () => nara.every(() => minPauseMs, checkIfDue),
    /** A confidant has left, has returned, or has sent the note. */
    soon(): void {
      pauseMs = minPauseMs;
      nara.after(settledMs, () => void check());
    },
  };
}
