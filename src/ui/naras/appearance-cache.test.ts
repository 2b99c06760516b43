import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { NeighbourView } from "../../app/view/view.ts";
import { createPageStorage } from "../browser/page-storage.ts";
import {
  createDeniedPageStorage,
  createInMemoryPageStorage,
} from "../testing/in-memory-page-storage.ts";
import { sampleView } from "../testing/sample-view.ts";
import {
  createAppearanceCache,
  maxCachedAppearances,
  rememberedNaras,
} from "./appearance-cache.ts";
import { readLastAppearance } from "./last-appearance.ts";

const fox: NeighbourView = { ...sampleView(1, 1e12).neighbours[0]!, online: "ONLINE" };
const beforeNewspaper = (neighbour: NeighbourView): NeighbourView => ({
  ...neighbour,
  id: "",
  aura: { primary: "", secondary: "" },
  personality: { agreeableness: 0, sociability: 0, chill: 0 },
});

test("on the next visit, a neighbour has its cached appearance before its newspaper arrives", () => {
  const browser = createInMemoryPageStorage();
  createAppearanceCache(browser)([fox]);
  expect(createAppearanceCache(browser)([beforeNewspaper(fox)])).toEqual([fox]);
});

test("an offline nara of another user keeps its latest nickname and its browser badge", () => {
  const browser = createInMemoryPageStorage();
  const remember = createAppearanceCache(browser);
  for (const nickname of ["Benny", "Ben"]) remember([{ ...fox, nickname, flair: "💎🪟" }]);
  const asleep = { ...beforeNewspaper(fox), flair: "" };
  expect(createAppearanceCache(browser)([asleep])).toMatchObject([
    { nickname: "Ben", flair: "🪟" },
  ]);
  expect(rememberedNaras(browser)).toMatchObject([{ name: asleep.name, nickname: "Ben" }]);
});

test("an impostor's nickname is forgotten once the name has another key", () => {
  const browser = createInMemoryPageStorage();
  const remember = createAppearanceCache(browser);
  remember([{ ...fox, publicKey: "impostor", nickname: "Fake", flair: "🪟" }]);
  remember([{ ...beforeNewspaper(fox), online: "OFFLINE" }]);
  expect(rememberedNaras(browser)).toEqual([]);
});

test("a nara that this browser has never seen online is listed only if its appearance is known", () => {
  const withCachedAppearance = createAppearanceCache(createInMemoryPageStorage());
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
  const withCachedAppearance = createAppearanceCache(browser);
  withCachedAppearance([beforeNewspaper(fox)]);
  const offline = beforeNewspaper({ ...fox, online: "OFFLINE" });
  expect(withCachedAppearance([offline])).toEqual([offline]);
  expect(createAppearanceCache(browser)([offline])).toEqual([offline]);
  withCachedAppearance([]);
  expect(withCachedAppearance([offline])).toEqual([offline]);
});

test("a nara with the same name and a different key does not get the cached appearance", () => {
  const withCachedAppearance = createAppearanceCache(createInMemoryPageStorage());
  withCachedAppearance([fox]);
  const other = beforeNewspaper({ ...fox, publicKey: "other" });
  expect(withCachedAppearance([other])).toEqual([other]);
});

test("the oldest entries are evicted when the cache is full", () => {
  const withCachedAppearance = createAppearanceCache(createInMemoryPageStorage());
  withCachedAppearance([fox]);
  withCachedAppearance(
    Array.from({ length: maxCachedAppearances }, (_, at) => ({ ...fox, name: `n${at}` })),
  );
  expect(withCachedAppearance([beforeNewspaper(fox)])).toEqual([beforeNewspaper(fox)]);
});

test("if storage is denied, neighbours are returned unchanged", () => {
  const withCachedAppearance = createAppearanceCache(createDeniedPageStorage());
  expect(withCachedAppearance([fox])).toEqual([fox]);
});

test.each([
  null,
  { id: 7, aura: fox.aura, personality: fox.personality },
  { id: fox.id, aura: null, personality: fox.personality },
  { id: fox.id, aura: fox.aura, personality: { ...fox.personality, chill: "9" } },
])("a malformed cache entry is ignored: %j", (appearance) => {
  expect(createAppearanceCache(browserWith(appearance))([beforeNewspaper(fox)])).toEqual([
    beforeNewspaper(fox),
  ]);
});

test("a cache entry overrides only the appearance", () => {
  const browser = browserWith({ ...fox, name: "wolf", online: "MISSING" });
  expect(createAppearanceCache(browser)([beforeNewspaper(fox)])).toEqual([fox]);
});

function browserWith(appearanceOfFox: unknown) {
  const browser = createInMemoryPageStorage();
  const stored = [[`${fox.publicKey} ${fox.name}`, JSON.stringify(appearanceOfFox)]];
  browser.write("known-looks", JSON.stringify(stored));
  return browser;
}

test("a resident keeps its character until the relay has listed the bootstrap peers", () => {
  const browser = createInMemoryPageStorage();
  createAppearanceCache(browser)([{ ...fox, character: "pim", nickname: "Pim" }]);
  const unconfirmed = { ...fox, character: undefined, nickname: "" };
  const [known, impostor] = createAppearanceCache(browser)([
    unconfirmed,
    { ...unconfirmed, publicKey: "other" },
  ]);
  expect(known).toMatchObject({ character: "pim", nickname: "Pim" });
  expect(impostor?.character).toBeUndefined();
  expect(rememberedNaras(browser)).toMatchObject([{ name: fox.name, character: "pim" }]);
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
