/**
 * Very large bodies and lists in requests. They are limited and counted, and do not delay other
 * callers.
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
import { createMeshNara, type MeshNara, personNamed } from "../../src/nara/testing/mesh-nara.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { createVirtualClock, type VirtualClock } from "../../src/nara/testing/virtual-clock.ts";

const crypto = createSimulatedCrypto();
const alice = personNamed("alice", crypto);
const bob = personNamed("bob", crypto);
const mallory = personNamed("mallory", crypto);

type Person = typeof alice;

const teaseOf = (by: Person, tsNs: bigint) =>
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
  /** Sends a request and runs the event loop until it is answered. */
  post(path: string, body: Uint8Array, by?: Person): Promise<MeshResponse>;
  /** How often the nara yielded to the event loop. */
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
      let answer: MeshResponse | undefined;
      const request = { method: "POST", target: path, headers: new Map(headers), body };
      void nara.ask(request).then((given) => {
        answer = given;
      });
      // The number of turns is not limited, because the code for imports is loaded on first use.
      while (answer === undefined) {
        await new Promise((resolve) => setImmediate(resolve));
        await clock.pass({ ms: 0 });
      }
      return answer;
    },
    yields: () => yields,
    countDrops: (reason) => nara.drops.filter((drop) => drop === reason).length,
  };
}

/** A zine with these encoded events, signed for these ids. */
function zineOf(by: Person, atNs: bigint, ids: readonly string[], events: string): Uint8Array {
  const atS = atNs / 1_000_000_000n;
  const signature = encodeBase64(by.keyPair.sign(listDigest(`${by.name}:${atS}:`, ids)));
  return utf8(
    `{"from":"${by.name}","created_at":${atS},"events":[${events}],"signature":"${signature}"}`,
  );
}

test("of a hundred thousand events in one signed zine only a batch is checked, and other callers are answered", async () => {
  const { clock, nara, post, yields, countDrops } = createScene();
  const one = teaseOf(mallory, clock.nowNs());
  const forged = Array<string>(100_000).fill(`{"id":"${"0".repeat(32)}"}`);
  const ids = Array<string>(99_999).fill("0".repeat(32));
  const body = zineOf(
    mallory,
    clock.nowNs(),
    [one.id, ...ids],
    [encodeSyncEvent(one), ...forged.slice(1)].join(","),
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

test("reading a zine of ten megabytes yields to the event loop", async () => {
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

test("a nara that sends too much is refused, and others are answered", async () => {
  const { clock, nara, post, countDrops } = createScene();
  await clock.pass({ hours: 1 });
  const rubbish = new Uint8Array(10_000_000).fill(0x20);
  const statuses: number[] = [];
  for (let attempt = 0; attempt < 12; attempt++) {
    statuses.push((await post("/gossip/zine", rubbish, mallory)).status);
  }
  const read = statuses.indexOf(429);
  expect(read).toBeGreaterThan(0);
  expect(new Set(statuses.slice(read))).toEqual(new Set([429]));
  expect(countDrops("rate_limited")).toBe(12 - read);
  const honest = zineText([teaseOf(alice, clock.nowNs())], alice, clock.nowNs());
  expect((await post("/gossip/zine", utf8(honest), alice)).status).toBe(200);
  expect(nara.ledger.count()).toBe(1);
  await clock.pass({ minutes: 2 });
  expect((await post("/gossip/zine", rubbish, mallory)).status).toBe(400);
});

test("a nara that sends zines full of invented naras is refused", async () => {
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

test("forged imports have a limit, and the owner's imports have none", async () => {
  const { clock, nara, post, countDrops } = createScene();
  const events = Array.from({ length: 2000 }, (_, at) =>
    teaseOf(alice, clock.nowNs() - BigInt(at)),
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

test("forged and repeated imports do not block the imports of the owner", async () => {
  const { clock, nara, post, countDrops } = createScene();
  const events = Array.from({ length: 100 }, (_, at) => teaseOf(alice, clock.nowNs() - BigInt(at)));
  const importBy = (person: Person, from: number) =>
    utf8(writeImportRequest(events.slice(from, from + 50), person.keyPair, clock.nowNs()));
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

test("a body of sixteen megabytes of invalid bytes is refused", async () => {
  const { nara, post } = createScene();
  const broken = new Uint8Array(16 * 1024 * 1024).fill(0xc3);
  expect((await post("/api/events/import", broken)).status).toBe(400);
  expect(nara.ledger.count()).toBe(0);
});
