/**
 * Read-only naras. Each test has the name of a statement of the protocol and its place. "Ours"
 * marks differences from the reference.
 */
import { expect, test } from "vitest";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { openManners } from "../../src/nara/identity/manners.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { personNamed } from "../../src/nara/testing/mesh-nara.ts";
import { createNetwork, type Network, onlineStates } from "../support/network.ts";

const readOnlyManners = { ...openManners, readOnly: true };
const addressOf = { ana: "100.64.0.1", bob: "100.64.0.2", carol: "100.64.0.3", dave: "100.64.0.4" };

/** Ana is read-only from the start, the others are not. */
async function startNaras() {
  const network = createNetwork({ meshLatencyMs: 2 });
  const join = (name: keyof typeof addressOf): Nara =>
    network.join(name, {
      meshIp: addressOf[name],
      ...(name === "ana" && { manners: readOnlyManners }),
    });
  const naras = { ana: join("ana"), bob: join("bob"), carol: join("carol"), dave: join("dave") };
  await network.clock.pass({ minutes: 4 });
  return { ...network, ...naras, network };
}

const publishedBy = ({ broker }: Network, name: string) =>
  broker.traffic.filter(({ from }) => from === name);

const requestsBy = ({ mesh }: Network, name: keyof typeof addressOf, path = "/") =>
  mesh.traffic.filter(
    ({ from, request }) => from === addressOf[name] && request.target.startsWith(path),
  );

/** Ana publishes no hey_there, so the test adds her key and address. */
function introduceAna(of: Nara, ana: Nara): void {
  of.runtime.mesh.peers.setProven("ana", addressOf.ana);
  of.runtime.keyring.pin("ana", ana.runtime.me.id, ana.runtime.me.publicKey);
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
  ["boot recovery is not for read-only naras, nor is background sync (§3)", "/events/sync"],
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
  // Bob loses the plaza without a chau, but he could still be called.
  bob.runtime.setPlazaEnabled(false);
  await clock.pass({ minutes: 15 });
  expect(onlineStates(ana).bob).toBe("MISSING");
  expect(requestsBy(network, "ana")).toEqual([]);
});

test("a read-only nara does not look up the keys of unknown callers", async () => {
  const { network, clock, ana, mesh } = await startNaras();
  const { publicKey } = personNamed("erin");
  mesh.list({ name: "erin", publicKey, meshIp: addressOf.bob });
  const erin = network.join("erin", { meshIp: "100.64.0.5", transport: "gossip" });
  introduceAna(erin, ana);
  const asked = erin.runtime.mesh.client.fetchEvents("ana", { mode: "recent", limit: 1 });
  await clock.pass({ seconds: 5 });
  expect(await asked).toMatchObject({ ok: false, refusal: { status: 401 } });
  expect(requestsBy(network, "ana")).toEqual([]);
});

test("a postcard to a read-only nara: 503 World journey not initialized (mesh-runtime-checkpoints §1)", async () => {
  const { network, clock, ana, bob } = await startNaras();
  introduceAna(bob, ana);
  const card = { id: "AAAAAAAAAAAAAAAAAAAAAA==", message: "hello", originator: "bob", hops: [] };
  const brought = bob.runtime.mesh.client.relayPostcard("ana", card);
  await clock.pass({ seconds: 1 });
  expect(await brought).toMatchObject({
    ok: false,
    refusal: { status: 503, why: expect.stringContaining("World journey not initialized") },
  });
  expect(requestsBy(network, "ana")).toEqual([]);
});

test("a read-only nara does not answer requests for memories over the plaza (reference)", async () => {
  const { network, clock, broker } = await startNaras();
  for (const name of ["ana", "bob"]) {
    broker.inject(`nara/ledger/${name}/request`, utf8('{"From":"zoe","Subjects":["bob"]}'));
  }
  await clock.pass({ seconds: 5 });
  expect(network.published("nara/ledger/zoe/response").map(({ From }) => From)).toEqual(["bob"]);
});

test("a read-only nara sends nothing for its owner, and says why (reference)", async () => {
  const { ana } = await startNaras();
  const refused = {
    ok: false,
    refusal: "Your nara is in read-only mode. Turn it off in Me › Under the hood › Connection.",
  };
  expect(await ana.tease("bob")).toEqual(refused);
  expect(await ana.play("bob", "rock")).toEqual(refused);
  expect(await ana.sendPostcard("hello")).toEqual(refused);
  expect(await ana.writeNote("hello")).toEqual(refused);
  expect(await ana.proposeCheckpoint()).toEqual(refused);
});

test("a read-only nara answers requests, and a zine with its own zine (ours)", async () => {
  const { clock, ana, bob } = await startNaras();
  introduceAna(bob, ana);
  const { client } = bob.runtime.mesh;
  const asked = Promise.all([
    client.ping("ana"),
    client.fetchEvents("ana", { mode: "recent", limit: 10 }),
    client.exchangeZine("ana", []),
  ]);
  await clock.pass({ seconds: 2 });
  expect((await asked).map(({ ok }) => ok)).toEqual([true, true, true]);
});

test("a nara that is no longer read-only publishes a hey_there and fetches missed events (ours)", async () => {
  const { network, clock, ana } = await startNaras();
  await clock.pass({ minutes: 10 });
  expect(ana.view().mesh).toMatchObject({ recoveryProgress: null, lastRecovery: null });
  await ana.setPreferences(openManners);
  await clock.pass({ minutes: 4 });
  expect(network.published("nara/plaza/hey_there", "ana")).toHaveLength(1);
  expect(ana.view().mesh.lastRecovery?.sources).toEqual(expect.arrayContaining(["bob"]));
  expect(requestsBy(network, "ana", "/gossip/zine")).not.toEqual([]);
});
