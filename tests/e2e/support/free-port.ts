import { randomInt } from "node:crypto";
import { type AddressInfo, createServer } from "node:net";

/** A loopback TCP port that is free at the moment. */
export const freePort = (): Promise<number> => listenAndClose(0);

/**
 * The first of `count` ports in a row that are free at the moment. They are below 32768, where the
 * system does not give them to the connections of other tests.
 */
export async function firstOfFreePorts(count: number): Promise<number> {
  for (let tries = 0; tries < 100; tries++) {
    const first = randomInt(20_000, 32_768 - count);
    const probes = await Promise.allSettled(
      Array.from({ length: count }, (_, at) => listenAndClose(first + at)),
    );
    if (probes.every(({ status }) => status === "fulfilled")) return first;
  }
  throw new Error(`Found no ${count} free ports in a row.`);
}

/** @param wanted 0 for any port. @throws if the port is in use. */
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
