/**
 * Tests how a nara replicates its note to three confidants and recovers it from them
 * (docs/explanation/events.md).
 */

import { assert, expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import type { StashView } from "../../../src/app/view/view.ts";
import type { MeshTransport } from "../../../src/nara/base/ports.ts";
import { fromUtf8 } from "../../../src/nara/codec/utf8.ts";
import { memoryProfile } from "../../../src/nara/identity/host.ts";
import { refreshTopic, stashRequest } from "../../../src/nara/services/stash/messages.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { type AppNetwork, createAppNetwork } from "../../support/app-network.ts";

const crypto = createSimulatedCrypto();

const confidantNames = ["bob", "carol", "dave"];
const addressOf = (name: string): string =>
  `100.64.0.${["alice", ...confidantNames, "erin", "frank"].indexOf(name) + 1}`;

async function startNaras(...who: readonly string[]) {
  const network = createAppNetwork({ crypto });
  const naras = new Map<string, AppNara>();
  const join = (name: string, seed?: string): AppNara => {
    const meshIp = addressOf(name);
    const nara = network.join(name, { meshIp, ...(seed === undefined ? {} : { seed }) });
    naras.set(name, nara);
    return nara;
  };
  for (const name of who) join(name);
  await network.clock.advance(30_000);
  return { network, join, of: (name: string): AppNara => naras.get(name) as AppNara };
}

async function writeNote(network: AppNetwork, nara: AppNara, text: string) {
  const writing = nara.writeNote(text);
  await network.clock.advance(40_000);
  return writing;
}

const confidantsOf = (nara: AppNara): readonly string[] => nara.view().stash.confidants;
const countStoredBy = (nara: AppNara): number => nara.view().stash.keeping.owners;

/** Stops a nara, which loses all state except its soul. */
async function stopNara(network: AppNetwork, nara: AppNara): Promise<void> {
  const stopping = nara.stop();
  await network.clock.advance(1000);
  await stopping;
}

test("three confidants store a note and cannot read it", async () => {
  const { network, of } = await startNaras("alice", ...confidantNames);
  expect(await writeNote(network, of("alice"), "the key is under the third stone")).toEqual({
    ok: true,
    value: undefined,
  });
  expect(confidantsOf(of("alice"))).toEqual(confidantNames);
  for (const name of confidantNames) {
    expect(countStoredBy(of(name))).toBe(1);
    expect(of(name).view().stash.keeping).toMatchObject({ owners: 1, capacity: 5 });
  }
  const bodies = network.mesh.traffic.map(({ request }) => new TextDecoder().decode(request.body));
  expect(bodies.some((body) => body.includes("stash:store"))).toBe(true);
  expect(bodies.some((body) => body.includes("third stone"))).toBe(false);
  expect(network.errors).toEqual([]);
});

test("a nara that lost everything but its soul recovers its note", async () => {
  const { network, of, join } = await startNaras("alice", ...confidantNames);
  await writeNote(network, of("alice"), "water the fern");
  await stopNara(network, of("alice"));

  const restarted = join("alice");
  expect(restarted.view().stash).toMatchObject({ isSearching: true, savedAtMs: 0 });
  await network.clock.advance(30_000);
  expect((await unwrap(restarted.readNote())).note?.text).toBe("water the fern");
  expect(restarted.view().stash.isSearching).toBe(false);
  expect(confidantsOf(restarted)).toEqual(confidantNames);
  expect(network.errors).toEqual([]);
});

test("a nara that starts requests its stash with a signed message on the plaza", async () => {
  const { network } = await startNaras("alice", ...confidantNames);
  await network.clock.advance(90_000);
  expect(network.published(refreshTopic, "alice")).toMatchObject([
    { kind: "stash-refresh", from: "alice", payload: { owner: "alice" } },
  ]);
});

test("a nara that cannot have a note requests none", async () => {
  const { network } = await startNaras(...confidantNames);
  network.join("erin", { meshIp: "100.64.0.9", mayHaveNote: false });
  await network.clock.pass({ minutes: 2 });
  expect(network.published(refreshTopic, "erin")).toEqual([]);
  const sent = network.mesh.traffic.filter(({ from }) => from === "100.64.0.9");
  const messages = sent.map(({ request }) => fromUtf8(request.body));
  expect(messages.filter((message) => message.includes(stashRequest.kind))).toEqual([]);
});

test("the latest note is recovered, even if former confidants store an older one", async () => {
  const { network, of, join } = await startNaras("alice", ...confidantNames);
  await writeNote(network, of("alice"), "first");
  network.mesh.cut("100.64.0.2");
  await writeNote(network, of("alice"), "second");
  await network.clock.advance(60_000);
  expect(confidantsOf(of("alice"))).toEqual(["carol", "dave"]);
  await stopNara(network, of("alice"));
  network.mesh.restore("100.64.0.2");

  const restarted = join("alice");
  await network.clock.advance(120_000);
  expect((await unwrap(restarted.readNote())).note?.text).toBe("second");
  expect(confidantsOf(restarted)).toEqual(confidantNames);
});

test("with fewer than three confidants, a save reports that the note is not safe, but still replicates it", async () => {
  const { network, of, join } = await startNaras("alice", "bob", "carol");
  expect(await writeNote(network, of("alice"), "hello")).toEqual({
    ok: false,
    error: expect.objectContaining({ code: "note-not-replicated" }),
  });
  expect(confidantsOf(of("alice"))).toEqual(["bob", "carol"]);
  join("dave");
  await network.clock.advance(300_000);
  expect(confidantsOf(of("alice"))).toEqual(confidantNames);
});

test("a confidant that leaves is replaced", async () => {
  const { network, of } = await startNaras("alice", ...confidantNames, "erin");
  await writeNote(network, of("alice"), "hello");
  const first = confidantsOf(of("alice"));
  expect(first).toHaveLength(3);
  await stopNara(network, of(first[0] ?? ""));
  await network.clock.advance(60_000);
  const second = confidantsOf(of("alice"));
  expect(second).toHaveLength(3);
  expect(second).not.toContain(first[0]);
});

test("a confidant that silently lost the note gets it again within an hour", async () => {
  const { network, of, join } = await startNaras("alice", ...confidantNames);
  await writeNote(network, of("alice"), "hello");
  network.mesh.cut("100.64.0.1");
  await stopNara(network, of("bob"));
  const restarted = join("bob");
  await network.clock.advance(60_000);
  network.mesh.restore("100.64.0.1");
  await network.clock.advance(3_700_000);
  expect(countStoredBy(restarted)).toBe(1);
});

test("a confidant that restarts gets the note again", async () => {
  const { network, of, join } = await startNaras("alice", ...confidantNames);
  await writeNote(network, of("alice"), "hello");
  await stopNara(network, of("bob"));
  const restarted = join("bob");
  await network.clock.advance(120_000);
  expect(countStoredBy(restarted)).toBe(1);
  expect(confidantsOf(of("alice"))).toEqual(confidantNames);
});

test("a note survives if all its first confidants leave one after another", async () => {
  const { network, of, join } = await startNaras("alice", ...confidantNames);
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
  const restarted = join("alice");
  await network.clock.advance(60_000);
  expect((await unwrap(restarted.readNote())).note?.text).toBe("pass it on");
});

test("an unreachable confidant is replaced within an hour", async () => {
  const { network, of } = await startNaras("alice", ...confidantNames, "erin");
  await writeNote(network, of("alice"), "hello");
  const [first = "", ...others] = confidantsOf(of("alice"));
  network.mesh.cut(`100.64.0.${["alice", ...confidantNames, "erin"].indexOf(first) + 1}`);
  await network.clock.advance(4_000_000);
  const now = confidantsOf(of("alice"));
  expect([now.length, now.includes(first)]).toEqual([3, false]);
  expect(now).toEqual(expect.arrayContaining(others));
});

test("the capacity for notes follows the memory profile, and no stored note is evicted", async () => {
  const { network, of } = await startNaras("alice", ...confidantNames);
  await writeNote(network, of("alice"), "hello");
  of("bob").setMemory(memoryProfile("medium"));
  expect(of("bob").view().stash.keeping).toMatchObject({ owners: 1, capacity: 20 });
  of("bob").setMemory(memoryProfile("short"));
  expect(of("bob").view().stash.keeping).toMatchObject({ owners: 1, capacity: 5 });
});

test("a nara with the same name but another soul recovers nothing", async () => {
  const { network, of, join } = await startNaras("alice", ...confidantNames);
  await writeNote(network, of("alice"), "mine");
  await stopNara(network, of("alice"));
  const other = join("alice", "somebody else");
  await network.clock.advance(150_000);
  expect((await unwrap(other.readNote())).note).toBeUndefined();
  // The search never ends, because peers do not respond to a known name with a different key.
  expect(other.view().stash.isSearching).toBe(true);
});

test("a note written before recovery finishes wins, and the recovered one becomes the earlier note", async () => {
  const { network, of, join } = await startNaras("alice", ...confidantNames);
  await writeNote(network, of("alice"), "old");
  await stopNara(network, of("alice"));
  const restarted = join("alice");
  void restarted.writeNote("new");
  await network.clock.advance(60_000);
  expect((await unwrap(restarted.readNote())).note?.text).toBe("new");
  expect((await unwrap(restarted.readNote())).earlier?.text).toBe("old");
  expect(restarted.view().stash.hasEarlier).toBe(true);
  expect(confidantsOf(restarted)).toEqual(confidantNames);
});

test("a nara that stops before its note is fully replicated sends it during shutdown", async () => {
  const { network, of, join } = await startNaras("alice", ...confidantNames);
  void of("alice").writeNote("in a hurry");
  const stopping = of("alice").stop();
  await network.clock.advance(5000);
  await stopping;
  const restarted = join("alice");
  await network.clock.advance(60_000);
  expect((await unwrap(restarted.readNote())).note?.text).toBe("in a hurry");
});

test("stored notes are counted in newspapers, and increase the clout of confidants", async () => {
  const { network, of } = await startNaras("alice", ...confidantNames);
  await writeNote(network, of("alice"), "hello");
  await network.clock.advance(300_000);
  const latestNewspaper = (name: string) =>
    network.published(`nara/newspaper/${name}`).at(-1) as { Status: object };
  expect(latestNewspaper("alice").Status).toMatchObject({ stash_confidants: 3 });
  expect(latestNewspaper("alice").Status).not.toHaveProperty("stash_stored");
  expect(latestNewspaper("bob").Status).toMatchObject({ stash_stored: 1 });
  const reports = of("bob")
    .runtime.ledger.ofKind("social")
    .flatMap(({ kind, payload }) => (kind === "social" ? [payload] : []))
    .filter(({ reason }) => reason === "stash-stored");
  expect(new Set(reports.map(({ actor }) => actor))).toEqual(new Set(confidantNames));
  expect(reports).toMatchObject(confidantNames.map(() => ({ type: "service", target: "alice" })));
  const nowS = Number(network.clock.nowNs() / 1_000_000_000n);
  expect(of("bob").runtime.projections.clout.scoreOf("bob", nowS)).toBeGreaterThan(0);
});

test("watchers are notified about changes of the stash", async () => {
  const { network, of } = await startNaras("alice", ...confidantNames);
  const views: StashView[] = [];
  of("alice").watch(({ stash }) => {
    if (stash !== undefined) views.push(stash);
  });
  await writeNote(network, of("alice"), "hello");
  expect(views.at(-1)).toEqual(of("alice").view().stash);
});

/**
 * Creates a scene in which Alice has a note, and all her confidants are residents of one server.
 */
async function startServerWithNote() {
  const { network, of, join } = await startNaras("alice", ...confidantNames);
  await writeNote(network, of("alice"), "water the fern");
  const addresses = confidantNames.map(addressOf);
  return {
    network,
    alice: of("alice"),
    unplug: () => addresses.forEach(network.mesh.unplug),
    stop: () =>
      Promise.all([...confidantNames.map((name) => of(name).stop()), network.clock.advance(100)]),
    restart() {
      addresses.forEach(network.mesh.plugIn);
      return confidantNames.map((name) => join(name));
    },
  };
}

test("confidants that have sent a chau are removed from the list within seconds", async () => {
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
    expect(restarted.map(countStoredBy)).toEqual([1, 1, 1]);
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
    expect(restarted.map(countStoredBy)).toEqual([1, 1, 1]);
  },
);

test("an unreachable confidant is retried as soon as it has restarted", async () => {
  const { network, alice, unplug, stop, restart } = await startServerWithNote();
  unplug();
  void alice.writeNote("feed the cat");
  await network.clock.pass({ seconds: 31 });
  await stop();
  const restarted = restart();
  await network.clock.pass({ seconds: 25 });
  expect(restarted.map(countStoredBy)).toEqual([1, 1, 1]);
});

test("confidants that return soon get the note again, even if a third one stayed online", async () => {
  const { network, of, join } = await startNaras("alice", ...confidantNames);
  await writeNote(network, of("alice"), "water the fern");
  for (const name of ["bob", "carol"]) await stopNara(network, of(name));
  await network.clock.pass({ seconds: 280 });
  for (const name of ["bob", "carol"]) join(name);
  await network.clock.pass({ seconds: 30 });
  expect(confidantsOf(of("alice"))).toEqual(confidantNames);
});

/**
 * Creates a scene in which Alice returns and can reach only bob, whose copy of her note is stale.
 */
async function returnToOldCopy() {
  const { network, of, join } = await startNaras("alice", ...confidantNames);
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

test("a stale copy that is recovered first does not overwrite the newer ones", async () => {
  const { network, alice, plugInOthers } = await returnToOldCopy();
  await network.clock.pass({ minutes: 2 });
  plugInOthers();
  await network.clock.pass({ minutes: 3 });
  expect((await unwrap(alice.readNote())).note?.text).toBe("second");
  expect(confidantsOf(alice)).toEqual(confidantNames);
});

/** Creates a scene in which Alice has written a note among `count` neighbours, and has left. */
async function leaveNoteAmong(count: number) {
  const network = createAppNetwork({ crypto });
  /** The addresses whose own requests time out. */
  const stalled = new Set<string | undefined>();
  const wrapMesh = (mesh: MeshTransport): MeshTransport => ({
    ...mesh,
    send: (...request) =>
      stalled.has(mesh.address()) ? new Promise(() => {}) : mesh.send(...request),
  });
  const others = Array.from({ length: count }, (_, index) =>
    network.join(`friend-${index}`, { meshIp: `100.64.1.${index + 1}`, wrapMesh }),
  );
  const openAlice = (): AppNara => network.join("alice", { meshIp: addressOf("alice") });
  const holders = () => others.filter((nara) => countStoredBy(nara) > 0);
  const alice = openAlice();
  await network.clock.pass({ minutes: 1 });
  await writeNote(network, alice, "water the fern");
  await stopNara(network, alice);
  return { network, openAlice, holders, stalled };
}

test("a returning nara waits for slow confidants instead of creating extra copies", async () => {
  // At most ten neighbours reply to her hey_there, and she can wait only for those that she knows.
  const { network, openAlice, holders, stalled } = await leaveNoteAmong(10);
  const [, ...slow] = holders().flatMap(({ runtime }) => runtime.mesh.address() ?? []);
  slow.forEach(network.mesh.cut);
  for (const address of slow) stalled.add(address);
  const restarted = openAlice();
  await network.clock.pass({ seconds: 25 });
  slow.forEach(network.mesh.restore);
  stalled.clear();
  await network.clock.pass({ minutes: 2 });
  expect(holders()).toHaveLength(3);
  expect(confidantsOf(restarted)).toHaveLength(3);
});

test("in a small network, a short session is enough to replace a confidant that has left", async () => {
  const { network, of, join } = await startNaras("alice", ...confidantNames);
  await writeNote(network, of("alice"), "water the fern");
  for (const name of ["alice", "bob"]) await stopNara(network, of(name));
  join("erin");
  await network.clock.pass({ minutes: 1 });
  const restarted = join("alice");
  await network.clock.pass({ seconds: 30 });
  expect(confidantsOf(restarted)).toEqual(["carol", "dave", "erin"]);
});

test("an owner that restarts twice in a row has its note pushed to it without a request, as Go naras require", async () => {
  const { network, of } = await startNaras("alice", ...confidantNames);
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

test.for([7, 14])("among %i neighbours, a session of 15 s replaces a lost copy", async (count) => {
  const { network, openAlice, holders } = await leaveNoteAmong(count);
  const [gone] = holders();
  assert(gone);
  await stopNara(network, gone);
  await network.clock.pass({ minutes: 3 });
  const alice = openAlice();
  await network.clock.pass({ seconds: 15 });
  await stopNara(network, alice);
  expect(holders().filter((nara) => nara !== gone).length).toBeGreaterThanOrEqual(3);
});

test("a nara that stops with a stale copy does not overwrite all newer ones", async () => {
  const { network, of, join, alice, plugInOthers } = await returnToOldCopy();
  await network.clock.pass({ seconds: 22 });
  await stopNara(network, of("bob"));
  await network.clock.pass({ seconds: 6 });
  plugInOthers();
  await stopNara(network, alice);
  await network.clock.pass({ minutes: 2 });
  const restarted = join("alice");
  await network.clock.pass({ minutes: 3 });
  expect((await unwrap(restarted.readNote())).note?.text).toBe("second");
});

test("confidants that leave just after the owner's return are replaced immediately", async () => {
  const { network, openAlice, holders } = await leaveNoteAmong(14);
  await network.clock.pass({ minutes: 1 });
  const gone = holders();
  const alice = openAlice();
  await network.clock.pass({ seconds: 12 });
  for (const confidant of gone) await stopNara(network, confidant);
  await network.clock.pass({ seconds: 6 });
  const successors = holders().filter((nara) => !gone.includes(nara));
  expect(successors).toHaveLength(3);
  expect(confidantsOf(alice)).toEqual(successors.map(({ name }) => name).sort());
});

test("after a lost connection, the same confidants must confirm the note again", async () => {
  const { network, openAlice, holders } = await leaveNoteAmong(7);
  const alice = openAlice();
  await network.clock.pass({ minutes: 2 });
  network.mesh.unplug(addressOf("alice"));
  await network.clock.pass({ minutes: 1 });
  network.mesh.plugIn(addressOf("alice"));
  expect(confidantsOf(alice)).toEqual([]);
  await network.clock.pass({ seconds: 10 });
  expect(confidantsOf(alice)).toHaveLength(3);
  expect(holders()).toHaveLength(3);
});

test("a save just after a reconnection waits for the confidants", async () => {
  const { network, of } = await startNaras("alice", ...confidantNames);
  await writeNote(network, of("alice"), "first");
  network.mesh.unplug(addressOf("alice"));
  await network.clock.pass({ seconds: 2 });
  network.mesh.plugIn(addressOf("alice"));
  expect(await writeNote(network, of("alice"), "second")).toMatchObject({ ok: true });
});

test("a version that the user has replaced does not reappear as an earlier note", async () => {
  const { network, of } = await startNaras("alice", ...confidantNames);
  await writeNote(network, of("alice"), "first");
  network.mesh.unplug(addressOf("alice"));
  await writeNote(network, of("alice"), "second");
  network.mesh.plugIn(addressOf("alice"));
  await network.clock.pass({ seconds: 30 });
  expect(confidantsOf(of("alice"))).toEqual(confidantNames);
  expect((await unwrap(of("alice").readNote())).earlier).toBeUndefined();
});

test("a request that was lost before a reconnection causes no backoff after it", async () => {
  const { network, of } = await startNaras("alice", ...confidantNames);
  network.mesh.cut(addressOf("alice"));
  void of("alice").writeNote("water the fern");
  await network.clock.pass({ seconds: 1 });
  network.mesh.unplug(addressOf("alice"));
  network.mesh.restore(addressOf("alice"));
  network.mesh.plugIn(addressOf("alice"));
  await network.clock.pass({ seconds: 35 });
  expect(confidantsOf(of("alice"))).toEqual(confidantNames);
});
