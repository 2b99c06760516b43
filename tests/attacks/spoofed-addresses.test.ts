/**
 * Tests spoofed mesh addresses. The address in a howdy is unsigned, and anybody can proxy a signed
 * response, so neither of them proves that an address belongs to a nara.
 */

import { expect, test } from "vitest";
import { msOf } from "../../src/nara/base/nanoseconds.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { heyTherePayload } from "../../src/nara/events/presence.ts";
import { heartbeatPayload } from "../../src/nara/events/social.ts";
import { encodeSyncEvent, newSyncEvent, signSyncEvent } from "../../src/nara/events/sync-event.ts";
import { acquaintancesResponse } from "../../src/nara/mesh/endpoints/acquaintances.ts";
import { maxPeers } from "../../src/nara/mesh/peers.ts";
import { signRequest } from "../../src/nara/mesh/wire/auth.ts";
import { meshUrl } from "../../src/nara/mesh/wire/protocol.ts";
import { testIdentityNamed } from "../../src/nara/testing/mesh-nara.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createNetwork, seedOf } from "../support/network.ts";

const [bobsIp, mallorysIp] = ["100.64.0.2", "100.64.0.66"];
const limits = { deadlineMs: 1000, maxBodyBytes: 1_000_000 };

/**
 * Creates a scene in which the plaza is down. Alice's only hint for bob is the address of mallory,
 * who proxies all requests to bob.
 */
function createScene({ isBootstrapPeer }: { readonly isBootstrapPeer: boolean }) {
  const crypto = createSimulatedCrypto();
  const { clock, broker, mesh, join } = createNetwork({ crypto });
  broker.down();
  const publicKey = encodeBase64(crypto.keyPair(seedOf("bob of the seed")).publicKey);
  const lookups: (string | undefined)[] = [];
  const alice = join("alice", {
    meshIp: "100.64.0.1",
    bootstrapPeers: isBootstrapPeer ? [{ name: "bob", publicKey }] : [],
    wrapMesh: (transport) => ({
      ...transport,
      async hints(name) {
        lookups.push(name);
        return isBootstrapPeer ? [{ name: "bob", publicKey, meshIp: bobsIp }] : [];
      },
    }),
  });
  const bob = join("bob", { meshIp: bobsIp });
  bob.runtime.directory.pin("alice", undefined, alice.runtime.me.publicKey);
  // Without a plaza, bob sends no hey_there, so he has to be marked as online by hand.
  bob.runtime.lives.recordContact("bob", msOf(clock.nowNs()));
  alice.runtime.directory.pin("bob", undefined, publicKey);
  const mallory = mesh.join(mallorysIp);
  const proxied: string[] = [];
  mallory.serve(async (request) => {
    proxied.push(request.target);
    const response = await mallory.send(meshUrl(bobsIp), request, limits);
    if (!response.ok) throw new Error(response.error.message);
    return response.value;
  });
  alice.runtime.mesh.peers.addHint("bob", mallorysIp);
  return { clock, mesh, bob, runtime: alice.runtime, proxied, lookups };
}

test("a signed response that a third party has proxied does not prove an address", async () => {
  const { clock, runtime } = createScene({ isBootstrapPeer: false });
  const pending = runtime.mesh.client.queryBeliefs("bob", "/acquaintances", acquaintancesResponse);
  await clock.pass({ seconds: 1 });
  expect((await pending).ok).toBe(true);
  expect(runtime.mesh.peers.isProven("bob")).toBe(false);
});

test("a bootstrap peer is contacted at the address from the relay, starting with the first request", async () => {
  const { clock, runtime, proxied, lookups } = createScene({ isBootstrapPeer: true });
  await clock.pass({ seconds: 1 });
  void runtime.mesh.client.fetchEvents("bob", {});
  await clock.pass({ seconds: 10 });
  expect(runtime.lives.inputOf("bob").evidence).toMatchObject([{ kind: "bootstrapPeers" }]);
  expect(proxied).toEqual([]);
  expect(lookups.filter((name) => name === "bob")).toHaveLength(1);
});

test("the relay corrects a stale address of a bootstrap peer", async () => {
  const { clock, runtime, proxied } = createScene({ isBootstrapPeer: true });
  await clock.pass({ seconds: 1 });
  runtime.mesh.peers.setProven("bob", mallorysIp);
  await clock.pass({ seconds: 10 });
  expect(runtime.mesh.peers.addressesOf("bob")[0]).toBe(bobsIp);
  expect(proxied).not.toContain("/acquaintances");
});

test("a bootstrap peer's signed response cannot be replayed as its response to /acquaintances", async () => {
  const { clock, runtime, mesh, bob } = createScene({ isBootstrapPeer: true });
  const [method, path] = ["POST", "/events/sync"];
  const keyPair = createSimulatedCrypto().keyPair(seedOf("alice of the seed"));
  const mallory = mesh.join("100.64.0.67");
  bob.runtime.directory.pin("carol", undefined, "the key of carol");
  bob.runtime.lives.recordContact("carol", msOf(clock.nowNs()));
  await clock.pass({ seconds: 10 });
  const headers = new Map(signRequest({ name: "alice", keyPair }, clock.nowNs(), { method, path }));
  const request = { method, target: path, headers, body: utf8('{"from":"alice"}') };
  const pending = mallory.send(meshUrl(bobsIp), request, limits);
  await clock.pass({ ms: 500 });
  const syncResponse = await pending;
  if (!syncResponse.ok) throw new Error(syncResponse.error.message);
  expect(syncResponse.value.status).toBe(200);
  void bob.stopWithoutChau();
  await clock.pass({ ms: 100 });
  const targets: string[] = [];
  mesh.join(bobsIp).serve(async ({ target }) => {
    targets.push(target.replace(/\?.*/, ""));
    return syncResponse.value;
  });
  await clock.pass({ seconds: 40 });
  expect(targets).toContain("/acquaintances");
  expect(runtime.trust.tierOf("carol")).toBe("trusted");
});

test("old hey_theres of thousands of names do not evict the addresses of neighbours", async () => {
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

test("an old event in a direct message does not rewind its author's last-seen time", async () => {
  const crypto = createSimulatedCrypto();
  const { clock, join } = createNetwork({ crypto });
  const alice = join("alice", { meshIp: "100.64.0.1" });
  const bob = join("bob", { meshIp: bobsIp });
  const oldPing = newSyncEvent("ping", clock.nowNs(), { observer: "bob", target: "alice", rtt: 1 });
  await clock.pass({ minutes: 20 });
  const lastSeenS = alice.neighbour("bob")?.life.lastSeenS ?? Number.NaN;
  // Mallory could forge this request, because the request signature does not cover the body.
  const keyPair = crypto.keyPair(seedOf("bob of the seed"));
  const sending = bob.runtime.mesh.client.sendEvent(
    "alice",
    signSyncEvent(oldPing, "bob", keyPair),
  );
  await clock.pass({ ms: 100 });
  expect((await sending).ok).toBe(true);
  expect(alice.neighbour("bob")?.life.lastSeenS).toBeGreaterThanOrEqual(lastSeenS);
});

test("a replayed newspaper does not restore an earlier address", async () => {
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

/**
 * Moves bob away from the address that mallory now has. The returned `replay` republishes a
 * newspaper from before the move, which reports a longer uptime.
 */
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

test("a replayed newspaper with a longer uptime does not replace the address in the latest hey_there", async () => {
  const { clock, join, replay } = await moveBob();
  const { peers } = join("alice", { meshIp: "100.64.0.1" }).runtime.mesh;
  await clock.pass({ minutes: 1 });
  replay();
  await clock.pass({ ms: 100 });
  expect(peers.addressesOf("bob")).toEqual([bobsIp, mallorysIp]);
});

test("a replayed newspaper proves no address for a nara whose latest hey_there has none", async () => {
  const { clock, join, replay } = await moveBob("");
  const { peers } = join("alice", { meshIp: "100.64.0.1" }).runtime.mesh;
  await clock.pass({ minutes: 1 });
  replay();
  await clock.pass({ ms: 100 });
  expect(peers.isProven("bob")).toBe(false);
});

test("a newcomer corrects the address from a replayed newspaper once it has fetched the latest hey_there", async () => {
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

test("a howdy passes on an address from the plaza, but not one that only a zine has stated", async () => {
  const crypto = createSimulatedCrypto();
  const { clock, join, published } = createNetwork({ crypto });
  const alice = join("alice", { meshIp: "100.64.0.1" });
  const bob = join("bob", { meshIp: bobsIp });
  await clock.pass({ minutes: 1 });
  await Promise.all([bob.stopWithoutChau(), clock.pass({ seconds: 1 })]);
  const mallory = testIdentityNamed("mallory", crypto);
  const events = [
    newSyncEvent(
      "hey-there",
      clock.nowNs(),
      heyTherePayload({ ...mallory, meshIp: "127.0.0.1:80/admin/reboot?x=" }),
    ),
    newSyncEvent("social", clock.nowNs(), heartbeatPayload("mallory")),
  ].map((event) => signSyncEvent(event, "mallory", mallory.keyPair));
  await alice.runtime.ingestion.ingest(events, { path: "zine", from: "bob" });
  join("newcomer");
  await clock.pass({ seconds: 15 });
  const howdy = published("nara/plaza/howdy", "alice").find(({ To }) => To === "newcomer");
  expect(howdy?.Neighbors).toContainEqual(expect.objectContaining({ Name: "bob", MeshIP: bobsIp }));
  expect(howdy?.Neighbors).toContainEqual(expect.objectContaining({ Name: "mallory", MeshIP: "" }));
});
