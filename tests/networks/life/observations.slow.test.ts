/**
 * Tests how naras decide that a neighbour is missing, has restarted, or can be pruned
 * (docs/reference/protocol/presence-and-life.md §5).
 */
import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import { fromUtf8, utf8 } from "../../../src/nara/codec/utf8.ts";
import { newSyncEvent } from "../../../src/nara/events/sync-event.ts";
import type { PlazaTraffic } from "../../../src/simulation/in-memory-plaza.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createAppNetwork } from "../../support/app-network.ts";
import { onlineStates } from "../../support/network.ts";
import { openTab } from "../../support/tab.ts";

const crypto = createSimulatedCrypto();

const restartsOf = (nara: AppNara, name: string): number | undefined =>
  nara.view().neighbours.find((neighbour) => neighbour.name === name)?.restarts;

const observationsIn = (nara: AppNara, type: string) =>
  nara.runtime.ledger
    .events()
    .filter((event) => event.kind === "observation" && event.payload.type === type);

const missingReportsIn = (nara: AppNara) =>
  observationsIn(nara, "status-change").filter(
    ({ payload }) => "online_state" in payload && payload.online_state === "MISSING",
  );

test("a tab that was frozen for eight hours makes no false reports, and no nara counts a restart for it", async () => {
  const network = createAppNetwork({ crypto });
  const { clock, join } = network;
  const others = ["ana", "bob", "cleo"].map((name) => join(name));
  const { nara: tab, machine } = openTab(network, "tab");
  await clock.pass({ minutes: 10 });
  machine.freeze();
  await clock.pass({ hours: 8 });
  for (const observer of others) expect(onlineStates(observer).tab).toBe("MISSING");
  machine.thaw();
  await clock.pass({ minutes: 10 });
  expect(onlineStates(tab)).toEqual({ ana: "ONLINE", bob: "ONLINE", cleo: "ONLINE" });
  expect(missingReportsIn(tab)).toEqual([]);
  expect(observationsIn(tab, "restart")).toEqual([]);
  for (const observer of others) {
    expect(onlineStates(observer).tab).toBe("ONLINE");
    expect(restartsOf(observer, "tab")).toBe(0);
    expect(observationsIn(observer, "restart")).toEqual([]);
  }
});

test("a nara that thaws just after another frozen nara does not count a restart for it", async () => {
  for (const laterS of [0, 0.5, 1, 1.5, 2, 2.5, 3, 3.5]) {
    const network = createAppNetwork({ crypto });
    const { clock, join } = network;
    join("ana");
    const first = openTab(network, "first");
    const later = openTab(network, "later");
    await clock.pass({ minutes: 5 });
    first.machine.freeze();
    await clock.pass({ minutes: 20 });
    later.machine.freeze();
    await clock.pass({ minutes: 10 });
    first.machine.thaw();
    await clock.pass({ seconds: laterS });
    later.machine.thaw();
    await clock.pass({ minutes: 5 });
    expect(onlineStates(later.nara)).toEqual({ ana: "ONLINE", first: "ONLINE" });
    expect(restartsOf(later.nara, "first")).toBe(0);
  }
});

test("a nara that thaws publishes two heartbeats, because one may be lost, and then its hey_there", async () => {
  const network = createAppNetwork({ crypto });
  const { clock, broker, join } = network;
  join("ana");
  const { machine } = openTab(network, "tab");
  await clock.pass({ minutes: 5 });
  machine.freeze();
  await clock.pass({ hours: 1 });
  const before = broker.traffic.length;
  machine.thaw();
  await clock.pass({ minutes: 1 });
  // Nobody else reads the echo that a nara sends to itself.
  const published = broker.traffic
    .slice(before)
    .filter(({ from, topic }) => from === "tab" && topic !== "nara/peer/tab");
  expect(published.slice(0, 3).map(({ topic }) => topic)).toEqual([
    "nara/plaza/social",
    "nara/plaza/social",
    "nara/plaza/hey_there",
  ]);
});

test("a replayed howdy of a departed nara does not mark it as online", async () => {
  const { clock, broker, join } = createAppNetwork({ crypto });
  const ana = join("ana");
  const bob = join("bob");
  await clock.pass({ minutes: 5 });
  const cleo = join("cleo");
  await clock.pass({ minutes: 5 });
  const topic = "nara/plaza/howdy";
  const isToCleo = ({ payload }: PlazaTraffic) => fromUtf8(payload).includes('"To":"cleo"');
  const howdy = broker.traffic.find(
    (message) => message.topic === topic && message.from === "bob" && isToCleo(message),
  )!;
  await Promise.all([bob.stop(), clock.pass({ minutes: 1 })]);
  await Promise.all([cleo.stop(), clock.pass({ minutes: 1 })]);
  join("cleo", { seed: "cleo of the seed" });
  await clock.pass({ seconds: 8 });
  // The signature covers only three fields, so appending a space evades deduplication without
  // invalidating the howdy.
  broker.inject(topic, utf8(`${fromUtf8(howdy.payload)} `), { from: "mallory" });
  await clock.pass({ seconds: 2 });
  expect(onlineStates(ana)).toEqual({ bob: "OFFLINE", cleo: "ONLINE" });
  expect(restartsOf(ana, "bob")).toBe(0);
});

test("a nara that responds to pings is not missing, even if it is silent on the plaza", async () => {
  const { clock, broker, mesh, join } = createAppNetwork({ crypto, meshLatencyMs: 20 });
  const ana = join("ana", { meshIp: "100.64.0.1" });
  join("bob", { meshIp: "100.64.0.2" });
  await clock.pass({ minutes: 4 });
  broker.rejectWith("gone");
  broker.cut("bob");
  await clock.pass({ minutes: 20 });
  expect(onlineStates(ana).bob).toBe("ONLINE");
  expect(missingReportsIn(ana)).toEqual([]);
  const pings = ana.runtime.ledger.events().filter(({ kind }) => kind === "ping");
  expect(pings.length).toBeGreaterThan(0);
  mesh.unplug("100.64.0.2");
  await clock.pass({ minutes: 8 });
  expect(onlineStates(ana).bob).toBe("MISSING");
});

test("an unreachable nara has a longer timeout, because two consecutive heartbeats may be lost", async () => {
  const { clock, broker, join } = createAppNetwork({ crypto });
  const ana = join("ana");
  join("bob");
  await clock.pass({ minutes: 4 });
  broker.rejectWith("gone");
  broker.cut("bob");
  const bob = ana.view().neighbours.find(({ name }) => name === "bob")!;
  const silentMs = Number(clock.nowNs() / 1_000_000n) - bob.lastSeenAtMs;
  await clock.pass({ ms: 480_000 - silentMs });
  expect(onlineStates(ana).bob).toBe("ONLINE");
  await clock.pass({ seconds: 10 });
  expect(onlineStates(ana).bob).toBe("MISSING");
});

test("each of five observers reports a missing nara at most once", async () => {
  const { clock, broker, join } = createAppNetwork({ crypto, meshLatencyMs: 5 });
  const observers = ["ana", "bob", "cleo", "dora", "emil"].map((name, index) =>
    join(name, { meshIp: `100.64.0.${index + 1}` }),
  );
  join("zoe");
  await clock.pass({ minutes: 4 });
  broker.rejectWith("gone");
  broker.cut("zoe");
  await clock.pass({ minutes: 12 });
  for (const nara of observers) expect(onlineStates(nara).zoe).toBe("MISSING");
  const reporters = observers.flatMap((nara) =>
    missingReportsIn(nara)
      .map(({ emitter }) => emitter)
      .filter((emitter) => emitter === nara.name),
  );
  expect(reporters.length).toBeGreaterThanOrEqual(1);
  expect(new Set(reporters).size).toBe(reporters.length);
});

test("a nara that is offline for more than a day is still a neighbour, with its events and key", async () => {
  const { clock, join } = createAppNetwork({ crypto });
  const ana = join("ana");
  join("bob");
  const brief = join("brief");
  await clock.pass({ minutes: 5 });
  void brief.stop();
  await clock.pass({ hours: 25 });
  expect(onlineStates(ana)).toEqual({ bob: "ONLINE", brief: "OFFLINE" });
  expect(ana.runtime.ledger.about("brief")).not.toEqual([]);
  // The key must stay pinned, or anybody could take the name.
  expect(ana.runtime.keyring.keyOf("brief")).toBeDefined();
});

test("a backfilled restart is not shown in the feed, but a live one is", async () => {
  const { clock, join } = createAppNetwork({ crypto });
  const alice = join("alice");
  for (const name of ["bob", "carol", "dave"]) join(name);
  // A restart right after an arrival would count as a duplicate.
  await clock.pass({ minutes: 6 });
  const reports = [
    { subject: "carol", is_backfill: true },
    { subject: "dave", is_backfill: false },
  ].map((fields) =>
    newSyncEvent("observation", clock.nowNs(), {
      observer: "bob",
      type: "restart",
      importance: 3n,
      restart_num: 1n,
      start_time: clock.nowNs() / 1_000_000_000n - 60n,
      ...fields,
    }),
  );
  // The reports are unsigned, as Go naras send them.
  await alice.restoreEvents(reports);
  await clock.pass({ seconds: 1 });
  const shown = alice
    .view()
    .activities.filter(({ id }) => reports.some((report) => report.id === id));
  expect(shown.map(({ actor }) => actor)).toEqual(["dave"]);
});
