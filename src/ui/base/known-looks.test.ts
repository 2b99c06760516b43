import { expect, test } from "vitest";
import type { NeighbourView } from "../../nara/view/view.ts";
import { openBrowser, openForbiddingBrowser } from "../testing/memory-page-values.ts";
import { sampleView } from "../testing/sample-view.ts";
import { createKnownLooks, maxKnownLooks, readLastLooks, rememberedNaras } from "./known-looks.ts";

const fox: NeighbourView = { ...sampleView(1, 1e12).neighbours[0]!, online: "ONLINE" };
const beforeNewspaper = (one: NeighbourView): NeighbourView => ({
  ...one,
  id: "",
  aura: { primary: "", secondary: "" },
  personality: { agreeableness: 0, sociability: 0, chill: 0 },
});

test("at the next visit, a neighbour has its looks before its newspaper arrives", () => {
  const browser = openBrowser();
  createKnownLooks(browser)([fox]);
  expect(createKnownLooks(browser)([beforeNewspaper(fox)])).toEqual([fox]);
});

test("the sleeping nara of a person keeps its latest nickname, and is still known as a person's", () => {
  const browser = openBrowser();
  const remember = createKnownLooks(browser);
  for (const nickname of ["Benny", "Ben"]) remember([{ ...fox, nickname, flair: "💎🪟" }]);
  const asleep = { ...beforeNewspaper(fox), flair: "" };
  expect(createKnownLooks(browser)([asleep])).toMatchObject([{ nickname: "Ben", flair: "🪟" }]);
  expect(rememberedNaras(browser)).toMatchObject([{ name: asleep.name, nickname: "Ben" }]);
});

test("a nara that this browser has never seen online is shown only if its looks are known", () => {
  const withKnownLooks = createKnownLooks(openBrowser());
  withKnownLooks([fox]);
  const absent = (name: string): NeighbourView => ({ ...fox, name, online: "OFFLINE" });
  const shown = withKnownLooks([
    beforeNewspaper(absent(fox.name)),
    beforeNewspaper(absent("stranger")),
    beforeNewspaper({ ...absent("rumour"), online: "" }),
    absent("with-status"),
  ]);
  expect(shown.map(({ name }) => name)).toEqual([fox.name, "with-status"]);
});

test("a neighbour who leaves before its first newspaper stays listed, also in another tab or after a gap", () => {
  const browser = openBrowser();
  const withKnownLooks = createKnownLooks(browser);
  withKnownLooks([beforeNewspaper(fox)]);
  const offline = beforeNewspaper({ ...fox, online: "OFFLINE" });
  expect(withKnownLooks([offline])).toEqual([offline]);
  expect(createKnownLooks(browser)([offline])).toEqual([offline]);
  withKnownLooks([]);
  expect(withKnownLooks([offline])).toEqual([offline]);
});

test("a nara with the same name and another key does not get these looks", () => {
  const withKnownLooks = createKnownLooks(openBrowser());
  withKnownLooks([fox]);
  const other = beforeNewspaper({ ...fox, publicKey: "other" });
  expect(withKnownLooks([other])).toEqual([other]);
});

test("the oldest looks are forgotten when there are too many", () => {
  const withKnownLooks = createKnownLooks(openBrowser());
  withKnownLooks([fox]);
  withKnownLooks(Array.from({ length: maxKnownLooks }, (_, at) => ({ ...fox, name: `n${at}` })));
  expect(withKnownLooks([beforeNewspaper(fox)])).toEqual([beforeNewspaper(fox)]);
});

test("a browser that forbids storage shows the neighbours as they are", () => {
  const withKnownLooks = createKnownLooks(openForbiddingBrowser());
  expect(withKnownLooks([fox])).toEqual([fox]);
});

test.each([
  null,
  { id: 7, aura: fox.aura, personality: fox.personality },
  { id: fox.id, aura: null, personality: fox.personality },
  { id: fox.id, aura: fox.aura, personality: { ...fox.personality, chill: "9" } },
])("stored looks with a wrong form are ignored: %j", (looks) => {
  expect(createKnownLooks(browserWith(looks))([beforeNewspaper(fox)])).toEqual([
    beforeNewspaper(fox),
  ]);
});

test("stored looks change nothing but the looks", () => {
  const browser = browserWith({ ...fox, name: "wolf", online: "MISSING" });
  expect(createKnownLooks(browser)([beforeNewspaper(fox)])).toEqual([fox]);
});

function browserWith(looksOfFox: unknown) {
  const browser = openBrowser();
  const stored = [[`${fox.publicKey} ${fox.name}`, JSON.stringify(looksOfFox)]];
  browser.write("known-looks", JSON.stringify(stored));
  return browser;
}

test("a resident keeps its character while the relay has not named the guides", () => {
  const browser = openBrowser();
  createKnownLooks(browser)([{ ...fox, character: "pim", nickname: "Pim" }]);
  const unconfirmed = { ...fox, character: undefined, nickname: "" };
  const [known, impostor] = createKnownLooks(browser)([
    unconfirmed,
    { ...unconfirmed, publicKey: "other" },
  ]);
  expect(known).toMatchObject({ character: "pim", nickname: "Pim" });
  expect(impostor?.character).toBeUndefined();
  expect(rememberedNaras(browser)).toMatchObject([{ name: fox.name, character: "pim" }]);
});

const pageThatStores = (text: string) => ({ ...openBrowser(), read: () => text });

test("stored looks are read, and damaged ones are ignored", () => {
  const looks = { name: "alice", aura: { primary: "#112233", secondary: "#445566" } };
  expect(readLastLooks(pageThatStores(JSON.stringify(looks)))).toEqual(looks);
  for (const damaged of ["{", "null", "{}", '{"name":"alice","aura":{"primary":1}}']) {
    expect(readLastLooks(pageThatStores(damaged))).toBeUndefined();
  }
});
