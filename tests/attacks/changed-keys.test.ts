/** A free key takes the name of a trusted nara, reports about others, and then gives the name to its owner. */
import { expect, test } from "vitest";
import { nsOfS } from "../../src/nara/base/nanoseconds.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import type { SyncEvent } from "../../src/nara/events/sync-event.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { createNetwork, seedOf } from "../support/network.ts";
import { repeat, withoutSignature } from "./attacked-nara.ts";

/** The guide of alice trusts the real bob, but alice knows the name with the key of an impostor. */
async function createScene() {
  const crypto = createSimulatedCrypto();
  const { clock, broker, join } = createNetwork({ crypto });
  const guideKey = encodeBase64(crypto.keyPair(seedOf("guide")).publicKey);
  const alice = join("alice", { guides: [{ name: "guide", publicKey: guideKey }] });
  const { keyring, ledger, trust, intake } = alice.runtime;
  const bob = inventedNara("bob", crypto);
  const impostor = inventedNara("bob", crypto, "impostor");
  await clock.pass({ seconds: 5 });
  trust.setRecommended([{ name: "bob", publicKey: bob.publicKey }]);
  for (const name of ["carol", "dave"]) keyring.pin(name, "", inventedNara(name, crypto).publicKey);
  keyring.pin("bob", "", impostor.publicKey);

  const lieAbout = (startTimeS: number): SyncEvent =>
    impostor.observation(
      { subject: "carol", type: "first-seen", importance: 3n, start_time: BigInt(startTimeS) },
      clock.nowNs() - BigInt(startTimeS),
    );
  const sendAs = (from: string, events: readonly SyncEvent[]) =>
    Promise.all([intake.take(events, { path: "sync", from }), clock.pass({ seconds: 1 })]);
  /** A nara forgets the key of a stranger, for example in a flood of names. */
  const giveNameToOwner = async (): Promise<void> => {
    keyring.forget("bob");
    broker.inject("nara/plaza/hey_there", bob.heyThere(clock.nowNs()));
    await clock.pass({ seconds: 1 });
    expect(trust.tierOf("bob")).toBe("trusted");
  };
  return { clock, broker, keyring, ledger, bob, lieAbout, sendAs, giveNameToOwner };
}

const forms = { signed: (event: SyncEvent) => event, unsigned: withoutSignature };

test("the reports of a key are forgotten when its name gets another key", async () => {
  const { ledger, lieAbout, sendAs, giveNameToOwner } = await createScene();
  const lies = [lieAbout(1000), withoutSignature(lieAbout(2000))];
  await sendAs("bob", lies);
  expect(lies.map(({ id }) => ledger.reportersOf(id))).toEqual([["bob"], ["bob"]]);
  await giveNameToOwner();
  expect(lies.filter(({ id }) => ledger.has(id))).toEqual([]);
});

test("hearsay keeps its other vouchers when one of them gets another key", async () => {
  const { ledger, lieAbout, sendAs, giveNameToOwner } = await createScene();
  const report = withoutSignature(lieAbout(1000));
  for (const voucher of ["dave", "bob"]) await sendAs(voucher, [report]);
  await giveNameToOwner();
  expect(ledger.reportersOf(report.id)).toEqual(["dave"]);
});

test("old hey_theres of an absent nara that the guides know do not erase its reports", async () => {
  const { clock, broker, keyring, ledger, bob, sendAs } = await createScene();
  keyring.forget("bob");
  keyring.pin("bob", "", bob.publicKey);
  await clock.pass({ minutes: 5 });
  const fields = { subject: "carol", type: "first-seen", importance: 3n, start_time: 1000n };
  const report = bob.observation(fields, clock.nowNs());
  await sendAs("dave", [report]);
  for (const ageS of [4000n, 3000n]) {
    broker.inject("nara/plaza/hey_there", bob.heyThere(clock.nowNs() - nsOfS(ageS)));
    await clock.pass({ seconds: 1 });
  }
  expect(ledger.has(report.id)).toBe(true);
});

test.each(["signed", "unsigned"] as const)(
  "the rest of a list of %s reports is refused if its sender's name gets another key",
  async (form) => {
    const { keyring, ledger, bob, lieAbout, sendAs } = await createScene();
    const lies = repeat(3, (index) => forms[form](lieAbout(1000 + index)));
    const stopListening = ledger.onAdd(() => {
      stopListening();
      keyring.forget("bob");
      keyring.pin("bob", "", bob.publicKey);
    });
    await sendAs("bob", lies);
    expect(keyring.keyOf("bob")).toBe(bob.publicKey);
    expect(lies.filter(({ id }) => ledger.has(id))).toEqual([]);
  },
);
