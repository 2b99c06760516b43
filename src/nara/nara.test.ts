import { expect, onTestFinished, test } from "vitest";
import { createNetwork, type Network, onlineStates } from "../../tests/support/network.ts";
import { createSimulatedCrypto } from "../simulation/simulated-crypto.ts";
import { isSuspicious } from "./base/drops.ts";
import { secondsOf } from "./base/nanoseconds.ts";
import { fromUtf8 } from "./codec/utf8.ts";
import type { Nara } from "./nara.ts";
import { hostPort, provide, service } from "./runtime/service.ts";

const crypto = createSimulatedCrypto();

/**
 * Creates a network of naras on one plaza, with a virtual clock. The test fails if any nara logs an
 * error.
 */
function network(): Network {
  const created = createNetwork({ crypto });
  onTestFinished(() => expect(created.errors).toEqual([]));
  return created;
}

const suspiciousDrops = ({ runtime }: Nara) =>
  runtime.drops.all().filter(({ reason }) => isSuspicious(reason));

test("two naras meet: hey_there, howdy, newspapers, and each lists the other", async () => {
  const { clock, join, published } = network();
  const alice = join("alice");
  await clock.pass({ seconds: 20 });
  const bob = join("bob");
  await clock.pass({ seconds: 20 });
  expect(onlineStates(alice)).toEqual({ bob: "ONLINE" });
  expect(onlineStates(bob)).toEqual({ alice: "ONLINE" });
  expect(bob.neighbours()[0]).toMatchObject({ greetedMe: true });
  expect(published("nara/plaza/hey_there").map(({ emitter }) => emitter)).toEqual(["alice", "bob"]);
  expect(published("nara/plaza/howdy", "alice")[0]).toMatchObject({
    From: "alice",
    To: "bob",
    Seq: 1,
  });
  expect(suspiciousDrops(alice)).toEqual([]);
});

test("a nara without a mesh never goes 300 s without publishing liveness evidence", async () => {
  const { clock, broker, join } = network();
  const alice = join("alice");
  const bob = join("bob");
  await clock.pass({ hours: 2 });
  const evidence = broker.traffic.filter(
    ({ from, topic }) => from === "alice" && /hey_there|social|heartbeat/.test(topic),
  );
  const times = evidence.map(({ payload }) =>
    BigInt(/"ts":(\d+)/.exec(fromUtf8(payload))?.[1] ?? 0),
  );
  const gapsS = times.slice(1).map((time, index) => secondsOf(time - times[index]!));
  expect(times.length).toBeGreaterThan(7200 / 300);
  expect(Math.max(...gapsS)).toBeLessThan(300);
  expect(onlineStates(bob)).toEqual({ alice: "ONLINE" });
  expect(bob.neighbours()[0]?.life.restarts).toBe(0);
  const heyTheres = broker.traffic.filter(({ topic }) => topic.endsWith("hey_there"));
  expect(heyTheres).toHaveLength(2);
  expect(suspiciousDrops(alice)).toEqual([]);
});

test("exported hey_theres and chaus contain the ids of their authors", async () => {
  const { clock, join } = network();
  const alice = join("alice");
  const bob = join("bob");
  await clock.pass({ minutes: 6 });
  void bob.stop();
  await clock.pass({ seconds: 1 });
  const ids = alice
    .dumpEvents()
    .filter(({ kind, emitter }) => emitter === "bob" && (kind === "hey-there" || kind === "chau"))
    .map(({ payload }) => "ID" in payload && payload.ID);
  expect(ids).toEqual([bob.runtime.me.id, bob.runtime.me.id]);
});

test("stopping says chau, once, and the others know immediately", async () => {
  const { clock, join, published } = network();
  const alice = join("alice");
  const bob = join("bob");
  await clock.pass({ seconds: 30 });
  void alice.stop();
  expect(published("nara/plaza/chau", "alice")).toHaveLength(1);
  await clock.advance(10);
  expect(onlineStates(bob)).toEqual({ alice: "OFFLINE" });
  await clock.pass({ minutes: 10 });
  expect(published("nara/plaza/chau", "alice")).toHaveLength(1);
  expect(onlineStates(bob)).toEqual({ alice: "OFFLINE" });
});

test("a nara that leaves before anybody has heard of it says no chau, because nobody could verify it", async () => {
  const { clock, join, published } = network();
  const bob = join("bob");
  await clock.pass({ seconds: 30 });
  const alice = join("alice");
  await clock.advance(100);
  expect(alice.runtime.plaza().state).toBe("open");
  expect(published("nara/plaza/hey_there", "alice")).toEqual([]);
  void alice.stop();
  await clock.pass({ seconds: 10 });
  expect(published("nara/", "alice")).toEqual([]);
  expect(onlineStates(bob)).toEqual({});
});

test("a nara that disappears without a chau is missing after eight minutes, and has not restarted if it went on running", async () => {
  const { clock, broker, join } = network();
  join("alice");
  const bob = join("bob");
  await clock.pass({ minutes: 4 });
  broker.rejectWith("gone");
  broker.cut("alice");
  await clock.pass({ minutes: 1 });
  expect(onlineStates(bob)).toEqual({ alice: "ONLINE" });
  await clock.pass({ minutes: 8 });
  expect(onlineStates(bob)).toEqual({ alice: "MISSING" });
  broker.rejectWith(undefined);
  await clock.pass({ minutes: 1 });
  expect(onlineStates(bob)).toEqual({ alice: "ONLINE" });
  expect(bob.neighbours()[0]?.life.restarts).toBe(0);
});

test("a missing nara that starts again has restarted", async () => {
  const { clock, broker, join } = network();
  const before = join("alice");
  const bob = join("bob");
  await clock.pass({ minutes: 4 });
  broker.rejectWith("gone");
  broker.cut("alice");
  // Alice is disconnected, so her chau reaches nobody.
  void before.stop();
  await clock.pass({ minutes: 9 });
  expect(onlineStates(bob)).toEqual({ alice: "MISSING" });
  broker.rejectWith(undefined);
  join("alice");
  await clock.pass({ seconds: 7 });
  expect(onlineStates(bob)).toEqual({ alice: "ONLINE" });
  expect(bob.neighbours()[0]?.life.restarts).toBe(1);
});

test("a nara that slept for a night does not report that others restarted", async () => {
  const { clock, join } = network();
  const alice = join("alice");
  const bob = join("bob");
  await clock.pass({ minutes: 10 });
  await clock.sleep({ hours: 8 });
  await clock.pass({ minutes: 10 });
  expect(onlineStates(alice)).toEqual({ bob: "ONLINE" });
  expect(onlineStates(bob)).toEqual({ alice: "ONLINE" });
  expect(alice.neighbours()[0]?.life.restarts).toBe(0);
});

test("messages that a broker retained are ignored", async () => {
  const { clock, broker, join, published } = network();
  join("alice");
  await clock.pass({ seconds: 20 });
  const [hello] = published("nara/plaza/hey_there");
  const heyThere = broker.traffic.find(({ topic }) => topic.endsWith("hey_there"));
  expect(hello?.emitter).toBe("alice");
  broker.inject("nara/plaza/hey_there", heyThere!.payload, { retained: true });
  const bob = join("bob");
  await clock.advance(100);
  expect(onlineStates(bob)).toEqual({});
  expect(suspiciousDrops(bob)).toMatchObject([{ reason: "retained", count: 1 }]);
});

test("a nara runs only the protocol, and the services that its host adds", () => {
  const greeting = hostPort<{ readonly text: string }>("greeting");
  const greeter = service({
    name: "greeter",
    needs: { greeting },
    setup: (_nara, { greeting }) => ({ views: { greeting: () => greeting.text } }),
  });
  const { join } = network();
  expect(Object.keys(join("alice").view()).sort()).toEqual(["checkpoints", "postcards", "stash"]);
  const bob = join("bob", { services: [greeter, provide(greeting, { text: "hola" })] });
  expect(bob.view()).toMatchObject({ greeting: "hola" });
  expect(() => join("cleo", { services: [greeter] })).toThrow("the host does not provide");
});
