import { partOf, scenario } from "../scenario.ts";

export const realKeys = scenario("real-keys", {
  about: "a few naras use real Ed25519 signatures, and one crashes",
  size: { naras: 8, hours: 2 },
  testSize: { naras: 4, hours: 0.5 },
  realKeys: true,
  async run(world, size) {
    const naras = world.addNaras(size.naras);
    await world.startNaras(naras, { minutes: 15 });
    world.resetCounts();
    await world.pass(partOf(size, 0.4));
    naras[1]?.crash();
    await world.pass({ minutes: 1 });
    naras[1]?.start();
    await world.pass(partOf(size, 0.6));
  },
});
