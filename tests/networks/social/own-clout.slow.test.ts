/** Tests that the clout shown to a user is stable, and changes only in response to an event. */

import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import { ownCloutService } from "../../../src/app/services/own-clout/own-clout.ts";
import type { OwnCloutView } from "../../../src/app/view/view.ts";
import { defaultPreferences } from "../../../src/nara/identity/preferences.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { buildLadder } from "../../../src/ui/naras/clout-ladder.ts";
import { type AppNetwork, createAppNetwork } from "../../support/app-network.ts";
import { browserHost } from "../../support/lively-village.ts";

/** With this seed, ana's personality awards clout for postcards. */
const seed = "sociable";
const neighbourNames = ["bob", "cleo", "dora", "emil", "finn", "gus"];

/**
 * Opens ana's page. Returns the nara, and a list that records each clout value that the page shows.
 */
function openPage(
  network: AppNetwork,
  last?: OwnCloutView,
  options: Parameters<AppNetwork["join"]>[1] = { meshIp: "100.64.0.99" },
) {
  const preferences = { ...defaultPreferences, teasesOthers: false };
  const ana = network.join("ana", { ...options, seed, preferences, isNewborn: last === undefined });
  const shown: OwnCloutView[] = [];
  ana.watch(({ clout }) => void (clout && shown.push(clout)));
  ana.runtime.apiOf(ownCloutService).follow(last);
  return { ana, shown };
}

async function close({ clock }: AppNetwork, nara: AppNara): Promise<void> {
  void nara.stop();
  await clock.pass({ seconds: 1 });
}

/** Creates a village in which a postcard from ana has just completed its journey. */
async function afterPostcard() {
  const network = createAppNetwork({ meshLatencyMs: 20, crypto: createSimulatedCrypto() });
  const neighbours = neighbourNames.map((name, index) =>
    network.join(name, { meshIp: `100.64.0.${index + 1}`, host: browserHost }),
  );
  await network.clock.pass({ minutes: 3 });
  const { ana, shown } = openPage(network);
  await network.clock.pass({ minutes: 1 });
  void ana.sendPostcard("hello");
  await network.clock.pass({ seconds: 5 });
  return { network, neighbours, ana, shown, last: shown.at(-1)! };
}

const numbersOf = (shown: readonly OwnCloutView[]) => [
  ...new Set(shown.map(({ points }) => points)),
];

test("a new nara shows 0 immediately, and all reports about its postcard are applied in one step", async () => {
  const { network, shown, last } = await afterPostcard();
  expect(shown[0]).toMatchObject({ points: 0, isCurrent: true });
  expect(last).toMatchObject({ cause: "postcard" });
  expect(last.points).toBeGreaterThan(3);
  await network.clock.pass({ minutes: 10 });
  expect(numbersOf(shown)).toEqual([0, last.points]);
  expect(network.errors).toEqual([]);
});

test("the grid and its explanation show the same own clout as the view, while it decays", async () => {
  const { network, ana } = await afterPostcard();
  for (let round = 0; round < 2; round++) {
    await network.clock.pass({ minutes: 3 });
    const { points } = ana.view().clout!;
    const { rows } = await unwrap(ana.compareOpinions(["ana"], ["ana"]));
    expect(rows[0]?.points).toEqual([points]);
    expect(await unwrap(ana.explainOpinion("ana", "ana"))).toMatchObject({ eventPoints: points });
  }
});

test("after a reload, the cached value is shown until it is recomputed", async () => {
  const { network, ana: before, last } = await afterPostcard();
  await close(network, before);
  const { ana, shown } = openPage(network, last);
  expect(shown).toEqual([{ ...last, isCurrent: false }]);
  await network.clock.pass({ seconds: 15 });
  const current = ana.view().clout!;
  expect(current).toMatchObject({ isCurrent: true, cause: "postcard" });
  expect(last.points - current.points).toBeLessThan(0.04 * neighbourNames.length);
  await network.clock.pass({ minutes: 10 });
  expect(numbersOf(shown)).toEqual([last.points, current.points]);

  const scores = unwrap(ana.listClout());
  await network.clock.pass({ seconds: 2 });
  const { points } = ana.view().clout!;
  const { people } = buildLadder(ana.view(), () => "person", await scores);
  expect(people).toHaveLength(7);
  expect(people[0]).toEqual({ name: "ana", points, place: 1 });
});

test("a return compares with the last visit as the chart has it, and a reload keeps that comparison", async () => {
  const { network, ana: first, last } = await afterPostcard();
  await close(network, first);
  await network.clock.pass({ hours: 2 });
  const { points, countedAtMs } = last;
  // Another device, or a ledger with other events, has counted this.
  let stored: OwnCloutView = { ...last, points: 99 };
  for (const visit of ["return", "reload"]) {
    const { ana } = openPage(network, stored);
    await network.clock.pass({ seconds: 15 });
    stored = ana.view().clout!;
    expect(stored.trend?.change?.since, visit).toEqual({
      points: expect.closeTo(points, 0),
      countedAtMs,
    });
    await close(network, ana);
  }
});

test("reports still count after their authors have left", async () => {
  const { network, neighbours, ana: before } = await afterPostcard();
  await network.clock.pass({ minutes: 10 });
  const last = before.view().clout!;
  await close(network, before);
  for (const nara of neighbours.slice(0, 2)) await close(network, nara);
  const { ana } = openPage(network, last);
  await network.clock.pass({ seconds: 15 });
  expect(ana.view().clout).toMatchObject({
    isCurrent: true,
    points: expect.closeTo(last.points, 0),
  });
});

test("the cached value is marked as stale while no peer is reachable, and clout that no peer remembers is gone", async () => {
  const { network, neighbours, ana: before, last } = await afterPostcard();
  for (const nara of [before, ...neighbours]) await close(network, nara);
  const { ana, shown } = openPage(network, last);
  await network.clock.pass({ minutes: 5 });
  expect(shown).toEqual([{ ...last, isCurrent: false }]);
  expect((await unwrap(ana.compareOpinions(["ana"], ["ana"]))).rows).toEqual([
    { name: "ana", basis: "catching-up", points: [undefined] },
  ]);
  network.join("hana", { meshIp: "100.64.0.50" });
  await network.clock.pass({ seconds: 20 });
  expect(ana.view().clout).toMatchObject({
    isCurrent: true,
    points: 0,
    cause: "nothing",
  });
});

test("a nara without a mesh requests events on the plaza, and waits for slow responses", async () => {
  const { network, ana: before, last } = await afterPostcard();
  await close(network, before);
  const plaza: typeof network.broker.plaza = {
    ...network.broker.plaza,
    connect: (options) =>
      network.broker.plaza.connect({
        ...options,
        onFrame: (frame) => void network.clock.after(3500, () => options.onFrame(frame)),
      }),
  };
  const { ana, shown } = openPage(network, last, { plaza });
  await network.clock.pass({ seconds: 30 });
  expect(ana.view().clout?.isCurrent).toBe(true);
  for (const points of numbersOf(shown)) expect(points).toBeCloseTo(last.points, 0);
});
