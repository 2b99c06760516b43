/**
 * Tests how naras learn and report who has left. Nothing that our naras send may make a departed
 * nara appear online to Go naras, which treat the author of each event in a zine as online unless
 * the zine also contains that author's chau (docs/reference/protocol/events-and-ledger.md §4, Batch
 * order).
 */

import { expect, test } from "vitest";
import { secondsOf } from "../../../src/nara/base/nanoseconds.ts";
import { fromUtf8 } from "../../../src/nara/codec/utf8.ts";
import { reportedPresence } from "../../../src/nara/life/go-accounting.ts";
import { meshUrl } from "../../../src/nara/mesh/wire/protocol.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { type AppNetwork, createAppNetwork } from "../../support/app-network.ts";
import { onlineStates } from "../../support/network.ts";
import { openTab } from "../../support/tab.ts";

const createFastNetwork = (): AppNetwork =>
  createAppNetwork({ crypto: createSimulatedCrypto(), plazaLatencyMs: 20, meshLatencyMs: 20 });

interface SentZine {
  readonly from: string;
  readonly events: readonly { readonly svc: string; readonly emitter: string }[];
}

/** Returns all zines that were sent, in requests and in responses. */
const zinesIn = ({ mesh }: AppNetwork): readonly SentZine[] =>
  mesh.traffic
    .filter(({ request }) => request.target === "/gossip/zine")
    .flatMap(({ request, response }) => [request.body, response.body])
    .map((body) => JSON.parse(fromUtf8(body)));

/** Returns the names that a Go nara would mark as online after reading the zine. */
const shownOnline = ({ events }: SentZine): readonly string[] => {
  const left = new Set(events.filter(({ svc }) => svc === "chau").map(({ emitter }) => emitter));
  return [...new Set(events.map(({ emitter }) => emitter))].filter((name) => !left.has(name));
};

test("naras that stop together do not show each other as online in their final zines", async () => {
  const network = createFastNetwork();
  const residents = ["alice", "bob", "carol"].map((name, index) =>
    network.join(name, { meshIp: `100.64.0.${index + 1}` }),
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

test("a stopping nara emits no event after its chau, not even reports about other departures", async () => {
  const network = createFastNetwork();
  const residents = ["alice", "bob", "carol"].map((name, index) =>
    network.join(name, { meshIp: `100.64.0.${index + 1}` }),
  );
  await network.clock.pass({ minutes: 3 });
  await Promise.all([...residents.map((nara) => nara.stop()), network.clock.pass({ seconds: 5 })]);
  for (const { name, runtime } of residents) {
    const own = runtime.ledger.events().filter(({ emitter }) => emitter === name);
    expect(own.at(-1)?.kind).toBe("chau");
  }
});

test("a nara does not respond to pings after its chau", async () => {
  const { clock, join, mesh } = createFastNetwork();
  const alice = join("alice", { meshIp: "100.64.0.1" });
  // Bob receives alice's final zine, which makes her shutdown take a moment.
  join("bob", { meshIp: "100.64.0.2" });
  const client = mesh.join("100.64.0.3");
  const ping = async (): Promise<number | undefined> => {
    const request = { method: "GET", target: "/ping", headers: new Map(), body: new Uint8Array() };
    const limits = { deadlineMs: 1000, maxBodyBytes: 1000 };
    const pending = client.send(meshUrl("100.64.0.1"), request, limits);
    await clock.pass({ ms: 100 });
    const response = await pending;
    return response.ok ? response.value.status : undefined;
  };
  await clock.pass({ minutes: 1 });
  expect(await ping()).toBe(200);
  void alice.stop();
  expect(await ping()).not.toBe(200);
});

test("after a network outage, a nara does not show naras that left meanwhile as online, and soon learns that they left", async () => {
  const network = createFastNetwork();
  const { clock, broker, mesh } = network;
  const page = network.join("alice", { meshIp: "100.64.0.1" });
  const visitors = ["bob", "carol"].map((name, index) =>
    network.join(name, { meshIp: `100.64.0.${index + 2}` }),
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

test("a page that was frozen soon learns who has crashed meanwhile", async () => {
  const network = createFastNetwork();
  const { clock, mesh, join } = network;
  for (const [index, name] of ["alice", "bob", "carol"].entries()) {
    join(name, { meshIp: `100.64.0.${index + 1}` });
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

// The delay is 100 s because, in its first minute after thawing, a page cannot distinguish a
// restart from the return of a nara that was frozen too.
test("a page that was frozen counts the restart of a crashed nara that returns 100 s after the thaw", async () => {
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
  "a page that was frozen assumes no false start time for a nara that joined %i s before the thaw",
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
    const startTimesS = new Set<number>();
    for (let step = 0; step < 48; step++) {
      await clock.pass({ seconds: 10 });
      startTimesS.add(page.nara.neighbour("carol")?.life.startTimeS ?? 0);
    }
    startTimesS.delete(0);
    expect(startTimesS.size).toBeGreaterThan(0);
    expect(Math.max(...startTimesS) - startS).toBeLessThan(10);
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

test("a page that closes during a plaza outage is missing for all observers six minutes after the outage", async () => {
  const network = createFastNetwork();
  const { clock, broker, mesh } = network;
  const observers = ["alice", "carol"].map((name, index) =>
    network.join(name, { meshIp: `100.64.0.${index + 1}` }),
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

test("a page that was frozen learns who has joined and left meanwhile", async () => {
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
  "a nara that sent a chau during a page's suspend is not reported as missing if the first $count neighbours $others",
  async ({ count, others, knownAfterS }) => {
    const network = createFastNetwork();
    const { clock, join, mesh } = network;
    const page = openTab(network, "page", "100.64.0.99");
    const first = [];
    for (let index = 1; index <= count; index++) {
      await clock.pass({ seconds: 10 });
      first.push({
        ...openTab(network, `first${index}`, `100.64.0.${index}`),
        ip: `100.64.0.${index}`,
      });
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
