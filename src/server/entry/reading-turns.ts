/**
 * Lets sources take turns, however expensive their bytes are (docs/explanation/open-internet.md, 19).
 *
 * In one turn of the event loop, Node reads up to 2 MB from each connection. Limits of bytes and frames
 * cannot know how long that takes. So the time is measured, and when a source has used its part of a turn,
 * its connections wait for the next one. Bytes that wait are lost only if their connection breaks.
 */
import type { Duplex } from "node:stream";
import { readingMsPerTurn } from "../limits.ts";
import { interceptData } from "./intercept-data.ts";
import { createSourceTurns } from "./source-turns.ts";
import type { NetworkSource } from "./sources.ts";
import type { TurnScheduler } from "./turn-scheduler.ts";

/**
 * Must be called after the listeners for `data` were added.
 *
 * @param isPausedByOwner whether the connection must stay paused when its turn comes
 */
export type TakeTurns = (
  connection: Duplex,
  source: NetworkSource,
  isPausedByOwner?: () => boolean,
) => void;

interface ReadingTurn {
  usedMs: number;
  readonly waiting: Set<ConnectionReader>;
}

/** One connection. */
interface ConnectionReader {
  lastReadMs: number;
  resume(): void;
}

export function createReadingTurns(
  schedule: TurnScheduler["schedule"],
  nowMs: () => number,
): TakeTurns {
  const turnOf = createSourceTurns<ReadingTurn>(
    schedule,
    () => ({ usedMs: 0, waiting: new Set() }),
    ({ waiting }) => {
      const longestWaitingFirst = [...waiting].sort(
        (one, other) => one.lastReadMs - other.lastReadMs,
      );
      for (const reader of longestWaitingFirst) reader.resume();
    },
  );

  return (connection, source, isPausedByOwner = () => false) => {
    const reader: ConnectionReader = {
      lastReadMs: nowMs(),
      resume() {
        if (!isPausedByOwner()) connection.resume();
      },
    };
    interceptData(connection, (bytes, passOn) => {
      const turn = turnOf(source);
      if (turn.usedMs >= readingMsPerTurn) {
        connection.pause();
        connection.unshift(bytes);
        turn.waiting.add(reader);
        return;
      }
      const startMs = nowMs();
      passOn(bytes);
      reader.lastReadMs = nowMs();
      turn.usedMs += reader.lastReadMs - startMs;
    });
  };
}
