/**
 * Tests the howdys that newcomers receive under clock skew, delayed messages and Sybil identities.
 */
import { expect, test } from "vitest";
import { noLife } from "../../../src/nara/neighbours/life-record.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createNetwork, type Network, type NetworkSettings } from "../../support/network.ts";
import { createScriptedNara } from "../../support/scripted-nara.ts";

async function startResidents(size: number, settings: NetworkSettings = {}) {
  const crypto = createSimulatedCrypto();
  const network = createNetwork({ crypto, ...settings });
  for (let index = 0; index < size; index++) {
    network.join(`resident-${index}`);
    await network.clock.pass({ ms: 500 });
  }
  const createSybil = (name: string) => createScriptedNara(name, crypto);
  return { network, createSybil };
}

/** Counts, for each of the names, the howdys that residents have published to it. */
const greetingsOf = (network: Network, names: readonly string[]): readonly number[] =>
  names.map((name) => {
    const howdys = network.published("nara/plaza/howdy").filter(({ To: to }) => to === name);
    return howdys.filter(({ From: from }) => String(from).startsWith("resident-")).length;
  });

test("residents that have just started greet a newcomer whose clock is slow", async () => {
  const { network, createSybil } = await startResidents(7);
  await network.clock.pass({ seconds: 12 });
  const slowClockNs = network.clock.nowNs() - 15_000_000_000n;
  network.broker.inject("nara/plaza/hey_there", createSybil("alice").heyThere(slowClockNs));
  await network.clock.pass({ seconds: 5 });
  expect(greetingsOf(network, ["alice"])).toEqual([7]);
});

test("at most twelve naras publish a howdy to a newcomer, even if messages are delayed by seconds", async () => {
  const { network } = await startResidents(30, { plazaLatencyMs: 5_000 });
  await network.clock.pass({ minutes: 1 });
  const newcomers = ["alice", "bob", "carol"];
  for (const name of newcomers) {
    network.join(name);
    await network.clock.pass({ seconds: 10 });
  }
  await network.clock.pass({ seconds: 20 });
  const greetings = greetingsOf(network, newcomers);
  expect(Math.max(...greetings)).toBeLessThanOrEqual(12);
  expect(Math.min(...greetings)).toBeGreaterThanOrEqual(1);
});

test("backlogged naras do not send a howdy just because their inboxes dropped the howdys of other naras", async () => {
  const { network, createSybil } = await startResidents(3, { verifyMs: 1_000 });
  const { broker, clock } = network;
  await clock.pass({ seconds: 10 });
  broker.inject("nara/plaza/hey_there", createSybil("alice").heyThere(clock.nowNs()));
  await clock.pass({ ms: 1_100 });
  const others = Array.from({ length: 9 }, (_, index) => createSybil(`other-${index}`));
  for (let round = 0; round < 150; round++) {
    const to = round === 10 ? "alice" : `newcomer-${round}`;
    for (const { howdyTo } of others) broker.inject("nara/plaza/howdy", howdyTo(to));
  }
  await clock.pass({ seconds: 30 });
  expect(greetingsOf(network, ["alice"])).toEqual([0]);
});

test("a howdy that lists departed naras does not make a newcomer forget them", async () => {
  const crypto = createSimulatedCrypto();
  const { broker, clock, join } = createNetwork({ crypto });
  for (const index of [1, 2, 3]) join(`resident-${index}`, { meshIp: `100.64.0.${index}` });
  // Start more visitors than the residents' howdys can list.
  const visitors = Array.from({ length: 30 }, (_, index) => join(`visitor-${index}`));
  await clock.pass({ minutes: 2 });
  await Promise.all([...visitors.map((visitor) => visitor.stop()), clock.pass({ minutes: 20 })]);
  const newcomer = join("newcomer", { meshIp: "100.64.0.10" });
  await clock.pass({ seconds: 7 });
  const named = visitors.map(({ runtime: { me } }) => ({ ...me, meshIp: "", life: noLife }));
  for (const batch of [named.slice(0, 15), named.slice(15)]) {
    const stranger = createScriptedNara(`mallory-${batch.length}-${batch[0]?.name}`, crypto);
    broker.inject("nara/plaza/howdy", stranger.howdyTo("newcomer", batch));
  }
  await clock.pass({ minutes: 12 });
  const { ledger } = newcomer.runtime;
  const left = ledger.ofKind("chau").map(({ emitter }) => emitter);
  expect(new Set(left)).toEqual(new Set(named.map(({ name }) => name)));
});
