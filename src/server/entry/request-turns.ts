/**
 * Lets the HTTP requests of sources take turns (docs/explanation/open-internet.md, 19). One address can send
 * thousands at the same moment, and their answers would keep all others waiting for seconds.
 */
import { requestsPerTurn } from "../limits.ts";
import { createSourceTurns } from "./source-turns.ts";
import type { NetworkSource } from "./sources.ts";
import type { TurnScheduler } from "./turn-scheduler.ts";

/** Calls `answer` now, or in a later turn of the event loop. The limits of connections bound how many wait. */
export type AnswerInTurn = (source: NetworkSource, answer: () => void) => void;

interface RequestTurn {
  answered: number;
  readonly waiting: Parameters<AnswerInTurn>[];
}

export function createRequestTurns(schedule: TurnScheduler["schedule"]): AnswerInTurn {
  const turnOf = createSourceTurns<RequestTurn>(
    schedule,
    () => ({ answered: 0, waiting: [] }),
    ({ waiting }) => {
      for (const [source, answer] of waiting) answerInTurn(source, answer);
    },
  );
  const answerInTurn: AnswerInTurn = (source, answer) => {
    const turn = turnOf(source);
    if (turn.answered >= requestsPerTurn) return void turn.waiting.push([source, answer]);
    turn.answered += 1;
    answer();
  };
  return answerInTurn;
}
