import { expect, test, vi } from "vitest";
import { createNetwork } from "../../../tests/support/network.ts";
import { toWholeDay } from "../../app/gate/days.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { chosenQuip } from "../../nara/events/quips.ts";
import { unknownHost } from "../../nara/identity/host.ts";
import { defaultPreferences } from "../../nara/identity/preferences.ts";
import { zeroStatus } from "../../nara/neighbours/status.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createMemoryBus } from "../cluster/bus.ts";
import { createMemoryStore } from "../store/memory-store.ts";
import { openNameRows } from "../store/name-rows.ts";
import { type Store, StoreError } from "../store/store.ts";
import { tables } from "../store/tables.ts";
import { createAppearanceLookUps } from "./appearances.ts";
import type { QueriedResident } from "./resident-knowledge.ts";

const newStore = () => createMemoryStore(createVirtualClock());

const depsWith = (store: Store, clock = createVirtualClock()) => ({
  rows: openNameRows({ store, clock }),
  clock,
  bus: createMemoryBus(),
  assignments: { assignedVillageOf: async (name: string) => (name === "dora" ? 2 : undefined) },
  blocklist: { hasNara: () => false },
});

async function knownTo(residents: readonly QueriedResident[], store = newStore()) {
  const known = createAppearanceLookUps(depsWith(store));
  const { add, write, findAppearances } = known.serveVillage(1, []);
  for (const resident of residents) add(resident);
  return { ...known, write, findAppearances };
}

test("a lookup returns a nara's appearance, its online state and its last action", async () => {
  const network = createNetwork();
  const known = await knownTo([network.join("alice"), network.join("bob")]);
  const carol = network.join("carol", {
    preferences: { ...defaultPreferences, nickname: "<b>Caro</b>" },
  });
  await network.clock.advance(600_000);
  const { id, publicKey, aura, personality } = carol.status();
  expect(await known.find("carol")).toMatchObject({
    name: "carol",
    id,
    publicKey,
    aura,
    personality,
    isOnline: true,
    lastAction: { action: "hey-there" },
  });

  expect(JSON.stringify(await known.find("carol"))).not.toContain("Caro");

  const atMs = msOf(network.clock.nowNs());
  await carol.tease("bob");
  await network.clock.advance(10_000);
  expect((await known.find("carol"))?.lastAction).toEqual({
    action: "tease",
    reason: "random",
    target: "",
    // The server chooses the quip, because the iframe does not learn the target's name.
    quipIndex: chosenQuip("random", "bob", "carol"),
    atMs,
  });

  network.join("calm-otter-123");
  await network.clock.advance(60_000);
  await carol.tease("calm-otter-123");
  await network.clock.advance(10_000);
  expect((await known.find("carol"))?.lastAction).toMatchObject({ target: "calm-otter-123" });

  await carol.wave("bob");
  await network.clock.advance(10_000);
  expect((await known.find("carol"))?.lastAction?.action).toBe("wave");

  await Promise.all([carol.stop(), network.clock.advance(10_000)]);
  expect(await known.find("carol")).toMatchObject({
    isOnline: false,
    lastAction: { action: "chau" },
  });
});

test("an embed dates a person's last action only while it is fresh, and a program's always", async () => {
  const network = createNetwork();
  const known = createAppearanceLookUps({ ...depsWith(newStore()), clock: network.clock });
  known.serveVillage(1, []).add(network.join("alice"));
  const host = { ...unknownHost, badges: { ...unknownHost.badges, browser: true } };
  const naras = [network.join("carol", { host }), network.join("robot")];
  await network.clock.advance(60_000);
  const atMs = msOf(network.clock.nowNs());
  await Promise.all([...naras.map((nara) => nara.wave("alice")), network.clock.advance(10_000)]);
  const times = () =>
    Promise.all(naras.map(async ({ name }) => (await known.find(name))?.lastAction?.atMs));
  expect(await times()).toEqual([atMs, atMs]);
  await network.clock.advance(60_000);
  expect(await times()).toEqual([toWholeDay(atMs), atMs]);
});

test("an embedded nara is shown as offline when the residents have forgotten it", async () => {
  const network = createNetwork();
  const alice = network.join("alice");
  const known = await knownTo([alice]);
  const carol = network.join("carol");
  await network.clock.advance(60_000);
  const { aura } = carol.status();
  expect(await known.find("carol")).toMatchObject({ aura, isOnline: true });
  vi.spyOn(alice, "neighbour").mockReturnValue(undefined);
  expect(await known.find("carol")).toMatchObject({ aura, isOnline: false });
});

test("an embedded nara is shown as offline after a server restart", async () => {
  const store = newStore();
  const network = createNetwork();
  const known = await knownTo([network.join("alice")], store);
  network.join("carol");
  await network.clock.advance(60_000);
  const carol = await known.find("carol");
  expect(carol?.isOnline).toBe(true);
  await known.write();
  await network.clock.advance(1);
  const asleep = { ...carol, buzz: 0, isOnline: false, lastAction: null, clout: undefined };
  expect(await (await knownTo([], store)).find("carol")).toEqual(asleep);
});

test("a nara keeps its appearance if it is first looked up after a restart", async () => {
  const store = newStore();
  const network = createNetwork();
  const known = await knownTo([network.join("alice")], store);
  const carol = network.join("carol");
  await network.clock.advance(60_000);
  const { id, aura, personality } = carol.status();
  await Promise.all([carol.stop(), network.clock.advance(3 * 3_600_000)]);
  await known.write();
  await network.clock.advance(1);
  expect(await (await knownTo([], store)).find("carol")).toMatchObject({
    id,
    aura,
    personality,
    isOnline: false,
  });
});

test("a nara keeps its appearance while the residents have only its hey_there", async () => {
  const network = createNetwork();
  const alice = network.join("alice");
  const known = await knownTo([alice]);
  const carol = network.join("carol");
  await network.clock.advance(60_000);
  await known.find("carol");
  const met = alice.neighbour("carol") ?? expect.fail("alice has not met carol");
  const status = { ...zeroStatus, publicKey: met.status.publicKey };
  vi.spyOn(alice, "neighbour").mockReturnValue({ ...met, status });
  expect(await known.find("carol")).toMatchObject({ aura: carol.status().aura, isOnline: true });
  vi.spyOn(alice, "neighbour").mockReturnValue({
    ...met,
    status: { ...status, publicKey: "other" },
  });
  expect((await known.find("carol"))?.aura).toEqual(zeroStatus.aura);
});

/** Lets alice meet Caro, and then forget her Status, as she does when the server restarts. */
async function afterRestart() {
  const [store, network] = [newStore(), createNetwork()];
  const alice = network.join("alice");
  const known = await knownTo([alice], store);
  const carol = network.join("carol", { preferences: { ...defaultPreferences, nickname: "Caro" } });
  await network.clock.advance(60_000);
  await known.write();
  const met = alice.neighbour("carol") ?? expect.fail("alice has not met carol");
  const status = { ...zeroStatus, publicKey: met.status.publicKey };
  vi.spyOn(alice, "neighbour").mockReturnValue({ ...met, status });
  return { store, alice, known: await knownTo([alice], store), status: carol.status() };
}

test("a stored nickname reaches the nara's own village, but no embed", async () => {
  const { known, status } = await afterRestart();
  await known.write();
  expect(await known.findAppearances(["carol"])).toMatchObject([
    { aura: status.aura, nickname: "Caro" },
  ]);
  expect(JSON.stringify(await known.find("carol"))).not.toContain("Caro");
});

test.each(["name", "key"])("a nara whose %s is blocked is unknown to every lookup", async (by) => {
  const network = createNetwork();
  const blocked = new Set<string>();
  const blocklist = { hasNara: (...any: string[]) => any.some((entry) => blocked.has(entry)) };
  const known = createAppearanceLookUps({ ...depsWith(newStore()), blocklist });
  const village = known.serveVillage(1, []);
  village.add(network.join("alice", { isBlocked: blocklist.hasNara }));
  const [bob, otter] = [network.join("bob"), network.join("calm-otter-123")];
  await network.clock.advance(600_000);
  await Promise.all([bob.tease(otter.name), network.clock.advance(10_000)]);
  await village.write();
  const traces = async () =>
    [
      await known.find(otter.name),
      await known.lookUp(otter.name),
      await known.lookUp("bob"),
      await village.findAppearances([otter.name]),
    ].filter((found) => JSON.stringify(found ?? null).includes(otter.name));
  expect(await traces()).toHaveLength(4);
  blocked.add(by === "name" ? otter.name : otter.status().publicKey);
  expect(await traces()).toEqual([]);
  village.stop();
  expect(await traces()).toEqual([]);
});

test("a stored appearance is served only for its key, and a failed read is not an empty result", async () => {
  const { store, alice, known } = await afterRestart();
  const met = alice.neighbour("carol")!;
  vi.spyOn(alice, "neighbour").mockReturnValue({
    ...met,
    status: { ...met.status, publicKey: "other" },
  });
  expect(await known.findAppearances(["carol"])).toEqual([]);
  vi.spyOn(store.table(tables.naras), "get").mockRejectedValue(new StoreError("down"));
  expect(await known.findAppearances(["carol"])).toBeUndefined();
});

test("a lone resident is found, but a nara that no resident has met is not", async () => {
  const network = createNetwork();
  const known = await knownTo([network.join("alice")]);
  await network.clock.advance(1000);
  expect(await known.find("alice")).toMatchObject({ name: "alice", isOnline: true });
  for (const name of ["bob", "", "ali", "__proto__"]) {
    expect(await known.find(name)).toBeUndefined();
  }
  expect(await (await knownTo([])).find("alice")).toBeUndefined();
});

test("a lookup reads no events, because an inactive nara would need a full ledger scan", async () => {
  const network = createNetwork();
  const alice = network.join("alice");
  await network.clock.advance(60_000);
  network.join("bob");
  await network.clock.advance(60_000);
  const known = await knownTo([alice]);
  for (const read of ["newest", "about", "events", "ofKind"] as const) {
    vi.spyOn(alice.runtime.ledger, read).mockImplementation(() => expect.fail(read));
  }
  expect((await known.find("bob"))?.lastAction?.action).toBe("hey-there");
});

test("a nara of another village does not get the state or appearance of an impostor in this one", async () => {
  const network = createNetwork();
  const known = await knownTo([network.join("alice")]);
  network.join("dora");
  await network.clock.advance(60_000);
  await known.write();
  expect(await known.find("dora")).toBeUndefined();
});

test("a resident of any village has its character, even while the village is not running", async () => {
  const network = createNetwork();
  const [alice, dora] = [network.join("alice"), network.join("dora")];
  const roster = [alice, dora].map(({ name, status }) => ({ name, publicKey: status().publicKey }));
  const known = createAppearanceLookUps(depsWith(newStore()));
  const village = known.serveVillage(2, roster);
  village.add(alice);
  await network.clock.advance(600_000);
  await dora.tease("alice");
  await network.clock.advance(10_000);
  expect(await known.find("dora")).toMatchObject({
    character: "oda",
    lastAction: { targetCharacter: "pim" },
  });
  await village.write();
  village.stop();
  expect(await known.find("dora")).toMatchObject({ character: "oda", isOnline: false });
});

test("a nara with a resident's name but another key has no character", async () => {
  const known = createAppearanceLookUps(depsWith(newStore()));
  known.serveVillage(1, [{ name: "alice", publicKey: "other" }]).add(createNetwork().join("alice"));
  expect(await known.find("alice")).not.toHaveProperty("character");
});

test("a tease is no last action while its target is blocked", async () => {
  const network = createNetwork();
  let blocked = "nobody";
  const isBlocked = (...namesOrKeys: readonly string[]) => namesOrKeys.includes(blocked);
  const known = await knownTo([network.join("alice", { isBlocked })]);
  const [carol, target] = [network.join("carol"), network.join("calm-otter-123")];
  await network.clock.advance(60_000);
  await carol.tease(target.name);
  await network.clock.advance(10_000);

  blocked = target.status().publicKey;
  expect((await known.find("carol"))?.lastAction).toBeNull();
  blocked = "nobody";
  expect((await known.find("carol"))?.lastAction).toMatchObject({ target: target.name });
});

test.each(["live", "stored"])(
  "a website gets only what the gate admits of a %s nara",
  async (state) => {
    const network = createNetwork();
    const [blocked, erased] = [new Set<string>(), new Set<string | undefined>()];
    const known = createAppearanceLookUps({
      ...depsWith(newStore()),
      blocklist: { hasNara: (...any) => any.some((entry) => blocked.has(entry)) },
      erasures: { has: (...any) => any.some((entry) => erased.has(entry)) },
    });
    const [alice, otter] = [network.join("alice"), network.join("calm-otter-123")];
    network.join("carol");
    await network.clock.advance(60_000);
    const { neighbour } = alice;
    /** Carol follows a trend, and has put text wherever she can. */
    const findWith = async (trend: string) => {
      const village = known.serveVillage(1, []);
      village.add(alice);
      const met = neighbour("carol")!;
      const status = { ...met.status, trend, flair: "Click me🔥", trendEmoji: "Click me🎉" };
      vi.spyOn(alice, "neighbour").mockImplementation((name) =>
        name === "carol" ? { ...met, status } : neighbour(name),
      );
      await village.write();
      if (state === "stored") village.stop();
      const found = await known.find("carol");
      // The app applies its own gate.
      expect(await known.lookUp("carol")).toMatchObject({ trend });
      village.stop();
      return found;
    };
    const trend = `${otter.name}-style`;
    expect(await findWith(trend)).toMatchObject({
      name: "carol",
      trend,
      flair: "🔥",
      trendEmoji: "🎉",
    });
    const withoutTrend = { name: "carol", trend: "" };
    expect(await findWith("click-me-style")).toMatchObject(withoutTrend);
    for (const removed of [blocked, erased])
      for (const entry of [otter.name, otter.status().publicKey]) {
        removed.add(entry);
        expect(await findWith(trend)).toMatchObject(withoutTrend);
        removed.clear();
      }
  },
);

test("a lookup has the median of the residents' opinions, and none of a nara that they do not know", async () => {
  const network = createNetwork();
  const residents = ["alice", "bob", "erin"].map((name) => network.join(name));
  const store = newStore();
  const known = await knownTo(residents, store);
  network.join("carol");
  await network.clock.advance(600_000);
  for (const [index, points] of [9, -1, 4.26].entries())
    vi.spyOn(residents[index]!.runtime.projections.clout, "scoreOf").mockReturnValue(points);
  expect((await known.find("carol"))?.clout).toBe(4.3);
  await known.write();
  const stored = await (await knownTo([], store)).find("carol");
  expect([stored?.name, stored?.clout]).toEqual(["carol", undefined]);
});
