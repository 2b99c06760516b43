/** What naras believe about the life of a visitor (docs/explanation/trust-and-life.md). */
import { describe, expect, test } from "vitest";
import { nsOfS, secondsOf } from "../../src/nara/base/nanoseconds.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { createNetwork } from "../support/network.ts";
import { expectLife, startWatchedNetwork } from "../support/watched-network.ts";

/** A nara that crashes counts as online for up to five more minutes. */
const crashToleranceS = 300;

describe.for([
  { where: "with guides", hasGuides: true },
  { where: "without guides", hasGuides: false },
])("$where", ({ hasGuides }) => {
  /** Dave has been online for six minutes. The residents and the page of Judy have seen him come. */
  async function startVisit() {
    const network = await startWatchedNetwork(hasGuides);
    const judy = network.open("judy");
    await network.clock.pass({ minutes: 1 });
    const startS = network.nowS();
    const dave = network.open("dave");
    await network.clock.pass({ minutes: 6 });
    return { ...network, judy, dave, startS, observers: [...network.residents, judy] };
  }

  test("a nara that says chau is offline, and its return is a restart, also in its own eyes", async () => {
    const { clock, open, dave, startS, observers } = await startVisit();
    await dave.close();
    expectLife(observers, "dave", { online: "OFFLINE", startS, restarts: 0, uptimeS: 360 });
    await clock.pass({ minutes: 12 });
    expectLife(observers, "dave", { online: "OFFLINE", startS, restarts: 0, uptimeS: 360 });
    for (const restarts of [1, 2]) {
      const again = open("dave");
      await clock.pass({ minutes: 3 });
      const uptimeS = 360 + 180 * restarts;
      expectLife([...observers, again], "dave", { online: "ONLINE", startS, restarts, uptimeS });
      await again.close();
    }
  });

  test("a nara that crashes is missing, and its return is a restart, also for a nara that started in between", async () => {
    const { clock, open, dave, startS, observers } = await startVisit();
    dave.machine.die();
    await clock.pass({ minutes: 6 });
    const life = { startS, restarts: 0, uptimeS: 360, toleranceS: crashToleranceS };
    expectLife(observers, "dave", { ...life, online: "MISSING" });
    await clock.pass({ minutes: 6 });
    const late = open("late");
    await clock.pass({ minutes: 3 });
    expectLife([late], "dave", { ...life, online: "MISSING" });
    const again = open("dave");
    await clock.pass({ minutes: 3 });
    const returned = { ...life, online: "ONLINE", restarts: 1, uptimeS: 540 } as const;
    expectLife([...observers, late, again], "dave", returned);
  });

  test("a nara that starts late knows the lives of those that are here and of those that have left", async () => {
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

  test("a nara that has missed a chau finds out that its author has left", async () => {
    const { clock, judy, dave, startS, observers } = await startVisit();
    judy.lostTopics.add("nara/plaza/chau");
    await dave.close();
    await clock.pass({ minutes: 5 });
    expectLife(observers, "dave", { online: "OFFLINE", startS, restarts: 0, uptimeS: 360 });
  });

  test("a nara counts restarts whose hey_theres it has missed on the plaza", async () => {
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

  test("a nara that has slept has not restarted, and its sleep is no uptime", async () => {
    const { clock, dave, startS, observers } = await startVisit();
    dave.machine.freeze();
    await clock.pass({ minutes: 20 });
    dave.machine.thaw();
    await clock.pass({ minutes: 3 });
    const life = { startS, restarts: 0, uptimeS: 540, toleranceS: crashToleranceS };
    expectLife([...observers, dave], "dave", { ...life, online: "ONLINE" });
  });

  test("a nara that has slept learns who has restarted, come and left meanwhile", async () => {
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

  test("an outage of the plaza makes nobody missing, and is no restart", async () => {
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

  test("a nara that moves to another device goes on with its life", async () => {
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

test("after 25 visits, the visitor and a new page count the same as their guides", async () => {
  const { clock, open, nowS, residents } = await startWatchedNetwork(true);
  const startS = nowS();
  for (let visit = 1; visit < 25; visit++) {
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

test("residents on a remote plaza that have slept together learn who has restarted meanwhile", async () => {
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

test("naras without guides that restart together learn this from the one that has stayed", async () => {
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

/** Alice has no mesh, and has listened for three minutes. The test sends the messages of Bob. */
async function startListener() {
  const crypto = createSimulatedCrypto();
  const network = createNetwork({ crypto });
  const alice = network.join("alice");
  await network.clock.pass({ minutes: 3 });
  return { ...network, alice, bob: inventedNara("bob", crypto) };
}

test.for(["chau first", "hey_there first"])(
  "a nara that hears late of a restart, %s, knows that its neighbour is back",
  async (order) => {
    const { clock, broker, alice, bob } = await startListener();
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

test("a hey_there counts although a server that stopped has published a chau that is dated later", async () => {
  const { clock, broker, alice, bob } = await startListener();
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

test("a nara without a mesh invents no start for a stranger that did not arrive with a hey_there", async () => {
  const { clock, broker, join, alice, bob } = await startListener();
  const startS = secondsOf(clock.nowNs());
  join("young");
  for (let minute = 0; minute < 13; minute++) {
    broker.inject("nara/newspaper/bob", bob.newspaper("", 60 * minute));
    await clock.pass({ minutes: 1 });
  }
  expect(alice.neighbour("bob")?.life).toMatchObject({ online: "ONLINE", startTimeS: 0 });
  expect(alice.neighbour("young")?.life.startTimeS).toBeCloseTo(startS, -1);
});

test("a newcomer whose clock is ahead does not take reports of its arrival for an earlier run", async () => {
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
