/**
 * A restarted Go nara learns about the others from a limited number of howdys and samples. Our naras
 * must not take those places and leave them empty (promise 7 of docs/explanation/threat-model.md).
 */
import { expect, test } from "vitest";
import { nsOfS, secondsOf } from "../../../src/nara/base/nanoseconds.ts";
import { newSyncEvent } from "../../../src/nara/events/sync-event.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { type GoNara, startGoNara } from "../../support/go-nara/go-nara.ts";
import type { Tailnet } from "../../support/go-nara/process.ts";
import { createNetwork } from "../../support/network.ts";

function startGoNaras() {
  const network = createNetwork({ crypto: createSimulatedCrypto() });
  const tailnet: Tailnet = new Map();
  const start = (index: number): GoNara =>
    startGoNara(network, { name: `go-${index}`, meshIp: `100.64.0.${index}`, seed: "", tailnet });
  const stop = (go: GoNara) => Promise.all([go.stop(), network.clock.pass({ seconds: 30 })]);
  return { ...network, start, stop, goNaras: [start(1), start(2), start(3)] as const };
}

test("among 14 of our naras, a restarted Go nara is still greeted by Go naras, who introduce each other", async () => {
  const { clock, join, published, start, stop, goNaras } = startGoNaras();
  for (let index = 0; index < 14; index++) join(`page-${index}`);
  await clock.pass({ minutes: 2 });
  await stop(goNaras[2]);
  const before = published("nara/plaza/howdy").length;
  start(3);
  await clock.pass({ seconds: 12 });

  const howdys = published("nara/plaza/howdy").slice(before);
  expect(
    howdys
      .slice(0, 2)
      .map(({ From }) => From)
      .sort(),
  ).toEqual(["go-1", "go-2"]);
  const ours = published("nara/plaza/howdy").filter(({ From }) => `${From}`.startsWith("page-"));
  const introduced = JSON.stringify(ours.map(({ Neighbors }) => Neighbors));
  expect(introduced).toContain('"page-');
  expect(introduced).not.toContain('"go-');
});

test("a Go nara that recovers only from our naras gets the reports of Go naras, and none of ours", async () => {
  const { clock, join, mesh, start, stop, goNaras } = startGoNaras();
  const startS = BigInt(secondsOf(clock.nowNs())) - 20n * 86_400n;
  const backfill = newSyncEvent("observation", nsOfS(startS), {
    observer: "go-1",
    subject: "go-2",
    type: "restart",
    importance: 3n,
    is_backfill: true,
    start_time: startS,
    last_restart: startS,
    restart_num: 9n,
  });
  // The second of these repeats the first, which would be omitted in a report about one of ours.
  const sightings = ["go-1", "go-3"].map((observer) =>
    newSyncEvent("observation", nsOfS(startS), {
      observer,
      subject: "go-2",
      type: "first-seen",
      importance: 3n,
      start_time: startS,
    }),
  );
  for (const go of goNaras) for (const event of [backfill, ...sightings]) go.ledger.add(event);
  await clock.pass({ minutes: 6 });
  join("alice", { meshIp: "100.64.1.1" });
  await clock.pass({ minutes: 2 });
  await stop(goNaras[2]);
  for (const address of ["100.64.0.1", "100.64.0.2"]) mesh.cut(address);
  const restarted = start(3);
  await clock.pass({ seconds: 55 });

  expect(restarted.statsOf("go-2")).toEqual(goNaras[0].statsOf("go-2"));
  const reports = restarted.ledger.observationsAbout("go-2");
  expect(reports).toEqual(expect.arrayContaining(sightings));
  expect(reports.filter(({ sig }) => sig)).toEqual([]);
});

// A Go nara says chau twice, so its departures are replaced sooner than its arrivals.
test.each([9, 12])(
  "our first nara learns the life of a Go nara that has restarted %i times",
  async (restarts) => {
    const network = createNetwork({ crypto: createSimulatedCrypto() });
    const { clock } = network;
    const tailnet: Tailnet = new Map();
    const start = (index: number, run = 0) =>
      startGoNara(network, {
        name: `go-${index}`,
        meshIp: `100.64.0.${index}`,
        seed: `${run}`,
        tailnet,
      });
    start(1);
    await clock.pass({ minutes: 3 });
    let go = start(2);
    await clock.pass({ minutes: 20 });
    for (let run = 1; run <= restarts; run++) {
      await Promise.all([go.stop(), clock.pass({ minutes: 2 })]);
      go = start(2, run);
      await clock.pass({ minutes: 6 });
    }
    const alice = network.join("alice", { meshIp: "100.64.1.1" });
    await clock.pass({ minutes: 12 });

    const life = alice.runtime.lives.lifeOf("go-2");
    expect(life.restarts).toBe(restarts);
    expect(Math.abs(life.totalUptimeS - (20 + 6 * restarts + 12) * 60)).toBeLessThan(90);
  },
);
