/**
 * Tests that a nara which cannot keep up with the plaza does not mark other naras as MISSING
 * because of its own backlog (src/nara/life/own-offline-intervals.ts).
 */
import { expect, test } from "vitest";
import type { Plaza, PlazaFrame } from "../../../src/nara/base/ports.ts";
import { encodeBase64 } from "../../../src/nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../../src/nara/codec/utf8.ts";
import type { Nara } from "../../../src/nara/nara.ts";
import { inboxLimits } from "../../../src/nara/runtime/inbox.ts";
import { createSeededRandom } from "../../../src/simulation/seeded-random.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createNetwork, onlineStates, seedOf } from "../../support/network.ts";
import { createScriptedNara } from "../../support/scripted-nara.ts";

const crypto = createSimulatedCrypto();
const names = ["ana", "bob", "cleo", "dan"];

/**
 * Starts a nara called "phone" that has met four naras. None of them has a mesh address, so the
 * plaza is the only source of liveness evidence.
 */
async function startPhone({ isBootstrapPeer = false, verifyMs = 0 } = {}) {
  const network = createNetwork({ crypto, verifyMs });
  const { clock, broker } = network;
  const link = {
    pass: (_frame: PlazaFrame, deliver: () => void): unknown => deliver(),
    /**
     * Delivers a frame without backpressure. The broker would wait until the phone has handled the
     * previous frame.
     */
    push: (_frame: PlazaFrame): void => {},
  };
  const plaza: Plaza = {
    ...broker.plaza,
    connect(attempt) {
      link.push = attempt.onFrame;
      return broker.plaza.connect({
        ...attempt,
        onFrame: (frame) => link.pass(frame, () => attempt.onFrame(frame)),
      });
    },
  };
  const publicKey = encodeBase64(crypto.keyPair(seedOf("phone")).publicKey);
  const bootstrapPeers = isBootstrapPeer ? [{ name: "phone", publicKey }] : [];
  const phone = network.join("phone", { seed: "phone", plaza, bootstrapPeers });
  await clock.pass({ seconds: 10 });
  const others = new Map(names.map((name) => [name, createScriptedNara(name, crypto)]));
  for (const peer of others.values())
    broker.inject("nara/plaza/hey_there", peer.heyThere(clock.nowNs()));

  /**
   * Advances the clock, with a heartbeat from each of `others` every two minutes. Returns the names
   * that the phone has marked as MISSING meanwhile.
   */
  const runFor = async (minutes: number, beforeHeartbeats = () => {}): Promise<string[]> => {
    const missing = new Set<string>();
    for (let minute = 0; minute < minutes; minute++) {
      await clock.pass({ minutes: 1 });
      for (const name of missingAt(phone)) missing.add(name);
      if (minute % 2 === 0) continue;
      beforeHeartbeats();
      for (const peer of others.values())
        broker.inject("nara/plaza/social", peer.heartbeat(clock.nowNs()));
    }
    return [...missing];
  };
  await runFor(2);
  return { ...network, phone, link, others, runFor };
}

const missingAt = (nara: Nara): string[] =>
  Object.entries(onlineStates(nara)).flatMap(([name, state]) => (state === "MISSING" ? name : []));

test("a nara marks nobody as MISSING if the broker drops most of its messages", async () => {
  const { link, runFor } = await startPhone();
  const random = createSeededRandom("broker");
  link.pass = (_frame, deliver) => random.fraction() < 0.3 && deliver();
  expect(await runFor(30)).toEqual([]);
});

test("a nara marks nobody as MISSING while messages are buffered in its socket for minutes", async () => {
  const { clock, link, runFor } = await startPhone();
  link.pass = (_frame, deliver) => clock.after(400_000, deliver);
  expect(await runFor(20)).toEqual([]);
});

test("a nara marks nobody as MISSING while messages are queued in its inbox for minutes", async () => {
  const { phone, broker, clock, others, runFor } = await startPhone({ verifyMs: 60_000 });
  // Each message is so long that it fills a verification batch. A batch takes 60 s and a message
  // arrives every 30 s, so the backlog grows.
  const publishLong = (): void => {
    const text = fromUtf8(others.get("ana")!.heartbeat(clock.nowNs()));
    broker.inject("nara/plaza/social", utf8(text.padEnd(32_001)));
    clock.after(30_000, publishLong);
  };
  publishLong();
  expect(await runFor(24)).toEqual([]);
  expect(Object.keys(onlineStates(phone)).sort()).toEqual(names);
});

/**
 * Returns a function that overflows the inbox with one burst. The messages name no author, so the
 * phone still receives the echoes of its own messages.
 */
function floodOf({ link }: Awaited<ReturnType<typeof startPhone>>): () => void {
  const filler = " ".repeat(inboxLimits.characters / 8);
  return () => {
    for (let count = 0; count < 10; count++)
      link.push({
        topic: "nara/plaza/social",
        payload: utf8(`{"ts":${count}}${filler}`),
        retained: false,
      });
  };
}

test("a nara suspends liveness timeouts while its inbox drops messages, and resumes them afterwards", async () => {
  const started = await startPhone();
  const { phone, others, runFor } = started;
  others.delete("dan");
  expect(await runFor(20, floodOf(started))).toEqual([]);
  expect(phone.runtime.drops.of("inbox_full")).toBeGreaterThan(0);
  expect(await runFor(10)).toEqual(["dan"]);
});

test("a flood does not prevent a resident from detecting a crash, or from counting the restart", async () => {
  const started = await startPhone({ isBootstrapPeer: true });
  const { phone, others, runFor, broker, clock } = started;
  const dan = others.get("dan")!;
  others.delete("dan");
  expect(await runFor(12, floodOf(started))).toEqual(["dan"]);
  expect(phone.runtime.drops.of("inbox_full")).toBeGreaterThan(0);
  await clock.pass({ seconds: 1 });
  broker.inject("nara/plaza/hey_there", dan.heyThere(clock.nowNs()));
  await clock.pass({ seconds: 10 });
  expect(phone.runtime.lives.lifeOf("dan").restarts).toBe(1);
});

test("a nara without a backlog marks a silent nara as MISSING, and sends no echo probes while nobody is silent", async () => {
  const { others, runFor, published } = await startPhone();
  await runFor(10);
  expect(published("nara/peer/")).toEqual([]);
  others.delete("dan");
  expect(await runFor(10)).toEqual(["dan"]);
});
