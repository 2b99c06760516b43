/** A clock that was fast is set back while naras are running (promise 10). */
import { expect, test } from "vitest";
import { secondsOf } from "../../../src/nara/base/nanoseconds.ts";
import type { SimulatedNara } from "../../../src/simulation/simulated-nara.ts";
import { createServer } from "../../sim/fuzz/server.ts";
import { linkQuality } from "../../sim/fuzz/testbed.ts";
import { createWorld, type World } from "../../sim/world.ts";

/** Two hours, and two errors that are shorter than the time for which they last. */
const errorsMs = [7_200_000, 600_000, 90_000];
const [wrongS, calmS] = [1500, 1860];

/** Lets the calm pass, in which Ben leaves, and checks what everybody believes then. */
async function expectHealed(world: World, ben: SimulatedNara, minUptimeS: number): Promise<void> {
  await world.pass({ seconds: calmS - 60 });
  await Promise.all([ben.leave(), world.pass({ seconds: 60 })]);
  const nowS = secondsOf(world.clock.nowNs());
  for (const observer of world.naras.filter((nara) => nara !== ben)) {
    for (const { name } of world.naras) {
      const life = observer.instance().runtime.lives.lifeOf(name);
      const label = `${observer.name} about ${name}: ${JSON.stringify(life)}`;
      expect(life.online, label).toBe(name === ben.name ? "OFFLINE" : "ONLINE");
      expect(life.totalUptimeS, label).toBeGreaterThan(minUptimeS - 120);
      // A jump forward looks like a sleep, for which five minutes may count.
      expect(life.totalUptimeS, label).toBeLessThan(wrongS + calmS + 300);
      expect(nowS - life.startTimeS, label).toBeGreaterThan(minUptimeS - 120);
      expect(nowS - life.startTimeS, label).toBeLessThan(wrongS + calmS + 60);
      expect(life.restarts, label).toBeLessThan(world.naraNamed(name).starts());
    }
  }
}

const casesOf = <Case>(cases: readonly Case[]) =>
  errorsMs.flatMap((errorMs) => cases.map((one) => [one, errorMs] as const));

function createVillage() {
  const world = createWorld({ seed: 1, linkQuality, mallory: false });
  const server = createServer(world, { residentCount: 2, plaza: "own" });
  return { world, server, ana: server.addPage("ana"), ben: server.addPage("ben") };
}

test.each(casesOf([0, 600]))(
  "a page heals whose clock became fast after %i s, by %i ms",
  async (rightS, errorMs) => {
    const { world, server, ana, ben } = createVillage();
    if (rightS === 0) ana.skew(errorMs);
    for (const process of [server, ana, ben]) process.start();
    await world.pass({ seconds: rightS });
    ana.skew(errorMs);
    await world.pass({ seconds: wrongS - rightS });
    ana.skew(0);
    // Nobody has witnessed Ana while they rejected her events.
    await expectHealed(world, ben, calmS + rightS);
  },
);

test.each([["restarts", 7_200_000] as const, ...casesOf(["keeps running"])])(
  "pages heal with a server that %s after an error of %i ms",
  async (action, errorMs) => {
    const { world, server, ana, ben } = createVillage();
    for (const process of [server, ana, ben]) {
      process.skew(errorMs);
      process.start();
    }
    await world.pass({ seconds: wrongS - 5 });
    await Promise.all([action === "restarts" && server.leave(), world.pass({ seconds: 5 })]);
    for (const process of [server, ana, ben]) process.skew(0);
    if (action === "restarts") server.start();
    await expectHealed(world, ben, wrongS + calmS);
  },
);

test.each(casesOf([0, 600]))(
  "an equal peer heals whose clock became fast after %i s, by %i ms",
  async (rightS, errorMs) => {
    const world = createWorld({ seed: 1, linkQuality, mallory: false });
    const [ana, ben] = [world.addNara("ana"), world.addNara("ben"), world.addNara("cy")];
    if (rightS === 0) ana.skew(errorMs);
    for (const nara of world.naras) nara.start();
    await world.pass({ seconds: rightS });
    ana.skew(errorMs);
    await world.pass({ seconds: wrongS - rightS });
    ana.skew(0);
    await expectHealed(world, ben, calmS + rightS);
  },
);

test("a nara that has left before the correction is still known after it", async () => {
  const world = createWorld({ seed: 1, linkQuality, mallory: false });
  const [ana, ben] = [world.addNara("ana"), world.addNara("ben")];
  for (const nara of world.naras) nara.start();
  await world.pass({ minutes: 15 });
  await Promise.all([ben.leave(), world.pass({ minutes: 1 })]);
  const lifeOfBen = () => ana.instance().runtime.lives.lifeOf("ben");
  const before = lifeOfBen();
  for (const errorMs of [90_000, 0]) {
    ana.skew(errorMs);
    await world.pass({ minutes: 5 });
  }
  expect(before.online).toBe("OFFLINE");
  expect(lifeOfBen()).toEqual(before);
});
