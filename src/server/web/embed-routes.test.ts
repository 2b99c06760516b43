import { expect, test } from "vitest";
import { createSystemRandom } from "../../adapters/random.ts";
import { fromUtf8 } from "../../nara/codec/utf8.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { limits } from "../base/limits.ts";
import { createMemoryStore } from "../store/memory-store.ts";
import { tables } from "../store/tables.ts";
import { openPatCounter } from "./embed-routes.ts";

const [ana, ben] = ["203.0.113.7", "198.51.100.9"];

function startCounting() {
  const clock = createVirtualClock();
  const store = createMemoryStore(clock);
  const restart = () => openPatCounter({ clock, store, random: createSystemRandom() });
  return { clock, store, restart, pats: restart() };
}

test("concurrent pats count once per client IP and nara, and are collected once", async () => {
  const { pats } = startCounting();
  await Promise.all([ana, ana, ben].map((clientIp) => pats.add("alice", clientIp)));
  await pats.add("bob", ana);
  expect(await Promise.all(["alice", "alice", "bob"].map(pats.take))).toEqual([2, 0, 1]);
});

test("a client IP can pat again on the next day, but not after a collection or a restart", async () => {
  const { clock, pats, restart } = startCounting();
  await pats.add("alice", ana);
  const restarted = restart();
  expect(await restarted.take("alice")).toBe(1);
  await restarted.add("alice", ana);
  expect(await restarted.take("alice")).toBe(0);
  await clock.advance(86_400_000);
  await restarted.add("alice", ana);
  expect(await restarted.take("alice")).toBe(1);
});

test("one client IP cannot fill the table, and its limit does not affect others", async () => {
  const { pats } = startCounting();
  const { pattedNaras } = limits.hosting;
  for (let number = 1; number <= pattedNaras; number++) await pats.add(`nara ${number}`, ana);
  await pats.add("alice", ana);
  await pats.add("alice", ben);
  expect([await pats.take(`nara ${pattedNaras}`), await pats.take("alice")]).toEqual([1, 1]);
  const days = tables.pats.ttlMs / tables.patters.ttlMs;
  expect(pattedNaras * days).toBeLessThan(tables.pats.maxEntries(1) / 2);
});

test("the store does not reveal who has patted whom, and forgets the client IP after a day", async () => {
  const { clock, store, pats } = startCounting();
  await pats.add("alice", ana);
  const patters = store.table(tables.patters);
  const keys = (await patters.list("")).filter((key) => !key.startsWith("secret"));
  const values = await Promise.all(keys.map((key) => patters.get(key)));
  expect([...keys, ...values.map((value) => fromUtf8(value!))].join()).toMatch(
    /^[0-9a-f]{16},[0-9a-f]{16}$/,
  );
  await clock.advance(86_400_000);
  expect(await patters.list("")).toEqual([]);
});
