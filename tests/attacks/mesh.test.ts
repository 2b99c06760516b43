/**
 * Tests hostile responses from a known neighbour. Hostile requests are tested in
 * hostile-mesh.slow.test.ts, and attacks on the relay in tests/server/relay/relay-attacks.slow.test.ts.
 */
import { expect, test } from "vitest";
import type { AppNara } from "../../src/app/app-nara.ts";
import { maxBatchBytes } from "../../src/nara/base/limits.ts";
import type { MeshHandler, MeshRequest, MeshResponse } from "../../src/nara/base/ports.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { newSyncEvent, type SyncEvent, signSyncEvent } from "../../src/nara/events/sync-event.ts";
import { createIdentity } from "../../src/nara/identity/identity.ts";
import { bindSoul } from "../../src/nara/identity/soul.ts";
import { signResponse } from "../../src/nara/mesh/wire/auth.ts";
import { meshUrl } from "../../src/nara/mesh/wire/protocol.ts";
import { maxFeedBytes } from "../../src/nara/sync/changes.ts";
import { writeSyncResponse } from "../../src/nara/sync/sync-response.ts";
import { testIdentityNamed } from "../../src/nara/testing/mesh-nara.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { type AppNetwork, createAppNetwork } from "../support/app-network.ts";
import { startGoNara } from "../support/go-nara/go-nara.ts";
import { seedOf } from "../support/network.ts";

const addresses = { carol: "100.64.0.1", bob: "100.64.0.2", eve: "100.64.0.66" };
const limits = { deadlineMs: 5000, maxBodyBytes: 1_000_000 };
const crypto = createSimulatedCrypto();
const witness = testIdentityNamed("witness", crypto);

/** Derives the key pair that the test network gives to the nara `name`, which is also a Go nara's. */
function authorNamed(name: string) {
  const seed = seedOf(name);
  return {
    name,
    keyPair: crypto.keyPair(createIdentity(bindSoul(seed, name), name).soul.seed),
  };
}
const eve = authorNamed("eve");

/**
 * Creates a scene in which carol fetches events from bob, who has 50 pings, and from the attacker
 * eve, whose responses come from `respondAsEve`. Only a Go nara is asked with the specification's modes.
 */
async function createScene(respondAsEve: MeshHandler, { isGoNara = false } = {}) {
  const network = createAppNetwork({ crypto });
  const bob = network.join("bob", { meshIp: addresses.bob, seed: "bob" });
  const goOptions = {
    name: "eve",
    meshIp: addresses.eve,
    tailnet: new Map(),
    seed: "",
  };
  if (isGoNara) startGoNara(network, goOptions);
  else network.join("eve", { meshIp: addresses.eve, seed: "eve" });
  await network.clock.pass({ minutes: 3 });
  bob.runtime.directory.pin("witness", witness.id, witness.publicKey);
  await bob.runtime.ingestion.ingest(history(network), { path: "import", from: "bob" });
  const eveMesh = network.mesh.join(addresses.eve);
  let requestCount = 0;
  eveMesh.serve((request) => {
    requestCount += 1;
    return respondAsEve(request);
  });
  const carol = network.join("carol", { meshIp: addresses.carol });
  carol.runtime.directory.pin("witness", witness.id, witness.publicKey);
  carol.runtime.mesh.peers.setProven("eve", addresses.eve);
  return { network, bob, carol, requestsToEve: () => requestCount };
}

const history = ({ clock }: AppNetwork): readonly SyncEvent[] =>
  Array.from({ length: 50 }, (_, index) => {
    const tsNs = clock.nowNs() - 3_600_000_000_000n - BigInt(index);
    const payload = { observer: "witness", target: `t${index}`, rtt: 20 };
    return signSyncEvent(newSyncEvent("ping", tsNs, payload), "witness", witness.keyPair);
  });

const countWitnessEvents = (nara: AppNara): number =>
  nara.runtime.ledger.events().filter(({ emitter }) => emitter === "witness").length;

/** Asserts that carol has received all events from bob and can still reach him. */
async function expectBobUnaffected(network: AppNetwork, carol: AppNara): Promise<void> {
  expect(countWitnessEvents(carol)).toBe(50);
  const pending = carol.runtime.mesh.client.ping("bob");
  await network.clock.advance(100);
  expect(await pending).toMatchObject({ ok: true });
  expect(network.errors).toEqual([]);
}

/** Creates a response that eve has signed. */
function signedByEve(network: AppNetwork, body: string): MeshResponse {
  const bytes = utf8(body);
  const headers = new Map(signResponse(eve, network.clock.nowNs(), bytes));
  return { status: 200, headers, body: bytes };
}

const noEvents = { events: [], nextCursor: undefined };
const isSync = ({ target }: MeshRequest): boolean => target === "/events/sync";
const notFound: MeshResponse = { status: 404, headers: new Map(), body: new Uint8Array() };

test("endless pagination is followed up to a limit, and other naras are still queried", async () => {
  let pages = 0;
  const scene = await createScene(
    async (request) => {
      if (!isSync(request)) return notFound;
      if (fromUtf8(request.body).includes('"mode":"page"')) pages += 1;
      const tsNs = BigInt(1_600_000_000 + pages) * 1_000_000_000n;
      const payload = { observer: "eve", target: `made-up-${pages}`, rtt: 1 };
      const event = signSyncEvent(newSyncEvent("ping", tsNs, payload), "eve", eve.keyPair);
      const body = writeSyncResponse(
        { events: [event], nextCursor: String(tsNs) },
        eve,
        scene.network.clock.nowNs(),
      ).json;
      return signedByEve(scene.network, body);
    },
    { isGoNara: true },
  );
  const { network, carol, requestsToEve } = scene;
  await network.clock.pass({ minutes: 30 });
  expect(pages).toBeGreaterThan(1);
  expect(pages).toBeLessThanOrEqual(120);
  expect(carol.view().mesh.lastRecovery).not.toBeNull();
  const before = pages;
  await network.clock.pass({ hours: 2 });
  expect(pages).toBe(before);
  expect(requestsToEve()).toBeLessThan(1000);
  await expectBobUnaffected(network, carol);
});

test.each([
  ["no ids", 0],
  ["made-up ids", 500],
])("an endless changes feed with %s costs a bounded number of requests", async (_, length) => {
  let pages = 0;
  const scene = await createScene(async (request) => {
    const { network } = scene;
    if (request.target === "/events/lookup") return signedByEve(network, '{"handled":1}');
    if (request.target !== "/events/feed") return notFound;
    pages += 1;
    const ids = Array.from({ length }, (_, index) => `${pages}-${index}`);
    return signedByEve(network, JSON.stringify({ ids, has_more: true }));
  });
  await scene.network.clock.pass({ minutes: 5 });
  // Bob and carol each poll eve once or twice.
  expect(pages).toBeGreaterThan(1);
  expect(pages).toBeLessThanOrEqual(4 * 200);
  await expectBobUnaffected(scene.network, scene.carol);
});

test("a padded page of a changes feed ends the poll", async () => {
  let pages = 0;
  const scene = await createScene(async ({ target }) => {
    if (target !== "/events/feed") return notFound;
    pages += 1;
    return signedByEve(
      scene.network,
      JSON.stringify({ has_more: true, ids: ["id"], x: "x".repeat(maxFeedBytes) }),
    );
  });
  await scene.network.clock.pass({ minutes: 5 });
  // Carol polls eve three times at startup. She and bob then ask for kept postcards, and poll once or twice each.
  expect(pages).toBeGreaterThan(0);
  expect(pages).toBeLessThanOrEqual(9);
});

test("a nara that never responds is abandoned after a few timeouts", async () => {
  const { network, carol } = await createScene(() => new Promise(() => {}));
  await network.clock.pass({ minutes: 10 });
  expect(carol.view().mesh.lastRecovery).toMatchObject({ sources: ["bob"] });
  await expectBobUnaffected(network, carol);
});

test("an oversized response is rejected and counted", async () => {
  const flood = new Uint8Array(maxBatchBytes + 1).fill(0x20);
  const { network, carol } = await createScene(async () => ({
    status: 200,
    headers: new Map(),
    body: flood,
  }));
  await network.clock.pass({ minutes: 10 });
  expect(carol.view().mesh.lastRecovery?.sources).toEqual(["bob"]);
  expect(carol.runtime.drops.of("too_large")).toBeGreaterThan(0);
  await expectBobUnaffected(network, carol);
});

test("a valid response proxied from another nara is rejected and counted", async () => {
  const scene = await createScene(async (request) => {
    const sent = await scene.network.mesh
      .join("100.64.0.67")
      .send(meshUrl(addresses.bob), request, limits);
    return sent.ok ? sent.value : notFound;
  });
  const { network, carol } = scene;
  await network.clock.pass({ minutes: 10 });
  expect(carol.view().mesh.lastRecovery?.sources).toEqual(["bob"]);
  expect(carol.runtime.drops.of("not_its_author")).toBeGreaterThan(0);
  expect(carol.runtime.mesh.peers.addressesOf("bob")).toEqual([addresses.bob]);
  await expectBobUnaffected(network, carol);
});

test("a response in another nara's name, signed with the attacker's key, is rejected and counted", async () => {
  const scene = await createScene(async () => {
    const { clock } = scene.network;
    const body = utf8(writeSyncResponse(noEvents, { ...eve, name: "bob" }, clock.nowNs()).json);
    const headers = new Map(signResponse({ ...eve, name: "bob" }, clock.nowNs(), body));
    return { status: 200, headers, body };
  });
  const { network, carol } = scene;
  await network.clock.pass({ minutes: 10 });
  expect(carol.view().mesh.lastRecovery?.sources).toEqual(["bob"]);
  expect(carol.runtime.drops.of("invalid_signature")).toBeGreaterThan(0);
  await expectBobUnaffected(network, carol);
});

test("another nara's event list in a response signed by the attacker is rejected and counted", async () => {
  const scene = await createScene(
    async () =>
      signedByEve(
        scene.network,
        writeSyncResponse(noEvents, authorNamed("bob"), scene.network.clock.nowNs()).json,
      ),
    { isGoNara: true },
  );
  const { network, carol } = scene;
  await network.clock.pass({ minutes: 10 });
  expect(carol.view().mesh.lastRecovery?.sources).toEqual(["bob"]);
  expect(carol.runtime.drops.of("not_its_author")).toBeGreaterThan(0);
  await expectBobUnaffected(network, carol);
});

test("a stale response is rejected and counted", async () => {
  let staleResponse: MeshResponse | undefined;
  const scene = await createScene(async () => {
    staleResponse ??= signedByEve(
      scene.network,
      writeSyncResponse(noEvents, eve, scene.network.clock.nowNs()).json,
    );
    return staleResponse;
  });
  const { network, carol } = scene;
  const fetchFromEve = async () => {
    const pending = carol.runtime.mesh.client.fetchEvents("eve", { mode: "recent", limit: 1 });
    await network.clock.settle();
    return pending;
  };
  await network.clock.pass({ seconds: 10 });
  expect(await fetchFromEve()).toMatchObject({ ok: true });
  await network.clock.pass({ minutes: 10 });
  expect(await fetchFromEve()).toMatchObject({ ok: false, error: { type: "untrusted" } });
  expect(carol.runtime.drops.of("stale")).toBeGreaterThan(0);
  await expectBobUnaffected(network, carol);
});

test("an address that belongs to another nara is discarded after the first request", async () => {
  const { network, carol } = await createScene(async () => notFound);
  await network.clock.pass({ minutes: 5 });
  const { client, peers } = carol.runtime.mesh;
  peers.forget("bob");
  peers.addHint("bob", addresses.eve);
  network.mesh
    .join(addresses.eve)
    .serve(async () =>
      signedByEve(network, writeSyncResponse(noEvents, eve, network.clock.nowNs()).json),
    );
  const pending = client.fetchEvents("bob", { mode: "recent", limit: 1 });
  await network.clock.settle();
  expect(await pending).toMatchObject({ ok: false, error: { type: "untrusted" } });
  expect(peers.addressesOf("bob")).toEqual([]);
  expect(carol.runtime.drops.of("not_its_author")).toBeGreaterThan(0);
});

test("neighbours that redirect to each other are queried once each", async () => {
  const scene = await createScene(async ({ target }) => {
    if (!target.startsWith("/peer/query")) return notFound;
    return { ...notFound, status: 307, headers: new Map([["x-nara-redirect-to", "bob"]]) };
  });
  const { network, carol, requestsToEve } = scene;
  network.mesh.join(addresses.bob).serve(async ({ target }) => ({
    ...notFound,
    status: target.startsWith("/peer/query") ? 307 : 404,
    headers: new Map([["x-nara-redirect-to", "eve"]]),
  }));
  await network.clock.pass({ minutes: 5 });
  const before = requestsToEve();
  const finding = carol.runtime.mesh.resolveKey("nobody");
  await network.clock.settle();
  expect(await finding).toBe(false);
  expect(requestsToEve() - before).toBe(1);
});

test("a replayed request is rejected and counted", async () => {
  const { network, bob } = await createScene(async () => notFound);
  await network.clock.pass({ minutes: 5 });
  const zine = [...network.mesh.traffic]
    .reverse()
    .find(({ request, from }) => request.target === "/gossip/zine" && from === addresses.carol);
  expect(zine).toBeDefined();
  const before = bob.runtime.ledger.count();
  const replayed = await network.mesh
    .join("100.64.0.67")
    .send(meshUrl(addresses.bob), zine?.request as MeshRequest, limits);
  expect(replayed).toMatchObject({ ok: true, value: { status: 401 } });
  expect(bob.runtime.ledger.count()).toBe(before);
  expect(bob.runtime.drops.of("stale") + bob.runtime.drops.of("duplicate")).toBeGreaterThan(0);
});
