/** One key with many names. Only one of them gets the standing and the minutes of the key. */
import { expect, test } from "vitest";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { createNetwork } from "../support/network.ts";

function createScene() {
  const crypto = createSimulatedCrypto();
  const { clock, broker, join } = createNetwork({ crypto });
  const alice = join("alice");
  const withOneKey = (name: string) => inventedNara(name, crypto, "one key");
  const greetAs = (name: string) => {
    broker.inject("nara/plaza/hey_there", withOneKey(name).heyThere(clock.nowNs()));
    return clock.pass({ seconds: 1 });
  };
  const stayAs = async (name: string, minutes: number) => {
    for (let minute = 0; minute < minutes; minute++) {
      broker.inject("nara/plaza/social", withOneKey(name).signOfLife(clock.nowNs()));
      await clock.pass({ minutes: 1 });
    }
  };
  return { clock, broker, alice, withOneKey, greetAs, stayAs };
}

test("a second name of a key gets neither its standing nor its minutes", async () => {
  const { clock, alice, greetAs, stayAs } = createScene();
  const { standing } = alice.runtime;
  await clock.pass({ seconds: 5 });
  await greetAs("mallory");
  await stayAs("mallory", 15);
  await greetAs("alias");
  expect(alice.neighbour("alias")?.life.online).toBe("ONLINE");
  expect(standing.has("mallory")).toBe(true);
  expect(standing.has("alias")).toBe(false);
  expect(standing.hasStayed("alias")).toBe(false);
  expect(standing.acquaintanceWith("alias").onlineMinutes).toBe(0);
});

test.each(["before", "after"])(
  "a newspaper that is copied to another name %s the hey_there does not stop the minutes of its author",
  async (order) => {
    const { clock, broker, alice, withOneKey, greetAs, stayAs } = createScene();
    await clock.pass({ seconds: 5 });
    if (order === "after") await greetAs("bob");
    broker.inject("nara/newspaper/alias", withOneKey("alias").newspaper());
    await clock.pass({ minutes: 1 });
    expect(alice.runtime.keyring.keyOf("alias")).toBe(withOneKey("bob").publicKey);
    if (order === "before") await greetAs("bob");
    await stayAs("bob", 30);
    expect(alice.runtime.standing.acquaintanceWith("bob").onlineMinutes).toBeGreaterThan(28);
    expect(alice.runtime.standing.has("alias")).toBe(false);
  },
);
