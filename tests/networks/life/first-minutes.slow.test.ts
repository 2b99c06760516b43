/**
 * Tests the start times, uptimes and online states that naras derive in the first minutes of a new
 * network, including those of naras that leave soon.
 */

import { expect, test } from "vitest";
import type { Plaza } from "../../../src/nara/base/ports.ts";
import { encodeBase64 } from "../../../src/nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../../src/nara/codec/utf8.ts";
import { heyThereTopic } from "../../../src/nara/events/presence.ts";
import { decodeSyncEvent } from "../../../src/nara/events/sync-event.ts";
import { unknownHost } from "../../../src/nara/identity/host.ts";
import { defaultPreferences } from "../../../src/nara/identity/preferences.ts";
import {
  reportedPresence,
  reportedUptime,
  reportsAbout,
} from "../../../src/nara/life/go-accounting.ts";
import { listCheckpointsAbout } from "../../../src/nara/services/checkpoints/checkpoints-view.ts";
import { createAppNetwork } from "../../support/app-network.ts";
import { onlineStates, realCrypto, seedOf } from "../../support/network.ts";
import { createScriptedNara } from "../../support/scripted-nara.ts";

/** Badges in the flair (docs/reference/protocol/identity.md §4). */
const oldest = "🧓";
const youngest = "🐤";
const names = ["ana", "bob", "cleo", "dan", "eva", "finn", "gil"];

test("naras that start together soon know each other's start time and uptime", async () => {
  const { clock, join } = createAppNetwork();
  const naras = names.map((name, index) => join(name, { meshIp: `10.0.0.${index + 1}` }));
  const startedAtMs = Number(clock.nowNs() / 1_000_000n);
  const countWith = (badge: string): number =>
    naras.filter((nara) => nara.view().me.flair.includes(badge)).length;
  for (let minute = 0; minute < 10; minute++) {
    await clock.pass({ minutes: 1 });
    expect(countWith(oldest)).toBeLessThanOrEqual(1);
    expect(countWith(youngest)).toBeLessThanOrEqual(1);
    if (minute < 3) continue;
    const others = naras.flatMap((nara) => nara.view().neighbours);
    expect(others.filter(({ firstSeenAtMs: startedAtMs }) => startedAtMs === 0)).toEqual([]);
  }
  expect([countWith(oldest), countWith(youngest)]).toEqual([1, 1]);
  for (const nara of naras) {
    const { neighbours } = nara.view();
    expect(neighbours).toHaveLength(names.length - 1);
    for (const { name, firstSeenAtMs: startMs, restarts } of neighbours) {
      expect(startMs, `start of ${name}`).toBeGreaterThanOrEqual(startedAtMs);
      expect(startMs, `start of ${name}`).toBeLessThan(startedAtMs + 10_000);
      expect(restarts).toBe(0);
      const uptimeS = nara.runtime.lives.lifeOf(name).totalUptimeS;
      expect(uptimeS, `uptime of ${name}`).toBeGreaterThan(9 * 60);
      expect(uptimeS, `uptime of ${name}`).toBeLessThanOrEqual(10 * 60);
    }
  }
});

test("a nara that left after a short session stays offline for all observers", async () => {
  const { clock, join } = createAppNetwork();
  const naras = names.map((name, index) => join(name, { meshIp: `10.0.0.${index + 1}` }));
  await clock.pass({ minutes: 10 });
  const guest = join("guest");
  await clock.pass({ seconds: 100 });
  void guest.stop();
  for (let minute = 0; minute < 15; minute++) {
    await clock.pass({ minutes: 1 });
    for (const nara of naras) {
      expect(onlineStates(nara).guest, `after ${minute + 1} minutes`).toBe("OFFLINE");
      // Also check what a Go nara would conclude, which goes by the latest event in its ledger.
      expect(reportedPresence("guest", nara.runtime.ledger.about("guest"))?.online).toBe("OFFLINE");
    }
  }
  for (const nara of naras) {
    expect(nara.runtime.lives.lifeOf("guest").totalUptimeS).toBeLessThanOrEqual(101);
  }
});

test("a nara that starts soon after a chau learns that its author is offline", async () => {
  const { clock, join } = createAppNetwork();
  for (const [index, name] of names.entries()) join(name, { meshIp: `10.0.0.${index + 1}` });
  const guest = join("guest", { meshIp: "10.0.0.20" });
  await clock.pass({ minutes: 5 });
  void guest.stop();
  const newcomer = join("newcomer", { meshIp: "10.0.0.21" });
  await clock.pass({ minutes: 2 });
  expect(onlineStates(newcomer).guest).toBe("OFFLINE");
});

test("within a minute, a newcomer knows naras from which it has received no message", async () => {
  const { clock, broker, join } = createAppNetwork();
  for (const [index, name] of names.entries()) join(name, { meshIp: `10.0.0.${index + 1}` });
  const onlyHeyTheres: Plaza = {
    ...broker.plaza,
    connect(attempt) {
      const link = broker.plaza.connect(attempt);
      const publish: typeof link.publish = (topic, ...content) =>
        topic === heyThereTopic ? link.publish(topic, ...content) : true;
      return { ...link, publish };
    },
  };
  join("quiet", { meshIp: "10.0.0.20", plaza: onlyHeyTheres, transport: "mqtt" });
  await clock.pass({ minutes: 3 });
  const newcomer = join("newcomer", { meshIp: "10.0.0.21" });
  await clock.pass({ minutes: 1 });
  const online = Object.fromEntries([...names, "quiet"].map((name) => [name, "ONLINE"]));
  expect(onlineStates(newcomer)).toEqual(online);
});

test("a replayed newspaper misleads a newcomer for less than a minute", async () => {
  const { clock, broker, join } = createAppNetwork();
  for (const [index, name] of names.entries()) join(name, { meshIp: `10.0.0.${index + 1}` });
  const guest = join("guest");
  await clock.pass({ minutes: 2 });
  await Promise.all([guest.stop(), clock.pass({ seconds: 30 })]);
  const newcomer = join("newcomer", { meshIp: "10.0.0.21" });
  await clock.pass({ seconds: 1 });
  const old = broker.traffic.find(({ topic }) => topic === "nara/newspaper/guest");
  broker.inject("nara/newspaper/guest", old?.payload ?? utf8(""));
  await clock.pass({ seconds: 1 });
  expect(onlineStates(newcomer).guest).toBe("ONLINE");
  await clock.pass({ seconds: 55 });
  expect(onlineStates(newcomer).guest).toBe("OFFLINE");
});

test("after five minutes, the residents of a new server get checkpoints with correct values", async () => {
  const { clock, join, published } = createAppNetwork();
  const bootstrapPeers = names.map((name) => ({
    name,
    publicKey: encodeBase64(realCrypto.keyPair(seedOf(`${name} of the seed`)).publicKey),
  }));
  const startedAtMs = Number(clock.nowNs() / 1_000_000n);
  const naras = names.map((name, index) =>
    join(name, { meshIp: `10.0.0.${index + 1}`, bootstrapPeers, checkpointSchedule: "early" }),
  );
  const page = join("page", { bootstrapPeers });
  await clock.pass({ seconds: 299 });
  expect(published("nara/checkpoint/propose")).toEqual([]);
  await clock.pass({ seconds: 66 });
  for (const { name } of naras) {
    for (const nara of [...naras, page]) {
      const [checkpoint] = listCheckpointsAbout(nara.runtime, name);
      expect(checkpoint?.stats.restarts, `${name} at ${nara.name}`).toBe(0);
      expect(checkpoint?.stats.firstSeenAtMs).toBeGreaterThanOrEqual(startedAtMs);
      expect(checkpoint?.stats.firstSeenAtMs).toBeLessThan(startedAtMs + 10_000);
      expect(checkpoint?.stats.uptimeS).toBeGreaterThan(5 * 60 - 10);
      expect(checkpoint?.stats.uptimeS).toBeLessThanOrEqual(6 * 60);
    }
  }
  expect(listCheckpointsAbout(page.runtime, "page")).toEqual([]);
  // The uptime keeps counting after a checkpoint, including in the subject's own ledger.
  await clock.pass({ seconds: 15 });
  for (const { name, runtime } of naras)
    expect(reportedUptime(reportsAbout(name, runtime.ledger.about(name))).isUp, name).toBe(true);
});

test("no nara sends a howdy before its own hey_there", async () => {
  const network = createAppNetwork();
  for (const name of ["ann", "bob", "carla", "dora", "emil", "fox"]) network.join(name);
  await network.clock.pass({ minutes: 1 });
  const greeted = new Set<string>();
  let howdys = 0;
  for (const { topic, payload } of network.broker.traffic) {
    const text = fromUtf8(payload);
    const from = /"From":"([a-z]+)"/.exec(text)?.[1] ?? "";
    if (topic === "nara/plaza/hey_there") greeted.add(from);
    if (topic !== "nara/plaza/howdy") continue;
    howdys += 1;
    expect(greeted, "naras that have sent a hey_there").toContain(from);
  }
  expect(howdys).toBeGreaterThan(5);
});

test("a nara counts uptime from a hey_there that was sent shortly before its own start", async () => {
  const { clock, broker, crypto, join } = createAppNetwork();
  const bob = createScriptedNara("bob", crypto);
  const heyThere = decodeSyncEvent(fromUtf8(bob.heyThere(clock.nowNs())));
  if (!heyThere.ok) throw new Error(heyThere.error);
  await clock.pass({ minutes: 2 });
  const ana = join("ana");
  await Promise.all([ana.restoreEvents([heyThere.value]), clock.pass({ seconds: 10 })]);
  broker.inject("nara/newspaper/bob", bob.newspaper());
  await clock.pass({ seconds: 50 });
  expect(ana.runtime.lives.lifeOf("bob").totalUptimeS).toBe(180);
});

test("uptime counts from the hey_there, even if another event follows immediately", async () => {
  const { clock, join, broker } = createAppNetwork();
  const ana = join("ana", { meshIp: "10.0.0.1" });
  await clock.pass({ seconds: 21 });
  const bob = createScriptedNara("bob", realCrypto);
  broker.inject(heyThereTopic, bob.heyThere(clock.nowNs()));
  for (let minute = 0; minute < 7; minute++) {
    await clock.pass({ ms: 100 });
    broker.inject("nara/plaza/social", bob.heartbeat(clock.nowNs()));
    await clock.pass({ minutes: 1 });
  }
  expect(ana.runtime.lives.lifeOf("bob").totalUptimeS).toBeGreaterThanOrEqual(7 * 60);
});

test("a nara whose neighbours have all left is neither the oldest nor the youngest", async () => {
  const { clock, join } = createAppNetwork();
  const others = names.map((name, index) => join(name, { meshIp: `10.0.0.${index + 1}` }));
  await clock.pass({ minutes: 1 });
  const page = join("page", { meshIp: "10.0.1.1" });
  await clock.pass({ minutes: 9 });
  expect(page.view().me.flair).toContain(youngest);
  for (const nara of others.slice(1)) void nara.stop();
  await clock.pass({ seconds: 10 });
  expect(page.view().me.flair).toContain(youngest);
  void others[0]?.stop();
  await clock.pass({ seconds: 10 });
  expect(page.view().me.flair).not.toMatch(new RegExp(`${oldest}|${youngest}`, "u"));
});

test("the badges of the oldest and the youngest nara propagate within a minute, even from naras that rarely publish", async () => {
  const { clock, join } = createAppNetwork();
  const preferences = { ...defaultPreferences, quietHours: { fromMinute: 0, toMinute: 1439 } };
  const host = { ...unknownHost, minuteOfDay: () => 0 };
  const naras = names.map((name, index) =>
    join(name, { meshIp: `10.0.0.${index + 1}`, preferences, host }),
  );
  const hasBadge = ({ flair }: { readonly flair: string }) =>
    flair.includes(oldest) || flair.includes(youngest);
  const [observer, ...others] = naras;
  const findWearers = () =>
    others.filter((nara) => hasBadge(nara.status())).map(({ name }) => name);
  for (let seconds = 0; seconds < 600 && findWearers().length === 0; seconds += 5)
    await clock.pass({ seconds: 5 });
  const wearers = findWearers();
  expect(wearers).not.toEqual([]);
  await clock.pass({ seconds: 35 });
  for (const name of wearers)
    expect(hasBadge(observer?.neighbour(name)?.status ?? { flair: "" })).toBe(true);
});
