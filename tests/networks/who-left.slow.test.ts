/**
 * Nothing that a nara sends may make Go naras believe that somebody is back who has left. They take
 * the author of each event in a zine as online, unless the zine also contains its chau
 * (docs/reference/protocol/events-and-ledger.md §4, Batch order).
 */

import { expect, test } from "vitest";
import { secondsOf } from "../../src/nara/base/nanoseconds.ts";
import { fromUtf8 } from "../../src/nara/codec/utf8.ts";
import { reportedPresence } from "../../src/nara/life/reports.ts";
import { meshUrl } from "../../src/nara/mesh/wire/protocol.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { createNetwork, type Network, onlineStates } from "../support/network.ts";
import { openTab } from "../support/tab.ts";

const createFastNetwork = (): Network =>
  createNetwork({ crypto: createSimulatedCrypto(), plazaLatencyMs: 20, meshLatencyMs: 20 });

interface SentZine {
  readonly from: string;
  readonly events: readonly { readonly svc: string; readonly emitter: string }[];
}

/** All zines that were sent, and those that answered them. */
const zinesIn = ({ mesh }: Network): readonly SentZine[] =>
  mesh.traffic
    .filter(({ request }) => request.target === "/gossip/zine")
    .flatMap(({ request, response }) => [request.body, response.body])
    .map((body) => JSON.parse(fromUtf8(body)));

/** The naras that a Go nara takes as online when it reads this zine. */
const shownOnline = ({ events }: SentZine): readonly string[] => {
  const left = new Set(events.filter(({ svc }) => svc === "chau").map(({ emitter }) => emitter));
  return [...new Set(events.map(({ emitter }) => emitter))].filter((name) => !left.has(name));
};

test("naras that stop together show nobody as online in their last zines", async () => {
  const network = createFastNetwork();
  const residents = ["alice", "bob", "carol"].map((name, at) =>
    network.join(name, { meshIp: `100.64.0.${at + 1}` }),
  );
  network.join("dave", { meshIp: "100.64.0.9" });
  await network.clock.pass({ minutes: 6 });
  const before = zinesIn(network).length;
  expect(before).toBeGreaterThan(0);
  await Promise.all([...residents.map((nara) => nara.stop()), network.clock.pass({ seconds: 5 })]);
  const lastZines = zinesIn(network).slice(before);
  expect(lastZines.length).toBeGreaterThan(0);
  expect(lastZines.flatMap(shownOnline).filter((name) => name !== "dave")).toEqual([]);
});

test("a nara that stops says nothing after its chau, not even that others leave", async () => {
  const network = createFastNetwork();
  const residents = ["alice", "bob", "carol"].map((name, at) =>
    network.join(name, { meshIp: `100.64.0.${at + 1}` }),
  );
  await network.clock.pass({ minutes: 3 });
  await Promise.all([...residents.map((nara) => nara.stop()), network.clock.pass({ seconds: 5 })]);
  for (const { name, runtime } of residents) {
    const own = runtime.ledger.events().filter(({ emitter }) => emitter === name);
    expect(own.at(-1)?.kind).toBe("chau");
  }
});

test("a nara answers no pings after its chau", async () => {
  const { clock, join, mesh } = createFastNetwork();
  const alice = join("alice", { meshIp: "100.64.0.1" });
  // Gets the last zine of alice, so that she takes a moment to stop.
  join("bob", { meshIp: "100.64.0.2" });
  const caller = mesh.join("100.64.0.3");
  const ping = async (): Promise<number | undefined> => {
    const request = { method: "GET", target: "/ping", headers: new Map(), body: new Uint8Array() };
    const bounds = { deadlineMs: 1000, maxBodyBytes: 1000 };
    const asked = caller.send(meshUrl("100.64.0.1"), request, bounds);
    await clock.pass({ ms: 100 });
    const answer = await asked;
    return answer.ok ? answer.value.status : undefined;
  };
  await clock.pass({ minutes: 1 });
  expect(await ping()).toBe(200);
  void alice.stop();
  expect(await ping()).not.toBe(200);
});

test("a nara that lost its network shows nobody as online who left meanwhile, and soon knows it", async () => {
  const network = createFastNetwork();
  const { clock, broker, mesh } = network;
  const page = network.join("alice", { meshIp: "100.64.0.1" });
  const visitors = ["bob", "carol"].map((name, at) =>
    network.join(name, { meshIp: `100.64.0.${at + 2}` }),
  );
  network.join("dave", { meshIp: "100.64.0.8" });
  network.join("erin", { meshIp: "100.64.0.9" });
  await clock.pass({ minutes: 6 });

  broker.cut("alice");
  mesh.unplug("100.64.0.1");
  await Promise.all([...visitors.map((nara) => nara.stop()), clock.pass({ seconds: 4 })]);
  mesh.plugIn("100.64.0.1");
  const before = zinesIn(network).length;
  await clock.pass({ minutes: 1 });
  expect(onlineStates(page)).toMatchObject({ bob: "OFFLINE", carol: "OFFLINE", dave: "ONLINE" });
  await clock.pass({ minutes: 4 });
  const fromPage = zinesIn(network)
    .slice(before)
    .filter(({ from }) => from === "alice");
  expect(fromPage.length).toBeGreaterThan(0);
  expect(fromPage.flatMap(shownOnline)).not.toContain("bob");
  expect(fromPage.flatMap(shownOnline)).not.toContain("carol");
});

test("a page that was frozen soon knows who has crashed meanwhile", async () => {
  const network = createFastNetwork();
  const { clock, mesh, join } = network;
  for (const [at, name] of ["alice", "bob", "carol"].entries()) {
    join(name, { meshIp: `100.64.0.${at + 1}` });
  }
  const crashing = openTab(network, "dave", "100.64.0.8");
  const page = openTab(network, "page", "100.64.0.9");
  await clock.pass({ minutes: 6 });
  page.machine.freeze();
  crashing.machine.die();
  mesh.cut("100.64.0.8");
  await clock.pass({ minutes: 10 });
  page.machine.thaw();
  await clock.pass({ seconds: 90 });
  expect(onlineStates(page.nara)).toMatchObject({ alice: "ONLINE", dave: "MISSING" });
});

// In its first minute it cannot tell a restart from the return of a nara that has slept, too.
test("a page that was frozen counts the restart of a crashed nara that returns 100 s after it woke", async () => {
  const network = createFastNetwork();
  const { clock, mesh, join } = network;
  const alice = join("alice", { meshIp: "100.64.0.1" });
  join("bob", { meshIp: "100.64.0.2" });
  const crashing = openTab(network, "dave", "100.64.0.8");
  const page = openTab(network, "page", "100.64.0.9");
  await clock.pass({ minutes: 12 });
  page.machine.freeze();
  crashing.machine.die();
  mesh.cut("100.64.0.8");
  await clock.pass({ minutes: 7 });
  page.machine.thaw();
  await clock.pass({ seconds: 100 });
  openTab(network, "dave", "100.64.0.7");
  await clock.pass({ minutes: 2 });
  expect([alice, page.nara].map((nara) => nara.neighbour("dave")?.life.restarts)).toEqual([1, 1]);
});

test.each([60, 200, 290])(
  "a page that was frozen invents no start time for a nara that came %i s before it woke",
  async (seconds) => {
    const network = createFastNetwork();
    const { clock, join } = network;
    join("alice", { meshIp: "100.64.0.1" });
    join("bob", { meshIp: "100.64.0.2" });
    const page = openTab(network, "page", "100.64.0.9");
    await clock.pass({ minutes: 7 });
    page.machine.freeze();
    await clock.pass({ minutes: 2 });
    const startS = secondsOf(clock.nowNs());
    join("carol", { meshIp: "100.64.0.3" });
    await clock.pass({ seconds });
    page.machine.thaw();
    const believedS = new Set<number>();
    for (let step = 0; step < 48; step++) {
      await clock.pass({ seconds: 10 });
      believedS.add(page.nara.neighbour("carol")?.life.startTimeS ?? 0);
    }
    believedS.delete(0);
    expect(believedS.size).toBeGreaterThan(0);
    expect(Math.max(...believedS) - startS).toBeLessThan(10);
  },
);

test("nobody reports the restart of a nara that has left again", async () => {
  const network = createFastNetwork();
  const { clock } = network;
  const observers = ["alice", "carol", "dave", "erin"].map((name) => network.join(name));
  const first = network.join("bob");
  await clock.pass({ minutes: 8 });
  await Promise.all([first.stop(), clock.pass({ minutes: 1 })]);
  const second = network.join("bob");
  while (network.published("nara/plaza/hey_there", "bob").length < 2) {
    await clock.pass({ seconds: 1 });
  }
  await Promise.all([second.stop(), clock.pass({ seconds: 10 })]);
  for (const { runtime } of observers) {
    expect(reportedPresence("bob", runtime.ledger.about("bob"))?.online).toBe("OFFLINE");
  }
});

test("a page that closes while the plaza is down is missing for all others six minutes after the outage", async () => {
  const network = createFastNetwork();
  const { clock, broker, mesh } = network;
  const observers = ["alice", "carol"].map((name, at) =>
    network.join(name, { meshIp: `100.64.0.${at + 1}` }),
  );
  const page = network.join("bob", { meshIp: "100.64.0.9" });
  await clock.pass({ minutes: 10 });
  broker.down();
  mesh.unplug("100.64.0.9");
  await Promise.all([page.stop(), clock.pass({ minutes: 1 })]);
  broker.up();
  const newcomer = network.join("dave", { meshIp: "100.64.0.8" });
  await clock.pass({ minutes: 1 });
  expect(onlineStates(newcomer)).toMatchObject({ alice: "ONLINE", carol: "ONLINE" });
  await clock.pass({ minutes: 5, seconds: 10 });
  expect(onlineStates(newcomer).bob).toBe("MISSING");
  for (const observer of observers) {
    expect(onlineStates(observer)).toMatchObject({ bob: "MISSING", dave: "ONLINE" });
  }
});

test("a page that was frozen knows who has come and left meanwhile", async () => {
  const network = createFastNetwork();
  const { clock, join } = network;
  join("alice", { meshIp: "100.64.0.1" });
  join("bob", { meshIp: "100.64.0.2" });
  const page = openTab(network, "page", "100.64.0.9");
  await clock.pass({ minutes: 6 });
  page.machine.freeze();
  const visitor = join("carol", { meshIp: "100.64.0.3" });
  await clock.pass({ seconds: 35 });
  await Promise.all([visitor.stop(), clock.pass({ minutes: 3 })]);
  expect(network.published("nara/newspaper/carol")).not.toEqual([]);
  page.machine.thaw();
  await clock.pass({ seconds: 30 });
  expect(onlineStates(page.nara)).toMatchObject({ alice: "ONLINE", carol: "OFFLINE" });
});

test.each([
  { count: 2, others: "slept too", knownAfterS: 240 },
  { count: 6, others: "have left", knownAfterS: 90 },
])(
  "a chau during a sleep is not reported as missing if the first $count neighbours $others",
  async ({ count, others, knownAfterS }) => {
    const network = createFastNetwork();
    const { clock, join, mesh } = network;
    const page = openTab(network, "page", "100.64.0.99");
    const first = [];
    for (let at = 1; at <= count; at++) {
      await clock.pass({ seconds: 10 });
      first.push({ ...openTab(network, `first${at}`, `100.64.0.${at}`), ip: `100.64.0.${at}` });
    }
    await clock.pass({ seconds: 10 });
    const alice = join("alice", { meshIp: "100.64.0.50" });
    const visitor = { nara: join("visitor", { meshIp: "100.64.0.51" }), ip: "100.64.0.51" };
    const sleeping = others === "slept too" ? [page, ...first] : [page];
    const leaving = others === "have left" ? [visitor, ...first] : [visitor];
    await clock.pass({ minutes: 6 });
    for (const { machine } of sleeping) machine.freeze();
    await clock.pass({ minutes: 2 });
    await Promise.all([...leaving.map(({ nara }) => nara.stop()), clock.pass({ seconds: 10 })]);
    for (const { ip } of leaving) mesh.cut(ip);
    await clock.pass({ minutes: 8 });
    for (const { machine } of sleeping) machine.thaw();
    await clock.pass({ seconds: knownAfterS });
    for (const nara of [page.nara, alice]) {
      expect(onlineStates(nara).visitor).toBe("OFFLINE");
      const reported = nara.runtime.ledger.targeting("observation", "visitor");
      expect(reported.map(({ payload }) => payload.online_state)).not.toContain("MISSING");
    }
  },
);
