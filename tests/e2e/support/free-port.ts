import { randomInt } from "node:crypto";
import { type AddressInfo, createServer } from "node:net";

/** Returns a loopback TCP port that is currently free. */
export const freePort = (): Promise<number> => listenAndClose(0);

/**
 * Returns the first of `count` consecutive ports that are currently free. The ports are below
 * 32768, outside the ephemeral range that the connections of other tests use.
 */
export async function firstOfFreePorts(count: number): Promise<number> {
  for (let tries = 0; tries < 100; tries++) {
    const first = randomInt(20_000, 32_768 - count);
    const probes = await Promise.allSettled(
      Array.from({ length: count }, (_, offset) => listenAndClose(first + offset)),
    );
    if (probes.every(({ status }) => status === "fulfilled")) return first;
  }
  throw new Error(`Failed to find ${count} consecutive free ports.`);
}

/**
 * Binds and releases a port, and returns its number.
 * @param wanted the port to bind, or 0 for any port
 * @throws if the port is in use.
 */
function listenAndClose(wanted: number): Promise<number> {
  const probe = createServer();
  return new Promise((resolve, reject) => {
    probe.once("error", reject);
    probe.listen(wanted, "127.0.0.1", () => {
      const { port } = probe.address() as AddressInfo;
      probe.close(() => resolve(port));
    });
  });
}
