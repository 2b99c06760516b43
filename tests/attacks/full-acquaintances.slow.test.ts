/**
 * Tests that Sybil identities cannot overflow the response to `/acquaintances`, in which a
 * bootstrap peer lists the naras that it knows.
 */

import { expect, test } from "vitest";
import { newspaperTopic } from "../../src/nara/runtime/greeting-topics.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createNetwork } from "../support/network.ts";
import { createScriptedNara } from "../support/scripted-nara.ts";
import { startSimulatedServer } from "./simulated-server.ts";

test("Sybil identities with long names neither break the /acquaintances response nor displace a visitor", async () => {
  const crypto = createSimulatedCrypto();
  const { clock, broker, join } = createNetwork({ crypto });
  const alice = join("alice", { meshIp: "100.64.0.1" });
  join("bob", { meshIp: "100.64.0.2" });
  await clock.pass({ minutes: 12 });
  for (let index = 0; index < 600; index++) {
    const name = `${index}${"𠀀".repeat(60)}`;
    const sybil = createScriptedNara(name, crypto, `seed ${index}`);
    broker.inject("nara/plaza/hey_there", sybil.heyThere(clock.nowNs()));
    // Go's JSON escapes "<" as six bytes, which makes the id as large as possible.
    broker.inject(newspaperTopic(name), sybil.newspaper(`${index}`.padEnd(100, "<")));
    await clock.pass({ ms: 20 });
    broker.inject("nara/plaza/chau", sybil.chau(clock.nowNs()));
  }
  join("visitor", { meshIp: "100.64.0.3" });
  await clock.pass({ minutes: 6 });

  const { trust, lives } = join("page", {
    meshIp: "100.64.0.4",
    bootstrapPeers: [alice.runtime.me],
  }).runtime;
  await clock.pass({ seconds: 15 });
  expect(trust.tierOf("bob")).toBe("trusted");
  // The page may have heard from the visitor itself since.
  const { lastSeenS: _, ...life } = alice.runtime.lives.lifeOf("visitor");
  expect(lives.lifeOf("visitor")).toMatchObject(life);
});

test("Sybil identities that fill the /acquaintances response cannot hide an impostor from a new page", async () => {
  const { clock, broker, crypto, openPage } = await startSimulatedServer({ residents: 1 });
  const alice = openPage("alice");
  await clock.pass({ minutes: 1 });
  await Promise.all([alice.stop(), clock.pass({ seconds: 3 })]);
  for (let index = 0; index < 330; index++) {
    const name = `${index}`.padEnd(60, "x");
    const sybil = createScriptedNara(name, crypto);
    broker.inject("nara/plaza/hey_there", sybil.heyThere(clock.nowNs()));
    broker.inject(newspaperTopic(name), sybil.newspaper(`${index}`.padEnd(100, "<")));
    clock.after(150_000, () => broker.inject("nara/plaza/chau", sybil.chau(clock.nowNs())));
    await clock.pass({ ms: 100 });
  }
  await clock.pass({ minutes: 3 });

  const { keyring } = openPage("kim").runtime;
  await clock.pass({ ms: 500 });
  const impostor = createScriptedNara("alice", crypto, "impostor");
  broker.inject("nara/plaza/hey_there", impostor.heyThere(clock.nowNs()));
  await clock.pass({ seconds: 5 });
  expect(keyring.keyOf("alice")).toBe(impostor.publicKey);
  await clock.pass({ seconds: 30 });
  expect(keyring.keyOf("alice")).toBe(alice.runtime.me.publicKey);
});
