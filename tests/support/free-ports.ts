/** Reserves ports for programs that cannot choose a free one themselves. */
import { createServer } from "node:net";

/**
 * These ports are below the ephemeral range of all common systems, so no program gets them by
 * chance.
 */
const rangePorts = { first: 10_000, last: 32_767 };
const maxRangeLength = 41;

/**
 * Reserves up to 41 consecutive ports of 127.0.0.1 until this process exits. A listener on the port
 * just before the range acts as a lock, which keeps other test processes from using the same range.
 */
export async function freeRange(
  length = maxRangeLength,
): Promise<{ readonly first: number; readonly last: number }> {
  for (
    let lockPort = rangePorts.first;
    lockPort + length <= rangePorts.last;
    lockPort += maxRangeLength + 1
  ) {
    const isReserved = await new Promise<boolean>((resolveReserved) =>
      createServer()
        .unref()
        .once("error", () => resolveReserved(false))
        .listen(lockPort, "127.0.0.1", () => resolveReserved(true)),
    );
    if (isReserved) return { first: lockPort + 1, last: lockPort + length };
  }
  throw new Error("All ranges of ports are in use.");
}

/** Reserves one port of 127.0.0.1 until this process exits. */
export const freePort = async (): Promise<number> => (await freeRange(1)).first;
