/** Tests floods of more Sybil identities than a nara can track. */

import { expect, test } from "vitest";
import { maxLives } from "../../../src/nara/life/lives.ts";
import type { Nara } from "../../../src/nara/nara.ts";
import { newspaperTopic } from "../../../src/nara/runtime/greeting-topics.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createNetwork } from "../../support/network.ts";
import { createScriptedNara, type ScriptedNara } from "../../support/scripted-nara.ts";

/** Starts bob with one established neighbour, and then fills his capacity with Sybil identities. */
async function startCrowd() {
  const crypto = createSimulatedCrypto();
  const { clock, broker, join } = createNetwork({ crypto });
  const bob = join("bob");
  const greet = (name: string, seed = name): ScriptedNara => {
    const nara = createScriptedNara(name, crypto, seed);
    broker.inject("nara/plaza/hey_there", nara.heyThere(clock.nowNs()));
    broker.inject(newspaperTopic(name), nara.newspaper());
    return nara;
  };
  let sybilCount = 0;
  const crowdArrives = async (size: number) => {
    for (let index = 0; index < size; index++) {
      greet(`invented-${sybilCount++}`);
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

test("a Sybil flood evicts neither an established neighbour nor the latest newcomers, whose names stay protected", async () => {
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
