/** Nobody signs the address in a howdy, and anybody can pass on a signed answer. So neither proves an address. */
import { expect, test } from "vitest";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { meshUrl } from "../../src/nara/mesh/wire/address.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { createNetwork, seedOf } from "../support/network.ts";

const [bobsIp, mallorysIp] = ["100.64.0.2", "100.64.0.66"];

/** Alice does not hear bob on the plaza. Her only hint is the address of mallory, who passes all requests on to bob. */
function createScene({ isGuide }: { readonly isGuide: boolean }) {
  const crypto = createSimulatedCrypto();
  const { clock, broker, mesh, join } = createNetwork({ crypto });
  broker.down();
  const publicKey = encodeBase64(crypto.keyPair(seedOf("bob of the seed")).publicKey);
  const alice = join("alice", {
    meshIp: "100.64.0.1",
    guides: isGuide ? [{ name: "bob", publicKey }] : [],
    wrapMesh: (transport) => ({
      ...transport,
      hints: async () => (isGuide ? [{ name: "bob", publicKey, meshIp: bobsIp }] : []),
    }),
  });
  const bob = join("bob", { meshIp: bobsIp });
  bob.runtime.keyring.pin("alice", "", alice.runtime.me.publicKey);
  alice.runtime.keyring.pin("bob", "", publicKey);
  const mallory = mesh.join(mallorysIp);
  const passedOn: string[] = [];
  mallory.serve(async (request) => {
    passedOn.push(request.target);
    const bounds = { deadlineMs: 1000, maxBodyBytes: 1_000_000 };
    const answer = await mallory.send(meshUrl(bobsIp), request, bounds);
    if (!answer.ok) throw new Error(answer.refusal.why);
    return answer.value;
  });
  alice.runtime.mesh.peers.addHint("bob", mallorysIp);
  return { clock, runtime: alice.runtime, passedOn };
}

test("a signed answer that somebody has passed on does not prove an address", async () => {
  const { clock, runtime } = createScene({ isGuide: false });
  const asking = runtime.mesh.client.fetchStanding("bob");
  await clock.pass({ seconds: 1 });
  expect((await asking).ok).toBe(true);
  expect(runtime.mesh.peers.isProven("bob")).toBe(false);
});

test("a guide is asked at the address that the relay names", async () => {
  const { clock, runtime, passedOn } = createScene({ isGuide: true });
  await clock.pass({ seconds: 10 });
  expect(runtime.standing.waitsForGuides()).toBe(false);
  expect(passedOn).not.toContain("/standing");
});
