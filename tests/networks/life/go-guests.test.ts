/** Tests what a crowd of visitors and a long stay cost Go naras (promise 7). */

import { expect, test } from "vitest";
import { utf8 } from "../../../src/nara/codec/utf8.ts";
import { chauPayload, chauTopic } from "../../../src/nara/events/presence.ts";
import { heartbeatPayload } from "../../../src/nara/events/social.ts";
import {
  encodeSyncEvent,
  newSyncEvent,
  signSyncEvent,
} from "../../../src/nara/events/sync-event.ts";
import { isHeartbeatEvent } from "../../../src/nara/life/go-naras.ts";
import type { Nara } from "../../../src/nara/nara.ts";
import { labelOfName, privateAddressOf } from "../../../src/relay/mesh/addresses.ts";
import { startFlakyNetwork, startTwins } from "../../support/flaky-twins.ts";
import { seedOf } from "../../support/network.ts";

type Visited = Awaited<ReturnType<typeof startFlakyNetwork>>;

async function openPages({ openPage, clock }: Visited, count: number): Promise<readonly Nara[]> {
  const pages: Nara[] = [];
  while (pages.length < count) {
    pages.push(openPage(`visitor-${pages.length}`));
    await clock.pass({ seconds: 3 });
  }
  return pages;
}

function expectOnline({ goRecordsOf, goNaras }: Visited, pages: readonly Nara[]): void {
  for (const { name } of pages)
    expect
      .soft(goRecordsOf(name), name)
      .toMatchObject(goNaras.map(() => ({ online: "ONLINE", restarts: 0 })));
}

function publishLastWill({ broker, clock, crypto }: Visited, { name, runtime }: Nara): void {
  const keyPair = crypto.keyPair(seedOf(`${name} of the seed`));
  const event = newSyncEvent("chau", clock.nowNs(), chauPayload(runtime.me));
  broker.inject(chauTopic, utf8(encodeSyncEvent(signSyncEvent(event, name, keyPair))));
}

test("a crowd leaves Go naras their pings, and about one report of each arrival", async () => {
  const twins = await startTwins({ goCount: 7, seed: "" }, "tailnet");
  const crowd = await openPages(twins, 14);
  await twins.expectNormalPings(14, 4);
  twins.expectFewRestarts();
  expectOnline(twins, crowd);
  for (const { ledger } of twins.goNaras) {
    const reports = crowd.map(({ name }) =>
      ledger.observationsAbout(name).filter(({ sig }) => sig !== ""),
    );
    for (const about of reports)
      expect.soft(about.map(({ payload }) => payload.online_state)).toContain("ONLINE");
    expect.soft(reports.flat().length, "reports").toBeLessThanOrEqual(2 * crowd.length);
  }
  expect(twins.errors).toEqual([]);
});

/** Opens a page for 20 s in every 30 s, and returns the pages' names. */
async function passBy(visited: Visited, count: number): Promise<readonly string[]> {
  const names = Array.from({ length: count }, (_, index) => `passer-${index}`);
  for (const name of names) {
    const page = visited.openPage(name);
    await visited.clock.pass({ seconds: 20 });
    await visited.closePage(page);
    await visited.clock.pass({ seconds: 7 });
  }
  return names;
}

/** Returns our status changes about a nara in each Go ledger. */
const changesInGoLedgers = ({ goNaras }: Visited, name: string) =>
  goNaras.map(({ ledger }) =>
    ledger
      .observationsAbout(name)
      .filter(({ sig, payload }) => sig && payload.type === "status-change"),
  );

test.each(["as the liaison", "beside the liaison"])(
  "a restarted Go nara does not revive a departed visitor that had an address %s",
  async (role) => {
    const visited = await startFlakyNetwork({ goCount: 3, seed: "" }, "tailnet");
    const { clock, relay } = visited;
    // Wait for the Go naras' first backfill, which would cover the visitor.
    await clock.pass({ minutes: 2 });
    await visited.start();
    // A page with a bootstrap peer signs no other reports.
    const resident = role === "beside the liaison" ? [relay.join("rita", {}, true)] : [];
    const bootstrapPeers = resident.map(({ name, runtime }) => ({
      name,
      publicKey: runtime.me.publicKey,
    }));
    await clock.pass({ minutes: 2 });
    const page = relay.join("erin", { bootstrapPeers });
    await clock.pass({ seconds: 9 });
    await visited.crashPage(page);
    publishLastWill(visited, page);
    expect(visited.goRecordsOf("erin")[0]?.meshIp).toContain("@");
    await clock.pass({ minutes: 6 });
    visited.restartGo(0);
    for (let minute = 0; minute < 8; minute++) {
      await clock.pass({ minutes: 1 });
      expect(visited.goRecordsOf("erin").map(({ online }) => online)).not.toContain("ONLINE");
    }
  },
);

test("passers-by leave Go naras their pings, and at most one report of each change", async () => {
  const visited = await startFlakyNetwork({ goCount: 7, seed: "" }, "tailnet");
  await visited.start();
  const usual = await visited.measurePings(3);
  const countPings = () =>
    visited.goNaras
      .flatMap(({ name }) => visited.goRecordsOf(name))
      .reduce((sum, it) => sum + it.regularPings, 0);
  const before = countPings();
  const names = await passBy(visited, 24);
  expect((countPings() - before) / 12).toBeGreaterThan(0.7 * usual);
  visited.openPage("stayer");
  await visited.clock.pass({ minutes: 5 });
  for (const name of names)
    for (const changes of changesInGoLedgers(visited, name))
      expect.soft(changes.length, name).toBeLessThanOrEqual(2);
});

test("the liaisons after each restart of the relay repeat no report", async () => {
  const visited = await startFlakyNetwork({ goCount: 3, seed: "" }, "tailnet");
  await visited.start();
  const pages = await openPages(visited, 6);
  const restarts = 3;
  const countReports = () =>
    pages.flatMap(({ name }) => changesInGoLedgers(visited, name)[0] ?? []).length;
  let arrivalCount: number | undefined;
  for (let restart = 0; restart < restarts; restart++) {
    await visited.clock.pass({ minutes: 4 });
    arrivalCount ??= countReports();
    await visited.stop();
    for (const page of pages) publishLastWill(visited, page);
    await visited.clock.pass({ seconds: 30 });
    await visited.start();
  }
  await visited.clock.pass({ minutes: 5 });
  const changeCount = pages.length * 2 * restarts;
  const reportCount = countReports() - arrivalCount!;
  expect(reportCount).toBeGreaterThanOrEqual(changeCount);
  // A liaison also refutes its own last will.
  expect(reportCount).toBeLessThanOrEqual(changeCount + 2 * restarts);
});

test.each(["tailnet", "default"] as const)(
  "%s setup: a long stay does not crowd the pings out of small Go ledgers",
  async (setup) => {
    const hours = 3;
    const visited = await startFlakyNetwork({ goCount: 3, seed: "", ledgerCapacity: 200 }, setup);
    await visited.start();
    const pages = await openPages(visited, 2);
    await visited.clock.pass({ hours });
    expectOnline(visited, pages);
    for (const { ledger } of visited.goNaras) {
      const events = ledger.events();
      expect
        .soft(events.filter(isHeartbeatEvent).length, "heartbeats")
        .toBeLessThanOrEqual(3 * hours * pages.length);
      expect
        .soft(events.filter(({ kind }) => kind === "ping").length, "pings")
        .toBeGreaterThanOrEqual(10);
    }
  },
);

test("control: a Go ledger that is full of social events stores no pings", async () => {
  const { goNaras, clock } = await startFlakyNetwork(
    { goCount: 2, seed: "", ledgerCapacity: 50 },
    "default",
  );
  const { ledger } = goNaras[0]!;
  for (let ageNs = 0n; ageNs < 50n; ageNs++)
    ledger.add(newSyncEvent("social", clock.nowNs() - ageNs, heartbeatPayload("go-1")));
  await clock.pass({ minutes: 2 });
  expect(ledger.events().filter(({ kind }) => kind === "ping")).toEqual([]);
});

test("a restarted Go nara counts no restart for naras that it cannot ping", async () => {
  const visited = await startFlakyNetwork({ goCount: 2, seed: "" }, "default");
  await visited.start();
  const pages = await openPages(visited, 2);
  await visited.clock.pass({ minutes: 70 });
  for (const index of [0, 1]) visited.restartGo(index);
  await visited.clock.pass({ minutes: 12 });
  expectOnline(visited, pages);
});

test("our naras notice a crash within minutes, whatever mode it has announced to Go naras", async () => {
  const visited = await startFlakyNetwork({ goCount: 1, seed: "" }, "default");
  await visited.start();
  const [observer, crashed] = (await openPages(visited, 2)) as [Nara, Nara];
  await visited.clock.pass({ minutes: 3 });
  expect(visited.goRecordsOf(crashed.name)).toMatchObject([{ transportMode: "gossip" }]);
  await visited.crashPage(crashed);
  await visited.clock.pass({ minutes: 9 });
  expect(observer.neighbour(crashed.name)?.life.online).toBe("MISSING");
});

test("a Go nara that keeps restarting does not fill the other Go ledgers with heartbeats", async () => {
  const visited = await startFlakyNetwork({ goCount: 2, seed: "" }, "default");
  await visited.start();
  await openPages(visited, 1);
  for (let round = 0; round < 8; round++) {
    visited.restartGo(1);
    await visited.clock.pass({ minutes: 2 });
  }
  expect(visited.goNaras[0]!.ledger.events().filter(isHeartbeatEvent)).toHaveLength(1);
});

test("a new address waits for the heartbeats that refute a last will", async () => {
  const visited = await startFlakyNetwork({ goCount: 2, seed: "" }, "tailnet");
  const { clock } = visited;
  await visited.start();
  const pages = await openPages(visited, 5);
  const heir = pages[4]!;
  await clock.pass({ minutes: 3 });
  // The hey_there with the address is due 6 s after the change.
  const stopWatching = heir.runtime.mesh.onChange(() => {
    stopWatching();
    clock.after(5900, () => publishLastWill(visited, heir));
  });
  await visited.closePage(pages[0]!);
  await clock.pass({ minutes: 11 });
  expect(visited.goRecordsOf(heir.name)[0]?.meshIp).toContain("@");
  expectOnline(visited, [heir]);
});

test("after a restart of the relay, a nara sends Go naras no zine until it is back on the plaza", async () => {
  const visited = await startFlakyNetwork({ goCount: 2, seed: "" }, "tailnet");
  const { clock, network, relay } = visited;
  await visited.start();
  const [page] = (await openPages(visited, 1)) as [Nara];
  await clock.pass({ seconds: 70 });
  await visited.stop();
  publishLastWill(visited, page);
  await clock.pass({ seconds: 30 });
  relay.start();
  network.mesh.plugIn(privateAddressOf(labelOfName(page.name)));
  await clock.pass({ minutes: 3 });
  relay.stop();
  await visited.start();
  await clock.pass({ minutes: 2 });
  expectOnline(visited, [page]);
});
