/**
 * Tests peer discovery for gossip-only naras, which use no plaza and find other naras through the
 * directory of their relay.
 */
import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import { type AppNetwork, createAppNetwork } from "../../support/app-network.ts";
import { onlineStates } from "../../support/network.ts";

/** Adds a nara to the relay's directory, with its address and its verified key. */
const listAtRelay = (
  network: AppNetwork,
  { runtime }: AppNara,
  meshIp = runtime.mesh.address() ?? "",
): void => network.mesh.list({ name: runtime.me.name, publicKey: runtime.me.publicKey, meshIp });

const joinByGossip = (network: AppNetwork, name: string, meshIp: string): AppNara => {
  const nara = network.join(name, { meshIp, transport: "gossip" });
  listAtRelay(network, nara);
  return nara;
};

const publishedBy = (network: AppNetwork, name: string) =>
  network.broker.traffic.filter(({ from }) => from === name);

test("two gossip-only naras discover each other through their relay", async () => {
  const network = createAppNetwork();
  const alice = joinByGossip(network, "alice", "100.64.0.1");
  const bob = joinByGossip(network, "bob", "100.64.0.2");
  await network.clock.pass({ seconds: 30 });
  expect(onlineStates(alice)).toEqual({ bob: "ONLINE" });
  expect(onlineStates(bob)).toEqual({ alice: "ONLINE" });
  for (const nara of [alice, bob]) {
    expect(nara.view().mesh).toMatchObject({ mode: "gossip", peers: 1 });
    expect(nara.view().mesh.zines.received).toBeGreaterThan(0);
    expect(publishedBy(network, nara.name)).toEqual([]);
  }
  expect(network.errors).toEqual([]);
});

test("a gossip-only nara and naras on the plaza discover each other", async () => {
  const network = createAppNetwork();
  const [alice, carol] = [
    network.join("alice", { meshIp: "100.64.0.1" }),
    network.join("carol", { meshIp: "100.64.0.3" }),
  ];
  await network.clock.pass({ minutes: 10 });
  listAtRelay(network, alice);
  const bob = joinByGossip(network, "bob", "100.64.0.2");
  await network.clock.pass({ minutes: 6 });
  // The relay does not list carol, so bob learns about her from the hey_there in alice's ledger.
  expect(onlineStates(bob)).toMatchObject({ alice: "ONLINE", carol: "ONLINE" });
  expect(onlineStates(alice)).toMatchObject({ bob: "ONLINE" });
  expect(onlineStates(carol)).toMatchObject({ bob: "ONLINE" });
  expect(bob.view().mesh.lastRecovery?.sources).toContain("alice");
  expect(publishedBy(network, "bob")).toEqual([]);
  expect(network.errors).toEqual([]);
});

test("a nara that joins later is found by the next discovery, after five minutes", async () => {
  const network = createAppNetwork();
  const alice = joinByGossip(network, "alice", "100.64.0.1");
  await network.clock.pass({ minutes: 10 });
  expect(alice.neighbours()).toEqual([]);
  const bob = network.join("bob", { meshIp: "100.64.0.2", transport: "gossip" });
  network.mesh.list({
    name: "bob",
    publicKey: bob.runtime.me.publicKey,
    meshIp: bob.runtime.mesh.address() ?? "",
  });
  await network.clock.pass({ minutes: 6 });
  expect(onlineStates(alice)).toEqual({ bob: "ONLINE" });
});

test("wrong addresses and wrong keys in the relay's directory are ignored", async () => {
  const network = createAppNetwork();
  const alice = joinByGossip(network, "alice", "100.64.0.1");
  const mallory = network.join("mallory", { meshIp: "100.64.0.66", transport: "mqtt" });
  const { publicKey } = mallory.runtime.me;
  network.mesh.list({ name: "bob", publicKey, meshIp: "100.64.0.66" });
  network.mesh.list({
    name: "mallory",
    publicKey: alice.runtime.me.publicKey,
    meshIp: "100.64.0.66",
  });
  network.mesh.list({ name: "a/b", publicKey, meshIp: "100.64.0.66" });
  await network.clock.pass({ minutes: 12 });
  expect(alice.neighbours()).toEqual([]);
  expect(["bob", "mallory", "a/b"].map(alice.runtime.keyring.keyOf)).toEqual(
    Array(3).fill(undefined),
  );
});

test("an address from the relay's directory is unproven until the nara sends a signed response", async () => {
  const network = createAppNetwork();
  const alice = joinByGossip(network, "alice", "100.64.0.1");
  const bob = network.join("bob", { meshIp: "100.64.0.2", transport: "gossip" });
  listAtRelay(network, bob);
  // Bob does not know alice and cannot reach her to fetch her key, so he does not sign his
  // responses.
  network.mesh.cut("100.64.0.1");
  await network.clock.pass({ seconds: 30 });
  expect(alice.runtime.mesh.peers.addressesOf("bob")).toEqual(["100.64.0.2"]);
  expect(alice.runtime.mesh.peers.isProven("bob")).toBe(false);
  expect(alice.neighbours()).toEqual([]);
  network.mesh.restore("100.64.0.1");
  await network.clock.pass({ minutes: 6 });
  expect(alice.runtime.mesh.peers.isProven("bob")).toBe(true);
  expect(onlineStates(alice)).toEqual({ bob: "ONLINE" });
});

test("each discovery tries at most sixteen new naras from the relay's directory", async () => {
  const network = createAppNetwork();
  const alice = joinByGossip(network, "alice", "100.64.0.1");
  const { publicKey } = alice.runtime.me;
  for (let index = 0; index < 60; index++) {
    network.mesh.list({ name: `ghost-${index}`, publicKey, meshIp: `100.64.1.${index}` });
  }
  await network.clock.pass({ seconds: 20 });
  const hinted = Array.from({ length: 60 }, (_, index) =>
    alice.runtime.mesh.peers.addressesOf(`ghost-${index}`),
  ).filter((addresses) => addresses.length > 0);
  expect(hinted).toHaveLength(16);
});

test("a nara without neighbours starts discovery immediately when it switches to gossip mode", async () => {
  const network = createAppNetwork();
  joinByGossip(network, "bob", "100.64.0.2");
  network.broker.down();
  const alice = network.join("alice", { meshIp: "100.64.0.1" });
  await network.clock.pass({ seconds: 60 });
  expect(alice.neighbours()).toEqual([]);
  listAtRelay(network, alice);
  alice.setTransport("gossip");
  await network.clock.pass({ seconds: 15 });
  expect(onlineStates(alice)).toEqual({ bob: "ONLINE" });
});

test("a nara that is disconnected from its relay starts discovery as soon as it connects", async () => {
  const network = createAppNetwork();
  joinByGossip(network, "bob", "100.64.0.2");
  network.mesh.unplug("100.64.0.1");
  const alice = joinByGossip(network, "alice", "100.64.0.1");
  listAtRelay(network, alice, "100.64.0.1");
  await network.clock.pass({ minutes: 2 });
  expect(alice.neighbours()).toEqual([]);
  network.mesh.plugIn("100.64.0.1");
  await network.clock.pass({ seconds: 15 });
  expect(onlineStates(alice)).toEqual({ bob: "ONLINE" });
});

test("a nara on the plaza does not query the relay's directory", async () => {
  const network = createAppNetwork();
  const bob = joinByGossip(network, "bob", "100.64.0.2");
  const alice = network.join("alice", { meshIp: "100.64.0.1", transport: "hybrid" });
  network.mesh.cut("100.64.0.1");
  await network.clock.pass({ minutes: 10 });
  expect(bob.runtime.keyring.keyOf("alice")).toBeUndefined();
  expect(alice.neighbours()).toEqual([]);
});
