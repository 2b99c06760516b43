import { scenario } from "../scenario.ts";

/** Probability per virtual minute that a nara leaves: about four times a day. */
const leaveChance = 1 / 360;
/**
 * Returns the length in hours of the final phase, in which no nara leaves so that opinions can
 * converge.
 */
const finalHours = (hours: number): number => Math.min(1, hours / 3);

/**
 * Of the naras that leave, a third say chau, a third crash, and a third crash and restart
 * immediately.
 */
export const turnover = scenario("turnover", {
  about:
    "all naras are present for a day, but each one leaves now and then, with or without a chau",
  size: { naras: 50, hours: 24 },
  testSize: { naras: 10, hours: 0.75 },
  async run(world, size) {
    const naras = world.addNaras(size.naras);
    const chance = world.random.fork("turnover");
    for (const nara of naras) nara.skew((chance.fraction() - 0.5) * 6000);
    await world.startNaras(naras, { minutes: 5 });
    world.resetCounts();
    const rest = finalHours(size.hours);
    const endMs = world.clock.monotonicMs() + 3_600_000 * (size.hours - rest);
    while (world.clock.monotonicMs() < endMs) {
      for (const nara of naras) {
        if (nara.state() === "down") {
          if (chance.fraction() < 1 / 20) nara.start();
        } else if (chance.fraction() < leaveChance) {
          const how = chance.fraction();
          if (how < 1 / 3) void nara.leave();
          else nara.crash();
          if (how > 2 / 3) nara.start();
        }
      }
      await world.pass({ minutes: 1 });
    }
    await world.startNaras(
      naras.filter((nara) => nara.state() === "down"),
      { minutes: 2 },
    );
    await world.pass({ minutes: 60 * rest });
  },
});
