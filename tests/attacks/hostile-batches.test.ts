/**
 * Tests requests with very large bodies and event lists. A nara must limit and count them, and they
 * must not delay other clients.
 */

import { expect, test } from "vitest";
import type { DropReason } from "../../src/nara/base/drops.ts";
import { maxBatchEvents } from "../../src/nara/base/limits.ts";
import type { MeshResponse } from "../../src/nara/base/ports.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { encodeSyncEvent, newSyncEvent, signSyncEvent } from "../../src/nara/events/sync-event.ts";
import { signRequest } from "../../src/nara/mesh/wire/auth.ts";
import { listDigest } from "../../src/nara/sync/event-list.ts";
import { writeImportRequest, zineText } from "../../src/nara/testing/event-lists.ts";
import {
  createMeshNara,
  type MeshNara,
  testIdentityNamed,
} from "../../src/nara/testing/mesh-nara.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createVirtualClock, type VirtualClock } from "../../src/simulation/virtual-clock.ts";

const crypto = createSimulatedCrypto();
const alice = testIdentityNamed("alice", crypto);
const bob = testIdentityNamed("bob", crypto);
const mallory = testIdentityNamed("mallory", crypto);

type Identity = typeof alice;

const teaseOf = (by: Identity, tsNs: bigint) =>
  signSyncEvent(
    newSyncEvent("social", tsNs, {
      type: "tease",
      actor: by.name,
      target: "bob",
      reason: "random",
    }),
    by.name,
    by.keyPair,
  );

interface Scene {
  readonly clock: VirtualClock;
  readonly nara: MeshNara;
  /** Sends a request and runs the event loop until the response arrives. */
  post(path: string, body: Uint8Array, by?: Identity): Promise<MeshResponse>;
  /** Returns how often the nara has yielded to the event loop. */
  yields(): number;
  countDrops(reason: DropReason): number;
}

function createScene(): Scene {
  const clock = createVirtualClock();
  let yields = 0;
  const countingClock = {
    ...clock,
    yieldToEventLoop: () => {
      yields++;
      return clock.yieldToEventLoop();
    },
  };
  const nara = createMeshNara({
    me: bob,
    keyPair: bob.keyPair,
    clock: countingClock,
    crypto,
    known: [alice, mallory],
  });
  return {
    clock,
    nara,
    async post(path, body, by) {
      await clock.pass({ ms: 1 });
      const headers =
        by === undefined ? [] : signRequest(by, clock.nowNs(), { method: "POST", path });
      let response: MeshResponse | undefined;
      const request = { method: "POST", target: path, headers: new Map(headers), body };
      void nara.handle(request).then((received) => {
        response = received;
      });
      // Poll without a limit, because the import handler is loaded lazily and that takes an unknown
      // number of event loop turns.
      while (response === undefined) {
        await new Promise((resolve) => setImmediate(resolve));
        await clock.pass({ ms: 0 });
      }
      return response;
    },
    yields: () => yields,
    countDrops: (reason) => nara.drops.filter((drop) => drop === reason).length,
  };
}

/** Builds a zine from already encoded events, with a signature that covers `ids`. */
function zineOf(by: Identity, atNs: bigint, ids: readonly string[], events: string): Uint8Array {
  const atS = atNs / 1_000_000_000n;
  const signature = encodeBase64(by.keyPair.sign(listDigest(`${by.name}:${atS}:`, ids)));
  return utf8(
    `{"from":"${by.name}","created_at":${atS},"events":[${events}],"signature":"${signature}"}`,
  );
}

test("only the first batch of a signed zine with 100,000 events is verified, and other clients are served", async () => {
  const { clock, nara, post, yields, countDrops } = createScene();
  const tease = teaseOf(mallory, clock.nowNs());
  const forged = Array<string>(100_000).fill(`{"id":"${"0".repeat(32)}"}`);
  const ids = Array<string>(99_999).fill("0".repeat(32));
  const body = zineOf(
    mallory,
    clock.nowNs(),
    [tease.id, ...ids],
    [encodeSyncEvent(tease), ...forged.slice(1)].join(","),
  );
  expect((await post("/gossip/zine", body, mallory)).status).toBe(200);
  expect(nara.ledger.count()).toBe(1);
  expect(countDrops("too_many_entries")).toBe(100_000 - maxBatchEvents);
  expect(countDrops("unknown_kind")).toBe(maxBatchEvents - 1);
  expect(yields()).toBeGreaterThanOrEqual(40);
  const honest = zineText([teaseOf(alice, clock.nowNs())], alice, clock.nowNs());
  expect((await post("/gossip/zine", utf8(honest), alice)).status).toBe(200);
  expect(nara.ledger.count()).toBe(2);
});

test("parsing a zine of ten megabytes yields to the event loop", async () => {
  const { clock, nara, post, yields } = createScene();
  const event = encodeSyncEvent(teaseOf(mallory, clock.nowNs()));
  const padded = Array<string>(4000).fill(`${event}${" ".repeat(2300)}`);
  const ids = Array<string>(4000).fill(teaseOf(mallory, clock.nowNs()).id);
  const body = zineOf(mallory, clock.nowNs(), ids, padded.join(","));
  expect(body.length).toBeGreaterThan(10_000_000);
  expect((await post("/gossip/zine", body, mallory)).status).toBe(200);
  expect(nara.ledger.count()).toBe(1);
  expect(yields()).toBeGreaterThanOrEqual(30);
});

test("a nara that sends too many bytes is rate-limited, and other naras are served", async () => {
  const { clock, nara, post, countDrops } = createScene();
  await clock.pass({ hours: 1 });
  const rubbish = new Uint8Array(10_000_000).fill(0x20);
  const statuses: number[] = [];
  for (let attempt = 0; attempt < 12; attempt++) {
    statuses.push((await post("/gossip/zine", rubbish, mallory)).status);
  }
  const firstRejected = statuses.indexOf(429);
  expect(firstRejected).toBeGreaterThan(0);
  expect(new Set(statuses.slice(firstRejected))).toEqual(new Set([429]));
  expect(countDrops("rate_limited")).toBe(12 - firstRejected);
  const honest = zineText([teaseOf(alice, clock.nowNs())], alice, clock.nowNs());
  expect((await post("/gossip/zine", utf8(honest), alice)).status).toBe(200);
  expect(nara.ledger.count()).toBe(1);
  await clock.pass({ minutes: 2 });
  expect((await post("/gossip/zine", rubbish, mallory)).status).toBe(400);
});

test("a nara that sends zines full of Sybil identities is rate-limited", async () => {
  const { clock, post } = createScene();
  const { publicKey, keyPair } = mallory;
  const statuses: number[] = [];
  for (let attempt = 0; attempt < 8; attempt++) {
    const heyTheres = Array.from({ length: 950 }, (_, index) => {
      const name = `invented-${index}`;
      const payload = { From: name, PublicKey: publicKey };
      return signSyncEvent(newSyncEvent("hey-there", clock.nowNs(), payload), name, keyPair);
    });
    const zine = zineText(heyTheres, mallory, clock.nowNs());
    statuses.push((await post("/gossip/zine", utf8(zine), mallory)).status);
  }
  expect(statuses[0]).toBe(200);
  expect(statuses.at(-1)).toBe(429);
});

test("forged imports are rate-limited, and the user's own imports are not", async () => {
  const { clock, nara, post, countDrops } = createScene();
  const events = Array.from({ length: 2000 }, (_, index) =>
    teaseOf(alice, clock.nowNs() - BigInt(index)),
  );
  for (let batch = 0; batch < 3; batch++) {
    const batchEvents = events.slice(batch * 100, batch * 100 + 100);
    const body = utf8(
      writeImportRequest(batchEvents, bob.keyPair, clock.nowNs()) + " ".repeat(12_000_000),
    );
    expect((await post("/api/events/import", body)).status).toBe(200);
  }
  expect(nara.ledger.count()).toBe(300);
  const forged = utf8(
    writeImportRequest(events, mallory.keyPair, clock.nowNs()) + " ".repeat(12_000_000),
  );
  const statuses: number[] = [];
  for (let attempt = 0; attempt < 4; attempt++) {
    statuses.push((await post("/api/events/import", forged)).status);
  }
  expect(statuses).toEqual([403, 403, 403, 403]);
  expect([countDrops("invalid_signature"), countDrops("rate_limited")]).toEqual([3, 1]);
  expect(nara.ledger.count()).toBe(300);
  await clock.pass({ minutes: 2 });
  const batchEvents = utf8(writeImportRequest(events.slice(300, 400), bob.keyPair, clock.nowNs()));
  expect((await post("/api/events/import", batchEvents)).status).toBe(200);
});

test("forged and replayed imports do not block the user's own imports", async () => {
  const { clock, nara, post, countDrops } = createScene();
  const events = Array.from({ length: 100 }, (_, index) =>
    teaseOf(alice, clock.nowNs() - BigInt(index)),
  );
  const importBy = (identity: Identity, from: number) =>
    utf8(writeImportRequest(events.slice(from, from + 50), identity.keyPair, clock.nowNs()));
  const first = importBy(bob, 0);
  expect((await post("/api/events/import", first)).status).toBe(200);
  const forged = importBy(mallory, 50);
  for (let attempt = 0; attempt < 100; attempt++) await post("/api/events/import", forged);
  expect(countDrops("rate_limited")).toBe(0);
  for (let attempt = 0; attempt < 100; attempt++) await post("/api/events/import", first);
  expect(countDrops("rate_limited")).toBeGreaterThan(0);
  expect((await post("/api/events/import", importBy(bob, 50))).status).toBe(200);
  expect(nara.ledger.count()).toBe(100);
});

test("a body of sixteen megabytes of invalid UTF-8 is rejected", async () => {
  const { nara, post } = createScene();
  const broken = new Uint8Array(16 * 1024 * 1024).fill(0xc3);
  expect((await post("/api/events/import", broken)).status).toBe(400);
  expect(nara.ledger.count()).toBe(0);
});
