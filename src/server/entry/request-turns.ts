/**
 * Lets the HTTP requests of sources take turns (docs/decisions/open-internet.md, 19). One address can send
 * thousands at the same moment, and their answers would keep all others waiting for seconds.
 */
import { requestsPerTurn } from "../limits.ts";
import type { NetworkSource } from "./sources.ts";
import type { TurnScheduler } from "./turn-scheduler.ts";

/** Calls `answer` now, or in a later turn of the event loop. The limits of connections bound how many wait. */
export type AnswerInTurn = (source: NetworkSource, answer: () => void) => void;

export function createRequestTurns(schedule: TurnScheduler["schedule"]): AnswerInTurn {
  /** By the largest network of a source. The first `requestsPerTurn` have been called in this turn. */
  const queues = new Map<string, (() => void)[]>();

  const beginNextTurn = (): void => {
    for (const [network, queue] of queues) {
      queue.splice(0, requestsPerTurn);
      if (queue.length === 0) queues.delete(network);
      for (const answer of queue.slice(0, requestsPerTurn)) answer();
    }
    if (queues.size > 0) schedule(beginNextTurn);
  };

  return ({ keys, address }, answer) => {
    if (queues.size === 0) schedule(beginNextTurn);
    const network = keys.at(-1) ?? address;
    const queue = queues.get(network) ?? [];
    queues.set(network, queue);
    if (queue.push(answer) <= requestsPerTurn) answer();
  };
}
