/** How often naras believe that others have restarted (docs/explanation/reports.md). */
import { expect, test } from "vitest";
import { newSyncEvent, signSyncEvent } from "../../src/nara/events/sync-event.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { lossyPlaza } from "../support/lossy-plaza.ts";
import { createNetwork, type Network, seedOf } from "../support/network.ts";
import { openTab } from "../support/tab.ts";

type Tab = ReturnType<typeof openTab>;

const createFastNetwork = (): Network =>
  createNetwork({ crypto: createSimulatedCrypto(), plazaLatencyMs: 20, meshLatencyMs: 20 });

const joinAll = ({ join }: Network, names: readonly string[]): readonly Nara[] =>
  names.map((name, at) => join(name, { meshIp: `100.64.0.${at + 1}` }));

/** How often each nara thinks that `subject` has restarted. */
const restartsOf = (subject: string, naras: readonly Nara[]): Record<string, number | undefined> =>
  Object.fromEntries(naras.map((nara) => [nara.name, nara.neighbour(subject)?.life.restarts]));

test("a nara that started while another one was missing knows that it has restarted", async () => {
  const network = createFastNetwork();
  const { clock, mesh, join } = network;
  joinAll(network, ["alice", "bob", "carol"]);
  const crashing = openTab(network, "dave", "100.64.0.8");
  await clock.pass({ minutes: 6 });
  crashing.machine.die();
  mesh.cut("100.64.0.8");
  await clock.pass({ minutes: 12 });
  const newcomers = ["erin", "frank"].map((name, at) =>
    join(name, { meshIp: `100.64.0.${at + 10}` }),
  );
  await clock.pass({ minutes: 8 });
  openTab(network, "dave", "100.64.0.9");
  await clock.pass({ minutes: 4 });
  expect(restartsOf("dave", newcomers)).toEqual({ erin: 1, frank: 1 });
});

test("a newcomer does not believe a restart that only one of several naras reports", async () => {
  const network = createFastNetwork();
  const { clock, crypto, join } = network;
  const [alice] = joinAll(network, ["alice", "bob", "carol", "dave"]);
  await clock.pass({ minutes: 8 });
  const start_time = BigInt(alice?.neighbour("bob")?.life.startTimeS ?? 0);
  const report = { observer: "alice", subject: "bob", type: "restart", importance: 3n, start_time };
  const event = newSyncEvent("observation", clock.nowNs(), { ...report, restart_num: 1n });
  const keyPair = crypto.keyPair(seedOf("alice of the seed"));
  expect(alice && addEvent(alice.runtime.ledger, signSyncEvent(event, "alice", keyPair)).ok).toBe(
    true,
  );
  await clock.pass({ minutes: 2 });
  const newcomer = join("erin", { meshIp: "100.64.0.10" });
  await clock.pass({ minutes: 5 });
  expect(newcomer.runtime.ledger.has(event.id)).toBe(true);
  expect(restartsOf("bob", [newcomer])).toEqual({ erin: 0 });
});

test("naras that restart together know this of each other, although only one other nara was there", async () => {
  const network = createFastNetwork();
  const { clock, join } = network;
  const names = ["alice", "bob", "carol", "dave"];
  join("erin", { meshIp: "100.64.0.9" });
  const stopping = joinAll(network, names);
  await clock.pass({ minutes: 10 });
  await Promise.all([...stopping.map((nara) => nara.stop()), clock.pass({ minutes: 2 })]);
  const naras = joinAll(network, names);
  await clock.pass({ minutes: 6 });
  for (const name of names) {
    const others = naras.filter((nara) => nara.name !== name);
    expect(restartsOf(name, others), name).toEqual(
      Object.fromEntries(others.map((nara) => [nara.name, 1])),
    );
  }
});

test.each([
  { howItLeft: "said chau", leave: ({ nara }: Tab) => void nara.stop() },
  { howItLeft: "crashed", leave: ({ machine }: Tab) => machine.die() },
])("a nara counts the return of one that $howItLeft before its own start", async ({ leave }) => {
  const network = createFastNetwork();
  const { clock, mesh, join } = network;
  const witnesses = joinAll(network, ["alice", "bob"]);
  const tab = openTab(network, "dave", "100.64.0.8");
  await clock.pass({ minutes: 8 });
  leave(tab);
  await clock.pass({ seconds: 5 });
  mesh.cut("100.64.0.8");
  await clock.pass({ minutes: 12 });
  const erin = join("erin", { meshIp: "100.64.0.10" });
  await clock.pass({ minutes: 4 });
  // Nobody is left who could report the return.
  await Promise.all([...witnesses.map((nara) => nara.stop()), clock.pass({ seconds: 5 })]);
  openTab(network, "dave", "100.64.0.9");
  await clock.pass({ seconds: 10 });
  expect(restartsOf("dave", [erin])).toEqual({ erin: 1 });
});

test("a nara counts each of its own restarts once, also if nobody has reported it", async () => {
  const { clock, join } = createFastNetwork();
  const alice = join("alice", { meshIp: "100.64.0.1" });
  let bob = join("bob", { meshIp: "100.64.0.2" });
  await clock.pass({ minutes: 8 });
  for (const restarts of [1, 2]) {
    await Promise.all([bob.stop(), clock.pass({ seconds: 30 })]);
    bob = join("bob", { meshIp: "100.64.0.2" });
    await clock.pass({ minutes: 6 });
    expect([bob.me().restarts, restartsOf("bob", [alice])]).toEqual([
      restarts,
      { alice: restarts },
    ]);
  }
  await Promise.all([bob.stop(), clock.pass({ seconds: 30 })]);
  const memories = alice.memories();
  await Promise.all([alice.stop(), clock.pass({ seconds: 30 })]);
  bob = join("bob", { meshIp: "100.64.0.2", startsLater: true });
  await Promise.all([bob.remember(memories), clock.pass({ seconds: 1 })]);
  bob.start();
  await clock.pass({ minutes: 6 });
  expect(bob.me().restarts).toBe(3);
});

test.each(["chau first", "hey_there first"])(
  "a nara that hears late of a restart, %s, knows that its neighbour is back",
  async (order) => {
    const { clock, broker, crypto, join } = createFastNetwork();
    const alice = join("alice");
    const bob = inventedNara("bob", crypto);
    await clock.pass({ seconds: 10 });
    broker.inject("nara/plaza/hey_there", bob.heyThere(clock.nowNs()));
    await clock.pass({ minutes: 3 });
    const late = [
      ["nara/plaza/chau", bob.chau(clock.nowNs())],
      ["nara/plaza/hey_there", bob.heyThere(clock.nowNs() + 2_000_000_000n)],
    ] as const;
    await clock.pass({ seconds: 90 });
    for (const [topic, message] of order === "chau first" ? late : late.toReversed()) {
      broker.inject(topic, message);
      await clock.pass({ seconds: 1 });
    }
    await clock.pass({ seconds: 10 });
    expect(alice.neighbour("bob")?.life.online).toBe("ONLINE");
  },
);

test("a report that is dated before a nara's chau cannot make it count its restart twice", async () => {
  const network = createFastNetwork();
  const { clock, broker, crypto, join } = network;
  const [alice] = joinAll(network, ["alice", "carol"]);
  const stopping = join("bob", { meshIp: "100.64.0.9" });
  await clock.pass({ minutes: 8 });
  const beforeChauNs = clock.nowNs() - 5_000_000_000n;
  await Promise.all([stopping.stop(), clock.pass({ seconds: 30 })]);
  const bob = join("bob", { meshIp: "100.64.0.9" });
  await clock.pass({ minutes: 3 });
  const mallory = inventedNara("mallory", crypto);
  broker.inject("nara/plaza/hey_there", mallory.heyThere(clock.nowNs()));
  await clock.pass({ seconds: 2 });
  const lie = mallory.observation(
    {
      subject: "bob",
      type: "restart",
      importance: 3n,
      restart_num: 1n,
      start_time: BigInt(alice?.neighbour("bob")?.life.startTimeS ?? 0),
    },
    beforeChauNs,
  );
  const { added } = await bob.runtime.intake.take([lie], { path: "zine", from: "mallory" });
  expect(added).toBe(1);
  await clock.pass({ minutes: 1 });
  expect(bob.me().restarts).toBe(1);
});

test("a nara counts a restart whose hey_there was lost on the plaza", async () => {
  const { clock, broker, join } = createFastNetwork();
  let losesHeyTheres = false;
  const plaza = lossyPlaza(
    broker.plaza,
    (topic) => losesHeyTheres && topic === "nara/plaza/hey_there",
  );
  const alice = join("alice", { meshIp: "100.64.0.1", plaza });
  join("carol", { meshIp: "100.64.0.3" });
  let bob = join("bob", { meshIp: "100.64.0.2" });
  await clock.pass({ minutes: 12 });
  losesHeyTheres = true;
  for (const restarts of [1, 2]) {
    await Promise.all([bob.stop(), clock.pass({ seconds: 20 })]);
    bob = join("bob", { meshIp: "100.64.0.2" });
    await clock.pass({ minutes: 3 });
    expect(restartsOf("bob", [alice])).toEqual({ alice: restarts });
  }
});

test("a crash that nobody has reported is a restart and an absence, also for a nara that started later", async () => {
  const network = createFastNetwork();
  const { clock, mesh, join } = network;
  const witness = join("alice", { meshIp: "100.64.0.1" });
  const crashing = openTab(network, "dave", "100.64.0.8");
  await clock.pass({ minutes: 8 });
  crashing.machine.die();
  mesh.cut("100.64.0.8");
  await Promise.all([witness.stop(), clock.pass({ minutes: 2 })]);
  const alice = join("alice", { meshIp: "100.64.0.1", startsLater: true });
  await Promise.all([alice.remember(witness.memories()), clock.pass({ seconds: 1 })]);
  alice.start();
  await clock.pass({ minutes: 12 });
  openTab(network, "dave", "100.64.0.9");
  await clock.pass({ minutes: 2 });
  expect(restartsOf("dave", [alice])).toEqual({ alice: 1 });
  const nowS = Number(clock.nowNs() / 1_000_000_000n);
  // A nara that crashes counts as online for five more minutes.
  const uptimeMinutes = alice.runtime.projections.uptimes.uptimeOf("dave", nowS) / 60;
  expect(uptimeMinutes).toBeGreaterThan(8 + 2);
  expect(uptimeMinutes).toBeLessThanOrEqual(8 + 5 + 2);
});
