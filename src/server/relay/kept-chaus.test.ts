import { afterEach, expect, test } from "vitest";
import { createSystemClock } from "../../adapters/clock.ts";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { createSystemRandom } from "../../adapters/random.ts";
import type { SignatureClaim } from "../../nara/base/ports.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import {
  encodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../../nara/events/sync-event.ts";
import { createVirtualClock } from "../../nara/testing/virtual-clock.ts";
import { createBrokerBus } from "../bus/broker-bus.ts";
import type { Bus } from "../bus/bus.ts";
import { createMemoryBroker } from "../bus/test-memory-broker.ts";
import { createAnnouncedNarasWith, keyOf, openTestRelay, waitUntil } from "./testing.ts";

const noble = createNobleCrypto();
const keyText = (key: number): string => encodeBase64(keyOf(key).publicKey);

let stops: (() => Promise<void>)[] = [];
afterEach(async () => {
  for (const stop of stops) await stop();
  stops = [];
});

async function openRelay(bus?: Bus) {
  const clock = createVirtualClock();
  const published: SyncEvent[] = [];
  const verified: SignatureClaim[] = [];
  const naras = createAnnouncedNarasWith();
  const relay = await openTestRelay({
    ...{ clock, bus },
    announcements: { ...naras, publishChau: (chau) => void published.push(chau) },
    crypto: {
      ...noble,
      verify: async (claims) => {
        verified.push(...claims);
        return noble.verify(claims);
      },
    },
  });
  stops.push(relay.stop);
  const chauOf = (name: string, key: number, signedWith = key): string => {
    const payload = { From: name, PublicKey: keyText(key) };
    const event = newSyncEvent("chau", clock.nowNs(), payload);
    return encodeSyncEvent(signSyncEvent(event, name, keyOf(signedWith)));
  };
  /** Opens a tunnel, leaves chaus through it, and closes it. */
  const visit = async (name: string, key: number, chaus: readonly string[]): Promise<void> => {
    const { client } = await relay.join(name, key);
    for (const chau of chaus) client.leaveChau?.(chau);
    // The relay answers in order, so it has the chaus when this answer arrives.
    await client.hints?.();
    client.stop();
    await waitUntil(() => relay.gauge("tunnels") === 0);
  };
  const textsPublished = (): readonly string[] => published.map(encodeSyncEvent);
  return { clock, relay, naras, verified, chauOf, visit, textsPublished };
}

test("the relay publishes the latest chau of a nara whose tunnel has been gone for 30 s", async () => {
  const { clock, chauOf, visit, textsPublished } = await openRelay();
  const [first, latest] = [chauOf("alice", 1), chauOf("alice", 1)];
  await visit("alice", 1, [first, latest]);
  await clock.pass({ seconds: 29 });
  expect(textsPublished()).toEqual([]);
  await clock.pass({ seconds: 1 });
  await waitUntil(() => textsPublished().length > 0);
  expect(textsPublished()).toEqual([latest]);
});

test("the relay publishes no chau of a nara that has withdrawn it, or is back", async () => {
  const { clock, relay, naras, verified, chauOf, visit } = await openRelay();
  await visit("alice", 1, [chauOf("alice", 1), ""]);
  await visit("bob", 2, [chauOf("bob", 2)]);
  await visit("carol", 3, [chauOf("carol", 3)]);
  await clock.pass({ seconds: 20 });
  await relay.join("bob", 2);
  const carol = { name: "carol", publicKey: keyText(3), meshIp: "203.0.113.7:7433" };
  naras.keep(carol, clock.nowNs());
  verified.length = 0;
  await clock.pass({ seconds: 20 });
  expect(verified).toEqual([]);
});

test("the relay publishes no chau of a nara that has a tunnel at another relay", async () => {
  const connect = createMemoryBroker();
  const createBus = (): Bus => {
    const parts = { clock: createSystemClock(), random: createSystemRandom() };
    const bus = createBrokerBus({ broker: connect(), ...parts });
    stops.push(bus.stop);
    return bus;
  };
  const { clock, verified, chauOf, visit } = await openRelay(createBus());
  const other = await openTestRelay({ bus: createBus() });
  stops.push(other.stop);
  await visit("alice", 1, [chauOf("alice", 1)]);
  expect((await other.join("alice", 1)).why).toBe("");
  verified.length = 0;
  await clock.pass({ seconds: 30 });
  expect(verified).toEqual([]);
});

test("a nara cannot make the relay publish a chau of another nara", async () => {
  const { clock, chauOf, visit, textsPublished } = await openRelay();
  await visit("bob", 2, [chauOf("bob", 2)]);
  await visit("mallory", 6, [chauOf("alice", 1)]);
  await visit("mallory-2", 6, [chauOf("alice", 6)]);
  await visit("mallory-3", 6, [chauOf("mallory-3", 1)]);
  await visit("mallory-4", 6, [chauOf("mallory-4", 6, 1)]);
  await visit("mallory-5", 6, ["junk"]);
  await clock.pass({ seconds: 30 });
  await visit("carol", 3, [chauOf("carol", 3)]);
  await clock.pass({ seconds: 30 });
  await waitUntil(() => textsPublished().length === 2);
  expect(textsPublished().map((text) => /"From":"([^"]*)"/.exec(text)?.[1])).toEqual([
    "bob",
    "carol",
  ]);
});

test("a flood of chaus takes the memory of one, and one signature is verified", async () => {
  const { clock, verified, chauOf, visit, textsPublished } = await openRelay();
  const latest = chauOf("alice", 1);
  const flood = Array.from({ length: 60 }, () => chauOf("alice", 1));
  await visit("alice", 1, [...flood, latest]);
  verified.length = 0;
  await clock.pass({ seconds: 30 });
  await waitUntil(() => textsPublished().length > 0);
  expect(textsPublished()).toEqual([latest]);
  expect(verified).toHaveLength(1);
});

test("before the server stops, the relay publishes the chaus of ended tunnels, and no others", async () => {
  const { clock, relay, chauOf, visit, textsPublished } = await openRelay();
  const chau = chauOf("alice", 1);
  await visit("alice", 1, [chau]);
  const { client } = await relay.join("bob", 2);
  client.leaveChau?.(chauOf("bob", 2));
  await client.hints?.();
  await relay.mesh.publishWaitingChaus();
  expect(textsPublished()).toEqual([chau]);
  await clock.pass({ seconds: 30 });
  expect(textsPublished()).toEqual([chau]);
});
