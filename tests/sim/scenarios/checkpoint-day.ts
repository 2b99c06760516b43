import { listCheckpointsAbout } from "../../../src/nara/services/checkpoints/checkpoints-view.ts";
import { partOf, scenario } from "../scenario.ts";

/**
 * A nara proposes a checkpoint only if it has enough neighbours
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §5).
 */
const minNaras = 8;

export const checkpointDay = scenario("checkpoint-day", {
  about: "every nara proposes a checkpoint about itself, and the others vote",
  size: { naras: 20, hours: 26 },
  testSize: { naras: 8, hours: 0.6 },
  minNaras,
  async run(world, size, expect) {
    const naras = world.addNaras(size.naras);
    await world.startNaras(naras, { minutes: 20 });
    world.resetCounts();
    await world.pass(partOf(size, 0.4));
    // Every nara proposes a checkpoint by itself once a day, so only shorter runs need to trigger
    // one.
    if (size.hours < 24) {
      for (const nara of naras) {
        const result = await nara.instance().proposeCheckpoint();
        expect(
          result.ok,
          `${nara.name} may ask for a checkpoint${result.ok ? "" : `: ${result.error.code}`}`,
        );
        await world.pass({ minutes: (0.4 * 60 * size.hours) / naras.length });
      }
    }
    await world.pass(partOf(size, size.hours < 24 ? 0.2 : 0.6));
    for (const { name } of naras) {
      const witnesses = naras.filter(
        (other) =>
          other.name !== name && listCheckpointsAbout(other.instance().runtime, name).length > 0,
      );
      expect(
        witnesses.length > naras.length / 2,
        `more than half know a checkpoint of ${name}, not only ${witnesses.length} of ${naras.length - 1}`,
      );
    }
  },
});
