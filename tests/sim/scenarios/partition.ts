import { partOf, scenario } from "../scenario.ts";

export const partition = scenario("partition", {
  about: "the network splits into two halves that cannot reach each other, and is joined again",
  size: { naras: 50, hours: 3 },
  testSize: { naras: 8, hours: 1 },
  leastNaras: 4,
  // A nara that cannot be called may miss somebody's first hey_there, and has nobody to ask.
  testAgreementOfAll: 0.95,
  async run(world, size, expect) {
    const naras = world.addNaras(size.naras);
    await world.startNaras(naras, { minutes: 20 });
    world.resetCounts();
    await world.pass(partOf(size, 1 / 3));
    const names = naras.map(({ name }) => name);
    world.network.split([
      names.filter((_, index) => index % 2 === 0),
      names.filter((_, index) => index % 2 === 1),
    ]);
    await world.pass(partOf(size, 1 / 3));
    const [alice, bob, carol] = naras;
    const online = (observer = alice, subject = bob) =>
      observer
        ?.instance()
        .neighbours()
        .find(({ name }) => name === subject?.name)?.life.online;
    expect(online(alice, bob) === "MISSING", "naras in the other half are MISSING");
    expect(online(alice, carol) === "ONLINE", "naras in the same half are ONLINE");
    world.network.heal();
    await world.pass(partOf(size, 1 / 3));
    expect(online(alice, bob) === "ONLINE", "naras in the other half are ONLINE again");
  },
});
