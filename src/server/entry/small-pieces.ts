/**
 * With TLS a client decides how many pieces arrive: 64 KB can be 2,800 records of one byte. Node handles each
 * of them, also if nobody wants the bytes. 40 Mbit/s of such records would keep the server busy.
 */
import type { Duplex } from "node:stream";
import { smallPieces } from "../limits.ts";

export interface SmallPieceLimit {
  /** Begins to count from zero. */
  reset(): void;
  stop(): void;
}

/** Reads from the connection, and closes it when too many small pieces have arrived. */
export function limitSmallPieces(connection: Duplex): SmallPieceLimit {
  let count = 0;
  const check = ({ length }: Buffer): void => {
    if (length < smallPieces.belowBytes && ++count > smallPieces.max) connection.destroy();
  };
  connection.on("data", check);
  return {
    reset() {
      count = 0;
    },
    stop: () => void connection.off("data", check),
  };
}
