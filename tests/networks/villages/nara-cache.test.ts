/** Tests what a nara remembers of the others across restarts, for its page and its notifications. */
import { readFileSync } from "node:fs";
import fc from "fast-check";
import { expect, test, vi } from "vitest";
import { type AppNara, createAppNara } from "../../../src/app/app-nara.ts";
import type { AppPortsOptions, DeviceStore } from "../../../src/app/base/app-ports.ts";
import { hpke } from "../../../src/app/base/hpke.ts";
import { pageCacheService } from "../../../src/app/device/page-cache.ts";
import type { CachedNara } from "../../../src/app/services/cached-naras.ts";
import { maxCachedNaras, naraCacheService } from "../../../src/app/services/nara-cache.ts";
import { createIdleNara } from "../../../src/app/testing/idle-nara.ts";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import { pageNeighboursService } from "../../../src/app/view/page-neighbours.ts";
import { withDelta } from "../../../src/app/view/view-parts.ts";
import { defaultPreferences } from "../../../src/nara/identity/preferences.ts";
import { historyService } from "../../../src/nara/services/history/history.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createVirtualClock } from "../../../src/simulation/virtual-clock.ts";
import { createAppNetwork } from "../../support/app-network.ts";
import { browserHost } from "../../support/lively-village.ts";
import { openSleepyVillage, type SleepyVillage } from "../../support/sleepy-village.ts";

const cacheOf = (nara: AppNara) => nara.runtime.apiOf(naraCacheService);
const neighbourOn = (page: AppNara, name: string) =>
  page.view().neighbours.find((neighbour) => neighbour.name === name);
const storedIn = async (device: DeviceStore): Promise<string> =>
  JSON.stringify([...(await device.list("cache of "))]);

/** Ana and Ben meet without residents, and both leave. */
async function meetAmongPeers() {
  const network = createAppNetwork({ crypto: createSimulatedCrypto() });
  const { clock, join } = network;
  const deviceStore = createMemoryDevice();
  const open = async () => {
    const page = join("ana", { deviceStore, services: [pageNeighboursService] });
    await clock.pass({ ms: 1 });
    return page;
  };
  const close = (nara: AppNara) => Promise.all([nara.stop(), clock.pass({ seconds: 5 })]);
  const joinAsBen = (nickname: string, seed = "ben") =>
    join("ben", { seed, host: browserHost, preferences: { ...defaultPreferences, nickname } });
  const [ana, ben] = [await open(), joinAsBen("Ben")];
  await clock.pass({ minutes: 2 });
  const seen = neighbourOn(ana, "ben")!;
  await close(ben);
  await close(ana);
  return { ...network, deviceStore, open, close, joinAsBen, seen };
}

test("without residents, a person whom this device has met sleeps here for a week", async () => {
  const { clock, open, close, seen } = await meetAmongPeers();
  const { publicKey, id, aura, personality } = seen;
  await clock.pass({ hours: 6 * 24 });
  const page = await open();
  expect(page.view().neighbours).toMatchObject([
    { publicKey, id, aura, personality, nickname: "Ben", flair: "🪟", online: "OFFLINE" },
  ]);
  await close(page);
  await clock.pass({ hours: 2 * 24 });
  expect((await open()).view().neighbours).toEqual([]);
});

test("a program lists the same sleepers as a page", async () => {
  const { clock, join, deviceStore, seen } = await meetAmongPeers();
  const program = join("ana", { deviceStore });
  await clock.pass({ ms: 1 });
  expect(program.view().neighbours).toMatchObject([{ publicKey: seen.publicKey, nickname: "Ben" }]);
});

test("a neighbour has its cached appearance before its newspaper arrives", async () => {
  const { clock, open, joinAsBen, seen } = await meetAmongPeers();
  const page = await open();
  joinAsBen("Benny");
  while (page.neighbour("ben") === undefined) await clock.pass({ ms: 10 });
  expect(neighbourOn(page, "ben")).toMatchObject({ aura: seen.aura, nickname: "Ben" });
  await clock.pass({ minutes: 2 });
  expect(cacheOf(page).records.get("ben")?.nickname).toBe("Benny");
});

test("another key gets neither the face nor the nickname of a name's former owner", async () => {
  const { clock, open, joinAsBen, deviceStore, seen } = await meetAmongPeers();
  const page = await open();
  joinAsBen("", "another soul");
  while (page.neighbour("ben") === undefined) await clock.pass({ ms: 10 });
  expect(neighbourOn(page, "ben")?.nickname).toBe("");
  await clock.pass({ seconds: 1 });
  expect(await storedIn(deviceStore)).not.toContain(seen.publicKey);
});

test("a deleted nara's nickname leaves the device for good, and its name is free for another key", async () => {
  const { clock, open, close, joinAsBen, deviceStore, seen } = await meetAmongPeers();
  const first = await open();
  cacheOf(first).setRemoval({ name: "ben", key: seen.publicKey }, "deleted");
  await close(first);
  const page = await open();
  expect(cacheOf(page).removalOf({ name: "ben" })).toBe("deleted");
  expect(cacheOf(page).removalOf({ key: seen.publicKey })).toBe("deleted");
  expect(cacheOf(page).removalOf({ name: "ben", key: "another" })).toBeUndefined();
  joinAsBen("Ben");
  await clock.pass({ minutes: 2 });
  expect(await storedIn(deviceStore)).not.toContain("Ben");
});

test("a neighbour that only stays online causes a write every few minutes", async () => {
  const { clock, open, joinAsBen, deviceStore } = await meetAmongPeers();
  await open();
  joinAsBen("Ben");
  await clock.pass({ minutes: 5 });
  const versions = new Set<string>();
  for (let step = 0; step < 60; step++) {
    versions.add(await storedIn(deviceStore));
    await clock.pass({ seconds: 20 });
  }
  expect(versions.size).toBeGreaterThan(2);
  expect(versions.size).toBeLessThan(10);
});

function addReturningPerson(
  village: SleepyVillage,
  name: string,
  ports: AppPortsOptions,
  villageKind?: "website",
) {
  return village.server.addPage(name, (deps) =>
    createAppNara({
      ...deps,
      ...ports,
      ports: { ...deps.ports, mesh: { ...deps.ports.mesh, ...(villageKind && { villageKind }) } },
      hpke,
      host: browserHost,
      services: [pageCacheService, pageNeighboursService],
    }),
  );
}

test("the residents' word replaces the cache, which stands in for them offline", async () => {
  const village = await openSleepyVillage(1, 2);
  const { clock, server } = village;
  const device = createMemoryDevice();
  const [ana, ben] = [
    addReturningPerson(village, "ana", { device }),
    village.addPerson("ben", "Ben"),
  ];
  await village.open(ben);
  await village.open(ana);
  await village.close(ana);
  await village.during((ben.instance() as AppNara).setPreferences({ nickname: "Benny" }));
  await village.close(ben);

  const reconnect = server.disconnect("ana");
  ana.start();
  const page = ana.instance() as AppNara<typeof pageCacheService>;
  // A page has only the first view and the changes.
  let shown = page.view();
  page.watch((delta) => (shown = withDelta(shown, delta)));
  const listed = () =>
    shown.neighbours.map(({ nickname, online }) => `${nickname} ${online}`).sort();
  await clock.pass({ ms: 100 });
  expect(shown.knownResidents.map(({ character }) => character).sort()).toEqual(["oda", "pim"]);
  await clock.pass({ seconds: 20 });
  expect(listed()).toEqual(["Ben OFFLINE", "Oda ONLINE", "Pim ONLINE"]);
  reconnect();
  await clock.pass({ minutes: 2 });
  expect(listed()).toEqual(["Benny OFFLINE", "Oda ONLINE", "Pim ONLINE"]);

  await village.close(ana);
  await village.restartServer(8 * 24);
  await clock.pass({ minutes: 11 });
  await village.open(ana);
  expect(await storedIn(device)).not.toContain("Benny");
});

test("a visit to a website village stores nothing about its guests", async () => {
  const village = await openSleepyVillage(2, 1);
  const device = createMemoryDevice();
  await village.open(village.addPerson("ben", "Ben"));
  const page = await village.open(addReturningPerson(village, "ana", { device }, "website"));
  expect(neighbourOn(page, "ben")?.nickname).toBe("Ben");
  expect(await storedIn(device)).toBe("[]");
});

test("where there are no residents, a faceless neighbour causes no polling", async () => {
  const { clock, join } = createAppNetwork({ crypto: createSimulatedCrypto() });
  const [ana, ben] = [join("ana"), join("ben")];
  while (ana.neighbour("ben") === undefined) await clock.pass({ ms: 10 });
  await Promise.all([ben.stop(), clock.pass({ minutes: 1 })]);
  expect(ana.neighbour("ben")?.status.aura.primary).toBe("");
  const rankPeers = vi.spyOn(ana.runtime.apiOf(historyService), "rankPeers");
  await clock.pass({ minutes: 1 });
  expect(rankPeers).not.toHaveBeenCalled();
});

async function openIdle(device: DeviceStore, clock = createVirtualClock()) {
  const nara = createIdleNara([pageCacheService], clock, { device });
  await cacheOf(nara).load();
  return nara as AppNara<typeof pageCacheService>;
}

test("the cache of an earlier release's page is taken over whole", async () => {
  const file = new URL("../../fixtures/browser/local-storage.json", import.meta.url);
  const text: string = JSON.parse(readFileSync(file, "utf8"))["nara-tab:known-looks"];
  const entries: [string, string][] = JSON.parse(text);
  const malformed = [["key fox", "null"], ["key owl", '{"id":7}'], []];
  const device = createMemoryDevice();
  const imported = (await openIdle(device)).importPageCache(
    JSON.stringify([...malformed, ...entries]),
  );
  expect((await imported).ok).toBe(true);
  expect([...cacheOf(await openIdle(device)).records.values()]).toMatchObject(
    entries.map(([id, json]) => ({
      publicKey: id.split(" ")[0],
      name: id.split(" ")[1],
      ...JSON.parse(json),
    })),
  );
});

const recordOf = (name: string, firstSeenAtMs: number, lastSeenAtMs: number): CachedNara => ({
  name,
  publicKey: `key of ${name}`,
  id: name,
  aura: { primary: "#112233", secondary: "#445566" },
  personality: { agreeableness: 1, sociability: 2, chill: 3 },
  flair: "🪟",
  nickname: name,
  firstSeenAtMs,
  lastSeenAtMs,
});

test("no number of visitors displaces a regular or a friend, or exceeds the bound", async () => {
  const { clock, join } = createAppNetwork({ crypto: createSimulatedCrypto() });
  const deviceStore = createMemoryDevice();
  const ana = join("ana", { deviceStore });
  await clock.pass({ seconds: 1 });
  const [cache, nowMs] = [cacheOf(ana), Number(clock.nowNs() / 1_000_000n)];
  cache.retain(["key of friend"]);
  await cache.adopt([
    recordOf("friend", 0, 0),
    recordOf("regular", nowMs - 86_400_000, nowMs - 3_600_000),
    ...Array.from({ length: 2 * maxCachedNaras }, (_, at) =>
      recordOf(`n${at}`, nowMs - at, nowMs - at),
    ),
  ]);
  for (const name of ["ben", "carol", "dan"]) join(name);
  await clock.pass({ minutes: 1 });
  expect([...cache.records.keys()]).toEqual(
    expect.arrayContaining(["friend", "regular", "ben", "carol", "dan", "n0"]),
  );
  expect([...(await deviceStore.list("cache of "))]).toHaveLength(maxCachedNaras);
});

test("whatever fails meanwhile, the last word on each nara is stored once the device works", async () => {
  const step = fc.record({
    name: fc.constantFrom("ben", "carol"),
    reason: fc.constantFrom("deleted", "blocked", undefined),
    isFailing: fc.boolean(),
  });
  await fc.assert(
    fc.asyncProperty(fc.array(fc.array(step, { maxLength: 4 }), { maxLength: 3 }), async (runs) => {
      const [stored, clock] = [createMemoryDevice(), createVirtualClock()];
      const expected = new Map<string, string | undefined>();
      for (const steps of runs) {
        let isFailing = steps[0]?.isFailing;
        const fail = () => Promise.reject(new Error("damaged"));
        const device: DeviceStore = {
          list: (prefix) => (isFailing ? fail() : stored.list(prefix)),
          write: (entries) => (isFailing ? fail() : stored.write(entries)),
        };
        const nara = await openIdle(device, clock);
        for (const { name, reason, ...next } of steps) {
          isFailing = next.isFailing;
          cacheOf(nara).setRemoval({ name, key: `key of ${name}` }, reason);
          expected.set(name, reason);
          await clock.pass({ ms: 1 });
        }
        isFailing = false;
        await clock.pass({ minutes: 1 });
      }
      const cache = cacheOf(await openIdle(stored, clock));
      for (const [name, reason] of expected) expect(cache.removalOf({ name })).toBe(reason);
    }),
    { seed: 1, numRuns: 40 },
  );
});
