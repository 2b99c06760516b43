/**
 * Tests an attack in which an impostor squats the name of a trusted nara and reports about other
 * naras. When the name passes to its real owner, the reports must not inherit the owner's trust.
 */
import { expect, test } from "vitest";
import { nsOfS } from "../../src/nara/base/nanoseconds.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import type { SyncEvent } from "../../src/nara/events/sync-event.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createNetwork, seedOf } from "../support/network.ts";
import { createScriptedNara } from "../support/scripted-nara.ts";
import { repeat, withoutSignature } from "./attacked-nara.ts";

/**
 * Creates a scene in which alice's bootstrap peer trusts the real bob, but alice has pinned an
 * impostor's key for that name.
 */
async function createScene() {
  const crypto = createSimulatedCrypto();
  const { clock, broker, join } = createNetwork({ crypto });
  const bootstrapKey = encodeBase64(crypto.keyPair(seedOf("guide")).publicKey);
  const alice = join("alice", { bootstrapPeers: [{ name: "guide", publicKey: bootstrapKey }] });
  const { directory, ledger, trust, ingestion } = alice.runtime;
  const bob = createScriptedNara("bob", crypto);
  const impostor = createScriptedNara("bob", crypto, "impostor");
  await clock.pass({ seconds: 5 });
  trust.setRecommended([{ name: "bob", publicKey: bob.publicKey }]);
  for (const name of ["carol", "dave"])
    directory.pin(name, undefined, createScriptedNara(name, crypto).publicKey);
  directory.pin("bob", undefined, impostor.publicKey);

  const lieAbout = (startTimeS: number): SyncEvent =>
    impostor.observation(
      { subject: "carol", type: "first-seen", importance: 3n, start_time: BigInt(startTimeS) },
      clock.nowNs() - BigInt(startTimeS),
    );
  const sendAs = (from: string, events: readonly SyncEvent[]) =>
    Promise.all([ingestion.ingest(events, { path: "sync", from }), clock.pass({ seconds: 1 })]);
  /** Evicts the impostor's key, as a flood of names would, and lets the server name the real bob. */
  const giveNameToOwner = async (): Promise<void> => {
    directory.forget("bob");
    directory.pin("bob", undefined, bob.publicKey, "server");
    broker.inject("nara/plaza/hey_there", bob.heyThere(clock.nowNs()));
    await clock.pass({ seconds: 1 });
    expect(trust.tierOf("bob")).toBe("trusted");
  };
  return { clock, broker, directory, ledger, bob, lieAbout, sendAs, giveNameToOwner };
}

const forms = { signed: (event: SyncEvent) => event, unsigned: withoutSignature };

test("the reports of a key are purged when its name is pinned to another key", async () => {
  const { ledger, lieAbout, sendAs, giveNameToOwner } = await createScene();
  const lies = [lieAbout(1000), withoutSignature(lieAbout(2000))];
  await sendAs("bob", lies);
  expect(lies.map(({ id }) => ledger.attestersOf(id))).toEqual([["bob"], ["bob"]]);
  await giveNameToOwner();
  expect(lies.filter(({ id }) => ledger.has(id))).toEqual([]);
});

test("hearsay retains its other vouchers when one voucher's name is pinned to another key", async () => {
  const { ledger, lieAbout, sendAs, giveNameToOwner } = await createScene();
  const report = withoutSignature(lieAbout(1000));
  for (const voucher of ["dave", "bob"]) await sendAs(voucher, [report]);
  await giveNameToOwner();
  expect(ledger.attestersOf(report.id)).toEqual(["dave"]);
});

test("replayed hey_theres of an offline nara that bootstrap peers know do not purge its reports", async () => {
  const { clock, broker, directory, ledger, bob, sendAs } = await createScene();
  directory.forget("bob");
  directory.pin("bob", undefined, bob.publicKey);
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
  "the rest of a batch of %s reports is dropped if its sender's key changes during ingestion",
  async (form) => {
    const { directory, ledger, bob, lieAbout, sendAs } = await createScene();
    const lies = repeat(3, (index) => forms[form](lieAbout(1000 + index)));
    const unsubscribe = ledger.onAdd(() => {
      unsubscribe();
      directory.pin("bob", undefined, bob.publicKey, "server");
    });
    await sendAs("bob", lies);
    expect(directory.keyOf("bob")).toBe(bob.publicKey);
    expect(lies.filter(({ id }) => ledger.has(id))).toEqual([]);
  },
);
