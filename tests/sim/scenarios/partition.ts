import { partOf, scenario } from "../scenario.ts";

export const partition = scenario("partition", {
  about: "the network is partitioned into two halves, and then heals",
  size: { naras: 50, hours: 3 },
  testSize: { naras: 8, hours: 1 },
  minNaras: 4,
  // A nara without a mesh address may miss another's first hey_there, and cannot fetch it later.
  testAgreementOfAll: 0.95,
  async run(world, size, expect) {
    const naras = world.addNaras(size.naras);
    await world.startNaras(naras, { minutes: 20 });
    world.resetCounts();
    await world.pass(partOf(size, 1 / 3));
    const names = naras.map(({ name }) => name);
    world.conditions.split([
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
    world.conditions.heal();
    await world.pass(partOf(size, 1 / 3));
    expect(online(alice, bob) === "ONLINE", "naras in the other half are ONLINE again");
  },
});
