import { PassThrough } from "node:stream";
import { expect, test } from "vitest";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import { encodeSyncEvent, newSyncEvent, signSyncEvent } from "../../nara/events/sync-event.ts";
import { createAwaitedCrypto } from "../../nara/testing/awaited-crypto.ts";
import { createVirtualClock } from "../../nara/testing/virtual-clock.ts";
import { sourceOfAddress } from "../entry/sources.ts";
import { villageLimits } from "../limits.ts";
import { createVillageChaus } from "./village-chaus.ts";

const [alice, mallory] = [1, 2];

/** All clients connect under the name alice. Numbers stand for keys. */
function openVillage() {
  const clock = createVirtualClock();
  const crypto = createAwaitedCrypto(createNobleCrypto(), clock);
  const published: string[] = [];
  const chaus = createVillageChaus({ clock, crypto, publish: (chau) => published.push(chau) });
  const keyPairOf = (key: number) => crypto.keyPair(new Uint8Array(32).fill(key));
  const chauOf = (key: number, signedWith = key): string => {
    const payload = { From: "alice", PublicKey: encodeBase64(keyPairOf(key).publicKey) };
    const event = newSyncEvent("chau", clock.nowNs(), payload);
    return encodeSyncEvent(signSyncEvent(event, "alice", keyPairOf(signedWith)));
  };
  const connect = async (chau: string) => {
    const stream = new PassThrough();
    chaus.keepFor({ stream, source: sourceOfAddress("192.0.2.1") })("alice", Buffer.from(chau));
    await clock.advance(1);
    return stream;
  };
  const disappear = async (chau: string): Promise<void> => {
    (await connect(chau)).emit("close");
    await clock.advance(1);
  };
  const publishedLater = async (): Promise<readonly string[]> => {
    await clock.advance(villageLimits.keptChauMs);
    return published;
  };
  return { clock, chauOf, connect, disappear, publishedLater };
}

test("nobody without its key can cancel or replace the chau of a reader", async () => {
  const { clock, chauOf, disappear, publishedLater } = openVillage();
  const copyOfOldOne = chauOf(alice);
  await clock.advance(1_000);
  const kept = chauOf(alice);
  await disappear(kept);
  const withOtherKey = chauOf(mallory);
  for (const chau of ["", "x", chauOf(alice, mallory), copyOfOldOne, withOtherKey]) {
    await disappear(chau);
  }
  // Naras refuse the second one, because they know the key of alice.
  expect(await publishedLater()).toEqual([kept, withOtherKey]);
});

test("a village publishes no chau with a wrong signature", async () => {
  const { chauOf, disappear, publishedLater } = openVillage();
  await disappear(chauOf(alice, mallory));
  expect(await publishedLater()).toEqual([]);
});

test("a reader who is back cancels its chau", async () => {
  const { chauOf, connect, disappear, publishedLater } = openVillage();
  await disappear(chauOf(alice));
  await connect(chauOf(alice));
  expect(await publishedLater()).toEqual([]);
});

test("of two connections of a reader, only the later chau is published", async () => {
  const { chauOf, connect, publishedLater } = openVillage();
  const first = await connect(chauOf(alice));
  const later = chauOf(alice);
  for (const stream of [await connect(later), first]) stream.emit("close");
  expect(await publishedLater()).toEqual([later]);
});

test("one address can only make a village publish a limited number of chaus", async () => {
  const { chauOf, disappear, publishedLater } = openVillage();
  const { burst } = villageLimits.keptChausPerAddress;
  for (let key = 0; key <= burst; key++) await disappear(chauOf(key));
  expect(await publishedLater()).toHaveLength(burst);
});
