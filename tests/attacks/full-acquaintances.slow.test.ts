/** A guide lists the naras that it knows in its answer to `/acquaintances`. Invented naras must not make it too large. */
import { expect, test } from "vitest";
import { newspaperTopic } from "../../src/nara/services/presence/newspaper.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { createNetwork } from "../support/network.ts";
import { startOwnServer } from "./own-server.ts";

test("invented naras with long names neither break the answer of a guide, nor push a visitor out of it", async () => {
  const crypto = createSimulatedCrypto();
  const { clock, broker, join } = createNetwork({ crypto });
  const alice = join("alice", { meshIp: "100.64.0.1" });
  join("bob", { meshIp: "100.64.0.2" });
  await clock.pass({ minutes: 12 });
  for (let index = 0; index < 600; index++) {
    const name = `${index}${"𠀀".repeat(60)}`;
    const invented = inventedNara(name, crypto, `seed ${index}`);
    broker.inject("nara/plaza/hey_there", invented.heyThere(clock.nowNs()));
    // JSON needs six bytes for "<".
    broker.inject(newspaperTopic(name), invented.newspaper(`${index}`.padEnd(100, "<")));
    await clock.pass({ ms: 20 });
    broker.inject("nara/plaza/chau", invented.chau(clock.nowNs()));
  }
  join("visitor", { meshIp: "100.64.0.3" });
  await clock.pass({ minutes: 6 });

  const { trust, lives } = join("page", {
    meshIp: "100.64.0.4",
    guides: [alice.runtime.me],
  }).runtime;
  await clock.pass({ seconds: 15 });
  expect(trust.tierOf("bob")).toBe("trusted");
  expect(lives.lifeOf("visitor")).toEqual(alice.runtime.lives.lifeOf("visitor"));
});

test("keys that fill the answer of a guide cannot hide from a new page that a visitor is an impostor", async () => {
  const { clock, broker, crypto, openPage } = await startOwnServer({ residents: 1 });
  const alice = openPage("alice");
  await clock.pass({ minutes: 1 });
  await Promise.all([alice.stop(), clock.pass({ seconds: 3 })]);
  for (let index = 0; index < 330; index++) {
    const name = `${index}`.padEnd(60, "x");
    const invented = inventedNara(name, crypto);
    broker.inject("nara/plaza/hey_there", invented.heyThere(clock.nowNs()));
    broker.inject(newspaperTopic(name), invented.newspaper(`${index}`.padEnd(100, "<")));
    clock.after(150_000, () => broker.inject("nara/plaza/chau", invented.chau(clock.nowNs())));
    await clock.pass({ ms: 100 });
  }
  await clock.pass({ minutes: 3 });

  const { keyring } = openPage("kim").runtime;
  await clock.pass({ ms: 500 });
  const impostor = inventedNara("alice", crypto, "impostor");
  broker.inject("nara/plaza/hey_there", impostor.heyThere(clock.nowNs()));
  await clock.pass({ seconds: 20 });
  expect(keyring.keyOf("alice")).toBe(impostor.publicKey);
  await clock.pass({ seconds: 30 });
  expect(keyring.keyOf("alice")).toBe(alice.runtime.me.publicKey);
});
