/**
 * Tests recovery, in which a nara fetches the events that it missed before its start or during a
 * suspend.
 */

import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import { ownCloutService } from "../../../src/app/services/own-clout/own-clout.ts";
import type { RecoveryView } from "../../../src/app/view/view.ts";
import { zineSpanNs } from "../../../src/nara/base/limits.ts";
import { decodeGo } from "../../../src/nara/codec/go-types.ts";
import { fromUtf8 } from "../../../src/nara/codec/utf8.ts";
import {
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../../../src/nara/events/sync-event.ts";
import { memoryProfile } from "../../../src/nara/identity/host.ts";
import { defaultPreferences } from "../../../src/nara/identity/preferences.ts";
import { listCheckpointsAbout } from "../../../src/nara/services/checkpoints/checkpoints-view.ts";
import { lookupResponse } from "../../../src/nara/sync/changes.ts";
import { unpackEvents } from "../../../src/nara/sync/packed-events.ts";
import { testIdentityNamed } from "../../../src/nara/testing/mesh-nara.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { type AppNetwork, createAppNetwork } from "../../support/app-network.ts";
import { startGoNara } from "../../support/go-nara/go-nara.ts";
import { openTab } from "../../support/tab.ts";

const crypto = createSimulatedCrypto();

const witness = testIdentityNamed("witness", crypto);

/** Creates `count` pings from an hour ago, each with a different target. */
const oldPings = (network: AppNetwork, count: number, from = 0): readonly SyncEvent[] =>
  Array.from({ length: count }, (_, index) => {
    const tsNs = network.clock.nowNs() - 3_600_000_000_000n - BigInt(index + from);
    const payload = { observer: "witness", target: `t${index + from}`, rtt: 20 };
    return signSyncEvent(newSyncEvent("ping", tsNs, payload), "witness", witness.keyPair);
  });

const addEvents = async (nara: AppNara, events: readonly SyncEvent[]): Promise<void> => {
  nara.runtime.directory.pin("witness", witness.id, witness.publicKey);
  await nara.runtime.ingestion.ingest(events, { path: "import", from: nara.name });
};

/** Advances the clock, and returns the requests for checkpoints that the nara at `meshIp` sends meanwhile. */
async function checkpointRequestsDuring(
  network: AppNetwork,
  meshIp: string,
  span: Parameters<AppNetwork["clock"]["pass"]>[0],
): Promise<readonly unknown[]> {
  const before = network.mesh.traffic.length;
  await network.clock.pass(span);
  return network.mesh.traffic
    .slice(before)
    .filter(({ from, request }) => from === meshIp && request.target === "/events/feed")
    .map(({ request }) => JSON.parse(fromUtf8(request.body)))
    .filter(({ parts }) => parts.includes("checkpoints"));
}

const isByWitness = ({ emitter }: SyncEvent): boolean => emitter === "witness";
const countWitnessEvents = (nara: AppNara): number =>
  nara.runtime.ledger.events().filter(isByWitness).length;

test("a nara that starts later fetches the events that it missed", async () => {
  const network = createAppNetwork({ crypto, meshLatencyMs: 800 });
  const alice = network.join("alice", { meshIp: "100.64.0.1" });
  const bob = network.join("bob", { meshIp: "100.64.0.2" });
  await network.clock.pass({ minutes: 3 });
  await addEvents(alice, oldPings(network, 300));
  await addEvents(bob, oldPings(network, 300, 300));
  const carol = network.join("carol", { meshIp: "100.64.0.3" });
  carol.runtime.directory.pin("witness", witness.id, witness.publicKey);
  const progress: RecoveryView[] = [];
  carol.watch(({ mesh }) => {
    if (mesh?.recoveryProgress) progress.push(mesh.recoveryProgress);
  });
  await network.clock.pass({ minutes: 2 });
  expect(countWitnessEvents(carol)).toBe(600);
  expect(progress[0]).toEqual({ eventCount: 0, sources: [] });
  const { recoveryProgress, lastRecovery } = carol.view().mesh;
  expect(recoveryProgress).toBeNull();
  expect(lastRecovery?.eventCount).toBeGreaterThanOrEqual(600);
  expect([...(lastRecovery?.sources ?? [])].sort()).toEqual(["alice", "bob"]);
  expect(network.errors).toEqual([]);
});

/**
 * Creates `count` restart observations from an hour ago, each about a different nara. Samples give
 * priority to such events.
 */
const oldRestarts = (network: AppNetwork, count: number): readonly SyncEvent[] =>
  Array.from({ length: count }, (_, index) => {
    const tsNs = network.clock.nowNs() - 3_600_000_000_000n - BigInt(index);
    const fields = { type: "restart", importance: 3n, restart_num: 1n, start_time: 5n };
    const payload = { observer: "witness", subject: `t${index}`, ...fields };
    return signSyncEvent(newSyncEvent("observation", tsNs, payload), "witness", witness.keyPair);
  });

test("a nara fetches the whole history, even if all samples contain the same events", async () => {
  const network = createAppNetwork({ crypto, meshLatencyMs: 10 });
  const alice = network.join("alice", { meshIp: "100.64.0.1" });
  const bob = network.join("bob", { meshIp: "100.64.0.2" });
  await network.clock.pass({ minutes: 3 });
  for (const nara of [alice, bob]) await addEvents(nara, oldRestarts(network, 3500));
  const carol = network.join("carol", { meshIp: "100.64.0.3" });
  carol.runtime.directory.pin("witness", witness.id, witness.publicKey);
  await network.clock.pass({ minutes: 2 });
  expect(countWitnessEvents(carol)).toBe(3500);
  expect(carol.view().mesh.recoveryProgress).toBeNull();
});

test("a checkpoint about a nara whose id is unknown is requested again later", async () => {
  const network = createAppNetwork({ crypto });
  const join = (name: string, index: number) =>
    network.join(name, { meshIp: `100.64.0.${index + 1}` });
  // Alice has no mesh address, so newcomers learn her id only from her next newspaper.
  const alice = network.join("alice");
  for (let index = 1; index < 13; index++) join(`voter-${index}`, index);
  await network.clock.pass({ minutes: 8 });
  expect(await alice.proposeCheckpoint()).toMatchObject({ ok: true });
  await network.clock.pass({ minutes: 4 });
  expect(listCheckpointsAbout(alice.runtime, "alice")).toHaveLength(1);

  const ivan = join("ivan", 13);
  await network.clock.pass({ minutes: 1 });
  expect(listCheckpointsAbout(ivan.runtime, "alice")).toEqual([]);
  expect(ivan.runtime.drops.of("unknown_subject")).toBeGreaterThan(0);
  await network.clock.pass({ minutes: 6 });
  expect(listCheckpointsAbout(ivan.runtime, "alice")).toEqual(
    listCheckpointsAbout(alice.runtime, "alice"),
  );
  expect(await checkpointRequestsDuring(network, "100.64.0.14", { minutes: 10 })).toEqual([]);
});

test("a nara stops requesting history once its neighbours have sent everything", async () => {
  const network = createAppNetwork({ crypto });
  const names = ["alice", "bob", "carol", "dave"];
  for (const [index, name] of names.entries())
    network.join(name, { meshIp: `100.64.0.${index + 1}` });
  await network.clock.pass({ minutes: 4 });
  const erin = network.join("erin", { meshIp: "100.64.0.9" });
  await network.clock.pass({ minutes: 3 });
  expect([...(erin.view().mesh.lastRecovery?.sources ?? [])].sort()).toEqual(names);
  await network.clock.pass({ hours: 1 });
  const before = network.mesh.traffic.length;
  await network.clock.pass({ hours: 1 });
  const later = network.mesh.traffic.slice(before);
  // Each nara polls one changes feed every two minutes, and fetches only what is new.
  const sentTo = (path: string) => later.filter(({ request }) => request.target === path);
  expect(sentTo("/events/feed").length).toBeLessThanOrEqual(30 * (names.length + 1));
  expect(sentTo("/events/sync")).toEqual([]);
  const fetched = sentTo("/events/lookup").flatMap(({ from, response }) => {
    const found = decodeGo(lookupResponse, fromUtf8(response.body));
    if (!found.ok) throw new Error(found.error);
    return unpackEvents(found.value.events).map(({ id, tsNs }) => {
      expect(Number(network.clock.nowNs() - tsNs)).toBeLessThan(70 * 60e9);
      return `${from} ${id}`;
    });
  });
  expect(fetched).toEqual([...new Set(fetched)]);
  expect(later.filter(({ request }) => request.target.startsWith("/peer/query"))).toEqual([]);
});

test("if the relay fails during a recovery, the received events are retained and the rest is fetched later", async () => {
  const network = createAppNetwork({ crypto, meshLatencyMs: 400 });
  const alice = network.join("alice", { meshIp: "100.64.0.1" });
  await network.clock.pass({ minutes: 3 });
  await addEvents(alice, oldPings(network, 2500));
  const carol = network.join("carol", { meshIp: "100.64.0.3" });
  carol.runtime.directory.pin("witness", witness.id, witness.publicKey);
  for (let step = 0; step < 300 && countWitnessEvents(carol) === 0; step++)
    await network.clock.pass({ ms: 100 });
  await network.clock.pass({ ms: 500 });
  const half = carol.view().mesh.recoveryProgress;
  expect(half?.eventCount).toBeGreaterThan(900);
  expect(half).toMatchObject({ sources: ["alice"] });

  network.mesh.unplug("100.64.0.3");
  await network.clock.pass({ minutes: 5 });
  const waiting = carol.view().mesh.recoveryProgress;
  expect(waiting?.eventCount).toBeGreaterThanOrEqual(half?.eventCount ?? 0);

  network.mesh.plugIn("100.64.0.3");
  await network.clock.pass({ minutes: 1 });
  const { recoveryProgress, lastRecovery } = carol.view().mesh;
  expect(recoveryProgress).toBeNull();
  expect(lastRecovery).toMatchObject({ sources: ["alice"] });
  expect(lastRecovery?.eventCount).toBeGreaterThan(half?.eventCount ?? 0);
  expect(countWitnessEvents(carol)).toBe(2500);
});

test("an unresponsive neighbour does not prevent a nara from querying the other neighbours", async () => {
  const network = createAppNetwork({ crypto });
  network.join("alice", { meshIp: "100.64.0.1" });
  const bob = network.join("bob", { meshIp: "100.64.0.2" });
  await network.clock.pass({ minutes: 3 });
  await addEvents(bob, oldPings(network, 50));
  const carol = network.join("carol", { meshIp: "100.64.0.3" });
  carol.runtime.directory.pin("witness", witness.id, witness.publicKey);
  network.mesh.cut("100.64.0.1");
  await network.clock.pass({ minutes: 8 });
  expect(countWitnessEvents(carol)).toBe(50);
  expect(carol.view().mesh.lastRecovery).toMatchObject({ sources: ["bob"] });
});

test("a neighbour that sends invalid responses is asked rarely, and supplies no history", async () => {
  const network = createAppNetwork({ crypto });
  network.join("alice", { meshIp: "100.64.0.1" });
  await network.clock.pass({ minutes: 3 });
  network.mesh.tamper((response) => ({ ...response, body: response.body.map((byte) => byte ^ 1) }));
  const carol = network.join("carol", { meshIp: "100.64.0.3" });
  await network.clock.pass({ minutes: 2 });
  expect(carol.view().mesh).toMatchObject({
    recoveryProgress: { eventCount: 0, sources: [] },
    lastRecovery: null,
  });
  const before = network.mesh.traffic.length;
  await network.clock.pass({ minutes: 10 });
  const requests = network.mesh.traffic
    .slice(before)
    .filter(({ from, request }) => from === "100.64.0.3" && request.target.startsWith("/events/"));
  expect(requests.length).toBeLessThan(40);
});

test("a nara without neighbours waits, and queries the first neighbour that joins", async () => {
  const network = createAppNetwork({ crypto });
  const carol = network.join("carol", { meshIp: "100.64.0.3" });
  await network.clock.pass({ minutes: 30 });
  expect(carol.view().mesh).toMatchObject({ recoveryProgress: null, lastRecovery: null });
  const alice = network.join("alice", { meshIp: "100.64.0.1" });
  await addEvents(alice, oldPings(network, 20));
  carol.runtime.directory.pin("witness", witness.id, witness.publicKey);
  await network.clock.pass({ minutes: 2 });
  expect(countWitnessEvents(carol)).toBe(20);
});

test("only a nara with a larger memory profile periodically fetches recent events, and only from Go naras", async () => {
  const network = createAppNetwork({ crypto });
  const long = { memory: memoryProfile("medium") };
  const alice = network.join("alice", { meshIp: "100.64.0.1", ...long });
  const bob = network.join("bob", { meshIp: "100.64.0.2", ...long });
  const carol = network.join("carol", { meshIp: "100.64.0.3" });
  const goIp = "100.64.0.9";
  const go = startGoNara(network, { name: "gopher", meshIp: goIp, tailnet: new Map(), seed: "" });
  for (const { runtime } of [alice, bob, carol])
    runtime.directory.pin("witness", witness.id, witness.publicKey);
  await network.clock.pass({ minutes: 10 });
  for (const round of [1, 2, 3]) {
    const payload = { observer: "witness", target: `t${round}`, rtt: 20 };
    const tooOldForZines = newSyncEvent("ping", network.clock.nowNs() - zineSpanNs - 1n, payload);
    go.ledger.add(signSyncEvent(tooOldForZines, "witness", witness.keyPair));
    await network.clock.pass({ minutes: 35 });
    expect(countWitnessEvents(alice)).toBe(round);
  }
  expect(countWitnessEvents(carol)).toBe(0);
  const asked = network.mesh.traffic
    .filter(({ from, request }) => from !== goIp && fromUtf8(request.body).includes('"recent"'))
    .map(({ baseUrl }) => new URL(baseUrl).hostname);
  expect(new Set(asked)).toEqual(new Set([goIp]));
});

test("a missed observation is fetched later, even if many newer events exist", async () => {
  const network = createAppNetwork({ crypto });
  const long = { memory: memoryProfile("medium") };
  const alice = network.join("alice", { meshIp: "100.64.0.1", ...long });
  const bob = network.join("bob", { meshIp: "100.64.0.2", ...long });
  // Pin the witness early, so that bob trusts it. He would not forward an untrusted observation.
  bob.runtime.directory.pin("witness", witness.id, witness.publicKey);
  await network.clock.pass({ minutes: 10 });
  alice.runtime.directory.pin("witness", witness.id, witness.publicKey);
  await addEvents(bob, [...oldPings(network, 300), ...oldRestarts(network, 301).slice(-1)]);
  expect(countWitnessEvents(alice)).toBe(0);
  await network.clock.pass({ minutes: 40 });
  const observed = alice.runtime.ledger.ofKind("observation").filter(isByWitness);
  expect(observed.length).toBe(1);
});

test("the key of an unknown sender is resolved through neighbours, so that its request is served", async () => {
  const network = createAppNetwork({ crypto });
  const alice = network.join("alice", { meshIp: "100.64.0.1" });
  network.join("bob", { meshIp: "100.64.0.2" });
  await network.clock.pass({ minutes: 1 });
  alice.setTransport("gossip");
  await network.clock.pass({ seconds: 1 });
  const dave = network.join("dave", { meshIp: "100.64.0.4" });
  // Stop before dave fetches his history, which would introduce him to alice.
  while (network.published("nara/plaza/hey_there", "dave").length === 0)
    await network.clock.pass({ ms: 100 });
  expect(alice.runtime.keyring.keyOf("dave")).toBeUndefined();
  dave.runtime.directory.pin("alice", alice.runtime.me.id, alice.runtime.me.publicKey);
  dave.runtime.mesh.peers.setProven("alice", "100.64.0.1");
  const pending = dave.runtime.mesh.client.fetchEvents("alice", { mode: "recent", limit: 1 });
  await network.clock.settle();
  expect(await pending).toMatchObject({ ok: true });
  expect(alice.runtime.keyring.keyOf("dave")).toBe(dave.runtime.me.publicKey);
  expect(alice.runtime.mesh.peers.addressesOf("dave")).toEqual(["100.64.0.4"]);
});

test("if no nara is reachable, events are requested once over the plaza and verified", async () => {
  const network = createAppNetwork({ crypto });
  const [alice, dave] = [network.join("alice"), network.join("dave")];
  await network.clock.pass({ minutes: 1 });
  const teasing = alice.tease("dave");
  await network.clock.settle();
  expect(await teasing).toMatchObject({ ok: true, value: { route: "plaza" } });
  await network.clock.pass({ minutes: 3 });
  const missed = alice.runtime.ledger
    .ofKind("social")
    .filter(({ payload }) => payload.type === "tease");
  expect(missed.map(({ emitter }) => emitter)).toContain("alice");
  const fox = network.join("fox");
  const requests = () =>
    network.published("nara/ledger/", "fox").filter(({ Subjects }) => Subjects);
  await network.clock.pass({ minutes: 1 });
  const firstRequests = requests();
  await network.clock.pass({ hours: 1 });
  expect(requests()).toEqual(firstRequests);
  for (const { id } of missed) expect(fox.runtime.ledger.trustOf(id)?.proof).toBe("proven");
  expect(dave.view().mesh.missing).toContain("memories");
});

test("after a suspend, a nara learns of the naras that started meanwhile, and does not report them as first seen", async () => {
  const network = createAppNetwork({ crypto, meshLatencyMs: 10 });
  for (const index of [1, 2, 3]) network.join(`old${index}`, { meshIp: `100.64.0.${index}` });
  const { nara: tab, machine } = openTab(network, "tab", "100.64.0.9");
  await network.clock.pass({ minutes: 10 });
  machine.freeze();
  await network.clock.pass({ minutes: 10 });
  network.join("newborn", { meshIp: "100.64.0.4" });
  await network.clock.pass({ minutes: 50 });
  machine.thaw();
  await network.clock.pass({ minutes: 1 });
  const firstSeenReporters = tab.runtime.ledger
    .about("newborn")
    .filter((event) => event.kind === "observation" && event.payload.type === "first-seen")
    .map(({ emitter }) => emitter);
  expect(firstSeenReporters).toContain("old1");
  expect(firstSeenReporters).not.toContain("tab");
});

test("after a suspend, a nara requests the teases that it missed", async () => {
  const network = createAppNetwork({ crypto, meshLatencyMs: 10 });
  const preferences = { ...defaultPreferences, teasesOthers: false };
  for (const index of [1, 2])
    network.join(`old${index}`, { preferences, meshIp: `100.64.0.${index}` });
  const teaser = network.join("teaser", { preferences });
  const { nara: tab, machine } = openTab(network, "tab", "100.64.0.9");
  await network.clock.pass({ minutes: 10 });
  machine.freeze();
  network.mesh.unplug("100.64.0.9");
  await network.clock.pass({ minutes: 4 });
  void teaser.tease("tab");
  await network.clock.pass({ minutes: 30 });
  network.mesh.plugIn("100.64.0.9");
  machine.thaw();
  await network.clock.pass({ minutes: 1 });
  expect(tab.view().activities).toContainEqual(
    expect.objectContaining({ type: "tease", actor: "teaser", target: "tab" }),
  );
});

/**
 * Starts three neighbours, of which only the last has stored a tease that targets the nara `tab`.
 */
async function villageWithTease(): Promise<AppNetwork> {
  const network = createAppNetwork({ crypto, meshLatencyMs: 10 });
  const preferences = { ...defaultPreferences, teasesOthers: false };
  const [, , last] = [1, 2, 3].map((index) =>
    network.join(`old${index}`, { preferences, meshIp: `100.64.0.${index}` }),
  );
  const leftAtNs = network.clock.nowNs();
  await network.clock.pass({ minutes: 30 });
  const payload = { type: "tease", actor: "witness", target: "tab", reason: "random" };
  const tease = newSyncEvent("social", leftAtNs + 60_000_000_000n, payload);
  await addEvents(last!, [signSyncEvent(tease, "witness", witness.keyPair)]);
  expect(last!.runtime.ledger.get(tease.id)).toBeDefined();
  return network;
}

test("a returning nara waits for its first neighbours, and then requests its teases from all of them", async () => {
  const network = await villageWithTease();
  const tab = network.join("tab", { meshIp: "100.64.0.9" });
  tab.runtime.directory.pin("witness", witness.id, witness.publicKey);
  tab.runtime.apiOf(ownCloutService).follow(undefined);
  await network.clock.pass({ seconds: 10 });
  expect(tab.view().activities).toContainEqual(
    expect.objectContaining({ type: "tease", actor: "witness", target: "tab" }),
  );
});

test("after a suspend, a nara sends no zines for a minute", async () => {
  const network = createAppNetwork({ crypto, meshLatencyMs: 10 });
  network.join("old", { meshIp: "100.64.0.1" });
  const { machine } = openTab(network, "tab", "100.64.0.9");
  await network.clock.pass({ minutes: 10 });
  machine.freeze();
  await network.clock.pass({ minutes: 20 });
  const before = network.mesh.traffic.length;
  machine.thaw();
  const sentZines = () =>
    network.mesh.traffic
      .slice(before)
      .filter(({ from, request }) => from === "100.64.0.9" && request.target === "/gossip/zine");
  await network.clock.pass({ seconds: 59 });
  expect(sentZines()).toEqual([]);
  await network.clock.pass({ minutes: 10 });
  expect(sentZines().length).toBeGreaterThan(0);
});

test("a nara that starts together with a crowd fetches history from a neighbour that was online before", async () => {
  const network = createAppNetwork({ crypto, meshLatencyMs: 20 });
  const memory = memoryProfile("short");
  const alice = network.join("alice", { meshIp: "100.64.0.1" });
  await network.clock.pass({ minutes: 3 });
  await addEvents(alice, oldPings(network, 300));
  const carol = network.join("carol", { meshIp: "100.64.0.2", memory });
  carol.runtime.directory.pin("witness", witness.id, witness.publicKey);
  await network.clock.pass({ seconds: 18 });
  for (let index = 0; index < 12; index++)
    network.join(`late-${index}`, { meshIp: `100.64.1.${index + 1}`, memory });
  await network.clock.pass({ seconds: 25 });
  expect(carol.view().mesh.lastRecovery?.sources).toContain("alice");
  expect(countWitnessEvents(carol)).toBe(300);
});
