import { partOf, scenario } from "../scenario.ts";

export const frozenHalf = scenario("frozen-half", {
  about: "half of all naras freeze like hidden tabs for eight hours, and thaw",
  size: { naras: 20, hours: 10 },
  testSize: { naras: 6, hours: 9 },
  minNaras: 4,
  minHours: 9,
  async run(world, size, expect) {
    const naras = world.addNaras(size.naras);
    await world.startNaras(naras, { minutes: 20 });
    world.resetCounts();
    await world.pass({ minutes: 15 });
    const frozen = naras.filter((_, index) => index % 2 === 1);
    for (const nara of frozen) nara.freeze();
    await world.pass({ hours: 8 });
    for (const nara of frozen) nara.thaw();
    await world.pass({ minutes: Math.max(15, partOf(size, 1).minutes - 500) });
    for (const nara of naras) {
      const away = nara
        .instance()
        .neighbours()
        .filter(({ life }) => life.online !== "ONLINE");
      expect(
        away.length === 0,
        `${nara.name} believes all others ONLINE, but not ${away[0]?.name}`,
      );
    }
  },
});
