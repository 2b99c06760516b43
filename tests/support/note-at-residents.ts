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
  const { clock } = network;
  const stop = (...naras: readonly Nara[]) =>
    Promise.all([...naras.map((nara) => nara.stop()), clock.pass({ seconds: 2 })]);
  const startResidents = () =>
    guides.map(({ name }, at) => network.join(name, { meshIp: `100.64.0.${at + 1}`, guides }));
  let visits = 0;
  const openPage = (itsGuides = guides) =>
    network.join("alice", { meshIp: aliceIp, guides: itsGuides, device: `visit-${visits++}` });

  const residents = startResidents();
  await clock.pass({ seconds: 720 });
  const alice = openPage();
  await clock.pass({ seconds: 120 });
  void alice.writeNote(oldNote);
  await clock.pass({ seconds: 10 });
  return { ...network, crypto, residents, alice, stop, startResidents, openPage };
}
