/** What naras of a new network believe about each other, and about those that leave soon. */

import { expect, test } from "vitest";
import type { Plaza } from "../../src/nara/base/ports.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { heyThereTopic } from "../../src/nara/events/presence.ts";
import { decodeSyncEvent } from "../../src/nara/events/sync-event.ts";
import { unknownHost } from "../../src/nara/identity/host.ts";
import { openManners } from "../../src/nara/identity/manners.ts";
import { reportedPresence, reportedUptime, reportsAbout } from "../../src/nara/life/reports.ts";
import { chainOf } from "../../src/nara/services/checkpoints/checkpoints-view.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { createNetwork, onlineStates, realCrypto, seedOf } from "../support/network.ts";

/** Badges in the flair (docs/reference/protocol/identity.md §4). */
const oldest = "🧓";
const youngest = "🐤";
const names = ["ana", "bob", "cleo", "dan", "eva", "finn", "gil"];

test("naras that start together soon know who started when, and for how long each was up", async () => {
  const { clock, join } = createNetwork();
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

test("a nara that left after a short visit stays offline for everybody", async () => {
  const { clock, join } = createNetwork();
  const naras = names.map((name, index) => join(name, { meshIp: `10.0.0.${index + 1}` }));
  await clock.pass({ minutes: 10 });
  const guest = join("guest");
  await clock.pass({ seconds: 100 });
  void guest.stop();
  for (let minute = 0; minute < 15; minute++) {
    await clock.pass({ minutes: 1 });
    for (const nara of naras) {
      expect(onlineStates(nara).guest, `after ${minute + 1} minutes`).toBe("OFFLINE");
      // Naras of the reference believe the latest event in their ledgers.
      expect(reportedPresence("guest", nara.runtime.ledger.about("guest"))?.online).toBe("OFFLINE");
    }
  }
  for (const nara of naras) {
    expect(nara.runtime.lives.lifeOf("guest").totalUptimeS).toBeLessThanOrEqual(101);
  }
});

test("a nara that starts soon after a chau learns that its author is gone", async () => {
  const { clock, join } = createNetwork();
  for (const [index, name] of names.entries()) join(name, { meshIp: `10.0.0.${index + 1}` });
  const guest = join("guest", { meshIp: "10.0.0.20" });
  await clock.pass({ minutes: 5 });
  void guest.stop();
  const newcomer = join("newcomer", { meshIp: "10.0.0.21" });
  await clock.pass({ minutes: 2 });
  expect(onlineStates(newcomer).guest ?? "OFFLINE").toBe("OFFLINE");
});

test("within a minute, a newcomer knows naras from which it has received nothing", async () => {
  const { clock, broker, join } = createNetwork();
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

test("an old newspaper misleads a newcomer for less than a minute", async () => {
  const { clock, broker, join } = createNetwork();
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

test("after five minutes, the residents of a new server get checkpoints with true figures", async () => {
  const { clock, join, published } = createNetwork();
  const guides = names.map((name) => ({
    name,
    publicKey: encodeBase64(realCrypto.keyPair(seedOf(`${name} of the seed`)).publicKey),
  }));
  const startedAtMs = Number(clock.nowNs() / 1_000_000n);
  const naras = names.map((name, index) =>
    join(name, { meshIp: `10.0.0.${index + 1}`, guides, checkpointSchedule: "early" }),
  );
  const page = join("page", { guides, checkpointSchedule: "when-asked" });
  await clock.pass({ seconds: 299 });
  expect(published("nara/checkpoint/propose")).toEqual([]);
  await clock.pass({ seconds: 66 });
  for (const { name } of naras) {
    for (const nara of [...naras, page]) {
      const [checkpoint] = chainOf(nara.runtime, name);
      expect(checkpoint?.figures.restarts, `${name} at ${nara.name}`).toBe(0);
      expect(checkpoint?.figures.firstSeenAtMs).toBeGreaterThanOrEqual(startedAtMs);
      expect(checkpoint?.figures.firstSeenAtMs).toBeLessThan(startedAtMs + 10_000);
      expect(checkpoint?.figures.uptimeS).toBeGreaterThan(5 * 60 - 10);
      expect(checkpoint?.figures.uptimeS).toBeLessThanOrEqual(6 * 60);
    }
  }
  expect(chainOf(page.runtime, "page")).toEqual([]);
  // The uptime goes on after a checkpoint, also in the eyes of its subject.
  await clock.pass({ seconds: 15 });
  for (const { name, runtime } of naras)
    expect(reportedUptime(reportsAbout(name, runtime.ledger.about(name))).isUp, name).toBe(true);
});

test("no nara says howdy before its own hey_there", async () => {
  const network = createNetwork();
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

test("a nara counts an uptime from a hey_there that came shortly before its own start", async () => {
  const { clock, broker, crypto, join } = createNetwork();
  const bob = inventedNara("bob", crypto);
  const heyThere = decodeSyncEvent(fromUtf8(bob.heyThere(clock.nowNs())));
  if (!heyThere.ok) throw new Error(heyThere.refusal);
  await clock.pass({ minutes: 2 });
  const ana = join("ana");
  await Promise.all([ana.remember([heyThere.value]), clock.pass({ seconds: 10 })]);
  broker.inject("nara/newspaper/bob", bob.newspaper());
  await clock.pass({ seconds: 50 });
  expect(ana.runtime.lives.lifeOf("bob").totalUptimeS).toBe(180);
});

test("uptime counts from the hey_there, also if another event follows it at once", async () => {
  const { clock, join, broker } = createNetwork();
  const ana = join("ana", { meshIp: "10.0.0.1" });
  await clock.pass({ seconds: 21 });
  const bob = inventedNara("bob", realCrypto);
  broker.inject(heyThereTopic, bob.heyThere(clock.nowNs()));
  for (let minute = 0; minute < 7; minute++) {
    await clock.pass({ ms: 100 });
    broker.inject("nara/plaza/social", bob.signOfLife(clock.nowNs()));
    await clock.pass({ minutes: 1 });
  }
  expect(ana.runtime.lives.lifeOf("bob").totalUptimeS).toBeGreaterThanOrEqual(7 * 60);
});

test("a nara whose neighbours have all left is neither the oldest nor the youngest", async () => {
  const { clock, join } = createNetwork();
  const others = names.map((name, index) => join(name, { meshIp: `10.0.0.${index + 1}` }));
  await clock.pass({ minutes: 1 });
  const page = join("page", { meshIp: "10.0.1.1" });
  await clock.pass({ minutes: 9 });
  expect(page.view().me.flair).toContain(youngest);
  for (const other of others.slice(1)) void other.stop();
  await clock.pass({ seconds: 10 });
  expect(page.view().me.flair).toContain(youngest);
  void others[0]?.stop();
  await clock.pass({ seconds: 10 });
  expect(page.view().me.flair).not.toMatch(new RegExp(`${oldest}|${youngest}`, "u"));
});

test("others learn within a minute who is the oldest and the youngest, also from naras that rarely publish", async () => {
  const { clock, join } = createNetwork();
  const manners = { ...openManners, quietHours: { fromMinute: 0, toMinute: 1439 } };
  const host = { ...unknownHost, minuteOfDay: () => 0 };
  const naras = names.map((name, index) =>
    join(name, { meshIp: `10.0.0.${index + 1}`, manners, host }),
  );
  const hasBadge = ({ flair }: { readonly flair: string }) =>
    flair.includes(oldest) || flair.includes(youngest);
  const [observer, ...others] = naras;
  const findWearers = () => others.filter((nara) => hasBadge(nara.me())).map(({ name }) => name);
  for (let seconds = 0; seconds < 600 && findWearers().length === 0; seconds += 5)
    await clock.pass({ seconds: 5 });
  const wearers = findWearers();
  expect(wearers).not.toEqual([]);
  await clock.pass({ seconds: 35 });
  for (const name of wearers)
    expect(hasBadge(observer?.neighbour(name)?.status ?? { flair: "" })).toBe(true);
});
