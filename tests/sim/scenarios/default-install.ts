import type { BootstrapPeer } from "../../../src/nara/base/ports.ts";
import { reportedPresence } from "../../../src/nara/life/go-accounting.ts";
import { listCheckpointsAbout } from "../../../src/nara/services/checkpoints/checkpoints-view.ts";
import type { SimulatedNara } from "../../../src/simulation/simulated-nara.ts";
import { scenario } from "../scenario.ts";

/**
 * The flair badges for the oldest and the youngest online nara (docs/reference/protocol/identity.md
 * §4).
 */
const oldestBadge = "🧓";
const ageBadges = [oldestBadge, "🐤"];
/** This long after a nara has started, all others should know its state, age and uptime. */
const knownAfterMs = 10 * 60_000;
const toleranceMs = 60_000;

export const defaultInstall = scenario("default-install", {
  about: "the first quarter of an hour of a new server: residents, pages, and a visitor",
  size: { naras: 10, hours: 0.25 },
  testSize: { naras: 10, hours: 0.25 },
  minNaras: 10,
  minHours: 0.25,
  async run(world, size, expect) {
    const bootstrapPeers: BootstrapPeer[] = [];
    const residents = world.addNaras(size.naras - 3, {
      hasMeshAddress: true,
      isPrivate: true,
      checkpointSchedule: "early",
      bootstrapPeers,
    });
    bootstrapPeers.push(...residents);
    const pages = world.addNaras(3, {
      hasMeshAddress: true,
      isPrivate: true,
      memory: "short",
      bootstrapPeers,
    });
    const [early, visitor, late] = pages;
    const startedAtMs = new Map<SimulatedNara, number>();
    const startNow = (nara: SimulatedNara | undefined): void => {
      if (nara === undefined) return;
      startedAtMs.set(nara, world.clock.monotonicMs());
      nara.start();
    };
    for (const resident of residents) {
      startNow(resident);
      await world.pass({ ms: 300 });
    }
    startNow(early);
    await world.pass({ minutes: 2 });
    startNow(visitor);
    await world.pass({ seconds: 100 });
    void visitor?.leave();
    await world.pass({ minutes: 1 });
    startNow(late);

    const checkBeliefs = (): void => {
      const nowMs = world.clock.monotonicMs();
      const nowS = Number(world.clock.nowNs() / 1_000_000_000n);
      const present = world.naras.filter((nara) => nara.state() === "up");
      for (const observer of present) {
        expect(
          world.hasBootstrapResponse(observer),
          `${observer.name} has a response from a bootstrap peer`,
        );
        const visitorState = observer.instance().neighbour(visitor?.name ?? "")?.life.online;
        const hasNeverMetVisitor = observer === late && !visitorState;
        expect(
          visitorState === "OFFLINE" || hasNeverMetVisitor,
          `${observer.name} knows that the visitor has left`,
        );
        const aboutVisitor = observer.instance().runtime.ledger.about(visitor?.name ?? "");
        const reportedState = reportedPresence(visitor?.name ?? "", aboutVisitor)?.online;
        expect(
          reportedState !== "ONLINE",
          `${observer.name} has no report that the visitor is back`,
        );
        expect(observer.instance().life().lastRestartS > 0, `${observer.name} knows its own age`);
        for (const subject of present) {
          const upMs = nowMs - (startedAtMs.get(subject) ?? 0);
          if (subject === observer || upMs < knownAfterMs) continue;
          const belief = observer.instance().neighbour(subject.name)?.life;
          const about = `${observer.name} about ${subject.name}`;
          const ageMs = (nowS - (belief?.startTimeS ?? 0)) * 1000;
          expect(belief?.online === "ONLINE", `${about}: it is online`);
          expect(
            Math.abs(ageMs - upMs) < toleranceMs,
            `${about}: it is ${Math.round(ageMs / 1000)} s old`,
          );
          const uptimeS = observer.instance().runtime.lives.lifeOf(subject.name).totalUptimeS;
          expect(
            Math.abs(uptimeS * 1000 - upMs) < toleranceMs,
            `${about}: it was up for ${uptimeS} s`,
          );
        }
      }
      for (const badge of ageBadges) {
        const owners = present.filter((nara) => nara.instance().status().flair.includes(badge));
        expect(owners.length === 1, `exactly one nara wears ${badge}, not ${owners.length}`);
        const candidates = badge === oldestBadge ? residents : [late];
        expect(
          candidates.some((nara) => nara === owners[0]),
          `the right nara wears ${badge}`,
        );
      }
      const proven = residents.flatMap((resident) =>
        listCheckpointsAbout(resident.instance().runtime, resident.name).map((checkpoint) => ({
          ...checkpoint,
          resident,
        })),
      );
      expect(proven.length > 0, "there is a checkpoint");
      for (const { stats: values, asOfMs, resident } of proven) {
        const bornAtMs = nowS * 1000 - (nowMs - (startedAtMs.get(resident) ?? 0));
        const about = `the checkpoint of ${resident.name}`;
        expect(Math.abs(values.firstSeenAtMs - bornAtMs) < toleranceMs, `${about} has its start`);
        expect(
          Math.abs(values.uptimeS * 1000 - (asOfMs - bornAtMs)) < toleranceMs,
          `${about} has its uptime`,
        );
        expect(values.restarts === 0, `${about} has no restart`);
      }
    };

    // The first check is ten minutes after the residents and the first page have started.
    const firstPageAtMs = (early && startedAtMs.get(early)) ?? 0;
    for (const atMs of [firstPageAtMs + knownAfterMs, size.hours * 3_600_000]) {
      await world.pass({ ms: atMs - world.clock.monotonicMs() });
      checkBeliefs();
    }
  },
});
