/** Keeps what each source has used in the present turn of the event loop. A source is its widest network. */
import { type NetworkSource, widestNetworkOf } from "./sources.ts";
import type { TurnScheduler } from "./turn-scheduler.ts";

/**
 * @param newTurn creates the state of a source that has used nothing in this turn
 * @param continueWaiting gets the state of each source when the next turn has begun
 * @returns the state of a source in the present turn
 */
export function createSourceTurns<Turn>(
  schedule: TurnScheduler["schedule"],
  newTurn: () => Turn,
  continueWaiting: (ended: Turn) => void,
): (source: NetworkSource) => Turn {
  const turns = new Map<string, Turn>();
  const beginNextTurn = (): void => {
    const ended = [...turns.values()];
    turns.clear();
    for (const turn of ended) continueWaiting(turn);
  };
  return (source) => {
    if (turns.size === 0) schedule(beginNextTurn);
    const network = widestNetworkOf(source);
    const turn = turns.get(network) ?? newTurn();
    turns.set(network, turn);
    return turn;
  };
}
