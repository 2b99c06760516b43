import nodeCrypto from "node:crypto";
import { syncBuiltinESMExports } from "node:module";
import { expect, onTestFinished, test, vi } from "vitest";
import { createYieldToEventLoop } from "../../adapters/clock.ts";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import type { DropReason } from "../base/drops.ts";
import { encodeBase64 } from "../codec/base64.ts";
import { newSyncEvent, signSyncEvent } from "../events/sync-event.ts";
import { alreadyChecked } from "../ledger/event-trust.ts";
import { createLedger } from "../ledger/ledger.ts";
import { addEvent } from "../testing/add-event.ts";
import { createMeshNara, testIdentityNamed } from "../testing/mesh-nara.ts";
import { createEventVerifier, type EventVerifier } from "./event-verifier.ts";
import { createSubjectLimiter } from "./flood-guard.ts";
import { createIngestion } from "./ingestion.ts";
import { createKeyring } from "./keyring.ts";

const event = (index: number) =>
  newSyncEvent("social", BigInt(index + 1) * 1_000_000_000n, {
    type: "tease",
    actor: "bob",
    target: "carol",
    reason: "comeback",
  });

/** Creates an ingestion with a fake verifier that takes `eventMs` per event. */
function createTestIngestion(eventMs: number, behaviour: "taken" | DropReason = "taken") {
  const ledger = createLedger({ capacity: 20_000 });
  let nowMs = 0;
  let verified = 0;
  const turnsMs: number[] = [];
  let turnMs = 0;
  const verifier: EventVerifier = {
    async verify(events) {
      verified += events.length;
      nowMs += events.length * eventMs;
      return events.map((event) => {
        if (behaviour !== "taken") return { reason: behaviour };
        addEvent(ledger, event);
        return { reason: "duplicate" };
      });
    },
  };
  const ingestion = createIngestion({
    verifier,
    ledger,
    me: "alice",
    tierOf: () => "new",
    directory: createKeyring({ name: "alice", id: "", publicKey: "" }, () => 0),
    personality: { agreeableness: 50, sociability: 50, chill: 50 },
    countDrop: () => {},
    clock: {
      nowNs: () => 0n,
      yieldToEventLoop: createYieldToEventLoop({
        monotonicMs: () => nowMs,
        nextTurn: (task) =>
          setImmediate(() => {
            turnsMs.push(nowMs - turnMs);
            turnMs = nowMs;
            task();
          }),
      }),
    },
  });
  return { ingestion, turnsMs, verified: () => verified };
}

test("other tasks run while ten thousand events are dropped", async () => {
  const { ingestion, turnsMs } = createTestIngestion(0.05, "id_mismatch");
  const events = Array.from({ length: 10_000 }, (_, index) => event(index));
  const { dropped } = await ingestion.ingest(events, { path: "zine", from: "mallory" });
  expect(dropped.get("id_mismatch")).toBe(10_000);
  expect(turnsMs.length).toBeGreaterThan(15);
  expect(Math.max(...turnsMs)).toBeLessThan(25);
});

test("other tasks run as often during five lists as during one", async () => {
  const { ingestion, turnsMs } = createTestIngestion(0.05, "id_mismatch");
  const events = Array.from({ length: 2000 }, (_, index) => event(index));
  const froms = ["mallory", "trudy", "eve", "oscar", "craig"];
  await Promise.all(froms.map((from) => ingestion.ingest(events, { path: "sync", from })));
  expect(turnsMs.length).toBeGreaterThan(15);
  expect(Math.max(...turnsMs)).toBeLessThan(25);
});

test("a short list is processed in one turn", async () => {
  const { ingestion, turnsMs } = createTestIngestion(0.05);
  await ingestion.ingest([event(1), event(2)], { path: "zine", from: "mallory" });
  expect(turnsMs).toEqual([]);
});

test("copies of an event in one list are not all verified", async () => {
  const { ingestion, verified } = createTestIngestion(0);
  const copies = Array.from({ length: 10_000 }, () => event(1));
  const { dropped } = await ingestion.ingest(copies, { path: "zine", from: "mallory" });
  expect(dropped.get("duplicate")).toBe(10_000);
  expect(verified()).toBeLessThanOrEqual(512);
});

test("the id of a nara becomes known from a second copy of its hey_there, if the first had none", async () => {
  const [alice, bob] = [testIdentityNamed("alice"), testIdentityNamed("bob")];
  const clock = createVirtualClock();
  const { ingestion, keyring } = createMeshNara({
    me: alice,
    keyPair: alice.keyPair,
    clock,
    known: [],
  });
  const heyThereWith = (ID: string) => {
    const payload = { From: bob.name, PublicKey: bob.publicKey, MeshIP: "", ID };
    return signSyncEvent(newSyncEvent("hey-there", clock.nowNs(), payload), bob.name, bob.keyPair);
  };
  await ingestion.ingest([heyThereWith("")], { path: "sync", from: "carol" });
  expect(keyring.ownersOfId(bob.id)).toEqual([]);
  await ingestion.ingest([heyThereWith(bob.id)], { path: "sync", from: "dave" });
  expect(keyring.ownersOfId(bob.id)).toEqual([{ name: bob.name, publicKey: bob.publicKey }]);
});

/**
 * Spies on SHA-256 until the test ends. The returned function counts the hashed texts that have a
 * given prefix.
 */
function watchHashes(): (beginning: string) => number {
  const hash = vi.spyOn(nodeCrypto, "hash");
  syncBuiltinESMExports();
  onTestFinished(() => {
    hash.mockRestore();
    syncBuiltinESMExports();
  });
  return (prefix) => hash.mock.calls.filter(([, text]) => `${text}`.startsWith(prefix)).length;
}

test.for([
  { path: "plaza", key: "is known" },
  { path: "plaza", key: "arrives while it waits" },
  { path: "direct", key: "is known" },
  { path: "direct", key: "arrives while it waits" },
] as const)(
  "an event ($path) whose key $key is hashed and verified once",
  async ({ path, key }) => {
    const [alice, bob] = [testIdentityNamed("alice"), testIdentityNamed("bob")];
    const clock = createVirtualClock();
    const crypto = createNobleCrypto();
    const verify = vi.spyOn(crypto, "verify");
    const { ingestion, keyring, ledger } = createMeshNara({
      me: alice,
      keyPair: alice.keyPair,
      clock,
      crypto,
      known: key === "is known" ? [bob] : [],
    });
    const payload = { observer: bob.name, target: alice.name, rtt: 12 };
    const ping = signSyncEvent(newSyncEvent("ping", clock.nowNs(), payload), bob.name, bob.keyPair);
    const countHashes = watchHashes();

    const finish = ingestion.begin(ping, { path }, () => undefined);
    // If the key is already known, verification starts while the event is still queued.
    expect(verify).toHaveBeenCalledTimes(key === "is known" ? 1 : 0);
    keyring.pin(bob.name, bob.id, bob.publicKey);
    expect(await finish()).toBeUndefined();

    expect(ledger.has(ping.id)).toBe(true);
    expect(countHashes(`${ping.tsNs}:ping:`)).toBe(1);
    expect(verify.mock.calls.flatMap(([claims]) => claims)).toHaveLength(1);
  },
);

test("an event is dropped if its author's key changes during verification", async () => {
  const bob = testIdentityNamed("bob");
  const keyring = createKeyring({ name: "alice", id: "", publicKey: "" }, () => 0);
  keyring.pin("bob", undefined, encodeBase64(bob.keyPair.publicKey), "newspaper");
  const crypto = {
    async verify() {
      keyring.pin("bob", undefined, "the key of the real bob");
      return [true];
    },
  };
  const shared = { me: "alice", keyring, tierOf: () => "new" as const };
  const ingestion = createIngestion({
    ...shared,
    directory: keyring,
    verifier: createEventVerifier({ ...shared, clock: createVirtualClock(), crypto }),
    ledger: createLedger({ capacity: 10 }),
    personality: { agreeableness: 50, sociability: 50, chill: 50 },
    countDrop: () => {},
  });
  const signed = signSyncEvent(event(0), "bob", bob.keyPair);
  const result = await ingestion.ingest([signed], {
    path: "direct",
  });
  expect(result).toEqual({ added: 0, dropped: new Map([["key_conflict", 1]]), disputed: [signed] });
});

test("a recent event is still known as second-hand after a long history has arrived", async () => {
  const recent = event(20_000);
  const ingestion = createIngestion({
    me: "alice",
    directory: createKeyring({ name: "alice", id: "", publicKey: "" }, () => 0),
    tierOf: () => "trusted",
    verifier: {
      verify: async (events) =>
        events.map((one) => ({ proof: "proven", event: alreadyChecked(one) })),
    },
    ledger: createLedger({ capacity: 20_000 }),
    personality: { agreeableness: 50, sociability: 50, chill: 50 },
    clock: { nowNs: () => recent.tsNs, yieldToEventLoop: async () => {} },
    countDrop: () => {},
  });
  await ingestion.ingest([recent], { path: "zine", from: "dave" });
  for (const first of [0, 5000, 10_000]) {
    const page = Array.from({ length: 5000 }, (_, index) => event(first + index));
    expect(await ingestion.ingest(page, { path: "sync", from: "dave" })).toMatchObject({
      added: 5000,
    });
  }
  expect(ingestion.isSecondHand(recent.id)).toBe(true);
});

const limits = { events: 2, windowS: 300, subjects: 3 };

test("the limit applies to each subject, and starts again after the window", () => {
  const limiter = createSubjectLimiter(limits);
  expect([limiter.allow("bob", 0), limiter.allow("bob", 300), limiter.allow("bob", 300)]).toEqual([
    true,
    true,
    false,
  ]);
  expect(limiter.allow("carol", 300)).toBe(true);
  expect(limiter.allow("bob", 301)).toBe(true);
});

test("the limiter tracks only the most recent subjects", () => {
  const limiter = createSubjectLimiter(limits);
  limiter.allow("bob", 0);
  limiter.allow("bob", 0);
  for (let index = 0; index < 1000; index++) limiter.allow(`ghost-${index}`, 0);
  expect([1, 2].map(() => limiter.allow("ghost-999", 0))).toEqual([true, false]);
  expect(limiter.allow("bob", 0)).toBe(true);
});
