/**
 * Tests the life that observers derive for a visitor: its online state, start time, restarts and
 * uptime (docs/explanation/trust-and-life.md).
 */
import { describe, expect, test } from "vitest";
import { nsOfS, secondsOf } from "../../../src/nara/base/nanoseconds.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createNetwork } from "../../support/network.ts";
import { createScriptedNara } from "../../support/scripted-nara.ts";
import { expectLife, startWatchedNetwork } from "../../support/watched-network.ts";

/** A nara that crashes counts as online for up to five more minutes. */
const crashToleranceS = 300;

describe.for([
  { where: "with bootstrap peers", hasBootstrapPeers: true },
  { where: "without bootstrap peers", hasBootstrapPeers: false },
])("$where", ({ hasBootstrapPeers }) => {
  /**
   * Creates a scene in which Dave has been online for six minutes. The residents and Judy's page
   * saw him arrive.
   */
  async function startVisit() {
    const network = await startWatchedNetwork(hasBootstrapPeers);
    const judy = network.open("judy");
    await network.clock.pass({ minutes: 1 });
    const startS = network.nowS();
    const dave = network.open("dave");
    await network.clock.pass({ minutes: 6 });
    return { ...network, judy, dave, startS, observers: [...network.residents, judy] };
  }

  test("a nara that sends a chau is offline, and its return counts as a restart, including in its own view", async () => {
    const { clock, open, dave, startS, observers } = await startVisit();
    await dave.close();
    expectLife(observers, "dave", { online: "OFFLINE", startS, restarts: 0, uptimeS: 360 });
    await clock.pass({ minutes: 12 });
    expectLife(observers, "dave", { online: "OFFLINE", startS, restarts: 0, uptimeS: 360 });
    for (const restarts of [1, 2]) {
      const reopened = open("dave");
      await clock.pass({ minutes: 3 });
      const uptimeS = 360 + 180 * restarts;
      expectLife([...observers, reopened], "dave", { online: "ONLINE", startS, restarts, uptimeS });
      await reopened.close();
    }
  });

  test("a nara that crashes is missing, and its return counts as a restart, even for an observer that started in between", async () => {
    const { clock, open, dave, startS, observers } = await startVisit();
    dave.machine.die();
    await clock.pass({ minutes: 6 });
    const life = { startS, restarts: 0, uptimeS: 360, toleranceS: crashToleranceS };
    expectLife(observers, "dave", { ...life, online: "MISSING" });
    await clock.pass({ minutes: 6 });
    const late = open("late");
    await clock.pass({ minutes: 3 });
    expectLife([late], "dave", { ...life, online: "MISSING" });
    const reopened = open("dave");
    await clock.pass({ minutes: 3 });
    const returned = { ...life, online: "ONLINE", restarts: 1, uptimeS: 540 } as const;
    expectLife([...observers, late, reopened], "dave", returned);
  });

  test("a nara that starts late learns the lives of both online and departed naras", async () => {
    const { clock, open, nowS, judy, dave, startS } = await startVisit();
    await dave.close();
    await clock.pass({ minutes: 2 });
    open("dave");
    await judy.close();
    await clock.pass({ minutes: 15 });
    const late = open("late");
    for (const minutes of [2, 12]) {
      await clock.pass({ minutes });
      const uptimeS = nowS() - startS - 121;
      expectLife([late], "dave", { online: "ONLINE", startS, restarts: 1, uptimeS });
      const judysLife = { startS: startS - 60, restarts: 0, uptimeS: 541 };
      expectLife([late], "judy", { online: "OFFLINE", ...judysLife });
    }
  });

  test("a nara that missed a chau still detects that its author has left", async () => {
    const { clock, judy, dave, startS, observers } = await startVisit();
    judy.lostTopics.add("nara/plaza/chau");
    await dave.close();
    await clock.pass({ minutes: 5 });
    expectLife(observers, "dave", { online: "OFFLINE", startS, restarts: 0, uptimeS: 360 });
  });

  test("a nara counts restarts whose hey_theres it missed on the plaza", async () => {
    const { clock, open, judy, dave, startS, observers } = await startVisit();
    judy.lostTopics.add("nara/plaza/hey_there");
    let device = dave;
    for (const restarts of [1, 2]) {
      await device.close();
      await clock.pass({ seconds: 20 });
      device = open("dave");
      await clock.pass({ minutes: 4 });
      const uptimeS = 360 + 240 * restarts;
      expectLife(observers, "dave", { online: "ONLINE", startS, restarts, uptimeS });
    }
  });

  test("a suspend counts neither as a restart nor as uptime", async () => {
    const { clock, dave, startS, observers } = await startVisit();
    dave.machine.freeze();
    await clock.pass({ minutes: 20 });
    dave.machine.thaw();
    await clock.pass({ minutes: 3 });
    const life = { startS, restarts: 0, uptimeS: 540, toleranceS: crashToleranceS };
    expectLife([...observers, dave], "dave", { ...life, online: "ONLINE" });
  });

  test("after a suspend, a nara learns who has restarted, joined and left meanwhile", async () => {
    const { clock, open, nowS, residents, judy, dave, startS } = await startVisit();
    judy.machine.freeze();
    await clock.pass({ minutes: 2 });
    await dave.close();
    const erinsStartS = nowS();
    const erin = open("erin");
    await clock.pass({ minutes: 8 });
    await erin.close();
    open("dave");
    await clock.pass({ minutes: 10 });
    judy.machine.thaw();
    await clock.pass({ minutes: 3 });
    expectLife([judy], "dave", { online: "ONLINE", startS, restarts: 1, uptimeS: 21 * 60 });
    const erinsLife = { startS: erinsStartS, restarts: 0, uptimeS: 480 };
    expectLife([judy], "erin", { online: "OFFLINE", ...erinsLife });
    const anasStartS = startS - 12 * 60;
    const anasLife = { startS: anasStartS, restarts: 0, uptimeS: nowS() - anasStartS };
    expectLife([...residents, judy], "ana", { online: "ONLINE", ...anasLife });
  });

  test("a plaza outage marks nobody as missing, and does not count as a restart", async () => {
    const { clock, broker, nowS, dave, startS, observers } = await startVisit();
    broker.down();
    for (let minute = 0; minute < 20; minute++) {
      if (minute === 12) broker.up();
      await clock.pass({ minutes: 1 });
      for (const { nara } of observers) expect(nara.neighbour("dave")?.life.online).toBe("ONLINE");
    }
    const life = { startS, restarts: 0, uptimeS: nowS() - startS };
    expectLife([...observers, dave], "dave", { online: "ONLINE", ...life });
  });

  test("a nara that moves to another device keeps its start time, restarts and uptime", async () => {
    const { clock, open, nowS, dave, startS, observers } = await startVisit();
    const earlierLife = dave.nara.life();
    await Promise.all([dave.nara.stopWithoutChau(), clock.pass({ seconds: 5 })]);
    const moved = open("dave", { earlierLife });
    for (const minutes of [1, 12]) {
      await clock.pass({ minutes });
      const life = { startS, restarts: 0, uptimeS: nowS() - startS };
      expectLife([...observers, moved], "dave", { online: "ONLINE", ...life });
    }
  });
});

test("after 25 sessions, the visitor and a new page agree with their bootstrap peers", async () => {
  const { clock, open, nowS, residents } = await startWatchedNetwork(true);
  const startS = nowS();
  for (let session = 1; session < 25; session++) {
    const dave = open("dave");
    await clock.pass({ minutes: 1 });
    await dave.close();
    await clock.pass({ seconds: 30 });
  }
  const pages = [open("dave"), open("late")];
  await clock.pass({ minutes: 2 });
  const life = { startS, restarts: 24, uptimeS: 26 * 60, toleranceS: 25 * 5 };
  expectLife([...residents, ...pages], "dave", { online: "ONLINE", ...life });
});

test("residents on an external broker that were suspended together learn who has restarted meanwhile", async () => {
  const { clock, open, nowS, residents } = await startWatchedNetwork(false);
  const startS = nowS();
  open("judy");
  const dave = open("dave");
  await clock.pass({ minutes: 11 });
  for (const { machine } of residents) machine.freeze();
  await clock.pass({ minutes: 2 });
  await dave.close();
  await clock.pass({ minutes: 8 });
  open("dave");
  await clock.pass({ minutes: 10 });
  for (const { machine } of residents) machine.thaw();
  await clock.pass({ minutes: 3 });
  expectLife(residents, "dave", { online: "ONLINE", startS, restarts: 1, uptimeS: 26 * 60 });
});

test("naras without bootstrap peers that restart together learn of their restart from the nara that stayed online", async () => {
  const { clock, open, nowS, residents } = await startWatchedNetwork(false);
  const [ana, ...others] = residents;
  const startS = nowS() - 11 * 60;
  for (const device of others) await device.close();
  await clock.pass({ minutes: 2 });
  const restarted = others.map(({ nara }) => open(nara.name));
  await clock.pass({ minutes: 4 });
  for (const { nara } of others) {
    const life = { startS, restarts: 1, uptimeS: 15 * 60 };
    expectLife([ana, ...restarted], nara.name, { online: "ONLINE", ...life });
  }
});

/**
 * Starts Alice without a mesh, and keeps her connected for three minutes. Bob is a stub whose
 * messages the test publishes.
 */
async function startObserver() {
  const crypto = createSimulatedCrypto();
  const network = createNetwork({ crypto });
  const alice = network.join("alice");
  await network.clock.pass({ minutes: 3 });
  return { ...network, alice, bob: createScriptedNara("bob", crypto) };
}

test.for(["chau first", "hey_there first"])(
  "a nara that learns of a restart late, %s, knows that its neighbour is online again",
  async (order) => {
    const { clock, broker, alice, bob } = await startObserver();
    broker.inject("nara/plaza/hey_there", bob.heyThere(clock.nowNs()));
    await clock.pass({ minutes: 3 });
    const late = [
      ["nara/plaza/chau", bob.chau(clock.nowNs())],
      ["nara/plaza/hey_there", bob.heyThere(clock.nowNs() + nsOfS(2n))],
    ] as const;
    await clock.pass({ seconds: 90 });
    for (const [topic, message] of order === "chau first" ? late : late.toReversed()) {
      broker.inject(topic, message);
      await clock.pass({ seconds: 1 });
    }
    expect(alice.neighbour("bob")?.life).toMatchObject({ online: "ONLINE", restarts: 1 });
  },
);

test("a hey_there counts even if a stopping server has published a last will with a later date", async () => {
  const { clock, broker, alice, bob } = await startObserver();
  broker.inject("nara/plaza/hey_there", bob.heyThere(clock.nowNs()));
  await clock.pass({ minutes: 1 });
  broker.inject("nara/plaza/chau", bob.chau(clock.nowNs() + nsOfS(20n)));
  await clock.pass({ seconds: 10 });
  broker.inject("nara/plaza/hey_there", bob.heyThere(clock.nowNs()));
  for (const seconds of [1, 60]) {
    await clock.pass({ seconds });
    expect(alice.neighbour("bob")?.life).toMatchObject({ online: "ONLINE", restarts: 1 });
  }
});

test("a nara without a mesh assumes no start time for a stranger whose hey_there it has not seen", async () => {
  const { clock, broker, join, alice, bob } = await startObserver();
  const startS = secondsOf(clock.nowNs());
  join("young");
  for (let minute = 0; minute < 13; minute++) {
    broker.inject("nara/newspaper/bob", bob.newspaper("", 60 * minute));
    await clock.pass({ minutes: 1 });
  }
  expect(alice.neighbour("bob")?.life).toMatchObject({ online: "ONLINE", startTimeS: 0 });
  expect(alice.neighbour("young")?.life.startTimeS).toBeCloseTo(startS, -1);
});

test("a newcomer whose clock is ahead does not mistake reports of its arrival for an earlier run", async () => {
  const { clock, open, residents } = await startWatchedNetwork(false);
  for (const restarts of [0, 1]) {
    const dave = open("dave");
    dave.machine.skew(4000);
    await clock.pass({ minutes: 4 });
    for (const { nara } of [...residents, dave])
      expect(nara.runtime.lives.lifeOf("dave").restarts, nara.name).toBe(restarts);
    await dave.close();
  }
});
