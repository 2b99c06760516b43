/**
 * Tests that Go naras derive the correct start time, restarts and uptime from the reports in our
 * zines (docs/explanation/trust-and-life.md).
 */
import { describe, expect, test } from "vitest";
import { msOf } from "../../../src/nara/base/nanoseconds.ts";
import { fromUtf8 } from "../../../src/nara/codec/utf8.ts";
import type { SyncEvent } from "../../../src/nara/events/sync-event.ts";
import {
  reportedPresence,
  reportedRestarts,
  reportedStartS,
  reportedUptime,
  reportsAbout,
  uptimeAt,
} from "../../../src/nara/life/go-accounting.ts";
import { readZine } from "../../../src/nara/sync/zine.ts";
import { startWatchedNetwork, type WatchedNetwork } from "../../support/watched-network.ts";

/** Go voters agree on a checkpoint if their times differ by at most this tolerance. */
const toleranceS = 60;

function eventsOfZine(body: Uint8Array): readonly SyncEvent[] {
  const steps = readZine(fromUtf8(body));
  let step = steps.next();
  while (!step.done) step = steps.next();
  return step.value.ok ? step.value.value.events : [];
}

/** Returns a function that lists the distinct events of all zines sent so far. */
function collectZines({ mesh }: WatchedNetwork): () => readonly SyncEvent[] {
  const sent = new Map<string, SyncEvent>();
  let offset = 0;
  return () => {
    for (const { request } of mesh.traffic.slice(offset)) {
      if (request.target !== "/gossip/zine") continue;
      for (const event of eventsOfZine(request.body)) sent.set(event.id, event);
    }
    offset = mesh.traffic.length;
    return [...sent.values()];
  };
}

describe.for([
  { where: "with bootstrap peers", hasBootstrapPeers: true },
  { where: "without bootstrap peers", hasBootstrapPeers: false },
])("$where", ({ hasBootstrapPeers }) => {
  async function startScene() {
    const network = await startWatchedNetwork(hasBootstrapPeers);
    const { ledger, lives } = network.residents[0].nara.runtime;
    const inZines = collectZines(network);
    /**
     * Returns the events that a Go nara would have: those in zines, and the hey_theres, chaus and
     * checkpoints from the plaza.
     */
    const received = () => [
      ...(["hey-there", "chau", "checkpoint"] as const).flatMap((kind) => [...ledger.ofKind(kind)]),
      ...inZines(),
    ];
    const expectAgreement = (name: string): void => {
      const life = lives.lifeOf(name);
      const reports = reportsAbout(name, received());
      const uptimeS = uptimeAt(reportedUptime(reports), msOf(network.clock.nowNs())) / 1000;
      // Compare with the closest resident, because each had a different last contact before a crash
      // and any of them may report first.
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

  test("reports yield the same values as our own computation after a chau, a crash and a suspend, and then stop", async () => {
    const { clock, open, expectAgreement, countReports } = await startScene();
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
    // Wait longer, because earlier liveness evidence may arrive in a zine after five minutes, and
    // the corrected report is only sent with the next zine.
    await passAndCompare(5);
    const reports = countReports();
    // Each of at most four observers reports 4 starts, 10 changes and 2 restarts at most once.
    expect(reports).toBeLessThanOrEqual(4 * 16);
    await passAndCompare(25);
    expect(countReports()).toBe(reports);
  });

  test("the uptime keeps counting after a checkpoint, and stops at the next chau", async () => {
    const { clock, open, received, expectAgreement, countReports } = await startScene();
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

  test("reports that are created late are still sent", async () => {
    const { clock, mesh, open, expectAgreement } = await startScene();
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

  test.for([6, 100])("no report shows a nara as online after sessions of %i s", async (seconds) => {
    const { clock, open, received, expectAgreement } = await startScene();
    for (let session = 0; session < 2; session++) {
      const dave = open("dave");
      await clock.pass({ seconds });
      await dave.close();
      for (let minute = 0; minute < 12; minute++) {
        if (session === 0 && minute === 1) open("late");
        await clock.pass({ minutes: 1 });
        expect(reportedPresence("dave", received())?.online).toBe("OFFLINE");
      }
    }
    expectAgreement("dave");
  });
});
