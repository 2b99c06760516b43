/**
 * Tests denial-of-service attacks on the work budget, which limits the CPU time that a nara spends
 * on responses to mesh and web API requests.
 */

import { beforeEach, expect, test } from "vitest";
import { maxServingBurstMs } from "../../src/nara/base/limits.ts";
import type { MeshHeaders, MeshResponse } from "../../src/nara/base/ports.ts";
import type { TierOf } from "../../src/nara/base/tiers.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { newSyncEvent } from "../../src/nara/events/sync-event.ts";
import { costOfAdding, createWorkBudget } from "../../src/nara/mesh/endpoints/work-budget.ts";
import { signRequest } from "../../src/nara/mesh/wire/auth.ts";
import { clientIpHeader } from "../../src/nara/mesh/wire/http.ts";
import { zineText } from "../../src/nara/testing/event-lists.ts";
import {
  createMeshNara,
  type MeshNara,
  testIdentityNamed,
} from "../../src/nara/testing/mesh-nara.ts";
import { createWebApiFixture } from "../../src/nara/testing/web-api-fixture.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createVirtualClock, type VirtualClock } from "../../src/simulation/virtual-clock.ts";

type Identity = ReturnType<typeof testIdentityNamed>;

const crypto = createSimulatedCrypto();
const identity = (name: string): Identity => testIdentityNamed(name, crypto);
const [alice, bob, mallory] = [identity("alice"), identity("bob"), identity("mallory")];
/**
 * Simulated CPU time of one sync response. A response has two signatures, each of which takes half
 * of this time.
 */
const responseMs = 20;
/**
 * Number of requests that a nara sends at startup if it has the largest memory profile and one
 * neighbour: 16 samples and 32 pages.
 */
const startupRequests = 48;

let clock: VirtualClock;
let nara: MeshNara;

/** The nara under test is bob, who has known alice for a day. */
beforeEach(async () => {
  clock = createVirtualClock();
  let workedMs = 0;
  const slowClock = { ...clock, monotonicMs: () => clock.monotonicMs() + workedMs };
  const sign = (message: Uint8Array): Uint8Array => {
    workedMs += responseMs / 2;
    return bob.keyPair.sign(message);
  };
  /** Treats each nara as online since bob pinned its key. */
  const tierOf: TierOf = (name) => {
    const minutes =
      (slowClock.monotonicMs() - (nara.keyring.pinnedAtMs(name) ?? Infinity)) / 60_000;
    return minutes >= 1440 ? "trusted" : minutes >= 10 ? "stayed" : "new";
  };
  nara = createMeshNara({
    me: bob,
    keyPair: { ...bob.keyPair, sign },
    clock: slowClock,
    crypto,
    known: [alice],
    more: { workBudget: createWorkBudget({ clock: slowClock, tierOf }) },
  });
  await clock.pass({ days: 1 });
});

const pinKey = ({ name, id, publicKey }: Identity): void => {
  nara.keyring.pin(name, id, publicKey);
};

const signedHeaders = (identity: Identity, path: string): MeshHeaders =>
  new Map(signRequest(identity, clock.nowNs(), { method: "POST", path }));

const post = (target: string, headers: MeshHeaders, body: Uint8Array): Promise<MeshResponse> =>
  nara.handle({ method: "POST", target, headers, body });

const sampleFor = ({ name }: Identity): Uint8Array => utf8(`{"from":"${name}","mode":"sample"}`);

/**
 * Advances the clock by 1 ms and requests a sample of events. By default, each nara has its own
 * client IP.
 */
const requestEvents = async (
  identity: Identity,
  clientIp = identity.name,
): Promise<MeshResponse> => {
  await clock.pass({ ms: 1 });
  const headers = new Map([...signedHeaders(identity, "/events/sync"), [clientIpHeader, clientIp]]);
  return post("/events/sync", headers, sampleFor(identity));
};

const get = (target: string): Promise<MeshResponse> =>
  nara.handle({ method: "GET", target, headers: new Map(), body: new Uint8Array() });

test("a nara that floods sync requests gets 429 with Retry-After, and other naras are still served", async () => {
  pinKey(mallory);
  let served = 0;
  let last = await requestEvents(alice);
  for (; last.status === 200 && served < 500; served++) last = await requestEvents(alice);
  expect(last.status).toBe(429);
  expect((await requestEvents(mallory)).status).toBe(200);
  expect(new TextDecoder().decode(last.body)).toMatch(/^Too busy to answer you now\. Ask again in/);
  expect(nara.drops).toContain("rate_limited");

  const retryAfterS = Number(last.headers.get("retry-after"));
  await clock.pass({ seconds: retryAfterS });
  expect((await requestEvents(alice)).status).toBe(200);
});

test("requests from many new keys are rejected before those from a long-known nara", async () => {
  const statuses: number[] = [];
  for (let count = 0; count < 300; count++) {
    const newcomer = identity(`new-${count}`);
    pinKey(newcomer);
    statuses.push((await requestEvents(newcomer)).status);
  }
  const served = statuses.filter((status) => status === 200).length;
  expect(served * responseMs).toBeGreaterThan(0.4 * maxServingBurstMs);
  expect(served * responseMs).toBeLessThanOrEqual(0.55 * maxServingBurstMs);
  expect((await get("/api/checkpoints/all")).status).toBe(429);
  expect((await requestEvents(alice)).status).toBe(200);
  expect((await get("/ping")).status).toBe(200);
});

test("one client IP with 900 Sybil identities cannot block the startup of an equally new nara", async () => {
  const carol = identity("carol");
  const sybils = Array.from({ length: 900 }, (_, count) => identity(`invented-${count}`));
  [carol, ...sybils].forEach(pinKey);
  let sent = 0;
  const flood = async (): Promise<void> => {
    let status = 200;
    while (status === 200) {
      ({ status } = await requestEvents(sybils[sent++ % sybils.length] ?? mallory, "attacker"));
    }
  };
  const expectServedDuringFlood = async (requests: number): Promise<void> => {
    for (let count = 0; count < requests; count++) {
      await flood();
      expect((await requestEvents(carol)).status).toBe(200);
    }
  };
  await expectServedDuringFlood(startupRequests / 2);
  for (let second = 0; second < 600; second++) {
    await flood();
    await clock.pass({ seconds: 1 });
  }
  await expectServedDuringFlood(startupRequests);
});

test("twenty keys on twenty client IPs cannot starve an established nara that was served before", async () => {
  const carol = identity("carol");
  pinKey(carol);
  for (let count = 0; count < 20; count++) await requestEvents(carol);
  await clock.pass({ minutes: 10 });
  const sybils = Array.from({ length: 20 }, (_, count) => identity(`invented-${count}`));
  sybils.forEach(pinKey);
  const statuses: number[] = [];
  for (let second = 0; second < 40; second++) {
    for (let round = 0; round < 2; round++) {
      for (const attacker of sybils) await requestEvents(attacker);
    }
    if (second >= 20) statuses.push((await requestEvents(carol)).status);
    await clock.pass({ seconds: 1 });
  }
  expect(statuses).toEqual(Array(20).fill(200));
});

test("new keys cannot exhaust the budget of an older nara behind the same client IP", async () => {
  for (let count = 0; count < 300; count++) {
    const newcomer = identity(`new-${count}`);
    pinKey(newcomer);
    await requestEvents(newcomer, "office");
  }
  for (let count = 0; count < startupRequests; count++) {
    expect((await requestEvents(alice, "office")).status).toBe(200);
  }
});

test("a nara that crashes and restarts within a minute is not rate-limited", async () => {
  const carol = identity("carol");
  pinKey(carol);
  for (let boot = 0; boot < 2; boot++) {
    for (let count = 0; count < startupRequests; count++) {
      expect((await requestEvents(carol)).status).toBe(200);
    }
    await clock.pass({ minutes: 1 });
  }
});

test("replayed headers that alice signed for another nara cannot exhaust her budget", async () => {
  const alicesStatuses: number[] = [];
  let replayedHeaders = signedHeaders(alice, "/events/sync");
  for (let second = 0; second < 120; second++) {
    // Alice also sends requests to mallory, who replays their signed headers to bob.
    if (second % 25 === 0) replayedHeaders = signedHeaders(alice, "/events/sync");
    for (let count = 0; count < 100; count++) {
      if ((await post("/events/sync", replayedHeaders, sampleFor(alice))).status !== 200) break;
    }
    if (second % 2 === 0) alicesStatuses.push((await requestEvents(alice)).status);
    await clock.pass({ seconds: 1 });
  }
  expect(alicesStatuses).toEqual(Array(60).fill(200));
});

test("junk bodies with the replayed headers of alice's zine cannot exhaust her budget", async () => {
  const replayedHeaders = signedHeaders(alice, "/gossip/zine");
  for (let count = 0; count < 20; count++) {
    await post("/gossip/zine", replayedHeaders, new Uint8Array(4_000_000 + count).fill(0x20));
  }
  expect((await requestEvents(alice)).status).toBe(200);
  const zine = utf8(zineText([], alice, clock.nowNs()));
  expect((await post("/gossip/zine", signedHeaders(alice, "/gossip/zine"), zine)).status).toBe(200);
});

test("a nara that is overloaded by anonymous clients rejects them, but serves its own user", async () => {
  const workBudget = createWorkBudget({ clock, tierOf: () => "new" });
  const scene = createWebApiFixture({ more: { workBudget } });
  expect((await scene.get("/narae.json")).status).toBe(200);
  workBudget.spend({ clientIp: undefined }, maxServingBurstMs / 2);
  expect((await scene.get("/narae.json")).status).toBe(429);
  expect(scene.drops).toEqual(["rate_limited"]);
  // The user's own routes are still served. The status is 405 because this one requires POST.
  expect((await scene.get("/api/stash/update", scene.alice)).status).toBe(405);
});

test("a flood of anonymous requests from one client IP does not starve other clients", async () => {
  for (const target of ["/narae.json", "/api/checkpoints/all"]) {
    let nowMs = 0;
    const slowClock = { monotonicMs: () => (nowMs += responseMs) };
    const workBudget = createWorkBudget({ clock: slowClock, tierOf: () => "new" });
    const mesh = createMeshNara({ me: bob, ...bob, clock, known: [], more: { workBudget } });
    const { api } = createWebApiFixture({ more: { workBudget } });
    const handle = target === "/narae.json" ? api.handle : mesh.handle;
    const requestFrom = async (clientIp: string): Promise<number> => {
      const headers = new Map([[clientIpHeader, clientIp]]);
      return (await handle({ method: "GET", target, headers, body: new Uint8Array() })).status;
    };
    let served = 0;
    while (served < 1_000 && (await requestFrom("flood")) === 200) served++;
    expect([target, served < 1_000, await requestFrom("other")]).toEqual([target, true, 200]);
  }
});

test("a checkpoint without votes is charged to its sender like any other event", async () => {
  const spentMs: number[] = [];
  const workBudget = {
    ...createWorkBudget({ clock, tierOf: () => "new" }),
    spend: (_: unknown, workMs: number) => void spentMs.push(workMs),
  };
  nara = createMeshNara({ me: bob, ...bob, clock, crypto, known: [mallory], more: { workBudget } });
  const junk = newSyncEvent("checkpoint", clock.nowNs(), { subject: "alice" });
  const text = zineText([junk], mallory, clock.nowNs());
  const zine = text.replace('"checkpoint":{', '"checkpoint":{"signatures":[],');
  expect(zine).not.toBe(text);
  await post("/gossip/zine", signedHeaders(mallory, "/gossip/zine"), utf8(zine));
  expect(spentMs).toContain(costOfAdding(1, 0));
});
