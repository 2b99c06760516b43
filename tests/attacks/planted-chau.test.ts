import { expect, test } from "vitest";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { createNetwork } from "../support/network.ts";

test("an old chau with another key does not count for the nara that takes this name later", async () => {
  const crypto = createSimulatedCrypto();
  const { clock, broker, join } = createNetwork({ crypto });
  const alice = join("alice", { meshIp: "100.64.0.1" });
  await clock.pass({ minutes: 12 });
  const impostor = inventedNara("bob", crypto, "the seed of mallory");
  broker.inject("nara/plaza/chau", impostor.chau(clock.nowNs() - 400_000_000_000n));
  await clock.pass({ minutes: 1 });
  expect(alice.runtime.ledger.targeting("chau", "bob")).toHaveLength(1);
  join("bob", { meshIp: "100.64.0.2" });
  await clock.pass({ minutes: 1 });
  expect(alice.runtime.ledger.targeting("chau", "bob")).toEqual([]);
  expect(alice.neighbour("bob")?.life).toMatchObject({ online: "ONLINE", restarts: 0 });
});

/** A page with three guides has fetched a chau that mallory has signed as "bob". */
async function plantChauAtPage() {
  const crypto = createSimulatedCrypto();
  const { clock, broker, join } = createNetwork({ crypto });
  const guides = ["alice", "carol", "dave"].map((name, at) => {
    const { publicKey } = join(name, { meshIp: `100.64.0.${at + 1}` }).runtime.me;
    return { name, publicKey };
  });
  await clock.pass({ minutes: 12 });
  const impostor = inventedNara("bob", crypto, "the seed of mallory");
  broker.inject("nara/plaza/chau", impostor.chau(clock.nowNs() - 400_000_000_000n));
  const page = join("judy", { meshIp: "100.64.1.1", guides });
  await clock.pass({ minutes: 2 });
  expect(page.runtime.keyring.keyOf("bob")).toBe(impostor.publicKey);
  return { clock, broker, crypto, join, guides, page };
}

test("a page that has fetched a planted chau gets the key of the true owner from its guides", async () => {
  const { clock, join, guides, page } = await plantChauAtPage();
  const bob = join("bob", { meshIp: "100.64.1.2", guides });
  await clock.pass({ minutes: 8 });
  expect(page.runtime.keyring.keyOf("bob")).toBe(bob.runtime.me.publicKey);
  expect(page.runtime.ledger.targeting("chau", "bob")).toEqual([]);
  expect(page.neighbour("bob")?.life).toMatchObject({ online: "ONLINE", restarts: 0 });
});

test("a key that the guides know only from a newspaper does not lock the true owner out of a page", async () => {
  const { clock, broker, crypto, join, guides, page } = await plantChauAtPage();
  const squatter = inventedNara("bob", crypto, "another seed of mallory");
  broker.inject("nara/newspaper/bob", squatter.newspaper("", 10));
  await clock.pass({ minutes: 2 });
  broker.inject("nara/newspaper/bob", squatter.newspaper("", 130));
  await clock.pass({ seconds: 5 });
  expect(page.runtime.keyring.keyOf("bob")).toBe(squatter.publicKey);
  const bob = join("bob", { meshIp: "100.64.1.2", guides });
  await clock.pass({ minutes: 1 });
  expect(page.runtime.keyring.keyOf("bob")).toBe(bob.runtime.me.publicKey);
});
