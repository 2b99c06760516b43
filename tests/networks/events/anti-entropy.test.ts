/** Tests that events which no zine has delivered still reach everybody (promise 11). */
import { expect, test } from "vitest";
import { nsOfMs } from "../../../src/nara/base/nanoseconds.ts";
import type { MeshSend, MeshTransport } from "../../../src/nara/base/ports.ts";
import { pick } from "../../../src/nara/base/random.ts";
import { err, ok } from "../../../src/nara/base/result.ts";
import { encodeBase64 } from "../../../src/nara/codec/base64.ts";
import { fromUtf8 } from "../../../src/nara/codec/utf8.ts";
import { heyTherePayload } from "../../../src/nara/events/presence.ts";
import {
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../../../src/nara/events/sync-event.ts";
import { createIdentity } from "../../../src/nara/identity/identity.ts";
import { defaultPreferences } from "../../../src/nara/identity/preferences.ts";
import { bindSoul } from "../../../src/nara/identity/soul.ts";
import type { Nara } from "../../../src/nara/nara.ts";
import { historyService } from "../../../src/nara/services/history/history.ts";
import { maxMissingKeys } from "../../../src/nara/services/history/missing-keys.ts";
import { maxChanges, windowSize } from "../../../src/nara/sync/changes.ts";
import { testIdentityNamed } from "../../../src/nara/testing/mesh-nara.ts";
import { storesSocial } from "../../../src/nara/trust/personality-filter.ts";
import { createSeededRandom } from "../../../src/simulation/seeded-random.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createNetwork, seedOf } from "../../support/network.ts";

const crypto = createSimulatedCrypto();
const hourMs = 3_600_000;

/** Finds a soul that stores random teases, or one that ignores them if the name says "chill". */
function soulOf(name: string) {
  for (let index = 0; ; index++) {
    const seed = `${index} ${name}`;
    const { personality, soul } = createIdentity(bindSoul(seedOf(seed), name), name);
    if (storesSocial(personality, "tease", "random") !== name.startsWith("chill"))
      return { name, seed, publicKey: encodeBase64(crypto.keyPair(soul.seed).publicKey) };
  }
}

async function startScene(residentNames: readonly string[], otherNames: readonly string[]) {
  const network = createNetwork({ crypto, meshLatencyMs: 10, plazaLatencyMs: 10 });
  const { clock } = network;
  let devices = 0;
  const join = (name: string, wrapMesh = (mesh: MeshTransport) => mesh): Nara =>
    network.join(name, {
      wrapMesh,
      seed: soulOf(name).seed,
      meshIp: `100.64.0.${++devices}`,
      bootstrapPeers: residentNames.map(soulOf),
      preferences: { ...defaultPreferences, teasesOthers: false },
    });
  const residents = residentNames.map((name) => join(name));
  const others = otherNames.map((name) => join(name));
  await clock.pass({ minutes: 3 });

  /** Returns the hey_there and the teases of a nara that left before anybody else came. */
  const eventsOf = (name: string, count = 1, ageMs = hourMs, target = otherNames[0]!) => {
    const author = testIdentityNamed(name, crypto);
    const sign = (event: SyncEvent) => signSyncEvent(event, name, author.keyPair);
    const atNs = clock.nowNs() - nsOfMs(ageMs);
    const payload = { type: "tease", actor: name, target, reason: "random" };
    return {
      author,
      greeting: sign(newSyncEvent("hey-there", atNs, heyTherePayload({ ...author, meshIp: "" }))),
      teases: Array.from({ length: count }, (_, index) =>
        sign(newSyncEvent("social", atNs + nsOfMs(index), payload)),
      ),
    };
  };
  const add = (nara: Nara, events: readonly SyncEvent[]) =>
    nara.runtime.ingestion.ingest(events, { path: "import", from: nara.name });
  /** Gives one nara teases that are too old for any zine. */
  const plant = async (holder: Nara, ...options: Parameters<typeof eventsOf>) => {
    const { greeting, teases } = eventsOf(...options);
    expect((await add(holder, [greeting, ...teases])).added).toBe(1 + teases.length);
    return teases;
  };
  /** Returns the requests for events by id that are sent in the given time. */
  const fetchesDuring = async (minutes: number) => {
    const before = network.mesh.traffic.length;
    await clock.pass({ minutes });
    return network.mesh.traffic
      .slice(before)
      .map(({ request }) => fromUtf8(request.body))
      .filter((body) => body.includes('"greetings":false'));
  };
  return { ...network, residents, others, join, eventsOf, add, plant, fetchesDuring };
}

const heldBy = ({ runtime }: Nara, events: readonly SyncEvent[]) =>
  events.filter(({ id }) => runtime.ledger.has(id));

test.each([
  ["equal peers", []],
  ["a village", ["chill-rita", "rosa", "ruth"]],
  ["a village whose residents ignore them", ["chill-rita", "chill-rosa"]],
])("in %s, old teases reach all who want them, and are then left alone", async (_, residents) => {
  const scene = await startScene(residents, ["ana", "bob", "chill-cleo"]);
  const all = [...scene.residents, ...scene.others];
  const attentive = all.filter(({ name }) => !name.startsWith("chill"));
  const teases: SyncEvent[] = [];
  for (const nara of attentive) teases.push(...(await scene.plant(nara, `guest-of-${nara.name}`)));
  await scene.clock.pass({ minutes: 25 });
  for (const nara of all)
    expect(heldBy(nara, teases), nara.name).toEqual(attentive.includes(nara) ? teases : []);
  expect(await scene.fetchesDuring(12)).toEqual([]);
  expect(scene.errors).toEqual([]);
});

test("a feed is read to its end, and again from its start after the peer has restarted", async () => {
  const scene = await startScene([], ["ana", "bob"]);
  const [ana, bob] = scene.others as [Nara, Nara];
  const many = await scene.plant(bob, "guest", 2 * maxChanges + 1);
  await scene.clock.pass({ minutes: 3 });
  expect(heldBy(ana, many)).toHaveLength(many.length);
  await Promise.all([bob.stop(), scene.clock.pass({ seconds: 10 })]);
  const first = await scene.plant(scene.join("bob"), "other-guest");
  await scene.clock.pass({ minutes: 5 });
  expect(heldBy(ana, first)).toEqual(first);
});

test.each(["proven", "provisional"])(
  "a tease is not skipped if its %s key is late",
  async (key) => {
    const scene = await startScene([], ["ana", "bob"]);
    const [ana, bob] = scene.others as [Nara, Nara];
    const { author, greeting, teases } = scene.eventsOf("guest");
    bob.runtime.directory.pin(author.name, author.id, author.publicKey);
    await scene.add(bob, teases);
    await scene.clock.pass({ minutes: 10 });
    expect(await scene.fetchesDuring(6)).toEqual([]);
    expect(heldBy(ana, teases)).toEqual([]);
    if (key === "proven") await scene.add(ana, [greeting]);
    else ana.runtime.directory.pin(author.name, author.id, author.publicKey, "newspaper");
    await scene.clock.pass({ minutes: 3 });
    expect(heldBy(ana, teases)).toEqual(teases);
  },
);

test.each([50, maxMissingKeys + 100])(
  "a late key still counts after %i names without any",
  async (count) => {
    const scene = await startScene([], ["ana", "bob"]);
    const [ana, bob] = scene.others as [Nara, Nara];
    const plantWithoutGreeting = async (name: string) => {
      const events = scene.eventsOf(name);
      bob.runtime.directory.pin(name, undefined, events.author.publicKey);
      await scene.add(bob, events.teases);
      return events;
    };
    for (let index = 0; index < count; index++) await plantWithoutGreeting(`before-${index}`);
    const { greeting, teases } = await plantWithoutGreeting("guest");
    await scene.clock.pass({ minutes: 5 });
    for (let index = 0; index < count; index++) await plantWithoutGreeting(`after-${index}`);
    await scene.clock.pass({ minutes: 5 });
    await scene.add(ana, [greeting]);
    await scene.clock.pass({ minutes: 5 });
    expect(heldBy(ana, teases)).toEqual(teases);
  },
);

test("a page of events that only one of two peers can verify does not block their feed", async () => {
  const scene = await startScene([], ["alice", "bob"]);
  const [alice, bob] = scene.others as [Nara, Nara];
  // A stranger gives them different keys for one name.
  bob.runtime.directory.pin("twin", undefined, testIdentityNamed("other twin", crypto).publicKey);
  const disputed = await scene.plant(alice, "twin", 600);
  const later = await scene.plant(alice, "guest");
  await scene.clock.pass({ minutes: 10 });
  expect(heldBy(bob, [...disputed, ...later])).toEqual(later);
  expect(await scene.fetchesDuring(12)).toEqual([]);

  // The server vouches for Alice's key.
  bob.runtime.directory.pin(
    "twin",
    undefined,
    testIdentityNamed("twin", crypto).publicKey,
    "server",
  );
  await scene.clock.pass({ minutes: 10 });
  expect(heldBy(bob, disputed)).toHaveLength(disputed.length);
});

test("the events of an expired nara are not passed around", async () => {
  const scene = await startScene([], ["ana", "bob"]);
  const [ana, bob] = scene.others as [Nara, Nara];
  const teases = await scene.plant(bob, "guest", 1, 100 * 24 * hourMs);
  await scene.clock.pass({ minutes: 3 });
  expect(heldBy(bob, teases)).toEqual(teases);
  expect(heldBy(ana, teases)).toEqual([]);
});

test("a page starts from a window of the latest teases, however many authors they have", async () => {
  const scene = await startScene(["rosa"], ["ana"]);
  const teases: SyncEvent[] = [];
  for (let index = 0; index < 150; index++)
    teases.push(
      ...(await scene.plant(scene.residents[0]!, `guest-${index}`, 4, hourMs - 10 * index)),
    );
  const page = scene.join("page");
  await scene.clock.pass({ minutes: 10 });
  expect(heldBy(page, teases).length).toBeLessThanOrEqual(windowSize);
  // The window also holds a few events about the naras that have just arrived.
  expect(heldBy(page, teases.slice(-490))).toHaveLength(490);
});

test.each([
  ["an equal peer", [], 5],
  ["a page", ["rosa"], 3],
])("%s has old events within seconds of its hey_there", async (_, residents, seconds) => {
  const scene = await startScene(residents, ["ana"]);
  const teases = await scene.plant(scene.residents[0] ?? scene.others[0]!, "guest");
  const newcomer = scene.join("newcomer");
  while (scene.published("nara/plaza/hey_there", "newcomer").length === 0)
    await scene.clock.pass({ ms: 100 });
  await scene.clock.pass({ seconds });
  expect(heldBy(newcomer, teases)).toEqual(teases);
});

test.each(
  ["a page", "an equal peer"].flatMap((role) => [1, 2, 3].map((seed) => [role, seed] as const)),
)(
  "%s whose wait for the history has ended under load gets all of it by itself (seed %i)",
  async (role, seed) => {
    const scene = await startScene(role === "a page" ? ["chill-rita", "rosa"] : [], ["ana"]);
    const teases: SyncEvent[] = [];
    for (let index = 0; index < 12; index++)
      teases.push(
        ...(await scene.plant(
          scene.residents[1] ?? scene.others[0]!,
          `guest-${index}`,
          200,
          hourMs,
          `guest-${index ^ 1}`,
        )),
      );
    const random = createSeededRandom(`${role} ${seed}`);
    let isUnderLoad = true;
    const faults: readonly MeshSend[] = [
      async () => err({ type: "unreachable", message: "" }),
      async () => ok({ status: 503, headers: new Map(), body: new Uint8Array() }),
      () => new Promise(() => {}),
    ];
    const reader = scene.join("reader", (mesh) => ({
      ...mesh,
      send: (...request) =>
        (isUnderLoad && random.fraction() < 0.3 * seed ? pick(faults, random)! : mesh.send)(
          ...request,
        ),
    }));
    const waiting = new AbortController();
    void reader.runtime.apiOf(historyService).waitUntilComplete(waiting.signal);
    await scene.clock.pass({ seconds: Math.floor(30 * random.fraction()) });
    waiting.abort();
    await scene.clock.pass({ seconds: Math.floor(600 * random.fraction()) });
    isUnderLoad = false;
    await scene.clock.pass({ minutes: 3 });
    expect(heldBy(reader, teases)).toHaveLength(teases.length);
    expect(scene.errors).toEqual([]);
  },
);

test("an empty ledger gets the events without a round of ids, and each only once", async () => {
  const scene = await startScene(["rosa", "ruth"], ["ana"]);
  const teases = await scene.plant(scene.residents[0]!, "guest", 600);
  await scene.clock.pass({ minutes: 10 });
  const page = scene.join("page");
  const before = scene.mesh.traffic.length;
  void page.runtime.apiOf(historyService).waitUntilComplete();
  await scene.clock.pass({ minutes: 1 });
  expect(heldBy(page, teases)).toHaveLength(teases.length);
  const received = scene.mesh.traffic
    .slice(before)
    .filter(({ from }) => from === page.runtime.mesh.address())
    .map(({ response }) => fromUtf8(response.body))
    .join();
  for (const { id, sig } of teases)
    expect([received.includes(id), received.split(sig).length - 1]).toEqual([false, 1]);
});

test("pages shrink during a spell of timeouts, and then grow back to their full size", async () => {
  const scene = await startScene(["ana"], []);
  const limits: number[] = [];
  scene.join("carol", (mesh) => ({
    ...mesh,
    async send(url, request, options) {
      const isFeed = request.target === "/events/feed";
      if (isFeed && limits.push(JSON.parse(fromUtf8(request.body)).limit) <= 2)
        return err({ type: "timeout", message: "timeout" });
      return mesh.send(url, request, options);
    },
  }));
  await scene.clock.pass({ minutes: 20 });
  expect([Math.min(...limits), limits.at(-1)]).toEqual([maxChanges / 16, maxChanges]);
});

test.each([1, 2, 3])(
  "a source that fails after %i requests keeps the history incomplete",
  async (allowed) => {
    const scene = await startScene([], ["ana", "chill-bob"]);
    const teases = await scene.plant(scene.others[0]!, "guest", maxChanges + 500, hourMs, "other");
    const link = { allowed, requests: 0 };
    const busy = ok({ status: 429, headers: new Map(), body: new Uint8Array() });
    const carol = scene.join("carol", (mesh) => ({
      ...mesh,
      send: async (url, request, limits) =>
        url.includes("100.64.0.1:") &&
        request.target === "/events/feed" &&
        ++link.requests > link.allowed
          ? busy
          : mesh.send(url, request, limits),
    }));
    const counted = carol.runtime
      .apiOf(historyService)
      .waitUntilComplete()
      .then(() => heldBy(carol, teases).length);
    await scene.clock.pass({ seconds: 25 });
    link.allowed = Infinity;
    await scene.clock.pass({ minutes: 2 });
    expect(await counted).toBe(teases.length);
  },
);
