/**
 * Tests the actions that residents perform while visitors are online
 * (docs/explanation/interface.md).
 */

import { expect, test } from "vitest";
import { characters, topicsByCharacter } from "../../../src/app/base/characters.ts";
import { ownCloutService } from "../../../src/app/services/own-clout/own-clout.ts";
import * as english from "../../../src/locales/en/index.ts";
import { log } from "../../../src/locales/en/network/log.ts";
import * as englishLines from "../../../src/locales/en/resident-lines.ts";
import * as spanishLines from "../../../src/locales/es/resident-lines.ts";
import type { Personality } from "../../../src/nara/base/appearance.ts";
import { msOf, secondsOf } from "../../../src/nara/base/nanoseconds.ts";
import { factsOf } from "../../../src/nara/events/event-facts.ts";
import { createIdentity } from "../../../src/nara/identity/identity.ts";
import { defaultPreferences } from "../../../src/nara/identity/preferences.ts";
import { bindSoul } from "../../../src/nara/identity/soul.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { toRecalledItem } from "../../../src/ui/features/network/log/log-items.ts";
import { createRowTest, parseSearch } from "../../../src/ui/features/network/log/log-search.ts";
import { namesOf } from "../../../src/ui/naras/names.ts";
import { openLivelyVillage } from "../../support/lively-village.ts";
import { seedOf } from "../../support/network.ts";

/** Returns a name whose nara in the test network has a personality that satisfies `fits`. */
function findName(fits: (personality: Personality) => boolean): string {
  for (let count = 0; ; count++) {
    const name = `visitor-${count}`;
    const soul = bindSoul(seedOf(`${name} of the seed`), name);
    if (fits(createIdentity(soul, name).personality)) return name;
  }
}

test.each([3, 7])(
  "with %i residents, an action occurs about every 30 s, and no line repeats within half an hour",
  async (residentCount) => {
    const { clock, openPage, actions, residents, errors } = await openLivelyVillage({
      residentCount,
    });
    openPage("vera");
    await clock.pass({ minutes: 45 });
    const later = actions.slice(5);
    const intervalsMs = later.slice(1).map(({ atMs }, index) => atMs - (later[index]?.atMs ?? 0));
    expect(Math.min(...intervalsMs)).toBeGreaterThan(24_000);
    expect(Math.max(...intervalsMs)).toBeLessThan(36_000);
    expect(new Set(later.slice(-6).map(({ type }) => type)).size).toBe(4);

    const saidAtMs = new Map<unknown, number>();
    for (const { type, actor, subject, topic, atMs } of later) {
      if (type !== "tease" && type !== "postcard") continue;
      const character = characters[residents.findIndex(({ name }) => name === actor)] ?? "pim";
      const line = type === "tease" ? topic : subject;
      const ownLines = [...topicsByCharacter[character], ...englishLines.postcards[character].news];
      expect(ownLines).toContain(line);
      expect(atMs - (saidAtMs.get(line) ?? 0)).toBeGreaterThan(1_800_000);
      saidAtMs.set(line, atMs);
    }
    expect(errors).toEqual([]);
  },
);

test("the residents' jokes and postcards earn no clout, and take bounded room", async () => {
  const { clock, openPage, residents, actions } = await openLivelyVillage();
  for (const resident of residents)
    await resident.setPreferences({ ...defaultPreferences, teasesOthers: false });
  openPage("vera");
  await clock.pass({ hours: 2 });
  expect(actions.length).toBeGreaterThan(200);
  const names = residents.map(({ name }) => name);
  for (const { runtime } of residents) {
    const events = runtime.ledger.events().filter(({ emitter }) => names.includes(emitter));
    const facts = events.filter(({ kind }) => kind === "social").map(factsOf);
    const gestures = facts.filter(
      ({ type }) => !["heartbeat", "online", "offline", "note-kept"].includes(type),
    );
    // Two for each of three actors and three targets.
    expect(gestures.length).toBeLessThanOrEqual(18);
    const nowS = secondsOf(clock.nowNs());
    for (const name of names) expect(runtime.projections.clout.scoreOf(name, nowS)).toBeLessThan(1);
  }
});

test("residents are idle before a visitor arrives and after it has left", async () => {
  const { clock, openPage, actions } = await openLivelyVillage();
  await clock.pass({ minutes: 5 });
  const visitor = openPage("vera");
  await clock.pass({ seconds: 5 });
  void visitor.stop();
  await clock.pass({ minutes: 5 });
  expect(actions).toEqual([]);
});

test("residents are idle during their quiet hours, and resume afterwards", async () => {
  let isQuiet = true;
  const { clock, openPage, actions } = await openLivelyVillage({ isQuiet: () => isQuiet });
  openPage("vera");
  await clock.pass({ minutes: 3 });
  expect(actions).toEqual([]);
  isQuiet = false;
  await clock.pass({ minutes: 1 });
  expect(actions).not.toEqual([]);
});

test("residents in read-only mode are idle", async () => {
  const { clock, openPage, residents, actions } = await openLivelyVillage();
  openPage("vera");
  await clock.pass({ seconds: 5 });
  for (const resident of residents)
    await resident.setPreferences({ ...defaultPreferences, readOnly: true });
  await clock.pass({ minutes: 8 });
  expect(actions).toEqual([]);
});

test("a visitor learns immediately that one resident has teased another", async () => {
  const { clock, openPage, actions } = await openLivelyVillage();
  const visitor = openPage(findName(({ sociability, chill }) => sociability > 60 && chill < 70));
  for (let second = 0; second < 59 && actions.length < 4; second++)
    await clock.pass({ seconds: 1 });
  await clock.pass({ ms: 100 });
  const { actor, subject: target, topic: reason } = actions.at(-1) ?? {};
  expect(target).toMatch(/^resident/);
  expect(visitor.view().activities).toContainEqual(
    expect.objectContaining({ type: "tease", actor, target, reason }),
  );
});

test("residents reply to a visitor's postcard with exactly one stamp", async () => {
  const { clock, openPage } = await openLivelyVillage();
  const visitor = openPage("vera");
  await clock.pass({ seconds: 70 });
  void visitor.sendPostcard("hello");
  const stamps = () =>
    visitor.view().activities.filter(({ type, target }) => type === "stamp" && target === "vera");
  await clock.pass({ seconds: 36 });
  expect(stamps()).toHaveLength(1);
  await clock.pass({ minutes: 2 });
  expect(stamps()).toHaveLength(1);
});

test("a crowd causes no more actions than one visitor, and gets no postcards", async () => {
  const { clock, openPage, actions } = await openLivelyVillage();
  for (let count = 0; count < 13; count++) openPage(`visitor-${count}`);
  await clock.pass({ minutes: 1 });
  actions.length = 0;
  await clock.pass({ seconds: 200 });
  expect(actions.length).toBeGreaterThanOrEqual(5);
  expect(actions.length).toBeLessThanOrEqual(1 + 200 / 25);
  expect(actions.filter(({ type }) => type === "postcard")).toEqual([]);
});

test("the page can explain how a tease arrived, even if its nara's personality ignores the tease", async () => {
  const { clock, join, residents } = await openLivelyVillage();
  const visitor = join(findName(({ chill }) => chill > 85));
  await clock.advance(30_000);
  void residents[0]?.tease(visitor.name, "soup");
  await clock.advance(1000);
  const tease = visitor.runtime.ignoredEvents.all().at(-1);
  expect((await unwrap(visitor.explainEvent(tease?.id ?? "")))?.arrival).toMatchObject({
    path: "direct",
  });
});

test("a visitor that returns after an hour learns within ten seconds what happened", async () => {
  const { clock, openPage } = await openLivelyVillage({ residentCount: 6 });
  const visitor = openPage("vera");
  await clock.pass({ minutes: 3 });
  void visitor.stop();
  await clock.pass({ hours: 1 });
  const toMs = msOf(clock.nowNs());
  const returned = openPage("vera");
  returned.runtime.apiOf(ownCloutService).follow(undefined);
  await clock.pass({ seconds: 10 });
  const lines = returned.view().activities.filter(({ atMs }) => atMs < toMs);
  expect(lines.length).toBeGreaterThanOrEqual(3);
});

test("a teased visitor can find the tease by searching its events for the words of the joke", async () => {
  const { clock, join, residents } = await openLivelyVillage();
  const visitor = join(findName(({ chill }) => chill < 70));
  await clock.advance(30_000);
  void residents[0]?.tease(visitor.name, "soup");
  await clock.advance(1000);
  for (const { jokes: about } of [englishLines, spanishLines]) {
    const isFound = createRowTest(parseSearch(about.soup), {
      texts: log,
      catalogue: { ...english, jokes: { ...english.jokes, about } },
      names: namesOf([]),
      me: visitor,
    });
    const { entries } = await unwrap(visitor.recallEvents({ isSearch: true, limit: 500 }));
    expect(entries.filter((event) => isFound(toRecalledItem(event)))).toMatchObject([
      { type: "tease", target: visitor.name },
    ]);
  }
});
