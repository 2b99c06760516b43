/**
 * Tests how residents welcome a visitor in its first minute, and which characters they play
 * (docs/explanation/interface.md).
 */
import { expect, test } from "vitest";
import { postcards } from "../../../src/locales/en/resident-lines.ts";
import { withTarget } from "../../../src/nara/events/quips.ts";
import { defaultPreferences } from "../../../src/nara/identity/preferences.ts";
import { openLivelyVillage, type ResidentAction } from "../../support/lively-village.ts";

const typesOf = (actions: readonly ResidentAction[]) => actions.map(({ type }) => type);
const greetings = (occasion: "welcome" | "welcomeBack") =>
  Object.values(postcards).flatMap((own) => own[occasion].map((text) => withTarget(text, "vera")));

test("residents perform five actions in a newcomer's first minute, and a postcard greets it by name", async () => {
  const { clock, openPage, actions, errors } = await openLivelyVillage();
  const vera = openPage("vera");
  await clock.pass({ seconds: 59 });
  expect(typesOf(actions)).toEqual(["tease", "postcard", "wave", "tease", "wave"]);
  expect(greetings("welcome")).toContain(vera.view().postcards.carriedCards[0]?.message);
  expect(vera.view().postcards.carriedCards[0]?.addressee).toBe("vera");
  expect(errors).toEqual([]);
});

test("a returning visitor is greeted with a new postcard each time, and is not teased", async () => {
  const { clock, openPage, actions, stopDailyLife } = await openLivelyVillage();
  stopDailyLife();
  let vera = openPage("vera");
  await clock.pass({ minutes: 1 });
  actions.length = 0;
  for (let count = 0; count < 3; count++) {
    void vera.stop();
    await clock.pass({ minutes: 6 });
    vera = openPage("vera");
    await clock.pass({ minutes: 1 });
  }
  const messages = actions.flatMap(({ type, subject }) => (type === "postcard" ? subject : []));
  expect(actions).toHaveLength(15);
  expect(new Set(messages).size).toBe(3);
  expect(greetings("welcomeBack")).toEqual(expect.arrayContaining(messages));
  expect(typesOf(actions.filter(({ subject }) => subject === "vera"))).not.toContain("tease");
});

test("a reload does not count as a return, but a wave from a previously hidden page does", async () => {
  const { clock, openPage, actions, stopDailyLife } = await openLivelyVillage();
  stopDailyLife();
  const before = openPage("vera");
  await clock.pass({ minutes: 6 });
  actions.length = 0;
  await Promise.all([before.stop(), clock.pass({ seconds: 5 })]);
  const vera = openPage("vera");
  await clock.pass({ minutes: 6 });
  expect(actions).toEqual([]);
  for (let count = 0; count < 2; count++) {
    void vera.wave("resident-0", "wave-on-return");
    await clock.pass({ minutes: 1 });
  }
  expect(actions).toHaveLength(5);
});

test("a nara outside a browser is not entertained, and no postcard travels through it", async () => {
  const { clock, join, openPage, actions } = await openLivelyVillage();
  join("gopher");
  await clock.pass({ minutes: 2 });
  expect(actions).toEqual([]);
  openPage("vera");
  await clock.pass({ minutes: 5 });
  expect(actions.map(({ subject }) => subject)).toContain("vera");
  expect(actions.map(({ subject }) => subject)).not.toContain("gopher");
  expect(typesOf(actions)).not.toContain("postcard");
});

test("on an external broker, the visitors of other servers are not welcomed", async () => {
  const { clock, openPage, actions } = await openLivelyVillage({ usesServer: () => false });
  openPage("vera");
  await clock.pass({ minutes: 2 });
  expect(actions).toEqual([]);
});

test("a welcome ends when the visitor leaves, and when the server stops", async () => {
  const { clock, openPage, actions, stopWelcome } = await openLivelyVillage();
  const vera = openPage("vera");
  await clock.pass({ seconds: 5 });
  void vera.stop();
  await clock.pass({ minutes: 1 });
  openPage("walt");
  await clock.pass({ seconds: 5 });
  stopWelcome();
  await clock.pass({ seconds: 50 });
  expect(actions).toEqual([]);
});

test("the first seven residents have characters, and a stranger with a character's nickname has none", async () => {
  const { clock, join, openPage } = await openLivelyVillage({ residentCount: 8 });
  const vera = openPage("vera");
  join("mallory", { preferences: { ...defaultPreferences, nickname: "Pim" } });
  await clock.pass({ seconds: 30 });
  const seen = (name: string) => vera.view().neighbours.find((nara) => nara.name === name);
  expect(seen("resident-0")).toMatchObject({ character: "pim", nickname: "Pim" });
  expect(seen("resident-6")).toMatchObject({ character: "zuzu", nickname: "Zuzu" });
  expect(seen("resident-7")).toMatchObject({ character: undefined, nickname: "" });
  expect(seen("mallory")).toMatchObject({ character: undefined, nickname: "Pim" });
});

test("gossip-only residents recognise a visitor by its tunnel", async () => {
  const { clock, join, openPage, actions } = await openLivelyVillage({
    transport: "gossip",
    hasTunnel: (name) => name === "vera",
  });
  join("gopher");
  openPage("vera");
  await clock.pass({ minutes: 10 });
  expect(actions.map(({ subject }) => subject)).toContain("vera");
  expect(actions.map(({ subject }) => subject)).not.toContain("gopher");
});
