/** A server runs briefly with a wrong clock, and restarts with the right time. */
import { expect, test } from "vitest";
import { secondsOf } from "../../../src/nara/base/nanoseconds.ts";
import { createServer } from "../../sim/fuzz/server.ts";
import { linkQuality } from "../../sim/fuzz/testbed.ts";
import { createWorld } from "../../sim/world.ts";

const runS = 25;

test.each([
  { errorsS: [7200], end: "leave" },
  { errorsS: [7200], end: "crash" },
  { errorsS: [0, 7200], end: "leave" },
  { errorsS: [0, 45], end: "leave" },
  { errorsS: [0, -7200], end: "leave" },
] as const)(
  "residents are online after runs whose clocks were off by $errorsS s ($end)",
  async ({ errorsS, end }) => {
    const world = createWorld({ seed: 1, linkQuality, mallory: false });
    const server = createServer(world, { residentCount: 2, plaza: "own" });
    const trueStartsS = new Map<string, number>();
    for (const errorS of errorsS) {
      server.skew(errorS * 1000);
      server.start();
      await world.pass({ seconds: runS });
      for (const resident of errorS === 0 ? server.residents : []) {
        const { name, runtime } = resident.instance();
        trueStartsS.set(name, runtime.lives.lifeOf(name).startTimeS);
      }
      await Promise.all([server[end](), world.pass({ seconds: 5 })]);
    }
    server.skew(0);
    server.start();
    server.addPage("erin").start();
    await world.pass({ seconds: runS });

    const nowS = secondsOf(world.clock.nowNs());
    for (const observer of world.naras) {
      for (const { name } of server.residents) {
        const life = observer.instance().runtime.lives.lifeOf(name);
        expect(life).toMatchObject({ online: "ONLINE", restarts: errorsS.length });
        if (errorsS[0] === 0) expect(life.startTimeS).toBe(trueStartsS.get(name));
        expect(Math.max(life.startTimeS, life.lastRestartS, life.lastSeenS)).toBeLessThanOrEqual(
          nowS,
        );
        expect(Math.abs(life.totalUptimeS - runS * (errorsS.length + 1))).toBeLessThan(60);
      }
    }
    expect(world.judge.verdict().findings).toEqual([]);
  },
);

test.each([
  { slowS: 7200, correction: "between runs" },
  { slowS: 30 * 86_400, correction: "between runs" },
  { slowS: 365 * 86_400, correction: "between runs" },
  { slowS: 365 * 86_400, correction: "during the run" },
])(
  "a clock that is $slowS s slow and is corrected $correction neither loses nor backdates anything",
  async ({ slowS, correction }) => {
    const world = createWorld({ seed: 1, linkQuality, mallory: false });
    const server = createServer(world, { residentCount: 1, plaza: "own" });
    const restart = async (errorS: number) => {
      await Promise.all([server.leave(), world.pass({ seconds: 5 })]);
      server.skew(errorS * 1000);
      server.start();
      await world.pass({ seconds: runS });
    };
    const memory = () => {
      const { ledger, lives } = server.residents[0]!.instance().runtime;
      const events = ledger
        .events()
        .filter((event) => event.emitter === "erin" && ledger.mayShare(event));
      return {
        ids: events.map(({ id }) => id).sort(),
        erin: lives.lifeOf("erin"),
        startTimeS: lives.lifeOf("resident-1").startTimeS,
      };
    };
    server.start();
    const erin = server.addPage("erin");
    erin.start();
    await world.pass({ minutes: 2 });
    await Promise.all([erin.leave(), world.pass({ seconds: 20 })]);
    const before = memory();
    expect(before.ids).not.toEqual([]);

    await restart(-slowS);
    expect(server.warnings).toContainEqual(
      expect.stringMatching(/summaries \(2\) .* \d+ s in the future/),
    );
    if (correction === "during the run") {
      server.skew(0);
      await world.pass({ minutes: 62 });
      expect(memory()).toEqual(before);
    }
    await restart(0);
    expect(memory()).toEqual(before);
  },
);

test("the times of a fast clock do not return when the right clock reaches them", async () => {
  const world = createWorld({ seed: 1, linkQuality, mallory: false });
  const server = createServer(world, { residentCount: 1, plaza: "own" });
  const startTimeS = () =>
    server.residents[0]!.instance().runtime.lives.lifeOf("resident-1").startTimeS;
  server.skew(1_800_000);
  server.start();
  await world.pass({ seconds: runS });
  await Promise.all([server.leave(), world.pass({ seconds: 5 })]);
  server.skew(0);
  server.start();
  await world.pass({ seconds: runS });
  const healedS = startTimeS();
  await world.pass({ minutes: 67 });
  expect(startTimeS()).toBe(healedS);
});
