/** A simulated server with its own plaza. Its residents are the guides of each other and of all pages. */
import type { Nara } from "../../src/nara/nara.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { createNetwork, type Network } from "../support/network.ts";

type JoinOptions = NonNullable<Parameters<Network["join"]>[1]>;

/** @param options `minutes` pass before the server is returned */
export async function startOwnServer({ residents: count = 3, minutes = 3 } = {}) {
  const crypto = createSimulatedCrypto();
  const guides = Array.from({ length: count }, (_, at) => {
    const { name, publicKey } = createNetwork({ crypto }).join(`resident-${at}`).runtime.me;
    return { name, publicKey };
  });
  const network = createNetwork({ crypto, meshLatencyMs: 20 });
  const residents = guides.map(({ name }, at) =>
    network.join(name, { meshIp: `100.64.0.${at + 1}`, guides }),
  );
  let pages = 0;
  const openPage = (name: string, options: JoinOptions = {}): Nara =>
    network.join(name, { meshIp: `100.64.1.${++pages}`, guides, ...options });
  await network.clock.pass({ minutes });
  return { ...network, residents, openPage };
}
