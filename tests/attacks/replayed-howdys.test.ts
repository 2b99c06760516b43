/**
 * Tests replayed howdys. A howdy has no timestamp and its status is unsigned, so an attacker can
 * alter an old howdy and publish it again.
 */
import { expect, test } from "vitest";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createNetwork, onlineStates } from "../support/network.ts";
import { createScriptedNara } from "../support/scripted-nara.ts";

/**
 * Lets bob send a howdy to mallory and then crash. A page opens, and `delayS` later mallory replays
 * the howdy with the transport mode changed to "gossip".
 */
async function replayHowdyAfter(delayS: number) {
  const crypto = createSimulatedCrypto();
  const { clock, broker, join, published } = createNetwork({ crypto });
  const alice = join("alice", { meshIp: "100.64.0.1" });
  const bob = join("bob", { meshIp: "100.64.0.2" });
  const mallory = createScriptedNara("mallory", crypto);
  await clock.pass({ minutes: 11 });
  broker.inject("nara/plaza/hey_there", mallory.heyThere(clock.nowNs()));
  await clock.pass({ minutes: 1 });
  const howdy = published("nara/plaza/howdy", "bob").find(({ To }) => To === "mallory");
  if (howdy === undefined) throw new Error("bob has sent no howdy");
  await Promise.all([bob.stopWithoutChau(), clock.pass({ minutes: 30 })]);

  const page = join("page", { meshIp: "100.64.0.3", bootstrapPeers: [alice.runtime.me] });
  await clock.pass({ seconds: delayS });
  broker.inject("nara/plaza/hey_there", mallory.heyThere(clock.nowNs()));
  await clock.pass({ ms: 50 });
  const changed = { ...howdy, Me: { ...(howdy.Me as object), transport_mode: "gossip" } };
  broker.inject("nara/plaza/howdy", utf8(JSON.stringify(changed)));
  await clock.pass({ seconds: 1 });
  return { clock, stateOfBob: () => onlineStates(page).bob };
}

test("a tampered howdy cannot give its author the longer timeout of a gossip-only nara", async () => {
  const { clock, stateOfBob } = await replayHowdyAfter(1);
  expect(stateOfBob()).toBe("ONLINE");
  await clock.pass({ minutes: 9 });
  expect(stateOfBob()).toBe("MISSING");
});

test("a replayed howdy does not revive a nara that others have reported as missing", async () => {
  const { stateOfBob } = await replayHowdyAfter(120);
  expect(stateOfBob()).not.toBe("ONLINE");
});
