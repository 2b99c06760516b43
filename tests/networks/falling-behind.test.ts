/** A nara that cannot keep up with its plaza calls nobody MISSING for it (src/nara/life/listening.ts). */
import { expect, test } from "vitest";
import type { Plaza, PlazaFrame } from "../../src/nara/base/ports.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { inboxLimits } from "../../src/nara/runtime/inbox.ts";
import { createSeededRandom } from "../../src/nara/testing/seeded-random.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { createNetwork, onlineStates, seedOf } from "../support/network.ts";

const crypto = createSimulatedCrypto();
const names = ["ana", "bob", "cleo", "dan"];

/** A phone has met four naras. None of them can be called, so only the plaza shows that they are online. */
async function startPhone({ isGuide = false, verifyMs = 0 } = {}) {
  const network = createNetwork({ crypto, verifyMs });
  const { clock, broker } = network;
  const link = {
    pass: (_frame: PlazaFrame, deliver: () => void): unknown => deliver(),
    /** Unlike the broker, it does not wait until the phone has handled the previous message. */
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
  const guides = isGuide ? [{ name: "phone", publicKey }] : [];
  const phone = network.join("phone", { seed: "phone", plaza, guides });
  await clock.pass({ seconds: 10 });
  const others = new Map(names.map((name) => [name, inventedNara(name, crypto)]));
  for (const other of others.values())
    broker.inject("nara/plaza/hey_there", other.heyThere(clock.nowNs()));

  /** Every second minute, the others publish evidence. @returns those that the phone has called MISSING */
  const live = async (minutes: number, beforeEvidence = () => {}): Promise<string[]> => {
    const missing = new Set<string>();
    for (let minute = 0; minute < minutes; minute++) {
      await clock.pass({ minutes: 1 });
      for (const name of missingAt(phone)) missing.add(name);
      if (minute % 2 === 0) continue;
      beforeEvidence();
      for (const other of others.values())
        broker.inject("nara/plaza/social", other.signOfLife(clock.nowNs()));
    }
    return [...missing];
  };
  await live(2);
  return { ...network, phone, link, others, live };
}

const missingAt = (nara: Nara): string[] =>
  Object.entries(onlineStates(nara)).flatMap(([name, state]) => (state === "MISSING" ? name : []));

test("a nara calls nobody MISSING if the broker drops most messages for it", async () => {
  const { link, live } = await startPhone();
  const random = createSeededRandom("broker");
  link.pass = (_frame, deliver) => random.fraction() < 0.3 && deliver();
  expect(await live(30)).toEqual([]);
});

test("a nara calls nobody MISSING while messages wait in its socket for minutes", async () => {
  const { clock, link, live } = await startPhone();
  link.pass = (_frame, deliver) => clock.after(400_000, deliver);
  expect(await live(20)).toEqual([]);
});

test("a nara calls nobody MISSING while messages wait in its inbox for minutes", async () => {
  const { phone, broker, clock, others, live } = await startPhone({ verifyMs: 60_000 });
  // Each of these is so long that it is verified alone. They come twice as fast as that.
  const publishLong = (): void => {
    const text = fromUtf8(others.get("ana")!.signOfLife(clock.nowNs()));
    broker.inject("nara/plaza/social", utf8(text.padEnd(32_001)));
    clock.after(30_000, publishLong);
  };
  publishLong();
  expect(await live(24)).toEqual([]);
  expect(Object.keys(onlineStates(phone)).sort()).toEqual(names);
});

/** More messages at once than an inbox keeps. They name nobody, and so the phone's own messages still come back. */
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

test("a nara judges no silence while its inbox drops messages, and does so again afterwards", async () => {
  const started = await startPhone();
  const { phone, others, live } = started;
  others.delete("dan");
  expect(await live(20, floodOf(started))).toEqual([]);
  expect(phone.runtime.drops.of("inbox_full")).toBeGreaterThan(0);
  expect(await live(10)).toEqual(["dan"]);
});

test("a flood does not keep a resident from noticing a crash, or from counting the restart", async () => {
  const started = await startPhone({ isGuide: true });
  const { phone, others, live, broker, clock } = started;
  const dan = others.get("dan")!;
  others.delete("dan");
  expect(await live(12, floodOf(started))).toEqual(["dan"]);
  expect(phone.runtime.drops.of("inbox_full")).toBeGreaterThan(0);
  await clock.pass({ seconds: 1 });
  broker.inject("nara/plaza/hey_there", dan.heyThere(clock.nowNs()));
  await clock.pass({ seconds: 10 });
  expect(phone.runtime.lives.lifeOf("dan").restarts).toBe(1);
});

test("a nara that keeps up calls a silent one MISSING, and sends no echoes while nobody is silent", async () => {
  const { others, live, published } = await startPhone();
  await live(10);
  expect(published("nara/peer/")).toEqual([]);
  others.delete("dan");
  expect(await live(10)).toEqual(["dan"]);
});
