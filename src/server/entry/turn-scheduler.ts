/**
 * Decides when sources that wait for their turn continue (docs/explanation/open-internet.md, 19).
 *
 * Node accepts only one connection of a port in each turn of the event loop. If all turns were long, somebody
 * could keep the system's queue of new connections full, and nobody else would get in. So while connections
 * arrive, a long turn is followed by short ones, for about as long as it took.
 */
import { setImmediate } from "node:timers";

export interface TurnScheduler {
  /** Calls `beginTurn` in a later turn of the event loop. */
  schedule(beginTurn: () => void): void;
  /** To be called for each new connection, because more may wait behind it. */
  noteConnection(): void;
}

export function createTurnScheduler(nowMs: () => number): TurnScheduler {
  let connections = 0;
  return {
    schedule(beginTurn) {
      const startMs = nowMs();
      let seenConnections = connections;
      let untilMs: number | undefined;
      const check = (): void => {
        if (untilMs === undefined) {
          const lastTurnMs = nowMs() - startMs;
          untilMs = nowMs() + lastTurnMs;
        }
        const shouldWaitForConnections = connections > seenConnections && nowMs() < untilMs;
        seenConnections = connections;
        if (shouldWaitForConnections) setImmediate(check);
        else beginTurn();
      };
      setImmediate(check);
    },
    noteConnection() {
      connections += 1;
    },
  };
}
