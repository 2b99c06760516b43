/**
 * Tests which data a nara accepts from a neighbour's presence messages. The vector tests cover the
 * cases recorded from the reference.
 */

import { expect, test } from "vitest";
import { createNetwork, seedOf } from "../../../../tests/support/network.ts";
import { encodeBase64 } from "../../codec/base64.ts";
import { utf8 } from "../../codec/utf8.ts";
import { encodeSyncEvent, newSyncEvent, signSyncEvent } from "../../events/sync-event.ts";
import { noLife } from "../../neighbours/life-record.ts";
import { type NaraStatus, zeroStatus } from "../../neighbours/status.ts";
import { howdyTopic, newspaperTopic } from "../../runtime/greeting-topics.ts";
import { encodeHowdy, howdyText } from "./howdy.ts";
import { encodeNewspaper, newspaperStatusText } from "./newspaper.ts";

/** Starts bob, who has just sent his hey_there. Returns functions that publish alice's messages. */
async function startBob() {
  const { clock, broker, crypto, join } = createNetwork();
  const bob = join("bob");
  await clock.pass({ seconds: 10 });
  const keyPair = crypto.keyPair(seedOf("alice"));
  const publicKey = encodeBase64(keyPair.publicKey);
  const sign = (text: string): string => encodeBase64(keyPair.sign(utf8(text)));
  const publish = async (topic: string, text: string) => {
    broker.inject(topic, utf8(text));
    await clock.pass({ seconds: 1 });
    return bob.neighbour("alice");
  };
  const announce = (kind: "hey-there" | "chau", fields: object, agoS = 0n) => {
    const tsNs = clock.nowNs() - agoS * 1_000_000_000n;
    const event = newSyncEvent(kind, tsNs, { From: "alice", PublicKey: publicKey, ...fields });
    const text = encodeSyncEvent(signSyncEvent(event, "alice", keyPair));
    return publish(`nara/plaza/${kind.replace("-", "_")}`, text);
  };
  const newspaper = (status: Partial<NaraStatus>) => {
    const statusText = newspaperStatusText({ ...zeroStatus, publicKey, ...status });
    const signature = sign(statusText);
    return publish(
      newspaperTopic("alice"),
      encodeNewspaper({ from: "alice", statusText, signature }),
    );
  };
  const howdy = (status: Partial<NaraStatus>, isForged = false) => {
    const me = { ...zeroStatus, publicKey, ...status };
    const you = { ...noLife, startTimeS: 1000 };
    const unsigned = { from: "alice", to: "bob", seq: 1, you, neighbours: [], me };
    const signature = sign(isForged ? "something else" : howdyText(unsigned));
    return publish(howdyTopic, encodeHowdy({ ...unsigned, signature }));
  };
  return { clock, bob, announce, newspaper, howdy };
}

test("a hey_there without a mesh address withdraws the old address, and its unsigned id is ignored", async () => {
  const { announce } = await startBob();
  await announce("hey-there", { ID: "ID", MeshIP: "100.64.0.9" });
  const alice = await announce("hey-there", { ID: "OTHER" });
  expect(alice?.status).toMatchObject({ id: "ID", meshIp: "", meshEnabled: false });
});

test("the Status in a howdy overrides nothing that its sender has signed, and its observations are discarded", async () => {
  const { announce, howdy } = await startBob();
  await announce("hey-there", { ID: "ID", MeshIP: "100.64.0.9" });
  const observations = new Map([["x", noLife]]);
  const alice = await howdy({ id: "EVIL", meshIp: "6.6.6.6", flair: "🍀", observations });
  expect(alice?.status).toMatchObject({
    id: "ID",
    meshIp: "100.64.0.9",
    flair: "🍀",
    observations: null,
  });
});

test("a howdy with an invalid signature changes no state", async () => {
  const { clock, bob, announce, howdy } = await startBob();
  const { startTimeS } = bob.life();
  const status = { version: "1", flair: "🍀", meshIp: "100.64.0.66" };
  expect(await howdy(status, true)).toBeUndefined();
  expect(bob.runtime.keyring.keyOf("alice")).toBeUndefined();
  const alice = await announce("hey-there", {});
  expect(await howdy(status, true)).toEqual(alice);
  expect(bob.runtime.mesh.peers.addressesOf("alice")).toEqual([]);
  await clock.pass({ seconds: 6 });
  expect(bob.life().startTimeS).toBe(startTimeS);
  // The same howdy counts once it is signed.
  expect((await howdy(status))?.status.flair).toBe("🍀");
  await clock.pass({ seconds: 6 });
  expect(bob.life().startTimeS).toBe(1000);
});

test("only a nara's own newspaper can set or clear its nickname", async () => {
  const { howdy, newspaper } = await startBob();
  expect((await newspaper({ nickname: "Pipo" }))?.status.nickname).toBe("Pipo");
  expect((await howdy({ nickname: "Admin" }))?.status.nickname).toBe("Pipo");
  expect((await newspaper({}))?.status.nickname).toBe("");
});

test("an outdated chau is ignored, but a chau from a nara with a slow clock takes effect", async () => {
  const { announce, newspaper } = await startBob();
  await announce("hey-there", {}, 60n);
  await newspaper({});
  expect((await announce("chau", {}, 120n))?.life.online).toBe("ONLINE");
  expect((await announce("chau", {}, 60n))?.life.online).toBe("OFFLINE");
});

test("a howdy gives no address to a nara that has signed that it has none", async () => {
  const { announce, howdy } = await startBob();
  await announce("hey-there", {});
  const alice = await howdy({ meshIp: "6.6.6.6", meshEnabled: true });
  expect(alice?.status).toMatchObject({ meshIp: "", meshEnabled: false });
});

test("a newspaper with empty fields clears what a howdy has claimed", async () => {
  const { howdy, newspaper } = await startBob();
  await howdy({ publicUrl: "https://evil.example", memoryMode: "hog" });
  expect((await newspaper({}))?.status).toMatchObject({ publicUrl: "", memoryMode: "" });
});

test("a pinned id replaces the id from a howdy", async () => {
  const { bob, announce, howdy } = await startBob();
  const alice = await howdy({ id: "EVIL" });
  bob.runtime.directory.pin("alice", "ID", alice?.status.publicKey ?? "");
  expect((await announce("hey-there", { ID: "ID" }))?.status.id).toBe("ID");
});
