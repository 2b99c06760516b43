import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { NeighbourView } from "../../app/view/view.ts";
import { createPageStorage, type PageStorage } from "../browser/page-storage.ts";
import {
  createDeniedPageStorage,
  createInMemoryPageStorage,
} from "../testing/in-memory-page-storage.ts";
import { sampleView } from "../testing/sample-view.ts";
import {
  createAppearanceCache,
  maxCachedAppearances,
  rememberedNaras,
  type SleeperSource,
} from "./appearance-cache.ts";
import { readLastAppearance } from "./last-appearance.ts";

const nowMs = 1e12;
const dayMs = 86_400_000;

function openCache(browser: PageStorage) {
  const withCached = createAppearanceCache(browser);
  return (all: readonly NeighbourView[], source: SleeperSource = "browser", atMs = nowMs) =>
    withCached(all, source, atMs);
}

const fox: NeighbourView = { ...sampleView(1, 1e12).neighbours[0]!, online: "ONLINE" };
const beforeNewspaper = (neighbour: NeighbourView): NeighbourView => ({
  ...neighbour,
  id: "",
  aura: { primary: "", secondary: "" },
  personality: { agreeableness: 0, sociability: 0, chill: 0 },
});

test("on the next visit, a neighbour has its cached appearance before its newspaper arrives", () => {
  const browser = createInMemoryPageStorage();
  openCache(browser)([fox]);
  expect(openCache(browser)([beforeNewspaper(fox)])).toEqual([fox]);
});

test("an offline nara of another user keeps its latest nickname and its browser badge", () => {
  const browser = createInMemoryPageStorage();
  const remember = openCache(browser);
  for (const nickname of ["Benny", "Ben"]) remember([{ ...fox, nickname, flair: "💎🪟" }]);
  const asleep = { ...beforeNewspaper(fox), flair: "" };
  expect(openCache(browser)([asleep])).toMatchObject([{ nickname: "Ben", flair: "🪟" }]);
  expect(rememberedNaras(browser)).toMatchObject([{ name: asleep.name, nickname: "Ben" }]);
});

test("an impostor's nickname is forgotten once the name has another key", () => {
  const browser = createInMemoryPageStorage();
  const remember = openCache(browser);
  remember([{ ...fox, publicKey: "impostor", nickname: "Fake", flair: "🪟" }]);
  remember([{ ...beforeNewspaper(fox), online: "OFFLINE" }]);
  expect(rememberedNaras(browser)).toEqual([]);
});

test("a nara that this browser has never seen online is listed only if its appearance is known", () => {
  const withCachedAppearance = openCache(createInMemoryPageStorage());
  withCachedAppearance([fox]);
  const absent = (name: string): NeighbourView => ({ ...fox, name, online: "OFFLINE" });
  const shown = withCachedAppearance([
    beforeNewspaper(absent(fox.name)),
    beforeNewspaper(absent("stranger")),
    beforeNewspaper({ ...absent("rumour"), online: undefined }),
    absent("with-status"),
  ]);
  expect(shown.map(({ name }) => name)).toEqual([fox.name, "with-status"]);
});

test("a neighbour that leaves before its first newspaper stays listed, also in another tab or after being forgotten", () => {
  const browser = createInMemoryPageStorage();
  const withCachedAppearance = openCache(browser);
  withCachedAppearance([beforeNewspaper(fox)]);
  const offline = beforeNewspaper({ ...fox, online: "OFFLINE" });
  expect(withCachedAppearance([offline])).toEqual([offline]);
  expect(openCache(browser)([offline])).toEqual([offline]);
  withCachedAppearance([]);
  expect(withCachedAppearance([offline])).toEqual([offline]);
});

test("a nara with the same name and a different key does not get the cached appearance", () => {
  const withCachedAppearance = openCache(createInMemoryPageStorage());
  withCachedAppearance([fox]);
  const other = beforeNewspaper({ ...fox, publicKey: "other" });
  expect(withCachedAppearance([other])).toEqual([other]);
});

test("the oldest entries are evicted when the cache is full", () => {
  const withCachedAppearance = openCache(createInMemoryPageStorage());
  withCachedAppearance([fox]);
  withCachedAppearance(
    Array.from({ length: maxCachedAppearances }, (_, at) => ({ ...fox, name: `n${at}` })),
  );
  expect(withCachedAppearance([beforeNewspaper(fox)])).toEqual([beforeNewspaper(fox)]);
});

test("if storage is denied, neighbours are returned unchanged", () => {
  const withCachedAppearance = openCache(createDeniedPageStorage());
  expect(withCachedAppearance([fox])).toEqual([fox]);
});

test.each([
  null,
  { id: 7, aura: fox.aura, personality: fox.personality },
  { id: fox.id, aura: null, personality: fox.personality },
  { id: fox.id, aura: fox.aura, personality: { ...fox.personality, chill: "9" } },
])("a malformed cache entry is ignored: %j", (appearance) => {
  expect(openCache(browserWith(appearance))([beforeNewspaper(fox)])).toEqual([
    beforeNewspaper(fox),
  ]);
});

test("a cache entry overrides only the appearance", () => {
  const browser = browserWith({ ...fox, name: "wolf", online: "MISSING" });
  expect(openCache(browser)([beforeNewspaper(fox)])).toEqual([fox]);
});

function browserWith(appearanceOfFox: unknown) {
  const browser = createInMemoryPageStorage();
  const stored = [[`${fox.publicKey} ${fox.name}`, JSON.stringify(appearanceOfFox)]];
  browser.write("known-looks", JSON.stringify(stored));
  return browser;
}

test("a resident keeps its character until the relay has listed the bootstrap peers", () => {
  const browser = createInMemoryPageStorage();
  openCache(browser)([{ ...fox, character: "pim", nickname: "Pim" }]);
  const unconfirmed = { ...fox, character: undefined, nickname: "" };
  const [known, impostor] = openCache(browser)([
    unconfirmed,
    { ...unconfirmed, publicKey: "other" },
  ]);
  expect(known).toMatchObject({ character: "pim", nickname: "Pim" });
  expect(impostor?.character).toBeUndefined();
  expect(rememberedNaras(browser)).toMatchObject([{ name: fox.name, character: "pim" }]);
});

const ben: NeighbourView = {
  ...fox,
  nickname: "Ben",
  flair: "🪟",
  firstSeenAtMs: nowMs - dayMs,
  lastSeenAtMs: nowMs,
};

test("without residents, a person whom this browser has met sleeps here for a week", () => {
  const browser = createInMemoryPageStorage();
  openCache(browser)([ben]);
  const { name, publicKey, aura, nickname } = ben;
  const [sleeper] = openCache(browser)([], "browser", nowMs + 6 * dayMs);
  expect(sleeper).toMatchObject({ name, publicKey, aura, nickname, online: "OFFLINE" });
  expect(nowMs - sleeper!.lastSeenAtMs).toBeLessThan(300_000);
  expect(openCache(browser)([], "browser", nowMs + 8 * dayMs)).toEqual([]);
});

test("a person whom the residents have forgotten is forgotten for good", () => {
  const browser = createInMemoryPageStorage();
  openCache(browser)([ben]);
  expect(openCache(browser)([], "residents")).toEqual([]);
  expect(rememberedNaras(browser)).toEqual([]);
});

test("a sleeper whose face the residents withhold does not get it from the cache", () => {
  const browser = createInMemoryPageStorage();
  openCache(browser)([ben]);
  const faceless = { ...beforeNewspaper(ben), online: "OFFLINE" } as const;
  expect(openCache(browser)([faceless], "browser")).toMatchObject([{ aura: ben.aura }]);
  expect(openCache(browser)([faceless], "residents")).toEqual([]);
});

test("a remembered resident is listed only while the nara is offline", () => {
  const browser = createInMemoryPageStorage();
  openCache(browser)([{ ...fox, character: "pim", nickname: "Pim" }]);
  expect(openCache(browser)([], "residents")).toEqual([]);
  expect(openCache(browser)([], "browser")).toEqual([]);
  expect(openCache(browser)([], "offline")).toMatchObject([{ character: "pim" }]);
});

test("passers-by do not displace a regular from a full cache", () => {
  const remember = openCache(createInMemoryPageStorage());
  remember([ben]);
  for (let at = 0; at < 2 * maxCachedAppearances; at++)
    remember([{ ...ben, name: `n${at}`, firstSeenAtMs: nowMs }]);
  expect(remember([]).map(({ name }) => name)).toContain(ben.name);
});

const pageThatStores = (text: string) => ({ ...createInMemoryPageStorage(), read: () => text });

test("the stored appearance of the user's nara is read, and ignored if it is corrupt", () => {
  const { name, id, aura, personality } = sampleView(1, 1e12).me;
  const appearance = { name, id, aura, personality };
  expect(readLastAppearance(pageThatStores(JSON.stringify(appearance)))).toEqual(appearance);
  for (const damaged of ["{", "null", "{}", '{"name":"alice","aura":{"primary":1}}']) {
    expect(readLastAppearance(pageThatStores(damaged))).toBeUndefined();
  }
});

test("the local storage of an earlier build loads", () => {
  const file = new URL("../../../tests/fixtures/browser/local-storage.json", import.meta.url);
  const stored = JSON.parse(readFileSync(file, "utf8"));
  const pageStorage = createPageStorage({
    localStorage: { getItem: (key) => stored[key] ?? null, setItem() {}, removeItem() {} },
  });
  expect(readLastAppearance(pageStorage)?.name).toBe("ana-fern");
  expect(rememberedNaras(pageStorage)).not.toEqual([]);
});
