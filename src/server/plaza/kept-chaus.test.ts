import { expect, test } from "vitest";
import { inventedNara } from "../../../tests/support/invented-nara.ts";
import { fromUtf8 } from "../../nara/codec/utf8.ts";
import { createSimulatedCrypto } from "../../nara/testing/simulated-crypto.ts";
import { createVirtualClock } from "../../nara/testing/virtual-clock.ts";
import { createMemoryStore } from "../store/local-store.ts";
import { createKeptChaus, returnToPlazaMs } from "./kept-chaus.ts";

function openServer() {
  const clock = createVirtualClock();
  const crypto = createSimulatedCrypto();
  const store = createMemoryStore(clock);
  const open = (village = "") => {
    const published: string[] = [];
    const publish = (chau: Uint8Array) => published.push(fromUtf8(chau));
    return { ...createKeptChaus({ clock, crypto, store, village, publish }), published };
  };
  const nara = inventedNara("alice", crypto);
  const newChau = () => fromUtf8(nara.chau(clock.nowNs()));
  const alice = { name: "alice", publicKey: nara.publicKey };
  return { clock, open, chaus: open(), alice, nara, newChau, chau: newChau() };
}

test("a kept chau is published once, after its time", async () => {
  const { clock, chaus, chau, alice } = openServer();
  await chaus.publishAfter(1000, chau, alice);
  await chaus.publishAfter(1000, chau, alice);
  await clock.advance(999);
  expect(chaus.published).toEqual([]);
  await clock.advance(60_000);
  expect(chaus.published).toEqual([chau]);
});

test("a forged chau, that of another nara, and other events are not published", async () => {
  const { clock, chaus, chau, alice, nara } = openServer();
  const heyThere = fromUtf8(nara.heyThere(clock.nowNs()));
  const forged = chau.replace(JSON.parse(chau).sig, JSON.parse(heyThere).sig);
  for (const text of [forged, heyThere, "{"]) await chaus.publishAfter(0, text);
  await chaus.publishAfter(0, chau, { ...alice, name: "mallory" });
  await chaus.flush();
  expect(chaus.published).toEqual([]);
});

test("a nara that is back cancels its chau, also in the store", async () => {
  const { clock, open, chaus, chau, alice } = openServer();
  await chaus.publishAfter(1000, chau);
  chaus.cancel(alice);
  await clock.advance(1);
  const restarted = open();
  await clock.advance(60_000);
  expect([chaus.published, restarted.published]).toEqual([[], []]);
});

test.for([
  ["a later chau cancels the waiting one", true],
  ["a copy of the waiting chau does not cancel it", false],
] as const)("%s", async ([, isLater]) => {
  const { clock, chaus, chau, newChau } = openServer();
  await chaus.publishAfter(1000, chau);
  await clock.advance(500);
  await chaus.cancelByLater(isLater ? newChau() : chau, () => true);
  await clock.advance(500);
  expect(chaus.published).toEqual(isLater ? [] : [chau]);
});

test("after a crash, the next server publishes the chau on the same plaza", async () => {
  const { clock, open, chaus, chau } = openServer();
  await chaus.publishAfter(3_600_000, chau);
  await clock.advance(1);
  const [restarted, village] = [open(), open("blog.example")];
  await clock.advance(returnToPlazaMs + 1000);
  expect([restarted.published, village.published]).toEqual([[chau], []]);
});

test("a server that stops publishes the waiting chaus at once, and keeps no further ones", async () => {
  const { clock, chaus, chau, newChau } = openServer();
  void chaus.publishAfter(1000, chau);
  await chaus.flush();
  expect(chaus.published).toEqual([chau]);
  await clock.advance(1);
  await chaus.publishAfter(1000, newChau());
  await clock.advance(60_000);
  expect(chaus.published).toEqual([chau]);
});
