/** What Go naras conclude from the reports in our zines (docs/explanation/trust-and-life.md). */
import { describe, expect, test } from "vitest";
import { msOf } from "../../src/nara/base/nanoseconds.ts";
import { fromUtf8 } from "../../src/nara/codec/utf8.ts";
import type { SyncEvent } from "../../src/nara/events/sync-event.ts";
import {
  reportedPresence,
  reportedRestarts,
  reportedStartS,
  reportedUptime,
  reportsAbout,
  uptimeAt,
} from "../../src/nara/life/reports.ts";
import { readZine } from "../../src/nara/sync/zine.ts";
import { startWatchedNetwork, type WatchedNetwork } from "../support/watched-network.ts";

/** Voters of the reference agree if their figures differ by at most this much. */
const toleranceS = 60;

function eventsOfZine(body: Uint8Array): readonly SyncEvent[] {
  const steps = readZine(fromUtf8(body));
  let step = steps.next();
  while (!step.done) step = steps.next();
  return step.value.ok ? step.value.value.events : [];
}

/** Returns a function that lists the events of all zines so far, each of them once. */
function collectZines({ mesh }: WatchedNetwork): () => readonly SyncEvent[] {
  const sent = new Map<string, SyncEvent>();
  let read = 0;
  return () => {
    for (const { request } of mesh.traffic.slice(read)) {
      if (request.target !== "/gossip/zine") continue;
      for (const event of eventsOfZine(request.body)) sent.set(event.id, event);
    }
    read = mesh.traffic.length;
    return [...sent.values()];
  };
}

describe.for([
  { where: "with guides", hasGuides: true },
  { where: "without guides", hasGuides: false },
])("$where", ({ hasGuides }) => {
  async function startReading() {
    const network = await startWatchedNetwork(hasGuides);
    const { ledger, lives } = network.residents[0].nara.runtime;
    const inZines = collectZines(network);
    /** Go naras get hey_theres, chaus and checkpoints from the plaza. */
    const received = () => [
      ...(["hey-there", "chau", "checkpoint"] as const).flatMap((kind) => [...ledger.ofKind(kind)]),
      ...inZines(),
    ];
    const expectAgreement = (name: string): void => {
      const life = lives.lifeOf(name);
      const reports = reportsAbout(name, received());
      const uptimeS = uptimeAt(reportedUptime(reports), msOf(network.clock.nowNs())) / 1000;
      // Each resident has had its own last contact before a crash, and any of them may report first.
      const errorsS = network.residents.map(({ nara }) =>
        Math.abs(uptimeS - nara.runtime.lives.lifeOf(name).totalUptimeS),
      );
      expect(Math.min(...errorsS), `uptime of ${name}`).toBeLessThan(toleranceS);
      const startErrorS = Math.abs(reportedStartS(reports) - life.startTimeS);
      expect(startErrorS, `start of ${name}`).toBeLessThan(toleranceS);
      expect(reportedRestarts(reports).restarts, `restarts of ${name}`).toBe(life.restarts);
    };
    const countReports = () => inZines().filter(({ kind }) => kind === "observation").length;
    return { ...network, received, expectAgreement, countReports };
  }

  test("reports give the same figures as the fold after a chau, a crash and a sleep, and then they end", async () => {
    const { clock, open, expectAgreement, countReports } = await startReading();
    const passAndCompare = async (minutes: number): Promise<void> => {
      await clock.pass({ minutes });
      for (const name of ["ana", "bob", "dave"]) expectAgreement(name);
    };
    const first = open("dave");
    await passAndCompare(6);
    await first.close();
    await passAndCompare(6);
    const second = open("dave");
    await passAndCompare(6);
    second.machine.die();
    await passAndCompare(11);
    const third = open("dave");
    await passAndCompare(6);
    third.machine.freeze();
    await passAndCompare(11);
    third.machine.thaw();
    await passAndCompare(6);
    // Earlier evidence may arrive in a zine after five minutes, and the corrected report waits for the next zine.
    await passAndCompare(5);
    const reports = countReports();
    // Each of at most four observers reports 4 starts, 10 changes and 2 restarts at most once.
    expect(reports).toBeLessThanOrEqual(4 * 16);
    await passAndCompare(25);
    expect(countReports()).toBe(reports);
  });

  test("the uptime goes on after a checkpoint, and stops at the next chau", async () => {
    const { clock, open, received, expectAgreement, countReports } = await startReading();
    for (const name of ["erin", "finn", "gil"]) open(name);
    const dave = open("dave");
    await clock.pass({ minutes: 11 });
    expect((await dave.nara.proposeCheckpoint()).ok).toBe(true);
    await clock.pass({ minutes: 6 });
    expect(reportsAbout("dave", received()).checkpoint).toBeDefined();
    expectAgreement("dave");
    const reports = countReports();
    await clock.pass({ minutes: 12 });
    expect(countReports()).toBe(reports);
    await dave.close();
    await clock.pass({ minutes: 6 });
    expectAgreement("dave");
  });

  test("reports that are made late are still sent", async () => {
    const { clock, mesh, open, expectAgreement } = await startReading();
    const dave = open("dave", { hasMesh: false });
    await clock.pass({ minutes: 6 });
    const addresses = ["100.64.0.1", "100.64.0.2", "100.64.0.3"];
    addresses.forEach(mesh.unplug);
    await dave.close();
    await clock.pass({ minutes: 8 });
    addresses.forEach(mesh.plugIn);
    await clock.pass({ minutes: 6 });
    expectAgreement("dave");
  });

  test.for([6, 100])("no report shows a nara online after visits of %i s", async (seconds) => {
    const { clock, open, received, expectAgreement } = await startReading();
    for (let visit = 0; visit < 2; visit++) {
      const dave = open("dave");
      await clock.pass({ seconds });
      await dave.close();
      for (let minute = 0; minute < 12; minute++) {
        if (visit === 0 && minute === 1) open("late");
        await clock.pass({ minutes: 1 });
        expect(reportedPresence("dave", received())?.online).toBe("OFFLINE");
      }
    }
    expectAgreement("dave");
  });
});
