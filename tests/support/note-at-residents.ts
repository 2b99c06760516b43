/** A simulated server whose residents keep the note of the visitor alice. */
import type { Nara } from "../../src/nara/nara.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { createNetwork } from "./network.ts";

export const aliceIp = "100.64.1.1";
export const oldNote = "water the fern";

export async function noteAtResidents(residentCount = 3) {
  const crypto = createSimulatedCrypto();
  const guides = Array.from({ length: residentCount }, (_, at) => {
    const { name, publicKey } = createNetwork({ crypto }).join(`resident-${at}`).runtime.me;
    return { name, publicKey };
  });
  const network = createNetwork({ crypto, plazaLatencyMs: 20, meshLatencyMs: 20 });
  const passSeconds = (seconds: number) => network.clock.advance(seconds * 1000);
  const stop = (...naras: readonly Nara[]) =>
    Promise.all([...naras.map((nara) => nara.stop()), passSeconds(2)]);
  const startResidents = () =>
    guides.map(({ name }, at) => network.join(name, { meshIp: `100.64.0.${at + 1}`, guides }));
  let visits = 0;
  const openPage = (itsGuides = guides) =>
    network.join("alice", { meshIp: aliceIp, guides: itsGuides, device: `visit-${visits++}` });

  const residents = startResidents();
  await passSeconds(720);
  const alice = openPage();
  await passSeconds(120);
  void alice.stash.write(oldNote);
  await passSeconds(10);
  return { ...network, crypto, residents, alice, passSeconds, stop, startResidents, openPage };
}
