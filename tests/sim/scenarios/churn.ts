import type { SimulatedNara } from "../../../src/simulation/simulated-nara.ts";
import { scenario } from "../scenario.ts";

/**
 * One in seven naras is a resident of a server. All others run in pages that users open and close.
 */
const residentEvery = 7;
/** Probabilities per virtual minute. */
const probabilities = {
  /** A resident's machine restarts, on average once a day. */
  restart: 1 / 1440,
  /** A user opens a page at noon. At night, `daylight` makes this much less likely. */
  open: 1 / 420,
  /** A user closes or reloads a page, or suspends the laptop. */
  close: 1 / 80,
  /** A user wakes the laptop. */
  wake: 1 / 30,
};
/**
 * Returns the length in hours of the final phase, in which all naras are present so that their
 * opinions can converge.
 */
const finalShare = (hours: number): number => Math.min(1 / 3, hours / 3);

export const churn = scenario("churn", {
  about: "users open, reload and close their pages for a day; only a few naras are always present",
  size: { naras: 50, hours: 24 },
  testSize: { naras: 14, hours: 6 },
  async run(world, size) {
    const residents = world.addNaras(Math.ceil(size.naras / residentEvery), {
      hasMeshAddress: true,
    });
    const pages = world.addNaras(size.naras - residents.length, { memory: "short" });
    const naras = [...residents, ...pages];
    const random = world.random.fork("churn");
    const happensNow = (probability: number): boolean => random.fraction() < probability;
    for (const nara of naras) nara.skew((random.fraction() - 0.5) * 6000);

    const close = (page: SimulatedNara): void => {
      const how = random.fraction();
      if (how < 1 / 4) void page.leave();
      else if (how < 1 / 2) page.freeze();
      else page.crash();
      // A crash followed by an immediate start simulates a reload.
      if (how > 3 / 4) page.start();
    };

    await world.startNaras(residents, { minutes: 5 });
    world.resetCounts();
    const startMs = world.clock.monotonicMs();
    const hour = (): number => (world.clock.monotonicMs() - startMs) / 3_600_000;
    while (hour() < size.hours - finalShare(size.hours)) {
      for (const resident of residents) {
        if (happensNow(probabilities.restart)) {
          resident.crash();
          resident.start();
        }
      }
      for (const page of pages) {
        const state = page.state();
        if (state === "down" && happensNow(probabilities.open * daylight(hour()))) page.start();
        else if (state === "frozen" && happensNow(probabilities.wake)) page.thaw();
        else if (state === "up" && happensNow(probabilities.close)) close(page);
      }
      await world.pass({ minutes: 1 });
    }
    for (const page of pages) if (page.state() === "frozen") page.thaw();
    await world.startNaras(
      naras.filter((nara) => nara.state() === "down"),
      { minutes: 2 },
    );
    await world.pass({ hours: size.hours - hour() });
  },
});

/** Returns 0 at midnight, when a scenario begins, and 1 at noon. */
const daylight = (hour: number): number => (1 - Math.cos((hour / 24) * 2 * Math.PI)) / 2;
