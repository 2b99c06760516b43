/** A server runs briefly with a wrong clock, and restarts with the right time. */
import { expect, test } from "vitest";
import { secondsOf } from "../../src/nara/base/nanoseconds.ts";
import { createServer } from "../sim/fuzz/server.ts";
import { linkQuality } from "../sim/fuzz/testbed.ts";
import { createWorld } from "../sim/world.ts";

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
    for (const errorS of errorsS) {
      server.skew(errorS * 1000);
      server.start();
      await world.pass({ seconds: runS });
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
        expect(Math.max(life.startTimeS, life.lastRestartS, life.lastSeenS)).toBeLessThanOrEqual(
          nowS,
        );
        expect(Math.abs(life.totalUptimeS - runS * (errorsS.length + 1))).toBeLessThan(60);
      }
    }
    expect(world.judge.verdict().findings).toEqual([]);
  },
);
