/** The howdys that newcomers get when clocks are wrong, messages are late, or others are invented. */
import { expect, test } from "vitest";
import { noLife } from "../../src/nara/neighbours/life-record.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { createNetwork, type Network, type NetworkSettings } from "../support/network.ts";

/** These tests are slow, because every nara reads the messages of all others. */
const timeout = 120_000;

async function startResidents(size: number, settings: NetworkSettings = {}) {
  const crypto = createSimulatedCrypto();
  const network = createNetwork({ crypto, ...settings });
  for (let index = 0; index < size; index++) {
    network.join(`resident-${index}`);
    await network.clock.pass({ ms: 500 });
  }
  const invent = (name: string) => inventedNara(name, crypto);
  return { network, invent };
}

/** The number of residents that published a howdy to each of these names. */
const greetingsOf = (network: Network, names: readonly string[]): readonly number[] =>
  names.map((name) => {
    const howdys = network.published("nara/plaza/howdy").filter(({ To: to }) => to === name);
    return howdys.filter(({ From: from }) => String(from).startsWith("resident-")).length;
  });

test("residents that have just started greet a newcomer whose clock is slow", async () => {
  const { network, invent } = await startResidents(7);
  await network.clock.pass({ seconds: 12 });
  const slowClockNs = network.clock.nowNs() - 15_000_000_000n;
  network.broker.inject("nara/plaza/hey_there", invent("alice").heyThere(slowClockNs));
  await network.clock.pass({ seconds: 5 });
  expect(greetingsOf(network, ["alice"])).toEqual([7]);
});

test("at most twelve naras publish a howdy to a newcomer, even if messages are delayed by seconds", {
  timeout,
}, async () => {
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

test("naras that are behind do not answer just because their inboxes have dropped the howdys of others", {
  timeout,
}, async () => {
  const { network, invent } = await startResidents(3, { verifyMs: 1_000 });
  const { broker, clock } = network;
  await clock.pass({ seconds: 10 });
  broker.inject("nara/plaza/hey_there", invent("alice").heyThere(clock.nowNs()));
  await clock.pass({ ms: 1_100 });
  const others = Array.from({ length: 9 }, (_, index) => invent(`other-${index}`));
  for (let round = 0; round < 150; round++) {
    const to = round === 10 ? "alice" : `newcomer-${round}`;
    for (const { howdyTo } of others) broker.inject("nara/plaza/howdy", howdyTo(to));
  }
  await clock.pass({ seconds: 30 });
  expect(greetingsOf(network, ["alice"])).toEqual([0]);
});

test("a howdy that names naras which have left does not make a newcomer forget them", {
  timeout,
}, async () => {
  const crypto = createSimulatedCrypto();
  const { broker, clock, join } = createNetwork({ crypto });
  for (const at of [1, 2, 3]) join(`resident-${at}`, { meshIp: `100.64.0.${at}` });
  // More than the howdys of the residents can name.
  const visitors = Array.from({ length: 30 }, (_, at) => join(`visitor-${at}`));
  await clock.pass({ minutes: 2 });
  await Promise.all([...visitors.map((visitor) => visitor.stop()), clock.pass({ minutes: 20 })]);
  const newcomer = join("newcomer", { meshIp: "100.64.0.10" });
  await clock.pass({ seconds: 7 });
  const named = visitors.map(({ runtime: { me } }) => ({ ...me, meshIp: "", life: noLife }));
  for (const part of [named.slice(0, 15), named.slice(15)]) {
    const stranger = inventedNara(`mallory-${part.length}-${part[0]?.name}`, crypto);
    broker.inject("nara/plaza/howdy", stranger.howdyTo("newcomer", part));
  }
  await clock.pass({ minutes: 12 });
  const { ledger } = newcomer.runtime;
  const left = ledger.ofKind("chau").map(({ emitter }) => emitter);
  expect(new Set(left)).toEqual(new Set(named.map(({ name }) => name)));
});
