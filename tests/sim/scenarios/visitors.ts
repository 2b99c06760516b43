import { nsOfMs } from "../../../src/nara/base/nanoseconds.ts";
import { embedsKey } from "../../../src/nara/events/sync-event.ts";
import { reportedPresence } from "../../../src/nara/life/go-accounting.ts";
import { listCheckpointsAbout } from "../../../src/nara/services/checkpoints/checkpoints-view.ts";
import type { SimulatedNara } from "../../../src/simulation/simulated-nara.ts";
import { type ScenarioSpec, scenario } from "../scenario.ts";

/** One in five naras is a resident of a server. All others run in pages. */
const residentEvery = 5;
/** How often each page opens in an hour, on average. */
const visitsPerHour = 4;
/**
 * After this time, every nara should know that another has left. A nara that has missed the chau
 * queries its peers after four minutes.
 */
const propagationMs = 270_000;
/** Returns whether a page has a mesh address and is currently closed. */
const canReturn = (page: SimulatedNara): boolean =>
  page.meshIp !== undefined && page.state() === "down";
/** The number of early visitors, which vote on a checkpoint. A checkpoint needs five signatures. */
const voterCount = 6;
/**
 * How many pages reopen at the end, to fetch and verify the checkpoint from the ledgers of others.
 */
const newcomerCount = 2;

const visitsAllDay = ({ isAttacked }: { readonly isAttacked: boolean }): ScenarioSpec => ({
  about: `pages open for a minute, say chau, and come back later, all day${isAttacked ? ", with an attacker" : ""}`,
  world: { mallory: isAttacked },
  size: { naras: 30, hours: 24 },
  testSize: { naras: 12, hours: 1.5 },
  async run(world, size, expect) {
    const residents = world.addNaras(Math.ceil(size.naras / residentEvery), {
      hasMeshAddress: true,
    });
    const pageCount = size.naras - residents.length;
    // Half of the pages have bootstrap peers, as in a default installation. The others initially
    // trust every nara.
    const pages = [
      ...world.addNaras(Math.ceil(pageCount / 2), { memory: "short" }),
      ...world.addNaras(Math.floor(pageCount / 2), { memory: "short", bootstrapPeers: residents }),
    ];
    const voters = world.addNaras(voterCount, { hasMeshAddress: true });
    const random = world.random.fork("visitors");
    const leftAtMs = new Map<string, number>();
    const believedOnline = new Set<string>();
    const believedMissing = new Set<string>();

    const checkWhoIsHere = (): void => {
      const nowMs = world.clock.monotonicMs();
      for (const observer of world.naras.filter((nara) => nara.state() === "up")) {
        for (const { name, life } of observer.instance().neighbours()) {
          const leftMs = leftAtMs.get(name);
          if (leftMs === undefined) continue;
          const belief = `${observer.name} about ${name}`;
          if (life.online === "MISSING") believedMissing.add(belief);
          // The attacker replays old newspapers, which misleads a nara without a mesh address
          // because it cannot fetch their author's chau.
          const mayBeMisled =
            (isAttacked && observer.meshIp === undefined) || nowMs - leftMs <= propagationMs;
          const reported = reportedPresence(
            name,
            observer.instance().runtime.lives.trustedEventsAbout(name),
          );
          // A false ONLINE report counts even if the observer does not believe it, because Go naras
          // would.
          const isReportedOnline =
            reported?.event.kind === "observation" &&
            reported.online === "ONLINE" &&
            reported.event.tsNs > world.clock.nowNs() - nsOfMs(nowMs - leftMs);
          if ((life.online === "ONLINE" && !mayBeMisled) || isReportedOnline)
            believedOnline.add(belief);
        }
      }
    };
    const leave = (page: SimulatedNara): void => {
      void page.leave();
      leftAtMs.set(page.name, world.clock.monotonicMs());
    };

    // The residents have no bootstrap peers, as on an external broker, so they trust the voters,
    // unlike in a default installation. The first resident gets a checkpoint. Its voters pass the
    // checkpoint on, leave, and never return.
    const [oldest, ...otherResidents] = residents;
    if (oldest === undefined) throw new Error("there are no residents");
    const checkpointIn = (nara: SimulatedNara): string | undefined =>
      listCheckpointsAbout(nara.instance().runtime, oldest.name)[0]?.id;
    await world.startNaras([oldest, ...voters], { minutes: 1 });
    await world.pass({ minutes: 10 });
    const proposed = await oldest.instance().proposeCheckpoint();
    expect(proposed.ok, `${oldest.name} may ask for a checkpoint`);
    await world.pass({ minutes: 2 });
    const checkpoint = checkpointIn(oldest);
    expect(checkpoint !== undefined, `${oldest.name} has a checkpoint`);
    await world.startNaras(otherResidents, { minutes: 1 });
    const withFullLedger = new Set<SimulatedNara>();
    for (const resident of residents)
      resident.instance().runtime.ledger.onRemove(({ reason }) => {
        if (reason === "capacity") withFullLedger.add(resident);
      });
    await world.pass({ minutes: 2 });
    voters.forEach(leave);

    world.resetCounts();
    for (let minute = 0; minute < size.hours * 60; minute++) {
      for (const page of pages) {
        if (page.state() === "up") leave(page);
        else if (random.fraction() < visitsPerHour / 60) {
          leftAtMs.delete(page.name);
          page.start();
        }
      }
      await world.pass({ minutes: 1 });
      checkWhoIsHere();
    }
    const visited = pages.filter((page) => page.starts() > 0);
    expect(visited.length > pages.length / 2, "most pages have visited and left");
    const list = (beliefs: ReadonlySet<string>): string => [...beliefs].slice(0, 5).join(", ");
    expect(believedOnline.size === 0, `nobody who left is ONLINE: ${list(believedOnline)}`);
    expect(believedMissing.size === 0, `nobody who said chau is MISSING: ${list(believedMissing)}`);

    // A newcomer with bootstrap peers has no initial period in which it trusts every nara. A
    // newcomer without them learns the voters' keys only from their hey_theres, which a full ledger
    // evicts.
    const hasVoterKeys = (resident: SimulatedNara): boolean =>
      voters.every(({ name }) => resident.instance().runtime.ledger.about(name).some(embedsKey));
    expect(
      residents.every((resident) => hasVoterKeys(resident) || withFullLedger.has(resident)),
      "only full ledgers evict the hey_theres of the voters",
    );
    const newcomers = [
      ...pages.filter(canReturn).slice(0, residents.every(hasVoterKeys) ? newcomerCount : 0),
      ...world.addNaras(1, { hasMeshAddress: true, memory: "short", bootstrapPeers: residents }),
    ];
    await world.startNaras(newcomers, { minutes: 1 });
    await world.pass({ minutes: 6 });
    for (const newcomer of newcomers) {
      expect(
        checkpointIn(newcomer) === checkpoint,
        `${newcomer.name} can prove the checkpoint of ${oldest.name}, whose voters have left`,
      );
    }
  },
});

export const visitors = scenario("visitors", visitsAllDay({ isAttacked: false }));
export const attackedVisitors = scenario("attacked-visitors", visitsAllDay({ isAttacked: true }));
