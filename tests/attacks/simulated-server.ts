/**
 * Simulates a server with a built-in broker. Its residents are the bootstrap peers of each other
 * and of all pages.
 */
import type { Nara } from "../../src/nara/nara.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createNetwork, type Network } from "../support/network.ts";

type JoinOptions = NonNullable<Parameters<Network["join"]>[1]>;

/** Starts the residents, and advances the virtual clock by `minutes` before returning. */
export async function startSimulatedServer({ residents: count = 3, minutes = 3 } = {}) {
  const crypto = createSimulatedCrypto();
  const bootstrapPeers = Array.from({ length: count }, (_, index) => {
    const { name, publicKey } = createNetwork({ crypto }).join(`resident-${index}`).runtime.me;
    return { name, publicKey };
  });
  const network = createNetwork({ crypto, meshLatencyMs: 20 });
  const residents = bootstrapPeers.map(({ name }, index) =>
    network.join(name, { meshIp: `100.64.0.${index + 1}`, bootstrapPeers }),
  );
  let pages = 0;
  const openPage = (name: string, options: JoinOptions = {}): Nara =>
    network.join(name, { meshIp: `100.64.1.${++pages}`, bootstrapPeers, ...options });
  await network.clock.pass({ minutes });
  return { ...network, residents, openPage };
}
