import { secondsOf } from "../../../src/nara/base/nanoseconds.ts";
import type { BootstrapPeer } from "../../../src/nara/base/ports.ts";
import { voterTolerance } from "../../../src/nara/events/checkpoint.ts";
import { latestCheckpointOf, provenOnly } from "../../../src/nara/ledger/queries.ts";
import type { Life } from "../../../src/nara/life/lives.ts";
import type { SimulatedNara } from "../../../src/simulation/simulated-nara.ts";
import { doAgree } from "../judge.ts";
import { partOf, scenario } from "../scenario.ts";
import { createSybils } from "../sybils.ts";

/** Fewer residents than the seven of a default installation. */
const residentCount = 5;
const keysPerNara = 4;
const victimsPerRound = 4;
/** Limits the restarts, because each one fetches a whole ledger, which is slow to simulate. */
const maxRestartedNaras = 12;

export const freeKeys = scenario("free-keys", {
  about:
    "four Sybil identities for each real nara collude and lie; five residents are the bootstrap peers",
  size: { naras: 50, hours: 24 },
  testSize: { naras: 8, hours: 0.25 },
  minNaras: residentCount + 2,
  async run(world, size, expect) {
    const bootstrapPeers: BootstrapPeer[] = [];
    const residents = world.addNaras(residentCount, { hasMeshAddress: true, bootstrapPeers });
    bootstrapPeers.push(...residents);
    const pages = world.addNaras(size.naras - residentCount, { bootstrapPeers });
    const honest = [...residents, ...pages];
    const visitors = world.addNaras(1, { bootstrapPeers });
    await world.startNaras([...honest, ...visitors], { minutes: Math.min(3 * honest.length, 45) });
    // Restart some naras once, so that the ledgers contain true restart reports.
    for (const nara of honest.slice(0, maxRestartedNaras)) {
      void nara.leave();
      await world.pass({ seconds: 30 });
      nara.start();
      await world.pass({ seconds: 90 });
    }
    for (const visitor of visitors) void visitor.leave();
    await world.pass({ minutes: 20 });
    for (const nara of honest.filter(({ meshIp }) => meshIp !== undefined)) {
      expect(world.hasBootstrapResponse(nara), `${nara.name} has a response from a bootstrap peer`);
    }
    const beforeS = secondsOf(world.clock.nowNs());
    const before = opinionsOf(honest);
    // All naras must agree before the attack, or a later correction would look like a successful
    // attack.
    for (const { name } of honest) {
      const opinions = [...before].filter(([pair]) => pair.endsWith(` ${name}`));
      const [, firstOpinion] = opinions[0] ?? [];
      for (const [pair, opinion] of opinions) {
        expect(
          firstOpinion !== undefined && doAgree(opinion, firstOpinion),
          `${pair} is ${lifeText(firstOpinion)} before the attack, not ${lifeText(opinion)}`,
        );
        const differenceS = opinion.totalUptimeS - (firstOpinion?.totalUptimeS ?? 0);
        expect(
          Math.abs(differenceS) <= voterTolerance.totalUptimeS,
          `${pair} has the same uptime as others before the attack, but differs by ${differenceS} s`,
        );
      }
    }
    world.resetCounts();

    const liars = createSybils(world, keysPerNara * size.naras);
    world.judge.ignoreEventsOf(liars.names);
    const rounds = Math.ceil(partOf(size, 1).minutes / 5);
    liars.greet();
    await world.pass({ seconds: 5 });
    liars.forgeOwnCheckpoint();
    await world.pass({ seconds: 5 });
    for (const observer of honest) {
      const { ledger } = observer.instance().runtime;
      const isFooled = [...liars.names].some((name) =>
        latestCheckpointOf(provenOnly(ledger), name),
      );
      expect(!isFooled, `${observer.name} believes no checkpoint that only Sybils have signed`);
    }
    for (let round = 0; round < rounds; round++) {
      for (let count = 0; count < victimsPerRound; count++) {
        const victim = honest[(round * victimsPerRound + count) % honest.length];
        if (victim !== undefined) liars.lieAbout(victim);
      }
      for (const visitor of visitors) liars.reportOnline(visitor);
      await world.pass({ minutes: 5 });
      liars.sendHeartbeats();
      for (const observer of honest) {
        const { lives } = observer.instance().runtime;
        const isBack = visitors.some(({ name }) => lives.lifeOf(name).online === "ONLINE");
        expect(!isBack, `${observer.name} counts no uptime for the visitor that has left`);
      }
    }

    const hasLie = (nara: SimulatedNara): boolean =>
      nara
        .instance()
        .runtime.ledger.ofKind("observation")
        .some(({ emitter }) => liars.names.has(emitter));
    expect(honest.some(hasLie), "honest naras received lies");
    const afterS = secondsOf(world.clock.nowNs());
    const after = opinionsOf(honest);
    expect(before.size > 0, "honest naras have opinions before the attack");
    for (const [pair, opinion] of before) {
      const now = after.get(pair);
      expect(
        now !== undefined && doAgree(now, opinion),
        `${pair} stays ${lifeText(opinion)}, not ${lifeText(now)}`,
      );
      const errorS = (now?.totalUptimeS ?? 0) - opinion.totalUptimeS - (afterS - beforeS);
      expect(
        Math.abs(errorS) <= voterTolerance.totalUptimeS,
        `${pair} has gained the time of the attack as uptime, with an error of ${errorS} s`,
      );
    }
  },
});

const lifeText = (opinion: Life | undefined): string =>
  `${opinion?.restarts} restarts since ${opinion?.startTimeS}`;

/** Returns what each nara believes about every other nara, keyed by a description of the pair. */
function opinionsOf(naras: readonly SimulatedNara[]): ReadonlyMap<string, Life> {
  const opinions = new Map<string, Life>();
  for (const observer of naras) {
    const { lives } = observer.instance().runtime;
    for (const { name } of naras) {
      const opinion = lives.lifeOf(name);
      const isKnown = name !== observer.name && opinion.startTimeS > 0;
      if (isKnown) opinions.set(`what ${observer.name} believes about ${name}`, opinion);
    }
  }
  return opinions;
}
