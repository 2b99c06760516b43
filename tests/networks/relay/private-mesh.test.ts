/** Tests naras with private addresses, which they never announce, and look up at their relay. */

import { expect, test } from "vitest";
import { fromUtf8 } from "../../../src/nara/codec/utf8.ts";
import { isPrivateAddress, meshUrl, privateHost } from "../../../src/nara/mesh/wire/protocol.ts";
import type { Nara } from "../../../src/nara/nara.ts";
import { isOnline } from "../../../src/nara/neighbours/neighbour.ts";
import { newPostcard } from "../../../src/nara/services/postcards/signature-chain.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { privateAddressOf, publicAddressOf } from "../../../src/relay/mesh/addresses.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createNetwork, onlineStates } from "../../support/network.ts";
import { createNetworkRelay } from "../../support/simulated-relay.ts";

function createScene() {
  const crypto = createSimulatedCrypto();
  const network = createNetwork({ crypto, plazaLatencyMs: 20, meshLatencyMs: 20 });
  const finish = async <Value>(pending: Value | Promise<Value>, seconds = 1): Promise<Value> =>
    (await Promise.all([pending, network.clock.pass({ seconds })]))[0];
  /** Returns those of the peers that do not respond to a ping. */
  const findUnreachable = async ({ runtime }: Nara, peers: readonly { name: string }[]) => {
    const names = peers.map(({ name }) => name).filter((name) => name !== runtime.me.name);
    const pongs = await finish(Promise.all(names.map((name) => runtime.mesh.client.ping(name))));
    return names.filter((_, index) => !pongs[index]?.ok);
  };
  return { ...network, finish, findUnreachable };
}

function startPrivateVillage() {
  const scene = createScene();
  const relay = createNetworkRelay(scene, "default");
  relay.start();
  return { ...scene, relay };
}

/** Starts two outside naras, and a cluster in which the server of Carol and Dave then withdraws. */
async function startHalfWithdrawnCluster(seed: string) {
  const scene = createScene();
  const { clock, mesh } = scene;
  const withdrawn = new Set<string>();
  const joinCluster = (name: string, host: string): Nara => {
    const meshIp = privateAddressOf(name);
    const publicAddress = publicAddressOf(name, { host, port: 7433 });
    const nara = scene.join(name, {
      meshIp,
      seed: `${name} ${seed}`,
      device: `${name} ${seed}`,
      wrapMesh: (tunnel) => ({
        ...tunnel,
        address: () => (withdrawn.has(name) ? meshIp : publicAddress),
        serve(handler) {
          mesh.join(publicAddress).serve(handler);
          return tunnel.serve(handler);
        },
      }),
    });
    mesh.list({ name, meshIp, publicKey: nara.runtime.me.publicKey });
    return nara;
  };
  const outsiders = ["olga", "otto"].map((name, index) =>
    scene.join(name, {
      meshIp: `100.64.0.${index + 1}`,
      wrapMesh: (transport) => ({ ...transport, hints: async () => [] }),
    }),
  );
  const publicNaras = ["alice", "bob"].map((name) => joinCluster(name, "100.64.1.1"));
  const privateNaras = ["carol", "dave"].map((name) => joinCluster(name, "100.64.1.2"));
  await clock.pass({ seconds: 30 });
  for (const { name, runtime } of privateNaras) {
    mesh.cut(runtime.mesh.address()!);
    withdrawn.add(name);
    // This notifies the nara that its transport has changed.
    mesh.plugIn(privateAddressOf(name));
  }
  await clock.pass({ seconds: 15 });
  return { ...scene, outsiders, publicNaras, privateNaras };
}

test("a newcomer among 25 reaches every neighbour as soon as it shows it as online", async () => {
  const { clock, mesh, relay, finish, findUnreachable, errors } = startPrivateVillage();
  const first = relay.join("nara-0");
  const bootstrapPeers = [first.runtime.me];
  for (let index = 1; index < 24; index++) relay.join(`nara-${index}`, { bootstrapPeers });
  relay.join("bob", { bootstrapPeers });
  await clock.pass({ seconds: 40 });
  const alice = relay.join("alice", { bootstrapPeers });
  for (let second = 0; second < 9; second++)
    expect(await findUnreachable(alice, alice.neighbours().filter(isOnline))).toEqual([]);
  expect(alice.neighbours().filter(isOnline).length).toBeGreaterThan(20);

  await unwrap(finish(alice.tease("bob")));
  // Bob's personality decides whether he stores the tease, so check its delivery.
  const tease = mesh.traffic.findLast(
    ({ from, request }) => from === privateAddressOf("alice") && request.target === "/dm",
  );
  expect(tease).toMatchObject({
    baseUrl: meshUrl(privateAddressOf("bob")),
    response: { status: 200 },
  });
  void alice.sendPostcard("hello");
  await unwrap(finish(alice.writeNote("water the fern"), 15));
  expect(alice.view().postcards.home).toHaveLength(1);
  expect(alice.view().stash.confidants).toHaveLength(3);
  expect(errors).toEqual([]);
});

test("to an outside nara, the members of a private mesh are naras without a mesh", async () => {
  const { clock, relay, join, mesh, published } = startPrivateVillage();
  const outsider = join("gopher", { meshIp: "100.64.0.9" });
  const alice = relay.join("alice");
  relay.join("bob");
  await clock.pass({ seconds: 20 });
  void alice.sendPostcard("hello");
  await clock.pass({ minutes: 2 });

  expect(alice.view().postcards.home).toHaveLength(1);
  expect(onlineStates(outsider)).toEqual({ alice: "ONLINE", bob: "ONLINE" });
  expect(published("nara/newspaper", "alice")[0]).toMatchObject({ Status: { MeshEnabled: false } });
  const isInternal = ({ from, baseUrl }: (typeof mesh.traffic)[number]) =>
    isPrivateAddress(from) && baseUrl.includes(privateHost);
  expect(mesh.traffic.filter((exchange) => !isInternal(exchange))).toEqual([]);
});

test("private addresses appear neither on the plaza nor in any mesh response", async () => {
  const { clock, join, mesh, published, finish } = await startHalfWithdrawnCluster("");
  join("newcomer");
  await clock.pass({ seconds: 15 });
  const limits = { deadlineMs: 1000, maxBodyBytes: Infinity };
  for (const name of ["alice", "carol"])
    for (const target of ["/ping", "/peer/query?target=dave"]) {
      const request = { method: "GET", target, headers: new Map(), body: new Uint8Array() };
      const response = mesh
        .join("100.64.0.9")
        .send(meshUrl(privateAddressOf(name)), request, limits);
      expect(await finish(response)).toMatchObject({ value: { status: 200 } });
    }

  expect(published("nara/plaza/howdy").map(({ To }) => To)).toContain("newcomer");
  expect(JSON.stringify(published("nara/"))).not.toContain(privateHost);
  const bodies = mesh.traffic.map(({ response }) => fromUtf8(response.body));
  expect(bodies.filter((body) => body.includes(privateHost))).toEqual([]);
});

test.each(["a", "b"])(
  "the naras of a half-withdrawn cluster reach each other, and all postcards come home (seed %s)",
  async (seed) => {
    const { clock, outsiders, publicNaras, privateNaras, findUnreachable, errors } =
      await startHalfWithdrawnCluster(seed);
    const ours = [...publicNaras, ...privateNaras];
    for (const nara of ours) expect(await findUnreachable(nara, ours), nara.name).toEqual([]);
    for (const nara of [...outsiders, ...ours]) {
      void nara.sendPostcard("hello");
      await clock.pass({ seconds: 10 });
      expect.soft(nara.view().postcards.home, nara.name).toHaveLength(1);
    }
    expect(errors).toEqual([]);
  },
);

test("with more naras than addresses, postcards come home after a handover, and from a stale address", async () => {
  const scene = createScene();
  const { clock, finish, findUnreachable, mesh } = scene;
  const relay = createNetworkRelay(scene, "tailnet");
  relay.start();
  const olga = scene.join("olga", { meshIp: "100.64.0.1" });
  const first = relay.join("alice");
  const ours = ["bob", "carol", "dave", "erin"].map((name) => relay.join(name));
  const last = relay.join("fay");
  await clock.pass({ seconds: 30 });
  await finish(first.stop());
  await clock.pass({ minutes: 12 });
  expect(ours.filter(({ runtime }) => runtime.mesh.announcedAddress())).toHaveLength(4);
  expect(last.runtime.mesh.announcedAddress()).toBeUndefined();
  for (const nara of [...ours, last])
    expect(await findUnreachable(nara, [...ours, last])).toEqual([]);
  for (const nara of [olga, ...ours, last]) {
    await finish(nara.sendPostcard("hello"), 2);
    expect.soft(nara.view().postcards.home, nara.name).toHaveLength(1);
  }

  olga.runtime.mesh.peers.setProven("fay", "fay@100.64.1.1");
  const before = mesh.traffic.length;
  await finish(
    olga.runtime.mesh.client.relayPostcard("fay", newPostcard("olga", "stray", clock.nowNs())),
  );
  const hops = mesh.traffic
    .slice(before)
    .filter(({ request }) => request.target === "/world/relay");
  expect(hops.map(({ baseUrl }) => baseUrl).toSorted()).toEqual(
    ["100.64.0.1", "fay@100.64.1.1"].map(meshUrl),
  );
});

test("a nara that has lost its address retracts it again while a Go nara fetches old hey_theres", async () => {
  const { clock, join, published } = await startHalfWithdrawnCluster("");
  await clock.pass({ minutes: 7 });
  const before = published("nara/newspaper/carol").length;
  join("gopher", { meshIp: "100.64.0.9" });
  await clock.pass({ seconds: 70 });
  expect(published("nara/newspaper/carol").length - before).toBeGreaterThanOrEqual(5);
});

test("the only nara with a public address sends its postcard through the private mesh", async () => {
  const scene = createScene();
  const relay = createNetworkRelay(scene, "tailnet");
  relay.start();
  const holder = relay.join("alice", {}, true);
  for (const name of ["bob", "carol"]) relay.join(name, {}, true);
  await scene.clock.pass({ seconds: 30 });
  expect(holder.runtime.mesh.announcedAddress()).toBeDefined();
  await scene.finish(holder.sendPostcard("hello"), 2);
  expect(holder.view().postcards.home).toHaveLength(1);
});

test.for([["fern"], ["moss", "fern"]])(
  "a nara searches for its note until it has an address to reach its confidants: %s",
  async (texts) => {
    const scene = createScene();
    const { clock, finish } = scene;
    const relay = createNetworkRelay(scene, "tailnet");
    relay.start();
    for (const host of [1, 2, 3]) scene.join(`outsider-${host}`, { meshIp: `100.64.0.${host}` });
    const before = relay.join("alice");
    await clock.pass({ minutes: 1 });
    await unwrap(finish(before.writeNote("fern"), 15));
    await finish(before.stop(), 40);
    // Wait for the cooldown of her address, so that the next four get one at once.
    await clock.pass({ minutes: 10 });
    const bob = relay.join("bob");
    for (const name of ["carol", "dave", "erin"]) relay.join(name);
    await clock.pass({ seconds: 1 });
    const alice = relay.join("alice");
    await clock.pass({ minutes: 6 });
    expect(alice.view().stash).toMatchObject({ exists: false, isSearching: true });
    if (texts.includes("moss")) await unwrap(finish(alice.writeNote("moss"), 15));

    await finish(bob.stop(), 720);
    const { note, earlier } = await unwrap(alice.readNote());
    expect([note, earlier].flatMap((version) => version?.text ?? [])).toEqual(texts);
    expect(alice.view().stash.isSearching).toBe(false);
  },
);
