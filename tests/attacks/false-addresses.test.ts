/** Nobody signs the address in a howdy, and anybody can pass on a signed answer. So neither proves an address. */
import { expect, test } from "vitest";
import { msOf } from "../../src/nara/base/nanoseconds.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { encodeSyncEvent, newSyncEvent, signSyncEvent } from "../../src/nara/events/sync-event.ts";
import { acquaintancesAnswer } from "../../src/nara/mesh/endpoints/resident-endpoints.ts";
import { maxPeers } from "../../src/nara/mesh/peers.ts";
import { signRequest } from "../../src/nara/mesh/wire/auth.ts";
import { meshUrl } from "../../src/nara/mesh/wire/protocol.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { createNetwork, seedOf } from "../support/network.ts";

const [bobsIp, mallorysIp] = ["100.64.0.2", "100.64.0.66"];
const bounds = { deadlineMs: 1000, maxBodyBytes: 1_000_000 };

/** Alice does not hear bob on the plaza. Her only hint is the address of mallory, who passes all requests on to bob. */
function createScene({ isGuide }: { readonly isGuide: boolean }) {
  const crypto = createSimulatedCrypto();
  const { clock, broker, mesh, join } = createNetwork({ crypto });
  broker.down();
  const publicKey = encodeBase64(crypto.keyPair(seedOf("bob of the seed")).publicKey);
  const lookups: (string | undefined)[] = [];
  const alice = join("alice", {
    meshIp: "100.64.0.1",
    guides: isGuide ? [{ name: "bob", publicKey }] : [],
    wrapMesh: (transport) => ({
      ...transport,
      async hints(name) {
        lookups.push(name);
        return isGuide ? [{ name: "bob", publicKey, meshIp: bobsIp }] : [];
      },
    }),
  });
  const bob = join("bob", { meshIp: bobsIp });
  bob.runtime.keyring.pin("alice", "", alice.runtime.me.publicKey);
  // Without a plaza, bob sends no hey_there that would begin his own life.
  bob.runtime.lives.takeContact("bob", msOf(clock.nowNs()));
  alice.runtime.keyring.pin("bob", "", publicKey);
  const mallory = mesh.join(mallorysIp);
  const passedOn: string[] = [];
  mallory.serve(async (request) => {
    passedOn.push(request.target);
    const answer = await mallory.send(meshUrl(bobsIp), request, bounds);
    if (!answer.ok) throw new Error(answer.refusal.why);
    return answer.value;
  });
  alice.runtime.mesh.peers.addHint("bob", mallorysIp);
  return { clock, mesh, bob, runtime: alice.runtime, passedOn, lookups };
}

test("a signed answer that somebody has passed on does not prove an address", async () => {
  const { clock, runtime } = createScene({ isGuide: false });
  const asking = runtime.mesh.client.askGuide("bob", "/acquaintances", acquaintancesAnswer);
  await clock.pass({ seconds: 1 });
  expect((await asking).ok).toBe(true);
  expect(runtime.mesh.peers.isProven("bob")).toBe(false);
});

test("a guide is called at the address that the relay names, from the first second", async () => {
  const { clock, runtime, passedOn, lookups } = createScene({ isGuide: true });
  await clock.pass({ seconds: 1 });
  void runtime.mesh.client.fetchEvents("bob", {});
  await clock.pass({ seconds: 10 });
  expect(runtime.lives.inputOf("bob").evidence).toMatchObject([{ kind: "guides" }]);
  expect(passedOn).toEqual([]);
  expect(lookups.filter((name) => name === "bob")).toHaveLength(1);
});

test("the relay corrects an old address of a guide", async () => {
  const { clock, runtime, passedOn } = createScene({ isGuide: true });
  await clock.pass({ seconds: 1 });
  runtime.mesh.peers.setProven("bob", mallorysIp);
  await clock.pass({ seconds: 10 });
  expect(runtime.mesh.peers.addressesOf("bob")[0]).toBe(bobsIp);
  expect(passedOn).not.toContain("/acquaintances");
});

test("another signed answer of a guide does not count as its answer to /acquaintances", async () => {
  const { clock, runtime, mesh, bob } = createScene({ isGuide: true });
  const [method, path] = ["POST", "/events/sync"];
  const keyPair = createSimulatedCrypto().keyPair(seedOf("alice of the seed"));
  const mallory = mesh.join("100.64.0.67");
  bob.runtime.keyring.pin("carol", "", "the key of carol");
  bob.runtime.lives.takeContact("carol", msOf(clock.nowNs()));
  await clock.pass({ seconds: 10 });
  const headers = new Map(signRequest({ name: "alice", keyPair }, clock.nowNs(), { method, path }));
  const request = { method, target: path, headers, body: utf8('{"from":"alice"}') };
  const asking = mallory.send(meshUrl(bobsIp), request, bounds);
  await clock.pass({ ms: 500 });
  const other = await asking;
  if (!other.ok) throw new Error(other.refusal.why);
  expect(other.value.status).toBe(200);
  void bob.stopWithoutChau();
  await clock.pass({ ms: 100 });
  const asked: string[] = [];
  mesh.join(bobsIp).serve(async ({ target }) => {
    asked.push(target.replace(/\?.*/, ""));
    return other.value;
  });
  await clock.pass({ seconds: 40 });
  expect(asked).toContain("/acquaintances");
  expect(runtime.trust.tierOf("carol")).toBe("trusted");
});

test("old hey_theres of thousands of names do not push out the addresses of neighbours", async () => {
  const crypto = createSimulatedCrypto();
  const { clock, broker, join } = createNetwork({ crypto });
  const { peers } = join("alice", { meshIp: "100.64.0.1" }).runtime.mesh;
  join("bob", { meshIp: bobsIp });
  await clock.pass({ minutes: 12 });
  const keyPair = crypto.keyPair(seedOf("mallory"));
  for (let index = 0; index < maxPeers + 200; index++) {
    const name = `invented-${index}`;
    const payload = { From: name, PublicKey: encodeBase64(keyPair.publicKey), MeshIP: mallorysIp };
    const event = newSyncEvent("hey-there", clock.nowNs() - 400_000_000_000n, payload);
    broker.inject(
      "nara/plaza/hey_there",
      utf8(encodeSyncEvent(signSyncEvent(event, name, keyPair))),
    );
    await clock.pass({ ms: 10 });
  }
  expect(peers.addressesOf("bob")).toEqual([bobsIp]);
  expect(peers.size).toBeLessThanOrEqual(maxPeers);
});

test("an old event in a direct message does not move the time at which its author was last seen", async () => {
  const crypto = createSimulatedCrypto();
  const { clock, join } = createNetwork({ crypto });
  const alice = join("alice", { meshIp: "100.64.0.1" });
  const bob = join("bob", { meshIp: bobsIp });
  const oldPing = newSyncEvent("ping", clock.nowNs(), { observer: "bob", target: "alice", rtt: 1 });
  await clock.pass({ minutes: 20 });
  const lastSeenS = alice.neighbour("bob")?.life.lastSeenS ?? Number.NaN;
  // Mallory can send the same request, because its signature does not cover the body.
  const keyPair = crypto.keyPair(seedOf("bob of the seed"));
  const sending = bob.runtime.mesh.client.sendEvent(
    "alice",
    signSyncEvent(oldPing, "bob", keyPair),
  );
  await clock.pass({ ms: 100 });
  expect((await sending).ok).toBe(true);
  expect(alice.neighbour("bob")?.life.lastSeenS).toBeGreaterThanOrEqual(lastSeenS);
});

test("an old newspaper does not bring back an earlier address", async () => {
  const { clock, broker, join } = createNetwork({ crypto: createSimulatedCrypto() });
  const before = join("bob", { meshIp: mallorysIp });
  await clock.pass({ minutes: 1 });
  const old = broker.traffic.find(({ topic }) => topic === "nara/newspaper/bob");
  if (old === undefined) throw new Error("bob has published no newspaper");
  await Promise.all([before.stop(), clock.pass({ seconds: 10 })]);
  join("bob", { meshIp: bobsIp });
  const { peers } = join("alice", { meshIp: "100.64.0.1" }).runtime.mesh;
  await clock.pass({ minutes: 10 });
  broker.inject(old.topic, old.payload);
  await clock.pass({ ms: 100 });
  expect(peers.addressesOf("bob")).toEqual([bobsIp]);
});

/** Bob has moved from the address that mallory has now. `old` is a newspaper from before, with a longer uptime. */
async function moveBob(meshIp = bobsIp) {
  const network = createNetwork({ crypto: createSimulatedCrypto() });
  const { clock, broker, join } = network;
  join("carol", { meshIp: "100.64.0.3" });
  const before = join("bob", { meshIp: mallorysIp });
  await clock.pass({ minutes: 20 });
  const old = broker.traffic.findLast(({ topic }) => topic === "nara/newspaper/bob");
  if (old === undefined) throw new Error("bob has published no newspaper");
  await Promise.all([before.stop(), clock.pass({ seconds: 10 })]);
  const bob = join("bob", meshIp === "" ? {} : { meshIp });
  await clock.pass({ minutes: 1 });
  return { ...network, bob, replay: () => broker.inject(old.topic, old.payload) };
}

test("an old newspaper with a longer uptime does not replace the address in the latest hey_there", async () => {
  const { clock, join, replay } = await moveBob();
  const { peers } = join("alice", { meshIp: "100.64.0.1" }).runtime.mesh;
  await clock.pass({ minutes: 1 });
  replay();
  await clock.pass({ ms: 100 });
  expect(peers.addressesOf("bob")).toEqual([bobsIp, mallorysIp]);
});

test("an old newspaper proves no address for a nara whose latest hey_there has none", async () => {
  const { clock, join, replay } = await moveBob("");
  const { peers } = join("alice", { meshIp: "100.64.0.1" }).runtime.mesh;
  await clock.pass({ minutes: 1 });
  replay();
  await clock.pass({ ms: 100 });
  expect(peers.isProven("bob")).toBe(false);
});

test("a newcomer corrects the address in an old newspaper when it has fetched the latest hey_there", async () => {
  const { clock, bob, join, replay } = await moveBob();
  void bob.stopWithoutChau();
  const { peers } = join("alice", { meshIp: "100.64.0.1" }).runtime.mesh;
  await clock.pass({ ms: 500 });
  replay();
  await clock.pass({ ms: 100 });
  expect(peers.addressesOf("bob")).toEqual([mallorysIp]);
  await clock.pass({ minutes: 1 });
  expect(peers.addressesOf("bob")[0]).toBe(bobsIp);
});
