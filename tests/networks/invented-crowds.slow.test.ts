/** Attacks with more invented naras than a nara can remember. */
import { expect, test } from "vitest";
import { maxLives } from "../../src/nara/life/lives.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { newspaperTopic } from "../../src/nara/services/presence/newspaper.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { type InventedNara, inventedNara } from "../support/invented-nara.ts";
import { createNetwork } from "../support/network.ts";

/** This test is slow, because a nara reads thousands of messages. */
const timeout = 120_000;

/** Bob has been online for a while, and now as many invented naras arrive as he can remember. */
async function startCrowd() {
  const crypto = createSimulatedCrypto();
  const { clock, broker, join } = createNetwork({ crypto });
  const bob = join("bob");
  const greet = (name: string, seed = name): InventedNara => {
    const nara = inventedNara(name, crypto, seed);
    broker.inject("nara/plaza/hey_there", nara.heyThere(clock.nowNs()));
    broker.inject(newspaperTopic(name), nara.newspaper());
    return nara;
  };
  let invented = 0;
  const crowdArrives = async (size: number) => {
    for (let index = 0; index < size; index++) {
      greet(`invented-${invented++}`);
      if (index % 100 === 0) await clock.pass({ ms: 100 });
    }
    await clock.pass({ ms: 100 });
  };
  await clock.pass({ seconds: 10 });
  greet("friend");
  await clock.pass({ minutes: 11 });
  await crowdArrives(maxLives);
  return { bob, clock, greet, crowdArrives };
}

const knows = (nara: Nara, name: string): boolean =>
  nara.neighbours().some((neighbour) => neighbour.name === name);

test("a crowd of invented naras pushes out neither a friend nor the latest newcomers, and nobody can take their names", {
  timeout,
}, async () => {
  const { bob, clock, greet, crowdArrives } = await startCrowd();
  const alice = greet("alice");
  await clock.pass({ ms: 100 });
  await crowdArrives(100);
  await clock.pass({ seconds: 1 });
  expect(bob.neighbours().length).toBeLessThanOrEqual(maxLives);
  expect(["friend", "alice"].filter((name) => !knows(bob, name))).toEqual([]);

  greet("alice", "another seed");
  await clock.pass({ seconds: 1 });
  expect(bob.runtime.keyring.keyOf("alice")).toBe(alice.publicKey);
  expect(bob.runtime.keyring.conflictsOf("alice")).toBeGreaterThan(0);
});
