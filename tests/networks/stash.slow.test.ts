/** Notes that naras keep for each other. */

import { assert, expect, test } from "vitest";
import { fromUtf8 } from "../../src/nara/codec/utf8.ts";
import { memoryProfile } from "../../src/nara/identity/host.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { refreshTopic, stashRequest } from "../../src/nara/services/stash/messages.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { unwrap } from "../../src/nara/testing/unwrap.ts";
import type { StashView } from "../../src/nara/view/view.ts";
import { createNetwork, type Network } from "../support/network.ts";

const crypto = createSimulatedCrypto();

const friends = ["bob", "carol", "dave"];
const addressOf = (name: string): string =>
  `100.64.0.${["alice", ...friends, "erin", "frank"].indexOf(name) + 1}`;

async function startNaras(...who: readonly string[]) {
  const network = createNetwork({ crypto });
  const naras = new Map<string, Nara>();
  const join = (name: string, seed?: string): Nara => {
    const meshIp = addressOf(name);
    const nara = network.join(name, { meshIp, ...(seed === undefined ? {} : { seed }) });
    naras.set(name, nara);
    return nara;
  };
  for (const name of who) join(name);
  await network.clock.advance(30_000);
  return { network, join, of: (name: string): Nara => naras.get(name) as Nara };
}

async function writeNote(network: Network, nara: Nara, text: string) {
  const writing = nara.writeNote(text);
  await network.clock.advance(40_000);
  return writing;
}

const confidantsOf = (nara: Nara): readonly string[] => nara.view().stash.confidants;
const countKeptBy = (nara: Nara): number => nara.view().stash.keeping.owners;

/** Stops a nara, which then forgets everything except its soul. */
async function stopNara(network: Network, nara: Nara): Promise<void> {
  const stopping = nara.stop();
  await network.clock.advance(1000);
  await stopping;
}

test("three confidants keep a note and cannot read it", async () => {
  const { network, of } = await startNaras("alice", ...friends);
  expect(await writeNote(network, of("alice"), "the key is under the third stone")).toEqual({
    ok: true,
    value: undefined,
  });
  expect(confidantsOf(of("alice"))).toEqual(friends);
  for (const name of friends) {
    expect(countKeptBy(of(name))).toBe(1);
    expect(of(name).view().stash.keeping).toMatchObject({ owners: 1, room: 5 });
  }
  const carried = network.mesh.traffic.map(({ request }) => new TextDecoder().decode(request.body));
  expect(carried.some((body) => body.includes("stash:store"))).toBe(true);
  expect(carried.some((body) => body.includes("third stone"))).toBe(false);
  expect(network.errors).toEqual([]);
});

test("a nara that lost everything but its soul gets its note back", async () => {
  const { network, of, join } = await startNaras("alice", ...friends);
  await writeNote(network, of("alice"), "water the fern");
  await stopNara(network, of("alice"));

  const again = join("alice");
  expect(again.view().stash).toMatchObject({ isSearching: true, savedAtMs: 0 });
  await network.clock.advance(30_000);
  expect((await unwrap(again.readNote())).note?.text).toBe("water the fern");
  expect(again.view().stash.isSearching).toBe(false);
  expect(confidantsOf(again)).toEqual(friends);
  expect(network.errors).toEqual([]);
});

test("a nara that starts requests its stash with a signed message on the plaza", async () => {
  const { network } = await startNaras("alice", ...friends);
  await network.clock.advance(90_000);
  expect(network.published(refreshTopic, "alice")).toMatchObject([
    { kind: "stash-refresh", from: "alice", payload: { owner: "alice" } },
  ]);
});

test("a nara that cannot have a note requests none", async () => {
  const { network } = await startNaras(...friends);
  network.join("erin", { meshIp: "100.64.0.9", mayHaveNote: false });
  await network.clock.pass({ minutes: 2 });
  expect(network.published(refreshTopic, "erin")).toEqual([]);
  const sent = network.mesh.traffic.filter(({ from }) => from === "100.64.0.9");
  const messages = sent.map(({ request }) => fromUtf8(request.body));
  expect(messages.filter((message) => message.includes(stashRequest.kind))).toEqual([]);
});

test("the latest note comes back, even if former confidants keep an older one", async () => {
  const { network, of, join } = await startNaras("alice", ...friends);
  await writeNote(network, of("alice"), "first");
  network.mesh.cut("100.64.0.2");
  await writeNote(network, of("alice"), "second");
  await network.clock.advance(60_000);
  expect(confidantsOf(of("alice"))).toEqual(["carol", "dave"]);
  await stopNara(network, of("alice"));
  network.mesh.restore("100.64.0.2");

  const again = join("alice");
  await network.clock.advance(120_000);
  expect((await unwrap(again.readNote())).note?.text).toBe("second");
  expect(confidantsOf(again)).toEqual(friends);
});

test("with fewer than three confidants saving says that the note is not safe, but they keep it", async () => {
  const { network, of, join } = await startNaras("alice", "bob", "carol");
  expect(await writeNote(network, of("alice"), "hello")).toEqual({
    ok: false,
    refusal: "Your note isn't safe yet. Keep this page open until a neighbour has a copy.",
  });
  expect(confidantsOf(of("alice"))).toEqual(["bob", "carol"]);
  join("dave");
  await network.clock.advance(300_000);
  expect(confidantsOf(of("alice"))).toEqual(friends);
});

test("a confidant that leaves is replaced", async () => {
  const { network, of } = await startNaras("alice", ...friends, "erin");
  await writeNote(network, of("alice"), "hello");
  const first = confidantsOf(of("alice"));
  expect(first).toHaveLength(3);
  await stopNara(network, of(first[0] ?? ""));
  await network.clock.advance(60_000);
  const second = confidantsOf(of("alice"));
  expect(second).toHaveLength(3);
  expect(second).not.toContain(first[0]);
});

test("a confidant that lost the note unnoticed gets it again within an hour", async () => {
  const { network, of, join } = await startNaras("alice", ...friends);
  await writeNote(network, of("alice"), "hello");
  network.mesh.cut("100.64.0.1");
  await stopNara(network, of("bob"));
  const again = join("bob");
  await network.clock.advance(60_000);
  network.mesh.restore("100.64.0.1");
  await network.clock.advance(3_700_000);
  expect(countKeptBy(again)).toBe(1);
});

test("a confidant that restarts gets the note again", async () => {
  const { network, of, join } = await startNaras("alice", ...friends);
  await writeNote(network, of("alice"), "hello");
  await stopNara(network, of("bob"));
  const again = join("bob");
  await network.clock.advance(120_000);
  expect(countKeptBy(again)).toBe(1);
  expect(confidantsOf(of("alice"))).toEqual(friends);
});

test("a note survives if all its first confidants leave one after another", async () => {
  const { network, of, join } = await startNaras("alice", ...friends);
  await writeNote(network, of("alice"), "pass it on");
  for (const [gone, newcomer] of [
    ["bob", "erin"],
    ["carol", "frank"],
    ["dave", "bob"],
  ] as const) {
    join(newcomer);
    await stopNara(network, of(gone));
    await network.clock.advance(300_000);
  }
  expect(confidantsOf(of("alice"))).toEqual(["bob", "erin", "frank"]);
  await stopNara(network, of("alice"));
  const again = join("alice");
  await network.clock.advance(60_000);
  expect((await unwrap(again.readNote())).note?.text).toBe("pass it on");
});

test("a confidant that can no longer be called is replaced within an hour", async () => {
  const { network, of } = await startNaras("alice", ...friends, "erin");
  await writeNote(network, of("alice"), "hello");
  const [first = "", ...others] = confidantsOf(of("alice"));
  network.mesh.cut(`100.64.0.${["alice", ...friends, "erin"].indexOf(first) + 1}`);
  await network.clock.advance(4_000_000);
  const now = confidantsOf(of("alice"));
  expect([now.length, now.includes(first)]).toEqual([3, false]);
  expect(now).toEqual(expect.arrayContaining(others));
});

test("the room for others changes with the memory mode, and no kept note is removed", async () => {
  const { network, of } = await startNaras("alice", ...friends);
  await writeNote(network, of("alice"), "hello");
  of("bob").setMemory(memoryProfile("medium"));
  expect(of("bob").view().stash.keeping).toMatchObject({ owners: 1, room: 20 });
  of("bob").setMemory(memoryProfile("short"));
  expect(of("bob").view().stash.keeping).toMatchObject({ owners: 1, room: 5 });
});

test("a nara of the same name with another soul gets nothing", async () => {
  const { network, of, join } = await startNaras("alice", ...friends);
  await writeNote(network, of("alice"), "mine");
  await stopNara(network, of("alice"));
  const other = join("alice", "somebody else");
  await network.clock.advance(150_000);
  expect((await unwrap(other.readNote())).note).toBeUndefined();
  // Nobody answers a name that has another key.
  expect(other.view().stash.isSearching).toBe(true);
});

test("a note that was written before the old one came back stays, and the old one is kept as the earlier note", async () => {
  const { network, of, join } = await startNaras("alice", ...friends);
  await writeNote(network, of("alice"), "old");
  await stopNara(network, of("alice"));
  const again = join("alice");
  void again.writeNote("new");
  await network.clock.advance(60_000);
  expect((await unwrap(again.readNote())).note?.text).toBe("new");
  expect((await unwrap(again.readNote())).earlier?.text).toBe("old");
  expect(again.view().stash.hasEarlier).toBe(true);
  expect(confidantsOf(again)).toEqual(friends);
});

test("a nara that stops before three confidants have its note sends it while stopping", async () => {
  const { network, of, join } = await startNaras("alice", ...friends);
  void of("alice").writeNote("in a hurry");
  const stopping = of("alice").stop();
  await network.clock.advance(5000);
  await stopping;
  const again = join("alice");
  await network.clock.advance(60_000);
  expect((await unwrap(again.readNote())).note?.text).toBe("in a hurry");
});

test("kept notes appear in newspapers and increase the clout of confidants", async () => {
  const { network, of } = await startNaras("alice", ...friends);
  await writeNote(network, of("alice"), "hello");
  await network.clock.advance(300_000);
  const papers = (name: string) =>
    network.published(`nara/newspaper/${name}`).at(-1) as { Status: object };
  expect(papers("alice").Status).toMatchObject({ stash_confidants: 3 });
  expect(papers("alice").Status).not.toHaveProperty("stash_stored");
  expect(papers("bob").Status).toMatchObject({ stash_stored: 1 });
  const told = of("bob")
    .runtime.ledger.ofKind("social")
    .flatMap(({ kind, payload }) => (kind === "social" ? [payload] : []))
    .filter(({ reason }) => reason === "stash-stored");
  expect(new Set(told.map(({ actor }) => actor))).toEqual(new Set(friends));
  expect(told).toMatchObject(friends.map(() => ({ type: "service", target: "alice" })));
  const nowS = Number(network.clock.nowNs() / 1_000_000_000n);
  expect(of("bob").runtime.projections.clout.scoreOf("bob", nowS)).toBeGreaterThan(0);
});

test("watchers get changes of the stash", async () => {
  const { network, of } = await startNaras("alice", ...friends);
  const told: StashView[] = [];
  of("alice").watch(({ stash }) => {
    if (stash !== undefined) told.push(stash);
  });
  await writeNote(network, of("alice"), "hello");
  expect(told.at(-1)).toEqual(of("alice").view().stash);
});

test("a nara holds as many owners as its memory mode allows", async () => {
  const network = createNetwork({ crypto });
  const keeper = network.join("keeper", { meshIp: "100.64.1.1", memory: memoryProfile("short") });
  const owners = Array.from({ length: 7 }, (_, at) =>
    network.join(`owner-${at}`, { meshIp: `100.64.2.${at + 1}`, memory: memoryProfile("medium") }),
  );
  await network.clock.advance(30_000);
  for (const owner of owners) void owner.writeNote(`of ${owner.name}`);
  await network.clock.advance(300_000);
  expect(countKeptBy(keeper)).toBeLessThanOrEqual(5);
  for (const owner of owners) expect(confidantsOf(owner)).toHaveLength(3);
});

/** Alice has a note, and her friends are the residents of one server. */
async function startServerWithNote() {
  const { network, of, join } = await startNaras("alice", ...friends);
  await writeNote(network, of("alice"), "water the fern");
  const addresses = friends.map(addressOf);
  return {
    network,
    alice: of("alice"),
    unplug: () => addresses.forEach(network.mesh.unplug),
    stop: () =>
      Promise.all([...friends.map((name) => of(name).stop()), network.clock.advance(100)]),
    restart() {
      addresses.forEach(network.mesh.plugIn);
      return friends.map((name) => join(name));
    },
  };
}

test("confidants that have said chau are no longer listed after a few seconds", async () => {
  const { network, alice, unplug, stop } = await startServerWithNote();
  await network.clock.pass({ seconds: 7 });
  unplug();
  await stop();
  await network.clock.pass({ seconds: 5 });
  expect(confidantsOf(alice)).toEqual([]);
});

test.for([
  { downS: 15, saysChau: true },
  { downS: 500, saysChau: true },
  { downS: 15, saysChau: false },
  { downS: 270, saysChau: false },
])(
  "residents get the note again after their server was down for $downS s (chau: $saysChau)",
  async ({ downS, saysChau }) => {
    const { network, unplug, stop, restart } = await startServerWithNote();
    unplug();
    if (!saysChau) network.broker.down();
    await stop();
    network.broker.down();
    await network.clock.pass({ seconds: downS });
    network.broker.up();
    const restarted = restart();
    await network.clock.pass({ seconds: 60 });
    expect(restarted.map(countKeptBy)).toEqual([1, 1, 1]);
  },
);

test.for([15, 270])(
  "confidants that restart together after %i s soon get the note again",
  async (downS) => {
    const { network, unplug, stop, restart } = await startServerWithNote();
    await stop();
    unplug();
    await network.clock.pass({ seconds: downS });
    const restarted = restart();
    await network.clock.advance(40_000);
    expect(restarted.map(countKeptBy)).toEqual([1, 1, 1]);
  },
);

test("a friend that could not be reached is asked again as soon as it has restarted", async () => {
  const { network, alice, unplug, stop, restart } = await startServerWithNote();
  unplug();
  void alice.writeNote("feed the cat");
  await network.clock.pass({ seconds: 31 });
  await stop();
  const restarted = restart();
  await network.clock.pass({ seconds: 25 });
  expect(restarted.map(countKeptBy)).toEqual([1, 1, 1]);
});

test("confidants that return soon get the note again, also if a third one has stayed", async () => {
  const { network, of, join } = await startNaras("alice", ...friends);
  await writeNote(network, of("alice"), "water the fern");
  for (const name of ["bob", "carol"]) await stopNara(network, of(name));
  await network.clock.pass({ seconds: 280 });
  for (const name of ["bob", "carol"]) join(name);
  await network.clock.pass({ seconds: 30 });
  expect(confidantsOf(of("alice"))).toEqual(friends);
});

/** Alice returns, and can only reach bob, who has missed her second note. */
async function returnToOldCopy() {
  const { network, of, join } = await startNaras("alice", ...friends);
  await writeNote(network, of("alice"), "first");
  network.mesh.cut(addressOf("bob"));
  await writeNote(network, of("alice"), "second");
  await stopNara(network, of("alice"));
  await network.clock.pass({ minutes: 1 });
  network.mesh.restore(addressOf("bob"));
  const withNewerCopy = ["carol", "dave"].map(addressOf);
  withNewerCopy.forEach(network.mesh.unplug);
  const alice = join("alice");
  return {
    network,
    of,
    join,
    alice,
    plugInOthers: () => withNewerCopy.forEach(network.mesh.plugIn),
  };
}

test("an old copy that comes back first does not overwrite the newer ones", async () => {
  const { network, alice, plugInOthers } = await returnToOldCopy();
  await network.clock.pass({ minutes: 2 });
  plugInOthers();
  await network.clock.pass({ minutes: 3 });
  expect((await unwrap(alice.readNote())).note?.text).toBe("second");
  expect(confidantsOf(alice)).toEqual(friends);
});

/** Alice has written a note among this many neighbours, and has left. */
async function leaveNoteAmong(count: number) {
  const network = createNetwork({ crypto });
  const others = Array.from({ length: count }, (_, at) =>
    network.join(`friend-${at}`, { meshIp: `100.64.1.${at + 1}` }),
  );
  const openAlice = (): Nara => network.join("alice", { meshIp: addressOf("alice") });
  const keepers = () => others.filter((nara) => countKeptBy(nara) > 0);
  const alice = openAlice();
  await network.clock.pass({ minutes: 1 });
  await writeNote(network, alice, "water the fern");
  await stopNara(network, alice);
  return { network, openAlice, keepers };
}

test("a nara that returns waits for slow confidants, and leaves no more copies", async () => {
  const { network, openAlice, keepers } = await leaveNoteAmong(14);
  const [, ...slow] = keepers().map(({ runtime }) => runtime.mesh.address());
  slow.forEach(network.mesh.unplug);
  const again = openAlice();
  await network.clock.pass({ seconds: 25 });
  slow.forEach(network.mesh.plugIn);
  await network.clock.pass({ minutes: 2 });
  expect(keepers()).toHaveLength(3);
  expect(confidantsOf(again)).toHaveLength(3);
});

test("in a small network, a short visit is enough to replace a confidant that has left", async () => {
  const { network, of, join } = await startNaras("alice", ...friends);
  await writeNote(network, of("alice"), "water the fern");
  for (const name of ["alice", "bob"]) await stopNara(network, of(name));
  join("erin");
  await network.clock.pass({ minutes: 1 });
  const again = join("alice");
  await network.clock.pass({ seconds: 30 });
  expect(confidantsOf(again)).toEqual(["carol", "dave", "erin"]);
});

test("an owner that restarts twice in a row gets its note without asking, as Go naras must", async () => {
  const { network, of } = await startNaras("alice", ...friends);
  const openAlice = () => network.join("alice", { meshIp: addressOf("alice"), mayHaveNote: false });
  await writeNote(network, of("alice"), "water the fern");
  await network.clock.pass({ minutes: 2 });
  await stopNara(network, of("alice"));
  const second = openAlice();
  await network.clock.pass({ seconds: 20 });
  expect((await unwrap(second.readNote())).note?.text).toBe("water the fern");
  await stopNara(network, second);
  const third = openAlice();
  await network.clock.pass({ seconds: 45 });
  expect((await unwrap(third.readNote())).note?.text).toBe("water the fern");
});

test.for([7, 14])("among %i neighbours, a visit of 15 s replaces a lost copy", async (count) => {
  const { network, openAlice, keepers } = await leaveNoteAmong(count);
  const [gone] = keepers();
  assert(gone);
  await stopNara(network, gone);
  await network.clock.pass({ minutes: 3 });
  const alice = openAlice();
  await network.clock.pass({ seconds: 15 });
  await stopNara(network, alice);
  expect(keepers().filter((nara) => nara !== gone).length).toBeGreaterThanOrEqual(3);
});

test("a nara that stops with an old copy does not overwrite all newer ones", async () => {
  const { network, of, join, alice, plugInOthers } = await returnToOldCopy();
  await network.clock.pass({ seconds: 22 });
  await stopNara(network, of("bob"));
  await network.clock.pass({ seconds: 6 });
  plugInOthers();
  await stopNara(network, alice);
  await network.clock.pass({ minutes: 2 });
  const again = join("alice");
  await network.clock.pass({ minutes: 3 });
  expect((await unwrap(again.readNote())).note?.text).toBe("second");
});

test("confidants that leave just after the owner's return are replaced at once", async () => {
  const { network, openAlice, keepers } = await leaveNoteAmong(14);
  await network.clock.pass({ minutes: 1 });
  const gone = keepers();
  const alice = openAlice();
  await network.clock.pass({ seconds: 12 });
  for (const keeper of gone) await stopNara(network, keeper);
  await network.clock.pass({ seconds: 6 });
  const successors = keepers().filter((nara) => !gone.includes(nara));
  expect(successors).toHaveLength(3);
  expect(confidantsOf(alice)).toEqual(successors.map(({ name }) => name).sort());
});

test("after a lost connection, the same confidants must confirm the note again", async () => {
  const { network, openAlice, keepers } = await leaveNoteAmong(7);
  const alice = openAlice();
  await network.clock.pass({ minutes: 2 });
  network.mesh.unplug(addressOf("alice"));
  await network.clock.pass({ minutes: 1 });
  network.mesh.plugIn(addressOf("alice"));
  expect(confidantsOf(alice)).toEqual([]);
  await network.clock.pass({ seconds: 10 });
  expect(confidantsOf(alice)).toHaveLength(3);
  expect(keepers()).toHaveLength(3);
});

test("a save just after a reconnection waits for the confidants", async () => {
  const { network, of } = await startNaras("alice", ...friends);
  await writeNote(network, of("alice"), "first");
  network.mesh.unplug(addressOf("alice"));
  await network.clock.pass({ seconds: 2 });
  network.mesh.plugIn(addressOf("alice"));
  expect(await writeNote(network, of("alice"), "second")).toMatchObject({ ok: true });
});

test("a version that the person has replaced does not come back as an earlier note", async () => {
  const { network, of } = await startNaras("alice", ...friends);
  await writeNote(network, of("alice"), "first");
  network.mesh.unplug(addressOf("alice"));
  await writeNote(network, of("alice"), "second");
  network.mesh.plugIn(addressOf("alice"));
  await network.clock.pass({ seconds: 30 });
  expect(confidantsOf(of("alice"))).toEqual(friends);
  expect((await unwrap(of("alice").readNote())).earlier).toBeUndefined();
});

test("a request that was lost before a reconnection causes no pause after it", async () => {
  const { network, of } = await startNaras("alice", ...friends);
  network.mesh.cut(addressOf("alice"));
  void of("alice").writeNote("water the fern");
  await network.clock.pass({ seconds: 1 });
  network.mesh.unplug(addressOf("alice"));
  network.mesh.restore(addressOf("alice"));
  network.mesh.plugIn(addressOf("alice"));
  await network.clock.pass({ seconds: 35 });
  expect(confidantsOf(of("alice"))).toEqual(friends);
});
