import { expect, test } from "vitest";
import { outage, withFaults } from "../../../tests/support/faulty-store.ts";
import { createScriptedNara } from "../../../tests/support/scripted-nara.ts";
import { fromUtf8 } from "../../nara/codec/utf8.ts";
import { createMemoryStore } from "../../server/store/memory-store.ts";
import { createStoredWills } from "../../server/villages/stored-wills.ts";
import { createSimulatedCrypto } from "../../simulation/simulated-crypto.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createLastWills, reconnectGraceMs } from "./last-wills.ts";

function openServer() {
  const clock = createVirtualClock();
  const crypto = createSimulatedCrypto();
  const store = withFaults(createMemoryStore(clock));
  const open = (village = "") => {
    const published: string[] = [];
    const publish = (chau: Uint8Array) => published.push(fromUtf8(chau));
    const storage = createStoredWills({ store, clock }, village);
    return { ...createLastWills({ clock, crypto, storage, publish }), published };
  };
  const nara = createScriptedNara("alice", crypto);
  const newChau = () => fromUtf8(nara.chau(clock.nowNs()));
  const alice = { name: "alice", publicKey: nara.publicKey };
  return { clock, store, open, lastWills: open(), alice, nara, newChau, chau: newChau() };
}

test("a last will is published once, after its delay", async () => {
  const { clock, lastWills, chau, alice } = openServer();
  await lastWills.publishAfter(1000, chau, alice);
  await lastWills.publishAfter(1000, chau, alice);
  await clock.advance(999);
  expect(lastWills.published).toEqual([]);
  await clock.advance(60_000);
  expect(lastWills.published).toEqual([chau]);
});

test("a forged chau, another nara's chau and other events are never published", async () => {
  const { clock, lastWills, chau, alice, nara } = openServer();
  const heyThere = fromUtf8(nara.heyThere(clock.nowNs()));
  const forged = chau.replace(JSON.parse(chau).sig, JSON.parse(heyThere).sig);
  for (const text of [forged, heyThere, "{"]) await lastWills.publishAfter(0, text);
  await lastWills.publishAfter(0, chau, { ...alice, name: "mallory" });
  await lastWills.flush();
  expect(lastWills.published).toEqual([]);
});

test("a nara that reconnects cancels its last will, in the store too", async () => {
  const { clock, open, lastWills, chau, alice } = openServer();
  await lastWills.publishAfter(1000, chau);
  lastWills.cancel(alice);
  await clock.advance(1);
  const restarted = open();
  await clock.advance(60_000);
  expect([lastWills.published, restarted.published]).toEqual([[], []]);
});

test.for([
  ["a newer chau cancels the pending last will", true],
  ["a replay of the pending last will does not cancel it", false],
] as const)("%s", async ([, isLater]) => {
  const { clock, lastWills, chau, newChau } = openServer();
  await lastWills.publishAfter(1000, chau);
  await clock.advance(500);
  await lastWills.cancelIfSuperseded(isLater ? newChau() : chau, () => true);
  await clock.advance(500);
  expect(lastWills.published).toEqual(isLater ? [] : [chau]);
});

test("after a crash, the restarted server publishes the last will in the same village", async () => {
  const { clock, open, lastWills, chau } = openServer();
  await lastWills.publishAfter(3_600_000, chau);
  await clock.advance(1);
  const [restarted, village] = [open(), open("blog.example")];
  await clock.advance(reconnectGraceMs + 1000);
  expect([restarted.published, village.published]).toEqual([[chau], []]);
});

test("on shutdown, pending last wills are published immediately and new ones are ignored", async () => {
  const { clock, lastWills, chau, newChau } = openServer();
  void lastWills.publishAfter(1000, chau);
  await lastWills.flush();
  expect(lastWills.published).toEqual([chau]);
  await clock.advance(1);
  await lastWills.publishAfter(1000, newChau());
  await clock.advance(60_000);
  expect(lastWills.published).toEqual([chau]);
});

test("a last will that is cancelled during an outage is not published after a restart", async () => {
  const { clock, store, open, lastWills, chau, alice } = openServer();
  await lastWills.publishAfter(1000, chau);
  await store.during(outage, async () => lastWills.cancel(alice));
  await clock.pass({ seconds: 5 });
  const restarted = open();
  await clock.advance(2 * reconnectGraceMs);
  expect(restarted.published).toEqual([]);
});

test("a last will waits for its date", async () => {
  const { clock, lastWills, nara } = openServer();
  await lastWills.publishAfter(0, fromUtf8(nara.chau(clock.nowNs() + 5_000_000_000n)));
  await clock.advance(4999);
  expect(lastWills.published).toEqual([]);
  await clock.advance(1);
  expect(lastWills.published).toHaveLength(1);
});
