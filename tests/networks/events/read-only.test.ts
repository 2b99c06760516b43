/**
 * Tests read-only naras. Each test name quotes a statement of the protocol and cites its source.
 * "Ours" marks a difference from the reference (the Go implementation).
 */
import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import { utf8 } from "../../../src/nara/codec/utf8.ts";
import { defaultPreferences } from "../../../src/nara/identity/preferences.ts";
import { testIdentityNamed } from "../../../src/nara/testing/mesh-nara.ts";
import { type AppNetwork, createAppNetwork } from "../../support/app-network.ts";
import { onlineStates } from "../../support/network.ts";

const readOnlyPreferences = { ...defaultPreferences, readOnly: true };
const addressOf = { ana: "100.64.0.1", bob: "100.64.0.2", carol: "100.64.0.3", dave: "100.64.0.4" };

/** Starts four naras, of which only ana is read-only. */
async function startNaras() {
  const network = createAppNetwork({ meshLatencyMs: 2 });
  const join = (name: keyof typeof addressOf): AppNara =>
    network.join(name, {
      meshIp: addressOf[name],
      ...(name === "ana" && { preferences: readOnlyPreferences }),
    });
  const naras = { ana: join("ana"), bob: join("bob"), carol: join("carol"), dave: join("dave") };
  await network.clock.pass({ minutes: 4 });
  return { ...network, ...naras, network };
}

const publishedBy = ({ broker }: AppNetwork, name: string) =>
  broker.traffic.filter(({ from }) => from === name);

const requestsBy = ({ mesh }: AppNetwork, name: keyof typeof addressOf, path = "/") =>
  mesh.traffic.filter(
    ({ from, request }) => from === addressOf[name] && request.target.startsWith(path),
  );

/**
 * Gives `observer` ana's key and address, which it cannot learn because she publishes no hey_there.
 */
function introduceAna(observer: AppNara, ana: AppNara): void {
  observer.runtime.mesh.peers.setProven("ana", addressOf.ana);
  observer.runtime.directory.pin("ana", ana.runtime.me.id, ana.runtime.me.publicKey);
}

const afterAnHour = await (async () => {
  const scene = await startNaras();
  await scene.clock.pass({ hours: 1 });
  return scene;
})();

test("read-only naras publish nothing (presence-and-life §1)", async () => {
  const { network, clock, ana } = afterAnHour;
  expect(publishedBy(network, "ana")).toEqual([]);
  expect(publishedBy(network, "bob")).not.toEqual([]);
  await Promise.all([ana.stop(), clock.pass({ seconds: 5 })]);
  expect(publishedBy(network, "ana")).toEqual([]);
  expect(network.errors).toEqual([]);
});

test("a read-only nara marks online and starts no howdy coordinator (presence-and-life §1, Read-only)", async () => {
  const { network, ana } = await startNaras();
  expect(onlineStates(ana)).toEqual({ bob: "ONLINE", carol: "ONLINE", dave: "ONLINE" });
  expect(network.published("nara/plaza/howdy", "ana")).toEqual([]);
  expect(network.published("nara/plaza/howdy").length).toBeGreaterThan(0);
});

test.each([
  ["boot recovery is not for read-only naras, nor is background sync (§3)", "/events/"],
  ["a round of zines is skipped if read-only (events-and-ledger §7)", "/gossip/zine"],
  ["a read-only nara sends no pings for its coordinates (reference, coordinates)", "/ping"],
  ["a read-only nara sends no requests over the mesh (reference: it has no mesh)", "/"],
])("%s", (_statement, path) => {
  const { network } = afterAnHour;
  expect(requestsBy(network, "ana", path)).toEqual([]);
  expect(requestsBy(network, "bob", path)).not.toEqual([]);
});

test("a read-only nara marks silent naras MISSING without a ping (§5)", async () => {
  const { network, clock, ana, bob } = await startNaras();
  // Bob leaves the plaza without a chau, but is still reachable over the mesh.
  bob.runtime.setPlazaEnabled(false);
  await clock.pass({ minutes: 15 });
  expect(onlineStates(ana).bob).toBe("MISSING");
  expect(requestsBy(network, "ana")).toEqual([]);
});

test("a read-only nara does not resolve the keys of unknown senders", async () => {
  const { network, clock, ana, mesh } = await startNaras();
  const { publicKey } = testIdentityNamed("erin");
  mesh.list({ name: "erin", publicKey, meshIp: addressOf.bob });
  const erin = network.join("erin", { meshIp: "100.64.0.5", transport: "gossip" });
  introduceAna(erin, ana);
  const pending = erin.runtime.mesh.client.fetchEvents("ana", { mode: "recent", limit: 1 });
  await clock.pass({ seconds: 5 });
  expect(await pending).toMatchObject({ ok: false, error: { status: 401 } });
  expect(requestsBy(network, "ana")).toEqual([]);
});

test("a postcard to a read-only nara: 503 World journey not initialized (mesh-runtime-checkpoints §1)", async () => {
  const { network, clock, ana, bob } = await startNaras();
  introduceAna(bob, ana);
  const card = { id: "AAAAAAAAAAAAAAAAAAAAAA==", message: "hello", originator: "bob", hops: [] };
  const pending = bob.runtime.mesh.client.relayPostcard("ana", card);
  await clock.pass({ seconds: 1 });
  expect(await pending).toMatchObject({
    ok: false,
    error: { status: 503, message: expect.stringContaining("World journey not initialized") },
  });
  expect(requestsBy(network, "ana")).toEqual([]);
});

test("a read-only nara does not respond to ledger requests over the plaza (reference)", async () => {
  const { network, clock, broker } = await startNaras();
  for (const name of ["ana", "bob"]) {
    broker.inject(`nara/ledger/${name}/request`, utf8('{"From":"zoe","Subjects":["bob"]}'));
  }
  await clock.pass({ seconds: 5 });
  expect(network.published("nara/ledger/zoe/response").map(({ From }) => From)).toEqual(["bob"]);
});

test("a read-only nara rejects its user's commands to send, with a reason (reference)", async () => {
  const { ana } = await startNaras();
  const rejected = {
    ok: false,
    error: { code: "read-only" },
  };
  expect(await ana.tease("bob")).toEqual(rejected);
  expect(await ana.play("bob", "rock")).toEqual(rejected);
  expect(await ana.sendPostcard("hello")).toEqual(rejected);
  expect(await ana.writeNote("hello")).toEqual(rejected);
  expect(await ana.proposeCheckpoint()).toEqual(rejected);
});

test("a read-only nara responds to requests, and to a zine with its own zine (ours)", async () => {
  const { clock, ana, bob } = await startNaras();
  introduceAna(bob, ana);
  const { client } = bob.runtime.mesh;
  const pending = Promise.all([
    client.ping("ana"),
    client.fetchEvents("ana", { mode: "recent", limit: 10 }),
    client.exchangeZine("ana", []),
  ]);
  await clock.pass({ seconds: 2 });
  expect((await pending).map(({ ok }) => ok)).toEqual([true, true, true]);
});

test("a nara that is no longer read-only publishes a hey_there and fetches missed events (ours)", async () => {
  const { network, clock, ana } = await startNaras();
  await clock.pass({ minutes: 10 });
  expect(ana.view().mesh).toMatchObject({ recoveryProgress: null, lastRecovery: null });
  await ana.setPreferences(defaultPreferences);
  await clock.pass({ minutes: 4 });
  expect(network.published("nara/plaza/hey_there", "ana")).toHaveLength(1);
  expect(ana.view().mesh.lastRecovery?.sources).toEqual(expect.arrayContaining(["bob"]));
  expect(requestsBy(network, "ana", "/gossip/zine")).not.toEqual([]);
});
