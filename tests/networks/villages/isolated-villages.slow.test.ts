/** What an arrival costs in a village of a server, and what the newcomer gets for it. */
import { expect, test } from "vitest";
import { encodeBase64 } from "../../../src/nara/codec/base64.ts";
import type { Nara } from "../../../src/nara/nara.ts";
import { hasSentStatus } from "../../../src/nara/neighbours/neighbour.ts";

import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createNetwork, seedOf } from "../../support/network.ts";

const residentNames = ["first", "second", "third"];

async function openVillage(village: number, plazaLatencyMs = 20) {
  const network = createNetwork({ crypto: createSimulatedCrypto(), plazaLatencyMs });
  const bootstrapPeers = residentNames.map((name) => ({
    name,
    publicKey: encodeBase64(network.crypto.keyPair(seedOf(`${name} of the seed`)).publicKey),
  }));
  let count = 0;
  const join = (name: string) =>
    network.join(name, {
      bootstrapPeers,
      meshIp: `10.0.0.${++count}`,
      wrapMesh: (mesh) => ({ ...mesh, village: () => village }),
    });
  const residents = residentNames.map(join);
  await network.clock.pass({ seconds: 10 });
  return { ...network, join, residents };
}

/** Returns a function that counts the nara's mesh requests of one kind since its last call. */
function countRequests(nara: Nara, kind: string): () => number {
  const requests: unknown[] = [];
  nara.trace((entry) => {
    if (entry.type === "sent" && entry.message.kind === kind && !entry.message.isResponse)
      requests.push(entry);
  });
  return () => requests.splice(0).length;
}

test.for([20, 800])(
  "with a latency of %i ms, a crowd needs few howdys, and the residents greet everybody",
  async (latencyMs) => {
    const { clock, join, published } = await openVillage(2, latencyMs);
    const crowd = Array.from({ length: 25 }, (_, index) => join(`visitor-${index}`));
    await clock.pass({ seconds: 25 });
    for (const visitor of crowd) {
      expect(residentNames.filter((name) => !visitor.neighbour(name)?.greetedMe)).toEqual([]);
      expect(visitor.neighbours().filter(hasSentStatus)).toHaveLength(27);
    }
    expect(published("nara/plaza/howdy").length).toBeLessThan(5 * crowd.length);
  },
);

test("a newcomer who arrives alone is also greeted by the other visitors", async () => {
  const { clock, join } = await openVillage(2);
  for (const name of ["ana", "ben", "cleo"]) join(name);
  await clock.pass({ seconds: 40 });
  const newcomer = join("newcomer");
  await clock.pass({ seconds: 9 });
  expect(newcomer.neighbours().filter(({ greetedMe }) => greetedMe)).toHaveLength(6);
});

test.for([
  { village: 1, reporters: residentNames },
  { village: 2, reporters: ["first"] },
])("in village $village, $reporters report a restart that all count", async (expected) => {
  const { clock, join, residents } = await openVillage(expected.village);
  const ana = join("ana");
  await clock.pass({ seconds: 20 });
  await Promise.all([ana.stop(), clock.pass({ seconds: 20 })]);
  join("ana");
  await clock.pass({ minutes: 1 });
  const reporters = residents.filter(({ name, runtime }) =>
    runtime.ledger.targeting("observation", "ana").some(({ emitter }) => emitter === name),
  );
  expect(reporters.map(({ name }) => name)).toEqual(expected.reporters);
  expect(residents.map((resident) => resident.neighbour("ana")?.life.restarts)).toEqual([1, 1, 1]);
});

test("a nara asks three bootstrap peers for news, and one for a confirmation", async () => {
  const { clock, join, residents } = await openVillage(2);
  join("ben");
  await clock.pass({ minutes: 2 });
  const ana = join("ana");
  await clock.pass({ seconds: 5 });
  // No event tells of these restarts, so they are news even after ana has fetched the history.
  for (const { lives } of residents.map(({ runtime }) => runtime))
    lives.restore("ben", { ...lives.summaryOf("ben"), restarts: 5 });
  const queries = countRequests(ana, "acquaintances");
  await clock.pass({ seconds: 15 });
  expect(queries()).toBe(3);
  await clock.pass({ seconds: 30 });
  expect(queries()).toBe(1);
});

test("one bootstrap peer alone cannot change what naras believe", async () => {
  const { clock, join, residents } = await openVillage(2);
  const observers = ["ana", "cleo", "dora"].map(join);
  join("ben");
  await clock.pass({ seconds: 6 });
  const lives = residents[0]?.runtime.lives;
  lives?.restore("ben", { ...lives.summaryOf("ben"), restarts: 5 });
  for (let round = 0; round < 4; round++) {
    await clock.pass({ seconds: 30 });
    expect(observers.map((nara) => nara.neighbour("ben")?.life.restarts)).toEqual([0, 0, 0]);
  }
});

test("in an isolated village, a booting nara sends its first zine as early, and then fewer", async () => {
  const zinesIn = async (village: number) => {
    const { clock, join } = await openVillage(village);
    const zines = countRequests(join("ana"), "zine");
    await clock.pass({ seconds: 65 });
    expect(zines()).toBeGreaterThan(0);
    await clock.pass({ seconds: 90 });
    return zines();
  };
  expect(await zinesIn(2)).toBeLessThan(3);
  expect(await zinesIn(1)).toBeGreaterThanOrEqual(3);
});
