/**
 * Tests Sybil identities that claim the ids of a page's confidants. The attack targets a page that
 * has just started, because such a page knows no ids yet.
 */
import { expect, test } from "vitest";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { encodeSyncEvent, newSyncEvent, signSyncEvent } from "../../src/nara/events/sync-event.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createNetwork, seedOf } from "../support/network.ts";

const crypto = createSimulatedCrypto();
const bootstrapPeers = ["ana", "bob", "cleo", "dan", "eva"].map((name) => {
  const { publicKey } = createNetwork({ crypto }).join(name).runtime.me;
  return { name, publicKey };
});

function heyThereOf(name: string, id: string, tsNs: bigint): Uint8Array {
  const keys = crypto.keyPair(seedOf(name));
  const payload = {
    From: name,
    PublicKey: encodeBase64(keys.publicKey),
    MeshIP: "100.64.9.9",
    ID: id,
  };
  return utf8(encodeSyncEvent(signSyncEvent(newSyncEvent("hey-there", tsNs, payload), name, keys)));
}

test("keys that claim the ids of confidants do not replace them", async () => {
  const { clock, join, broker } = createNetwork({ crypto, plazaLatencyMs: 20 });
  const residents = bootstrapPeers.map(({ name }, index) =>
    join(name, { meshIp: `100.64.0.${index + 1}`, bootstrapPeers }),
  );
  const plaza = broker.plaza.connect({
    clientId: "mallory",
    onOpen() {},
    onClosed() {},
    onFrame() {},
  });
  const openAlice = () => join("alice", { meshIp: "100.64.1.1", bootstrapPeers });
  const alice = openAlice();
  await clock.pass({ minutes: 3 });
  await Promise.all([alice.writeNote("water the fern"), clock.pass({ seconds: 10 })]);
  const confidants = alice.view().stash.confidants;
  await Promise.all([alice.stop(), clock.pass({ minutes: 1 })]);

  const reopened = openAlice();
  await clock.advance(200);
  for (const { name, runtime } of residents)
    plaza.publish(
      "nara/plaza/hey_there",
      heyThereOf(`false-${name}`, runtime.me.id, clock.nowNs()),
      0,
    );
  await clock.pass({ minutes: 2 });
  expect(reopened.view().stash.confidants).toEqual(confidants);
  expect(residents.filter((nara) => nara.view().stash.keeping.owners > 0)).toHaveLength(3);
});
