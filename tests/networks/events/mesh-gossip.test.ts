/** Tests zines, direct messages and transport modes in small networks. */

import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import type { MeshTransport } from "../../../src/nara/base/ports.ts";
import { ok } from "../../../src/nara/base/result.ts";
import { fromUtf8, utf8 } from "../../../src/nara/codec/utf8.ts";
import {
  encodeSyncEvent,
  newSyncEvent,
  signSyncEvent,
} from "../../../src/nara/events/sync-event.ts";
import { notFound } from "../../../src/nara/mesh/wire/http.ts";
import { testIdentityNamed } from "../../../src/nara/testing/mesh-nara.ts";
import { type AppNetwork, createAppNetwork } from "../../support/app-network.ts";
import { onlineStates } from "../../support/network.ts";

const requestsTo = (network: AppNetwork, path: string, address?: string) =>
  network.mesh.traffic.filter(
    ({ baseUrl, request }) =>
      request.target.startsWith(path) && (address === undefined || baseUrl.includes(address)),
  );

/** Blocks the changes feed, which would deliver whatever the zines fail to. */
const wrapMesh = (mesh: MeshTransport): MeshTransport => ({
  ...mesh,
  send: async (url, request, limits) =>
    request.target === "/events/feed" ? ok(notFound()) : mesh.send(url, request, limits),
});

const joinAll = (network: AppNetwork, names: readonly string[]): readonly AppNara[] =>
  names.map((name, index) => network.join(name, { meshIp: `100.64.0.${index + 1}`, wrapMesh }));

test("two naras exchange zines in both directions and count them", async () => {
  const network = createAppNetwork();
  const [alice, bob] = joinAll(network, ["alice", "bob"]);
  await network.clock.pass({ minutes: 2 });
  for (const nara of [alice, bob]) {
    const { zines, mode, missing, peers } = nara?.view().mesh ?? {};
    expect(zines?.sent).toBeGreaterThan(0);
    expect(zines?.received).toBeGreaterThan(0);
    expect(zines?.lastReceivedAtMs).toBeGreaterThan(0);
    expect({ mode, missing, peers }).toEqual({ mode: "hybrid", missing: [], peers: 1 });
  }
  expect(requestsTo(network, "/gossip/zine", "100.64.0.1").length).toBeGreaterThan(0);
  expect(requestsTo(network, "/gossip/zine", "100.64.0.2").length).toBeGreaterThan(0);
  expect(network.errors).toEqual([]);
});

test("an observation of one nara reaches all five through zines", async () => {
  const network = createAppNetwork();
  const naras = joinAll(network, ["alice", "bob", "carol", "dave", "fox"]);
  await network.clock.pass({ minutes: 4 });
  network.join("newcomer");
  await network.clock.pass({ minutes: 10 });
  // Without zines, each nara would hold only the sighting that it has signed itself.
  const signers = naras.map(({ runtime }) =>
    runtime.ledger
      .targeting("observation", "newcomer")
      .filter(({ payload }) => payload.type === "first-seen")
      .map(({ emitter }) => emitter),
  );
  const sharedSigners = signers.flat().filter((name) => signers.every((of) => of.includes(name)));
  expect(sharedSigners).not.toEqual([]);
  expect(network.published("nara/plaza/observation")).toEqual([]);
  expect(network.errors).toEqual([]);
});

function publishHeyThere(
  { broker, clock }: AppNetwork,
  identity: ReturnType<typeof testIdentityNamed>,
): void {
  const { id, name, publicKey, keyPair } = identity;
  const event = newSyncEvent("hey-there", clock.nowNs(), {
    From: name,
    PublicKey: publicKey,
    MeshIP: "",
    ID: id,
  });
  const text = encodeSyncEvent(signSyncEvent(event, name, keyPair));
  broker.inject("nara/plaza/hey_there", utf8(text), { from: name });
}

test("a zine contains only events that its sender created or received from their author", async () => {
  const network = createAppNetwork();
  const [alice] = joinAll(network, ["alice", "bob"]) as [AppNara, AppNara];
  await network.clock.pass({ minutes: 1 });
  const carol = testIdentityNamed("carol");
  publishHeyThere(network, carol);
  await network.clock.pass({ seconds: 1 });
  const pinged = (rtt: number) => {
    const payload = { observer: "carol", target: "bob", rtt };
    return signSyncEvent(
      newSyncEvent("ping", network.clock.nowNs(), payload),
      "carol",
      carol.keyPair,
    );
  };
  const [fromBob, fromCarol] = [pinged(12), pinged(13)];
  await alice.runtime.ingestion.ingest([fromBob], { path: "zine", from: "bob" });
  await alice.runtime.ingestion.ingest([fromCarol], { path: "zine", from: "carol" });
  expect(alice.runtime.ledger.has(fromBob.id)).toBe(true);
  await network.clock.pass({ minutes: 1 });
  const zines = requestsTo(network, "/gossip/zine", "100.64.0.2").map(({ request }) =>
    fromUtf8(request.body),
  );
  expect(zines.some((zine) => zine.includes(fromCarol.id))).toBe(true);
  expect(zines.some((zine) => zine.includes(fromBob.id))).toBe(false);
});

test("the final zine contains the chau, for naras that are not on the plaza", async () => {
  const network = createAppNetwork();
  const [alice, bob] = joinAll(network, ["alice", "bob"]);
  await network.clock.pass({ minutes: 3 });
  alice?.setTransport("gossip");
  await network.clock.pass({ seconds: 1 });
  const stopping = alice?.stop();
  await network.clock.pass({ seconds: 1 });
  await stopping;
  const chau = bob?.runtime.ledger.ofKind("chau").map(({ emitter }) => emitter);
  expect(chau).toEqual(["alice"]);
  expect(onlineStates(bob as AppNara)).toMatchObject({ alice: "OFFLINE" });
});

test("in mqtt mode, a nara initiates no zine exchange, but responds to incoming ones", async () => {
  const network = createAppNetwork();
  const [alice, bob] = joinAll(network, ["alice", "bob"]);
  alice?.setTransport("mqtt");
  await network.clock.pass({ minutes: 5 });
  expect(requestsTo(network, "/gossip/zine", "100.64.0.2")).toEqual([]);
  expect(requestsTo(network, "/gossip/zine", "100.64.0.1").length).toBeGreaterThan(0);
  expect(alice?.view().mesh).toMatchObject({ chosen: "mqtt", mode: "mqtt", missing: ["zines"] });
  expect(bob?.view().mesh.zines.received).toBeGreaterThan(0);
});

test("in gossip mode, a nara leaves the plaza, stays online for other naras, and can reconnect", async () => {
  const network = createAppNetwork();
  const [alice, bob] = joinAll(network, ["alice", "bob"]);
  await network.clock.pass({ minutes: 1 });
  alice?.setTransport("gossip");
  await network.clock.pass({ seconds: 1 });
  expect(alice?.view().plaza).toMatchObject({ state: "offline", nextTryAtMs: undefined });
  expect(alice?.view().mesh).toMatchObject({ mode: "gossip", missing: ["plaza"] });
  const before = network.broker.traffic.length;
  await network.clock.pass({ minutes: 20 });
  expect(network.broker.traffic.slice(before).filter(({ from }) => from === "alice")).toEqual([]);
  expect(onlineStates(bob as AppNara)).toMatchObject({ alice: "ONLINE" });
  expect(onlineStates(alice as AppNara)).toMatchObject({ bob: "ONLINE" });

  alice?.setTransport("hybrid");
  await network.clock.pass({ seconds: 10 });
  expect(alice?.view().plaza.state).toBe("open");
  expect(network.published("nara/plaza/hey_there", "alice").length).toBe(2);
});

test("the transport mode is published, and depends on the mesh address if none was chosen", async () => {
  const network = createAppNetwork();
  const [alice] = joinAll(network, ["alice"]);
  const carol = network.join("carol");
  await network.clock.pass({ minutes: 1 });
  const modeOf = (name: string) =>
    network
      .published("nara/newspaper/", name)
      .map(({ Status }) => Status)
      .at(-1);
  expect(modeOf("alice")).toMatchObject({ transport_mode: "hybrid", MeshIP: "100.64.0.1" });
  expect(modeOf("carol")).toMatchObject({ transport_mode: "mqtt", MeshEnabled: false });
  expect(carol.view().mesh).toMatchObject({
    address: undefined,
    mode: "mqtt",
    missing: ["calls", "zines", "memories", "messages"],
  });
  expect(carol.view().mesh.error).toBeDefined();

  network.mesh.unplug("100.64.0.1");
  expect(alice?.view().mesh).toMatchObject({ address: undefined, mode: "mqtt" });
  network.mesh.plugIn("100.64.0.1");
  expect(alice?.view().mesh).toMatchObject({ mode: "hybrid", error: undefined });
});

const tease = async (network: AppNetwork, nara: AppNara | undefined, name: string) => {
  const teasing = nara?.tease(name);
  await network.clock.settle();
  return teasing;
};

test("a tease is sent directly, at most once in five minutes", async () => {
  const network = createAppNetwork();
  const [alice, dave] = joinAll(network, ["alice", "dave"]);
  await network.clock.pass({ minutes: 1 });
  const result = await tease(network, alice, "dave");
  expect(result).toMatchObject({ ok: true, value: { route: "direct", isStored: true } });
  expect(result?.ok && result.value.reason).toBe("random");
  const events = dave?.runtime.ledger.ofKind("social").filter(({ emitter }) => emitter === "alice");
  expect(events?.map(({ payload }) => payload)).toContainEqual(
    expect.objectContaining({ type: "tease", actor: "alice", target: "dave" }),
  );
  expect(await tease(network, alice, "dave")).toMatchObject({ ok: false });
  await network.clock.pass({ minutes: 6 });
  expect(await tease(network, alice, "dave")).toMatchObject({ ok: true });
  expect(await tease(network, alice, "nobody")).toMatchObject({ ok: false });
  expect(await tease(network, alice, "alice")).toMatchObject({ ok: false });
});

test("a tease is rejected if it could only travel by zine and the sender's personality does not store it", async () => {
  const network = createAppNetwork();
  const [bob] = joinAll(network, ["bob"]);
  const dave = network.join("dave");
  await network.clock.pass({ minutes: 1 });
  bob?.setTransport("gossip");
  await network.clock.pass({ seconds: 1 });
  expect(await tease(network, bob, dave.name)).toMatchObject({ ok: false });
});

test("a tease without plaza and mesh is rejected with a reason", async () => {
  const network = createAppNetwork();
  const alice = network.join("alice");
  const dave = network.join("dave");
  await network.clock.pass({ minutes: 1 });
  alice.setTransport("gossip");
  await network.clock.pass({ seconds: 1 });
  expect(await tease(network, alice, dave.name)).toMatchObject({
    ok: false,
    error: { code: "not-connected" },
  });
});

test("a nara cannot tease itself, or more than ten neighbours at once", async () => {
  const network = createAppNetwork();
  const alice = network.join("alice");
  const names = Array.from({ length: 11 }, (_, index) => network.join(`target-${index}`).name);
  await network.clock.pass({ seconds: 15 });
  expect(await alice.tease("alice")).toEqual({ ok: false, error: { code: "self-tease" } });
  const results = await Promise.all(names.map((name) => alice.tease(name)));
  expect(results.flatMap((result) => (result.ok ? [] : result.error))).toEqual([
    { code: "too-many-teases" },
  ]);
});

test("the same wave twice at the same instant is a duplicate", async () => {
  const network = createAppNetwork();
  const [alice, bob] = [network.join("alice"), network.join("bob")];
  await network.clock.pass({ seconds: 15 });
  expect((await alice.wave(bob.name)).ok).toBe(true);
  expect(await alice.wave(bob.name)).toEqual({ ok: false, error: { code: "duplicate" } });
});

test("the view shows the last tease that arrived in a zine, and its sender", async () => {
  const network = createAppNetwork();
  const [alice, , carol] = joinAll(network, ["alice", "bob", "carol"]);
  await network.clock.pass({ minutes: 3 });
  // Use the reason "comeback", because every personality stores such a tease.
  void alice?.tease("bob", "comeback");
  await network.clock.pass({ minutes: 5 });
  expect(carol!.view().activities.filter(({ type }) => type === "zine")).toMatchObject([
    { actor: expect.toBeOneOf(["alice", "bob"]), rumour: { actor: "alice", target: "bob" } },
  ]);
});
