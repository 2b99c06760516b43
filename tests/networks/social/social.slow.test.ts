/**
 * Tests automatic and manual teases, trends and preferences
 * (docs/reference/protocol/presence-and-life.md §7).
 */

import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import { secondsOf } from "../../../src/nara/base/nanoseconds.ts";
import { encodeBase64 } from "../../../src/nara/codec/base64.ts";
import { utf8 } from "../../../src/nara/codec/utf8.ts";
import { newSyncEvent } from "../../../src/nara/events/sync-event.ts";
import { createIdentity } from "../../../src/nara/identity/identity.ts";
import { defaultPreferences } from "../../../src/nara/identity/preferences.ts";
import { bindSoul } from "../../../src/nara/identity/soul.ts";
import {
  cloutResponse,
  residentEndpoints,
} from "../../../src/nara/mesh/endpoints/resident-endpoints.ts";
import { encodeStatus, zeroStatus } from "../../../src/nara/neighbours/status.ts";
import { encodeNewspaper } from "../../../src/nara/services/presence/newspaper.ts";
import { addEvent } from "../../../src/nara/testing/add-event.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createAppNetwork } from "../../support/app-network.ts";
import { onlineStates, realCrypto, seedOf } from "../../support/network.ts";

const teasesIn = (nara: AppNara) =>
  nara.runtime.ledger
    .events()
    .flatMap((event) =>
      event.kind === "social" && event.payload.type === "tease"
        ? [{ ...event.payload, atS: Number(event.tsNs / 1_000_000_000n) }]
        : [],
    );

const names = ["ana", "bob", "cleo", "dora", "emil", "finn", "gus", "hana"];

function startNaras(joining: readonly string[] = names) {
  const network = createAppNetwork({ meshLatencyMs: 5 });
  const naras = joining.map((name, index) =>
    network.join(name, { meshIp: `100.64.0.${index + 1}` }),
  );
  return { ...network, naras };
}

test("naras tease each other rarely, and each target at most once in five minutes", async () => {
  const { clock, naras, errors } = startNaras();
  await clock.pass({ hours: 1 });
  const teases = naras.flatMap((nara) => teasesIn(nara).filter(({ actor }) => actor === nara.name));
  expect(teases.length).toBeGreaterThan(0);
  for (const { actor, target } of teases) {
    const times = teases
      .filter((other) => other.actor === actor && other.target === target)
      .map(({ atS }) => atS)
      .sort((a, b) => a - b);
    for (const [index, atS] of times.slice(1).entries()) {
      expect(atS - (times[index] ?? 0)).toBeGreaterThan(300);
    }
  }
  for (const nara of naras) {
    expect(teases.filter(({ actor }) => actor === nara.name).length).toBeLessThanOrEqual(3);
  }
  expect(errors).toEqual([]);
});

test("a nara with automatic teases disabled still teases on its user's command", async () => {
  const { clock, naras } = startNaras();
  const quiet = naras.slice(0, 4);
  for (const nara of quiet)
    await nara.setPreferences({ ...defaultPreferences, teasesOthers: false });
  await clock.pass({ minutes: 30 });
  const ownTeases = (nara: AppNara) => teasesIn(nara).filter(({ actor }) => actor === nara.name);
  expect(naras.flatMap(ownTeases).length).toBeGreaterThan(0);
  expect(quiet.flatMap(ownTeases)).toEqual([]);
  expect((await waitFor(clock, naras[0]!.tease("bob"))).ok).toBe(true);
});

/** Starts naras, and lets time pass until one of them has teased another by itself. */
async function awaitAutoTease() {
  const { clock, naras } = startNaras();
  for (let seconds = 0; seconds < 3600; seconds += 10) {
    await clock.pass({ seconds: 10 });
    for (const actor of naras) {
      const tease = teasesIn(actor).find((tease) => tease.actor === actor.name);
      if (tease) return { clock, naras, actor, target: tease.target };
    }
  }
  throw new Error("Nobody has teased anybody");
}

test("commonplace teases stay within the budget, and leave one for a neighbour's comeback", async () => {
  const { clock, join, broker } = createAppNetwork({ crypto: createSimulatedCrypto() });
  const naras = names.map((name) => join(name, { transport: "mqtt" }));
  const zoe = join("zoe", { transport: "mqtt" });
  await clock.pass({ hours: 6 });
  const counts = naras.map(
    (nara) => teasesIn(nara).filter(({ actor }) => actor === nara.name).length,
  );
  expect(Math.max(...counts)).toBeGreaterThan(3);
  expect(Math.max(...counts)).toBeLessThanOrEqual(3 + 6 / 2);

  // Zoe's chau reaches nobody, so she goes missing.
  broker.cut("zoe");
  await waitFor(clock, zoe.stop());
  await clock.pass({ minutes: 15 });
  join("zoe", { transport: "mqtt" });
  await clock.pass({ minutes: 1 });
  expect(naras.flatMap(teasesIn)).toContainEqual(
    expect.objectContaining({ target: "zoe", reason: "comeback" }),
  );
});

test("an automatic tease does not start the user's cooldown, and a rejection states the remaining time", async () => {
  const { clock, actor: ana, target } = await awaitAutoTease();
  const deadlinesMs: (number | undefined)[] = [];
  ana.watch(({ neighbours }) => deadlinesMs.push(neighbours?.get(target)?.userMayTeaseAtMs));
  const deadlineMs = Number(clock.nowNs() / 1_000_000n) + 300_000;
  const doubleClick = await waitFor(clock, Promise.all([ana.tease(target), ana.tease(target)]));
  expect(doubleClick.map(({ ok }) => ok)).toEqual([true, false]);
  expect(deadlinesMs).toContain(deadlineMs);
  await clock.pass({ seconds: 190 });
  expect(await waitFor(clock, ana.tease(target))).toEqual({
    ok: false,
    error: { code: "tease-cooldown", name: target, remainingMin: 2 },
  });
});

const shownTeases = (nara: AppNara, actor: string, target: string) =>
  nara
    .view()
    .activities.filter((item) => item.type === "tease")
    .filter((tease) => tease.actor === actor && tease.target === target);

test("a plain tease has the same joke in the command's result and in the target's feed", async () => {
  const { clock, naras } = startNaras(["ana", "bob"]);
  await clock.pass({ minutes: 3 });
  const result = await waitFor(clock, naras[0]!.tease("bob"));
  await clock.pass({ seconds: 5 });
  const { id, actor, target, reason } = shownTeases(naras[1]!, "ana", "bob").at(-1)!;
  expect(reason).toBe("random");
  expect(result).toMatchObject({ value: { id, actor, target, reason } });
});

test("both naras know whether a tease was automatic or manual", async () => {
  const { clock, naras, actor, target } = await awaitAutoTease();
  await waitFor(clock, actor.tease(target));
  for (const nara of [actor, ...naras.filter(({ name }) => name === target)]) {
    const teases = shownTeases(nara, actor.name, target);
    expect(teases.map(({ isOwnIdea }) => isOwnIdea)).toEqual([true, false]);
  }
});

test("after a manual tease, the cooldown for that neighbour applies to both manual and automatic teases", async () => {
  const { clock, naras } = startNaras();
  const [ana] = naras;
  if (ana === undefined) throw new Error("ana or bob is missing");
  await clock.pass({ minutes: 3 });
  const teasedBy = (name: string) =>
    teasesIn(ana).flatMap(({ actor, target }) => (actor === name ? [target] : []));
  const neighbour = names.find((name) => name !== "ana" && !teasedBy("ana").includes(name)) ?? "";
  const first = await waitFor(clock, ana.tease(neighbour));
  expect(first.ok).toBe(true);
  const second = await waitFor(clock, ana.tease(neighbour));
  expect(second).toMatchObject({ ok: false });
  await clock.pass({ minutes: 4 });
  expect(teasedBy("ana").filter((name) => name === neighbour)).toHaveLength(1);
  expect(await waitFor(clock, ana.tease("nobody"))).toMatchObject({ ok: false });
  expect(await waitFor(clock, ana.tease("ana"))).toMatchObject({ ok: false });
});

test("of eleven simultaneous teases, the last is rate-limited", async () => {
  const neighbours = [...names.slice(1), "ida", "jon", "kim", "leo"];
  const { clock, naras } = startNaras(["ana", ...neighbours]);
  const ana = naras[0]!;
  await ana.setPreferences({ ...defaultPreferences, teasesOthers: false });
  await clock.pass({ minutes: 3 });
  const results = await waitFor(clock, Promise.all(neighbours.map((name) => ana.tease(name))));
  expect(neighbours.filter((_, index) => results[index]?.ok !== true)).toEqual(["leo"]);
  await clock.pass({ minutes: 1 });
  expect((await waitFor(clock, ana.tease("leo"))).ok).toBe(true);
});

test.each([
  ["the plaza and the mesh", "100.64.0.1"],
  ["only the plaza", undefined],
])("a user sees each tease from a nara that uses %s", async (_, meshIp) => {
  const { clock, join } = createAppNetwork({ crypto: createSimulatedCrypto() });
  const preferences = { ...defaultPreferences, teasesOthers: false };
  const ana = join("ana", { preferences, ...(meshIp && { meshIp }) });
  const bob = join("bob", { preferences, transport: "mqtt" });
  const cleo = join("cleo", { preferences, meshIp: "100.64.0.2" });
  const dora = join("dora", { preferences, meshIp: "100.64.0.3" });
  const teased = [bob, cleo, dora];
  await clock.pass({ minutes: 3 });
  cleo.setTransport("gossip");
  for (const { name } of teased) {
    expect(await waitFor(clock, ana.tease(name))).toMatchObject({ ok: true });
  }
  // If ana uses only the plaza, cleo learns of the tease from dora's zine.
  await clock.pass({ minutes: 5 });
  const isShown = (nara: AppNara): boolean => shownTeases(nara, "ana", nara.name).length === 1;
  expect(teased.map(isShown)).toEqual([true, true, true]);
  // The personalities of bob and cleo ignore such teases, so their ledgers do not store them.
  expect(teased.map((nara) => teasesIn(nara).length > 0)).toEqual([false, false, true]);
});

test("a user sees their own tease once, even if their nara's personality ignores such teases", async () => {
  const { clock, join } = createAppNetwork({ crypto: createSimulatedCrypto() });
  const preferences = { ...defaultPreferences, teasesOthers: false };
  const bob = join("bob", { preferences, transport: "mqtt" });
  join("dora", { preferences });
  await clock.pass({ minutes: 3 });
  expect(await waitFor(clock, bob.tease("dora"))).toMatchObject({ ok: true });
  const shown = () => shownTeases(bob, "bob", "dora");
  expect(shown()).toMatchObject([{ isMine: true }]);
  await clock.pass({ minutes: 5 });
  expect(shown()).toHaveLength(1);
  expect(teasesIn(bob)).toEqual([]);
});

test("trends start, spread and end, and followers show them in their Status and flair", async () => {
  const { clock, naras, published } = startNaras();
  const seen = new Set<string>();
  const isTrendInNewspaper = (): boolean =>
    published("nara/newspaper/").some(({ Status }) => {
      const { Trend, Flair, TrendEmoji } = Status as Record<string, unknown>;
      return Trend !== "" && String(Flair).includes(String(TrendEmoji));
    });
  for (let attempt = 0; attempt < 20 && !(seen.size > 0 && isTrendInNewspaper()); attempt++) {
    await clock.pass({ minutes: 10 });
    for (const nara of naras) {
      const { trend, trendEmoji, flair } = nara.view().me;
      if (trend === "") continue;
      seen.add(trend);
      expect(trend.endsWith("-style")).toBe(true);
      expect(flair).toContain(trendEmoji);
    }
  }
  expect(seen.size).toBeGreaterThan(0);
  expect(isTrendInNewspaper()).toBe(true);
  const steps = naras.flatMap((nara) =>
    nara.view().activities.filter(({ type }) => type === "trend"),
  );
  expect(steps.length).toBeGreaterThan(0);
});

test("a nara whose user has disabled trends follows none", async () => {
  const { clock, naras } = startNaras();
  const plain = naras.slice(0, 4);
  for (const nara of plain)
    await nara.setPreferences({ ...defaultPreferences, followsTrends: false });
  const followers = new Set<AppNara>();
  for (let minute = 0; minute < 240 && followers.size < 2; minute++) {
    await clock.pass({ minutes: 1 });
    for (const nara of naras) if (nara.status().trend !== "") followers.add(nara);
  }
  expect(followers.size).toBeGreaterThan(0);
  expect(plain.filter((nara) => followers.has(nara))).toEqual([]);
});

test("a nara that becomes read-only publishes a chau and nothing more, and returns without a restart", async () => {
  const { clock, naras, broker, mesh } = startNaras(["ana", "bob", "cleo"]);
  const [ana, bob] = naras;
  if (ana === undefined || bob === undefined) throw new Error("ana or bob is missing");
  await clock.pass({ minutes: 5 });
  await ana.setPreferences({ ...defaultPreferences, readOnly: true });
  await clock.pass({ seconds: 2 });
  expect(onlineStates(bob).ana).toBe("OFFLINE");
  const before = broker.traffic.length;
  const zinesBefore = mesh.traffic.length;
  await clock.pass({ minutes: 30 });
  expect(broker.traffic.slice(before).filter(({ from }) => from === "ana")).toEqual([]);
  expect(mesh.traffic.length).toBeGreaterThan(zinesBefore);
  expect(onlineStates(ana).bob).toBe("ONLINE");
  expect(await waitFor(clock, ana.tease("bob"))).toMatchObject({ ok: false });
  expect((await ana.sendPostcard("hello")).ok).toBe(false);

  await ana.setPreferences(defaultPreferences);
  await clock.pass({ seconds: 15 });
  expect(onlineStates(bob).ana).toBe("ONLINE");
  expect(bob.view().neighbours.find(({ name }) => name === "ana")?.restarts).toBe(0);
});

test("with technical details hidden, a newspaper contains only the name and appearance", async () => {
  const { clock, naras, published, join } = startNaras(["ana", "bob"]);
  const [ana, bob] = naras;
  if (ana === undefined || bob === undefined) throw new Error("ana or bob is missing");
  await ana.setPreferences({ ...defaultPreferences, stealth: true });
  await clock.pass({ minutes: 1 });
  join("cleo");
  await clock.pass({ minutes: 20 });
  const statuses = published("nara/newspaper/ana").map(
    ({ Status }) => Status as Record<string, unknown>,
  );
  expect(statuses.length).toBeGreaterThan(1);
  for (const status of statuses) {
    expect(status).toMatchObject({ Chattiness: 0, Buzz: 0, PublicUrl: "", Observations: null });
    expect(status).not.toHaveProperty("coordinates");
    expect(status).not.toHaveProperty("memory_mode");
    expect(status).not.toHaveProperty("event_store_total");
    expect(status.HostStats).toMatchObject({ LoadAvg: 0, MemAllocMB: 0 });
    expect(status.Aura).toMatchObject({ primary: expect.stringMatching(/^#/) });
  }
  const howdys = published("nara/plaza/howdy", "ana");
  expect(howdys).not.toEqual([]);
  for (const { Me } of howdys) expect((Me as Record<string, unknown>).Observations).toEqual({});
  expect(onlineStates(bob).ana).toBe("ONLINE");
});

test("an invalid trend is stripped and counted", async () => {
  const { clock, broker, join } = createAppNetwork();
  const ana = join("ana");
  await clock.pass({ minutes: 1 });
  const eve = createEve("eve");
  for (const [trend, emoji] of [
    ["<img src=x onerror=alert(1)>-style", "🎷"],
    ["no trend at all", "🎷"],
    [`${"x".repeat(64)}-style`, "🎷"],
    ["eve-style", "<b>"],
  ] as const) {
    broker.inject("nara/newspaper/eve", eve.newspaper(trend, emoji));
    await clock.pass({ seconds: 5 });
  }
  const [seen] = ana.view().neighbours;
  expect(seen).toMatchObject({ name: "eve", trend: "eve-style", trendEmoji: "🕶️" });
  expect(ana.runtime.drops.of("invalid")).toBe(4);
});

test("a nara that restarts is not teased for leaving its trend", async () => {
  const { clock, join } = createAppNetwork({ crypto: createSimulatedCrypto() });
  const naras = names.map((name) => join(name));
  const followersOf = (trend: string) => naras.filter((nara) => nara.status().trend === trend);
  const findFollower = () =>
    naras.find(({ status }) => status().trend !== "" && followersOf(status().trend).length >= 5);
  for (let minute = 0; minute < 240 && findFollower() === undefined; minute++) {
    await clock.pass({ minutes: 1 });
  }
  const follower = findFollower() ?? expect.fail("no trend has spread");
  await Promise.all([follower.stop(), clock.pass({ seconds: 10 })]);
  const returnedS = Number(clock.nowNs() / 1_000_000_000n);
  join(follower.name);
  await clock.pass({ seconds: 30 });
  const reasons = naras
    .flatMap(teasesIn)
    .filter(({ target, atS }) => target === follower.name && atS >= returnedS)
    .map(({ reason }) => reason);
  expect(reasons).not.toContain("trend-abandon");
});

/** Creates an attacker that signs newspapers with arbitrary trends. */
function createEve(name: string) {
  const identity = createIdentity(bindSoul(new Uint8Array(32).fill(9), name), name);
  const keyPair = realCrypto.keyPair(identity.soul.seed);
  let edition = 0;
  return {
    newspaper(trend: string, trendEmoji: string): Uint8Array {
      edition += 1;
      const statusText = encodeStatus({
        ...zeroStatus,
        observations: null,
        id: identity.id,
        version: "0.2.0",
        trend,
        trendEmoji,
        hostStats: { ...zeroStatus.hostStats, uptimeS: edition },
        publicKey: encodeBase64(keyPair.publicKey),
      });
      const signature = encodeBase64(keyPair.sign(utf8(statusText)));
      return utf8(encodeNewspaper({ from: name, statusText, signature }));
    },
  };
}

/** Advances the virtual clock until the promise has settled, for at most a minute. */
async function waitFor<Value>(
  clock: { pass(span: { seconds: number }): Promise<void> },
  promise: Promise<Value>,
): Promise<Value> {
  let isDone = false;
  void promise.finally(() => {
    isDone = true;
  });
  for (let second = 0; second < 60 && !isDone; second++) await clock.pass({ seconds: 1 });
  return promise;
}

test("a wave reaches its target, and changes no clout", async () => {
  const { clock, naras } = startNaras(["ana", "bob"]);
  await clock.pass({ minutes: 1 });
  const [ana, bob] = naras as [AppNara, AppNara];
  expect(await waitFor(clock, ana.wave("bob"))).toMatchObject({ ok: true });
  const wave = bob.view().activities.find(({ type }) => type === "wave");
  expect(wave).toMatchObject({ actor: "ana", target: "bob", isHearsay: false });
  const scores = await unwrap(bob.listClout());
  expect(scores.find(({ name }) => name === "ana")?.points ?? 0).toBe(0);
  await waitFor(clock, ana.wave("bob"));
  expect(await waitFor(clock, ana.wave("bob"))).toEqual({
    ok: false,
    error: expect.objectContaining({ code: "too-many-waves" }),
  });
});

test("a page fetches the actual opinions of its bootstrap peers, and queries no other nara", async () => {
  const { clock, join } = createAppNetwork({ meshLatencyMs: 5 });
  const publicKey = encodeBase64(realCrypto.keyPair(seedOf("ana of the seed")).publicKey);
  const bootstrapPeers = [{ name: "ana", publicKey }];
  const [ana, , page] = ["ana", "bob", "page"].map((name, index) =>
    join(name, {
      meshIp: `100.64.0.${index + 1}`,
      bootstrapPeers,
      extraEndpoints: name === "page" ? [] : residentEndpoints,
    }),
  ) as [AppNara, AppNara, AppNara];
  await clock.pass({ minutes: 1 });
  // Add an event that only ana has, so that the page cannot estimate her opinion correctly.
  const timeout = { type: "observation", actor: "ana", target: "page", reason: "journey-timeout" };
  addEvent(ana.runtime.ledger, newSyncEvent("social", clock.nowNs(), timeout));
  const opinionsOfMe = await waitFor(clock, unwrap(page.listOpinionsOfMe()));
  const points = ana.runtime.projections.clout.scoreOf("page", secondsOf(clock.nowNs()));
  expect(points).not.toBe(0);
  expect(opinionsOfMe.filter(({ isGuess }) => !isGuess)).toMatchObject([{ name: "ana" }]);
  expect(opinionsOfMe.find(({ name }) => name === "ana")?.points).toBeCloseTo(points, 3);
  expect((await waitFor(clock, unwrap(page.describeRelationship("ana")))).opinionOfMe).toBeCloseTo(
    points,
    3,
  );
  // A page does not serve its own opinions, because they are private.
  expect(
    await waitFor(clock, ana.runtime.mesh.client.queryBeliefs("page", "/clout", cloutResponse)),
  ).toMatchObject({
    ok: false,
  });
});

test("a nara that has carried a postcard can reply to it with a stamp", async () => {
  const { clock, naras } = startNaras(["ana", "bob"]);
  await clock.pass({ minutes: 1 });
  const [ana, bob] = naras as [AppNara, AppNara];
  expect((await waitFor(clock, ana.sendPostcard("who has my umbrella?"))).ok).toBe(true);
  const [card] = bob.view().postcards.carriedCards;
  expect(card).toMatchObject({
    from: { name: "ana" },
    message: "who has my umbrella?",
    answer: undefined,
  });
  expect((await waitFor(clock, bob.answerPostcard(card?.id ?? "", "🌸"))).ok).toBe(true);
  expect(bob.view().postcards.carriedCards).toMatchObject([{ answer: "🌸" }]);
  expect(ana.view().activities).toContainEqual(
    expect.objectContaining({ type: "stamp", actor: "bob", target: "ana", stamp: "🌸" }),
  );
});
