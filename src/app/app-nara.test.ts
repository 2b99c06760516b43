import { expect, onTestFinished, test } from "vitest";
import { type AppNetwork, createAppNetwork } from "../../tests/support/app-network.ts";
import { seedOf } from "../../tests/support/network.ts";
import { msOf } from "../nara/base/nanoseconds.ts";
import { encodeBase64 } from "../nara/codec/base64.ts";
import {
  actorOf,
  namesIn,
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../nara/events/sync-event.ts";
import { memoryProfile } from "../nara/identity/host.ts";
import { addEvent } from "../nara/testing/add-event.ts";
import { unwrap } from "../nara/testing/unwrap.ts";
import { createSimulatedCrypto } from "../simulation/simulated-crypto.ts";
import type { AppNara } from "./app-nara.ts";
import { withDelta } from "./view/view-parts.ts";

const crypto = createSimulatedCrypto();

/**
 * Creates a network of naras on one plaza, with a virtual clock. The test fails if any nara logs an
 * error.
 */
function network(): AppNetwork {
  const created = createAppNetwork({ crypto });
  onTestFinished(() => expect(created.errors).toEqual([]));
  return created;
}

/** Advances the clock in steps until the condition is true. Fails after 20 seconds. */
async function passUntil(
  clock: AppNetwork["clock"],
  stepMs: number,
  isDone: () => boolean,
): Promise<void> {
  for (let passedMs = 0; passedMs < 20_000 && !isDone(); passedMs += stepMs) {
    await clock.pass({ ms: stepMs });
  }
  expect(isDone()).toBe(true);
}

const keyPairOf = (name: string) => crypto.keyPair(seedOf(name));
const publicKeyOf = (name: string): string => encodeBase64(keyPairOf(name).publicKey);

/**
 * Signs each event as its actor and imports it, after pinning the keys of all naras that the events
 * mention.
 */
async function receive(nara: AppNara, events: readonly SyncEvent[]): Promise<void> {
  for (const name of events.flatMap(namesIn))
    nara.runtime.directory.pin(name, undefined, publicKeyOf(name));
  const signed = events.map((event) =>
    signSyncEvent(event, actorOf(event), keyPairOf(actorOf(event))),
  );
  expect((await nara.restoreEvents(signed)).added).toBe(events.length);
}

test("a newcomer without a mesh can play as soon as a neighbour has greeted it", async () => {
  const { clock, join } = network();
  join("alice");
  // After this, alice's next newspaper is not due for a long time.
  await clock.pass({ seconds: 7 });
  const bob = join("bob");
  await passUntil(clock, 100, () => bob.view().neighbours[0]?.greetedMe === true);
  expect(bob.runtime.keyring.idOf("alice")).toBeUndefined();
  const game = bob.play("alice", "rock");
  await clock.pass({ seconds: 1 });
  expect(await game).toMatchObject({ ok: true, value: { name: "alice", mine: "rock" } });
});

test.each([
  ["game", (bob: AppNara) => bob.play("alice", "rock")],
  ["wave", (bob: AppNara) => bob.wave("alice")],
  ["tease", (bob: AppNara) => bob.tease("alice", "random")],
])("the %s of a nara without a mesh reaches a neighbour that has not met it", async (kind, act) => {
  const { clock, join } = network();
  const bob = join("bob");
  await clock.pass({ seconds: 7 });
  const alice = join("alice");
  await passUntil(clock, 10, () => bob.view().neighbours.length > 0);
  expect(alice.view().neighbours).toEqual([]);
  const done = act(bob);
  await clock.pass({ ms: 400 });
  expect(alice.view().activities.map(({ type }) => type)).toContain(kind);
  expect(await done).toMatchObject({ ok: true });
});

test("an impostor with another key under a known name is rejected, and the conflict is shown", async () => {
  const { clock, broker, join, published } = network();
  join("alice");
  const bob = join("bob");
  await clock.pass({ seconds: 20 });
  const elsewhere = network();
  const impostor = elsewhere.join("alice", { seed: "m".repeat(32) });
  await elsewhere.clock.pass({ seconds: 20 });
  for (const { topic, payload } of elsewhere.broker.traffic) broker.inject(topic, payload);
  await clock.pass({ seconds: 1 });
  expect(published("nara/plaza/hey_there").length).toBe(3);
  const alice = bob.view().neighbours.find(({ name }) => name === "alice");
  expect(alice?.keyConflicts).toBeGreaterThan(0);
  expect(alice?.id).not.toBe(impostor.view().me.id);
});

test("a snapshot plus the deltas that follow is the next snapshot", async () => {
  const { clock, join } = network();
  const alice = join("alice");
  let followed = alice.view();
  alice.watch((delta) => {
    followed = withDelta(followed, delta);
  });
  join("bob");
  const carol = join("carol");
  await clock.pass({ minutes: 5 });
  void carol.stop();
  await clock.pass({ seconds: 2 });
  expect(followed).toEqual(alice.view());
});

test("the event count is sent to watchers at most twice a second", async () => {
  const { clock, join } = network();
  const alice = join("alice");
  await clock.pass({ seconds: 20 });
  const counts: number[] = [];
  alice.watch(({ memory }) => {
    if (memory !== undefined) counts.push(memory.held);
  });
  const before = alice.view().memory.held;
  const tease = (index: number) =>
    newSyncEvent("social", clock.nowNs() - BigInt(index + 1), {
      type: "tease",
      actor: "ann",
      target: "bob",
    });
  for (let index = 0; index < 1000; index++) addEvent(alice.runtime.ledger, tease(index));
  expect(counts).toEqual([]);
  await clock.pass({ seconds: 1 });
  expect(counts).toEqual([before + 1000]);
});

test("old imported events are stored, but do not appear in the feed", async () => {
  const { clock, join } = network();
  const alice = join("alice");
  await clock.pass({ seconds: 20 });
  const chau = (agoS: bigint) =>
    newSyncEvent("chau", clock.nowNs() - agoS * 1_000_000_000n, {
      From: "ann",
      PublicKey: publicKeyOf("ann"),
    });
  const [old, fresh] = [chau(4000n), chau(3000n)];
  await receive(alice, [old, fresh]);
  const ids = alice.view().activities.map(({ id }) => id);
  expect([ids.includes(old.id), ids.includes(fresh.id)]).toEqual([false, true]);
  const query = { kinds: ["chau"], nara: "ann", limit: 9 };
  expect((await unwrap(alice.recallEvents(query))).entries.map(({ id }) => id)).toEqual([
    fresh.id,
    old.id,
  ]);
  expect((await alice.recallEvents({ ...query, limit: 0 })).ok).toBe(false);
});

test("the feed shows events at the time when they happened, and the same news once", async () => {
  const { clock, join } = network();
  const alice = join("alice");
  await clock.pass({ minutes: 1 });
  const nowNs = clock.nowNs();
  const report = (observer: string, minutesAgo: bigint) =>
    newSyncEvent("observation", nowNs - minutesAgo * 60_000_000_000n, {
      observer,
      subject: "zoe",
      type: "status-change",
      online_state: "MISSING",
      importance: 3n,
    });
  await receive(alice, [report("bob", 20n), report("carol", 18n)]);
  const { activities } = alice.view();
  const aboutZoe = activities.filter(({ actor }) => actor === "zoe");
  expect(aboutZoe.map(({ atMs }) => atMs)).toEqual([msOf(nowNs) - 20 * 60_000]);
  expect(activities[0]).toBe(aboutZoe[0]);
});

test("a smaller capacity evicts events immediately, and is reported in the next newspaper", async () => {
  const { clock, join, published } = network();
  const alice = join("alice");
  join("bob");
  await clock.pass({ minutes: 10 });
  expect(published("nara/newspaper", "alice").at(-1)).toMatchObject({
    Status: { memory_mode: "short" },
  });
  alice.setMemory({ ...memoryProfile("custom"), maxEvents: 2 });
  expect(alice.view().memory).toMatchObject({ mode: "custom", capacity: 2, held: 2 });
  const { series } = await unwrap(alice.describeMemory(null));
  expect(series.map(({ fate }) => fate)).toContain("forgotten");
  await clock.pass({ minutes: 10 });
  expect(published("nara/newspaper", "alice").at(-1)).toMatchObject({
    Status: { memory_mode: "custom", memory_max_events: 2 },
  });
});

test("flushing the view sends what commands and settings have changed, without waiting", async () => {
  const { clock, join } = createAppNetwork({ crypto });
  const alice = join("alice");
  await clock.pass({ seconds: 1 });
  let shown = alice.view();
  alice.watch((delta) => (shown = withDelta(shown, delta)));
  await alice.setPreferences({ stealth: true });
  await alice.setSyncEnabled(false);
  alice.setMemory(memoryProfile("medium"));
  alice.flushView();
  const { preferences, sync, memory, stash } = alice.view();
  expect(shown).toMatchObject({ preferences, sync, memory, stash });
  expect(memory.mode).toBe("medium");
});
