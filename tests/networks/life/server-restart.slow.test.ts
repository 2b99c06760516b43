/**
 * Tests the start times, restarts and uptimes that naras derive after their server has restarted
 * from its persisted state (promises 1 and 5 of docs/explanation/threat-model.md).
 */

import { expect, test } from "vitest";
import { msOf } from "../../../src/nara/base/nanoseconds.ts";
import { fromUtf8, utf8 } from "../../../src/nara/codec/utf8.ts";
import { decodeSyncEvent } from "../../../src/nara/events/sync-event.ts";
import type { Nara } from "../../../src/nara/nara.ts";
import { onlineStates } from "../../support/network.ts";
import { createServer, fourNames } from "../../support/restartable-server.ts";
import { createScriptedNara } from "../../support/scripted-nara.ts";

const lifeOf = (observer: Nara, name: string) => observer.runtime.lives.lifeOf(name);

/** Returns the distinct restart counts that the observers have for the named naras. */
const restartsOf = (names: readonly string[], observers: readonly Nara[]): number[] => [
  ...new Set(observers.flatMap((observer) => names.map((name) => lifeOf(observer, name).restarts))),
];

const uptimeMinutesOf = (names: readonly string[], observers: readonly Nara[]): number[] => [
  ...new Set(
    observers.flatMap((observer) =>
      names.map((name) => Math.round(lifeOf(observer, name).totalUptimeS / 60)),
    ),
  ),
];

test.each(["stop", "crash"] as const)(
  "after a %s, all naras count one restart for each resident, and none for a page that stayed open",
  async (end) => {
    const server = createServer();
    await server.start();
    const page = server.openPage("erin");
    await server.clock.pass({ minutes: 11 });
    await server.write();
    // Let the page receive events that are newer than the persisted state.
    await server.clock.pass({ seconds: 55 });
    await server[end]();
    const all = [...(await server.start()), page];
    await server.clock.pass({ seconds: 50 });
    for (const nara of all)
      expect(Object.values(onlineStates(nara)), nara.name).toEqual(Array(4).fill("ONLINE"));
    await server.clock.pass({ minutes: 12 });
    expect(restartsOf(fourNames, all)).toEqual([1]);
    expect(restartsOf(["erin"], all)).toEqual([0]);
    expect(uptimeMinutesOf([...fourNames, "erin"], all)).toEqual([25]);
  },
);

test("a failover to another server within a minute does not count as a restart of the residents", async () => {
  const server = createServer({ isInCluster: true });
  await server.start();
  const page = server.openPage("erin");
  await server.clock.pass({ minutes: 11 });
  await server.write();
  await server.crash();
  await server.clock.pass({ seconds: 25 });
  const all = [...(await server.start()), page];
  await server.clock.pass({ minutes: 12 });
  expect(restartsOf([...fourNames, "erin"], all)).toEqual([0]);
  await server.stop();
  const later = await server.start();
  await server.clock.pass({ minutes: 1 });
  expect(restartsOf(fourNames, later)).toEqual([1]);
});

test.each([{ hasBootstrapPeers: true }, { hasBootstrapPeers: false }])(
  "a night of downtime counts neither as uptime nor as a restart of an open page (bootstrap peers: $hasBootstrapPeers)",
  async (settings) => {
    const server = createServer(settings);
    const [before] = await server.start();
    const page = server.openPage("erin");
    await server.clock.pass({ minutes: 12 });
    const { startTimeS } = lifeOf(before, "bob");
    await server.stop();
    await server.clock.sleep({ hours: 8 });
    const residents = await server.start();
    await server.clock.pass({ minutes: 3 });
    const all = [...residents, page, server.openPage("frank")];
    await server.clock.pass({ minutes: 12 });
    expect(restartsOf(fourNames, all)).toEqual([1]);
    expect(restartsOf(["erin"], all)).toEqual([0]);
    expect(uptimeMinutesOf(fourNames, all)).toEqual([27]);
    // Residents without bootstrap peers use an external broker, which may have stayed up. They do
    // not report their offline interval, so only their own values are checked.
    for (const minutes of uptimeMinutesOf(["erin"], settings.hasBootstrapPeers ? all : residents))
      expect(Math.abs(minutes - 27)).toBeLessThanOrEqual(5);
    for (const nara of all) expect(lifeOf(nara, "bob").startTimeS).toBe(startTimeS);
  },
);

test("a crash adds at most five minutes of uptime, and a visitor from before the crash is not shown as online", async () => {
  const server = createServer();
  await server.start();
  const page = server.openPage("erin");
  await server.clock.pass({ minutes: 12 });
  await server.write();
  await server.crash();
  await server.closePage(page);
  await server.clock.pass({ hours: 8 });
  const residents = await server.start();
  expect(lifeOf(residents[0], "erin").online).toBeUndefined();
  await server.clock.pass({ minutes: 10 });
  for (const minutes of uptimeMinutesOf(fourNames, residents))
    expect(Math.abs(minutes - 22)).toBeLessThanOrEqual(5);
  expect(lifeOf(residents[0], "erin")).toMatchObject({ online: "MISSING", restarts: 0 });
  expect(lifeOf(residents[0], "erin").totalUptimeS).toBeLessThanOrEqual((12 + 5) * 60);
});

test("each short run counts as one restart, even if residents missed each other's hey_theres", async () => {
  const server = createServer();
  await server.start();
  await server.clock.pass({ minutes: 1 });
  for (let run = 0; run < 3; run++) {
    await server.stop();
    await server.start({ staggerMs: 6000 });
  }
  await server.clock.pass({ minutes: 6 });
  await server.stop();
  const residents = await server.start({ staggerMs: 6000 });
  await server.clock.pass({ minutes: 6 });
  expect(restartsOf(fourNames, residents)).toEqual([4]);
});

test("after a restart, Sybil identities can neither take a visitor's name nor change its history", async () => {
  const server = createServer();
  const { clock, broker, crypto } = server;
  const [before] = await server.start();
  const page = server.openPage("erin");
  await clock.pass({ minutes: 12 });
  await server.closePage(page);
  const life = lifeOf(before, "erin");
  await server.stop();
  const residents = await server.start();
  broker.inject("nara/plaza/hey_there", createScriptedNara("erin", crypto).heyThere(clock.nowNs()));
  for (let index = 0; index < 10; index++) {
    const liar = createScriptedNara(`liar-${index}`, crypto);
    broker.inject("nara/plaza/hey_there", liar.heyThere(clock.nowNs()));
    await clock.pass({ seconds: 1 });
    const lie = { subject: "erin", type: "restart", restart_num: 99n, start_time: 1000n };
    for (const { runtime } of residents) {
      const origin = { path: "zine", from: `liar-${index}` } as const;
      void runtime.ingestion.ingest([liar.observation(lie, clock.nowNs())], origin);
    }
  }
  const all = [...residents, server.openPage("frank")];
  await clock.pass({ minutes: 12 });
  for (const nara of all) {
    expect(nara.runtime.keyring.keyOf("erin")).toBe(page.status().publicKey);
    expect(lifeOf(nara, "erin")).toEqual(life);
  }
  const reopened = server.openPage("erin");
  await clock.pass({ minutes: 1 });
  expect(restartsOf(["erin"], [...all, reopened])).toEqual([1]);
});

test("residents restore their checkpoints, and the next checkpoint counts the restart but not the downtime", async () => {
  const server = createServer({ names: [...fourNames, "erin", "frank", "grace"] });
  const checkpoints = (nara: Nara) =>
    nara.runtime.ledger.targeting("checkpoint", "bob").map(({ payload }) => payload.observation);
  const [before] = await server.start();
  await server.clock.pass({ minutes: 12 });
  await server.stop();
  await server.clock.pass({ hours: 30 });
  const [after] = await server.start();
  expect(checkpoints(after)).toHaveLength(1);
  expect(checkpoints(after)).toEqual(checkpoints(before));
  await server.clock.pass({ minutes: 12 });
  const [, next] = checkpoints(after);
  expect(Number(next?.restarts)).toBe(1);
  expect(Number(next?.total_uptime) / 60).toBeGreaterThan(12);
  expect(Number(next?.total_uptime) / 60).toBeLessThan(24);
});

test("all events are persisted, and a stop before all residents have joined loses none", async () => {
  const server = createServer();
  const savedIds = async (): Promise<string[]> => {
    const chunks = await Promise.all(
      (await server.table.list("main/events/")).map(server.table.get),
    );
    const lines = chunks.flatMap((chunk) => fromUtf8(chunk!).trim().split("\n"));
    const events = lines.map((line) => decodeSyncEvent(line));
    return events.map((event) => (event.ok ? event.value.id : event.error)).sort();
  };
  const before = await server.start();
  await server.clock.pass({ minutes: 12 });
  await server.stop();
  const ids = new Set(before.flatMap((resident) => resident.dumpEvents().map(({ id }) => id)));
  expect(await savedIds()).toEqual([...ids].sort());
  for (const joining of [0, 1]) {
    await server.start({ joining });
    await server.clock.pass({ seconds: 10 });
    await server.stop();
    expect(await savedIds()).toEqual(expect.arrayContaining([...ids]));
  }
  const after = await server.start();
  await server.clock.pass({ minutes: 2 });
  expect(fourNames.map((name) => restartsOf([name], after))).toEqual([[2], [1], [1], [1]]);
});

test("corrupt entries are logged, and all other entries are restored", async () => {
  const server = createServer();
  await server.start();
  await server.clock.pass({ minutes: 2 });
  await server.stop();
  for (const key of await server.table.list(""))
    await server.table.put(key, utf8(`{"name":\n${fromUtf8((await server.table.get(key))!)}`));
  const residents = await server.start();
  await server.clock.pass({ minutes: 1 });
  expect(server.logged.filter((line) => line.startsWith("ignored corrupt"))).toHaveLength(2);
  expect(restartsOf(fourNames, residents)).toEqual([1]);
});

test("residents with old names and new souls start a new history, and still know the visitors", async () => {
  const server = createServer();
  await server.start();
  const page = server.openPage("erin");
  await server.clock.pass({ minutes: 12 });
  await server.closePage(page);
  await server.stop();
  const startS = Math.floor(msOf(server.clock.nowNs()) / 1000);
  const residents = await server.start({ souls: "new soul" });
  await server.clock.pass({ minutes: 3 });
  expect(restartsOf(fourNames, residents)).toEqual([0]);
  expect(lifeOf(residents[0], "bob").startTimeS).toBeGreaterThanOrEqual(startS);
  const states = { bob: "ONLINE", carol: "ONLINE", dave: "ONLINE", erin: "OFFLINE" };
  expect(onlineStates(residents[0])).toEqual(states);
});
