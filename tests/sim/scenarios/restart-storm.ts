import { partOf, scenario } from "../scenario.ts";

const restarts = 6;

export const restartStorm = scenario("restart-storm", {
  about: "the broker restarts several times, once for longer than the liveness timeout",
  size: { naras: 50, hours: 3 },
  testSize: { naras: 10, hours: 0.75 },
  async run(world, size, expect) {
    const naras = world.addNaras(size.naras);
    await world.startNaras(naras, { minutes: 5 });
    world.resetCounts();
    await world.pass(partOf(size, 0.2));
    for (let restart = 1; restart <= restarts; restart++) {
      world.plaza.down();
      await world.pass({ seconds: restart === restarts ? 400 : 5 * restart });
      world.plaza.up();
      await world.pass(restart === restarts ? partOf(size, 0.3) : partOf(size, 0.1));
    }
    for (const { name, presentSinceMs } of naras) {
      expect(presentSinceMs() !== undefined, `${name} is back on the plaza`);
    }
  },
});
