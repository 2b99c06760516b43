/**
 * A simulated server whose residents are the confidants of the visitor alice, and store her note.
 */
import type { Nara } from "../../src/nara/nara.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createNetwork } from "./network.ts";

export const aliceIp = "100.64.1.1";
export const oldNote = "water the fern";

export async function noteAtResidents(residentCount = 3) {
  const crypto = createSimulatedCrypto();
  const bootstrapPeers = Array.from({ length: residentCount }, (_, index) => {
    const { name, publicKey } = createNetwork({ crypto }).join(`resident-${index}`).runtime.me;
    return { name, publicKey };
  });
  const network = createNetwork({ crypto, plazaLatencyMs: 20, meshLatencyMs: 20 });
  const { clock } = network;
  const stop = (...naras: readonly Nara[]) =>
    Promise.all([...naras.map((nara) => nara.stop()), clock.pass({ seconds: 2 })]);
  const startResidents = () =>
    bootstrapPeers.map(({ name }, index) =>
      network.join(name, { meshIp: `100.64.0.${index + 1}`, bootstrapPeers }),
    );
  let visits = 0;
  const openPage = (peers = bootstrapPeers) =>
    network.join("alice", { meshIp: aliceIp, bootstrapPeers: peers, device: `visit-${visits++}` });

  const residents = startResidents();
  await clock.pass({ seconds: 720 });
  const alice = openPage();
  await clock.pass({ seconds: 120 });
  void alice.writeNote(oldNote);
  await clock.pass({ seconds: 10 });
  return { ...network, crypto, residents, alice, stop, startResidents, openPage };
}
