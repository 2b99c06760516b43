import { nsOfMs } from "../../../src/nara/base/nanoseconds.ts";
import { bringsKey } from "../../../src/nara/events/sync-event.ts";
import { reportedPresence } from "../../../src/nara/life/reports.ts";
import { chainOf } from "../../../src/nara/services/checkpoints/checkpoints-view.ts";
import { type ScenarioParts, scenario } from "../scenario.ts";
import type { SimulatedNara } from "../simulated-nara.ts";

/** One in five naras lives on a server. All others are pages. */
const residentEvery = 5;
/** How often each page opens in an hour, on average. */
const visitsPerHour = 4;
/** After this time everybody should know that a nara has left. Who has missed its chau asks after four minutes. */
const newsTakesMs = 270_000;
/** A page with a relay, which is closed at the moment. */
const canReturn = (page: SimulatedNara): boolean => page.canBeCalled && page.state() === "down";
/** The first visitors. Five of them must sign a checkpoint. */
const voterCount = 6;
/** How many pages stay open at the end, to fetch and prove what others remember. */
const newcomerCount = 2;

const visitsAllDay = ({ isAttacked }: { readonly isAttacked: boolean }): ScenarioParts => ({
  about: `pages open for a minute, say chau, and come back later, all day${isAttacked ? ", with an attacker" : ""}`,
  world: { mallory: isAttacked },
  size: { naras: 30, hours: 24 },
  testSize: { naras: 12, hours: 1.5 },
  // Visitors leave before they know when others were born.
  testAgreementOfAll: 0,
  async run(world, size, expect) {
    const residents = world.addNaras(Math.ceil(size.naras / residentEvery), { canBeCalled: true });
    const pageCount = size.naras - residents.length;
    // Half of the pages have guides, as in a default install. The others trust everybody at first.
    const pages = [
      ...world.addNaras(Math.ceil(pageCount / 2), { memory: "short" }),
      ...world.addNaras(Math.floor(pageCount / 2), { memory: "short", guides: residents }),
    ];
    const voters = world.addNaras(voterCount, { canBeCalled: true });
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
          // The attacker publishes old newspapers again. A nara without a mesh cannot fetch the chau of their author.
          const mayBeMisled =
            (isAttacked && !observer.canBeCalled) || nowMs - leftMs <= newsTakesMs;
          const reported = reportedPresence(
            name,
            observer.instance().runtime.lives.believedEventsAbout(name),
          );
          // Go naras believe such a report, even if this nara does not.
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

    // The residents have no guides, as on a remote plaza. So the voters are trusted, unlike in a default install.
    // The first resident gets a checkpoint. Its voters tell the others, leave, and never come back.
    const [oldest, ...otherResidents] = residents;
    if (oldest === undefined) throw new Error("there are no residents");
    const checkpointIn = (nara: SimulatedNara): string | undefined =>
      chainOf(nara.instance().runtime, oldest.name)[0]?.id;
    await world.startNaras([oldest, ...voters], { minutes: 1 });
    await world.pass({ minutes: 10 });
    const asked = await oldest.instance().proposeCheckpoint();
    expect(asked.ok, `${oldest.name} may ask for a checkpoint`);
    await world.pass({ minutes: 2 });
    const checkpoint = checkpointIn(oldest);
    expect(checkpoint !== undefined, `${oldest.name} has a checkpoint`);
    await world.startNaras(otherResidents, { minutes: 1 });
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

    // A newcomer with guides does not trust everybody at first.
    // Without guides, the keys of the voters are only in their hey_theres, which a full ledger forgets.
    const remembersVoters = (resident: SimulatedNara): boolean =>
      voters.every(({ name }) => resident.instance().runtime.ledger.about(name).some(bringsKey));
    const hasFullLedger = (resident: SimulatedNara): boolean =>
      Object.values(resident.instance().runtime.ledger.forgotten()).some(
        ({ capacity }) => capacity > 0,
      );
    expect(
      residents.every((one) => remembersVoters(one) || hasFullLedger(one)),
      "only full ledgers forget the voters",
    );
    const newcomers = [
      ...pages.filter(canReturn).slice(0, residents.every(remembersVoters) ? newcomerCount : 0),
      ...world.addNaras(1, { canBeCalled: true, memory: "short", guides: residents }),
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
