/** Attacks on the time that a nara spends on answers. */

import { beforeEach, expect, test } from "vitest";
import { maxAnsweringBurstMs } from "../../src/nara/base/limits.ts";
import type { MeshHeaders, MeshResponse } from "../../src/nara/base/ports.ts";
import type { TierOf } from "../../src/nara/base/tiers.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { newSyncEvent } from "../../src/nara/events/sync-event.ts";
import { costOfAdding, createWorkBudget } from "../../src/nara/mesh/endpoints/work-budget.ts";
import { signRequest } from "../../src/nara/mesh/wire/auth.ts";
import { sourceHeader } from "../../src/nara/mesh/wire/http.ts";
import { zineText } from "../../src/nara/testing/event-lists.ts";
import { createMeshNara, type MeshNara, personNamed } from "../../src/nara/testing/mesh-nara.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { createVirtualClock, type VirtualClock } from "../../src/nara/testing/virtual-clock.ts";
import { createWebApiFixture } from "../../src/nara/testing/web-api-fixture.ts";

type Person = ReturnType<typeof personNamed>;

const crypto = createSimulatedCrypto();
const person = (name: string): Person => personNamed(name, crypto);
const [alice, bob, mallory] = [person("alice"), person("bob"), person("mallory")];
/** Time for one answer with events. It has two signatures, which take half of this each. */
const answerMs = 20;
/**
 * Requests of a nara with the longest memory and one neighbour when it starts: 16 samples and 32
 * pages.
 */
const wakingRequests = 48;

let clock: VirtualClock;
let nara: MeshNara;

/** The nara is bob. He has known alice for a day. */
beforeEach(async () => {
  clock = createVirtualClock();
  let workedMs = 0;
  const slowClock = { ...clock, monotonicMs: () => clock.monotonicMs() + workedMs };
  const sign = (message: Uint8Array): Uint8Array => {
    workedMs += answerMs / 2;
    return bob.keyPair.sign(message);
  };
  /** All naras are online since bob has met them. */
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

const pinKeyOf = ({ name, id, publicKey }: Person): void => {
  nara.keyring.pin(name, id, publicKey);
};

const signedHeaders = (person: Person, path: string): MeshHeaders =>
  new Map(signRequest(person, clock.nowNs(), { method: "POST", path }));

const post = (target: string, headers: MeshHeaders, body: Uint8Array): Promise<MeshResponse> =>
  nara.ask({ method: "POST", target, headers, body });

const sampleFor = ({ name }: Person): Uint8Array => utf8(`{"from":"${name}","mode":"sample"}`);

/** Requests a sample of events, a millisecond after the last request. By default, each nara has its own source. */
const askForEvents = async (person: Person, source = person.name): Promise<MeshResponse> => {
  await clock.pass({ ms: 1 });
  const headers = new Map([...signedHeaders(person, "/events/sync"), [sourceHeader, source]]);
  return post("/events/sync", headers, sampleFor(person));
};

const get = (target: string): Promise<MeshResponse> =>
  nara.ask({ method: "GET", target, headers: new Map(), body: new Uint8Array() });

test("a nara that requests events without pause is told when to try again, and others are answered", async () => {
  pinKeyOf(mallory);
  let answers = 0;
  let last = await askForEvents(alice);
  for (; last.status === 200 && answers < 500; answers++) last = await askForEvents(alice);
  expect(last.status).toBe(429);
  expect((await askForEvents(mallory)).status).toBe(200);
  expect(new TextDecoder().decode(last.body)).toMatch(/^Too busy to answer you now\. Ask again in/);
  expect(nara.drops).toContain("rate_limited");

  const retryAfterS = Number(last.headers.get("retry-after"));
  await clock.pass({ seconds: retryAfterS });
  expect((await askForEvents(alice)).status).toBe(200);
});

test("requests of many new keys are refused before those of a nara that is known for longer", async () => {
  const statuses: number[] = [];
  for (let count = 0; count < 300; count++) {
    const newcomer = person(`new-${count}`);
    pinKeyOf(newcomer);
    statuses.push((await askForEvents(newcomer)).status);
  }
  const answered = statuses.filter((status) => status === 200).length;
  expect(answered * answerMs).toBeGreaterThan(0.4 * maxAnsweringBurstMs);
  expect(answered * answerMs).toBeLessThanOrEqual(0.55 * maxAnsweringBurstMs);
  expect((await get("/api/checkpoints/all")).status).toBe(429);
  expect((await askForEvents(alice)).status).toBe(200);
  expect((await get("/ping")).status).toBe(200);
});

test("one source with 900 keys cannot block the start of an equally new nara", async () => {
  const carol = person("carol");
  const invented = Array.from({ length: 900 }, (_, count) => person(`invented-${count}`));
  [carol, ...invented].forEach(pinKeyOf);
  let asked = 0;
  const flood = async (): Promise<void> => {
    let status = 200;
    while (status === 200) {
      ({ status } = await askForEvents(invented[asked++ % invented.length] ?? mallory, "attacker"));
    }
  };
  const expectAnswersDuringFlood = async (answers: number): Promise<void> => {
    for (let count = 0; count < answers; count++) {
      await flood();
      expect((await askForEvents(carol)).status).toBe(200);
    }
  };
  await expectAnswersDuringFlood(wakingRequests / 2);
  for (let second = 0; second < 600; second++) {
    await flood();
    await clock.pass({ seconds: 1 });
  }
  await expectAnswersDuringFlood(wakingRequests);
});

test("twenty keys at twenty sources cannot keep out a nara that has stayed, and has had answers", async () => {
  const carol = person("carol");
  pinKeyOf(carol);
  for (let count = 0; count < 20; count++) await askForEvents(carol);
  await clock.pass({ minutes: 10 });
  const invented = Array.from({ length: 20 }, (_, count) => person(`invented-${count}`));
  invented.forEach(pinKeyOf);
  const statuses: number[] = [];
  for (let second = 0; second < 40; second++) {
    for (let round = 0; round < 2; round++) {
      for (const attacker of invented) await askForEvents(attacker);
    }
    if (second >= 20) statuses.push((await askForEvents(carol)).status);
    await clock.pass({ seconds: 1 });
  }
  expect(statuses).toEqual(Array(20).fill(200));
});

test("new keys cannot use up the answers for an older nara at the same source", async () => {
  for (let count = 0; count < 300; count++) {
    const newcomer = person(`new-${count}`);
    pinKeyOf(newcomer);
    await askForEvents(newcomer, "office");
  }
  for (let count = 0; count < wakingRequests; count++) {
    expect((await askForEvents(alice, "office")).status).toBe(200);
  }
});

test("a nara that crashes and restarts within a minute gets all its answers", async () => {
  const carol = person("carol");
  pinKeyOf(carol);
  for (let boot = 0; boot < 2; boot++) {
    for (let count = 0; count < wakingRequests; count++) {
      expect((await askForEvents(carol)).status).toBe(200);
    }
    await clock.pass({ minutes: 1 });
  }
});

test("headers that alice signed for another nara cannot use up her budget", async () => {
  const alicesAnswers: number[] = [];
  let copiedHeaders = signedHeaders(alice, "/events/sync");
  for (let second = 0; second < 120; second++) {
    // Alice sends requests to mallory too, and mallory sends alice's headers to bob.
    if (second % 25 === 0) copiedHeaders = signedHeaders(alice, "/events/sync");
    for (let count = 0; count < 100; count++) {
      if ((await post("/events/sync", copiedHeaders, sampleFor(alice))).status !== 200) break;
    }
    if (second % 2 === 0) alicesAnswers.push((await askForEvents(alice)).status);
    await clock.pass({ seconds: 1 });
  }
  expect(alicesAnswers).toEqual(Array(60).fill(200));
});

test("junk with the copied headers of alice's zine cannot use up her budget", async () => {
  const copiedHeaders = signedHeaders(alice, "/gossip/zine");
  for (let count = 0; count < 20; count++) {
    await post("/gossip/zine", copiedHeaders, new Uint8Array(4_000_000 + count).fill(0x20));
  }
  expect((await askForEvents(alice)).status).toBe(200);
  const zine = utf8(zineText([], alice, clock.nowNs()));
  expect((await post("/gossip/zine", signedHeaders(alice, "/gossip/zine"), zine)).status).toBe(200);
});

test("a nara that is busy with unknown callers refuses more of them, but answers its owner", async () => {
  const workBudget = createWorkBudget({ clock, tierOf: () => "new" });
  const scene = createWebApiFixture({ more: { workBudget } });
  expect((await scene.get("/narae.json")).status).toBe(200);
  workBudget.spend({ name: "", source: "" }, maxAnsweringBurstMs / 2);
  expect((await scene.get("/narae.json")).status).toBe(429);
  expect(scene.drops).toEqual(["rate_limited"]);
  // The owner's routes are still served. This one accepts only POST.
  expect((await scene.get("/api/stash/update", scene.alice)).status).toBe(405);
});

test("one source that sends requests without a name and without pause leaves answers for others", async () => {
  for (const target of ["/narae.json", "/api/checkpoints/all"]) {
    let nowMs = 0;
    const slowClock = { monotonicMs: () => (nowMs += answerMs) };
    const workBudget = createWorkBudget({ clock: slowClock, tierOf: () => "new" });
    const mesh = createMeshNara({ me: bob, ...bob, clock, known: [], more: { workBudget } });
    const { api } = createWebApiFixture({ more: { workBudget } });
    const handle = target === "/narae.json" ? api.handle : mesh.ask;
    const ask = async (source: string): Promise<number> => {
      const headers = new Map([[sourceHeader, source]]);
      return (await handle({ method: "GET", target, headers, body: new Uint8Array() })).status;
    };
    let answers = 0;
    while (answers < 1_000 && (await ask("flood")) === 200) answers++;
    expect([target, answers < 1_000, await ask("other")]).toEqual([target, true, 200]);
  }
});

test("a checkpoint without votes costs its sender as much as any other event", async () => {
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
