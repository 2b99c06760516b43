import { expect, test } from "vitest";
import { offlinePlaza } from "../testing/fake-host.ts";
import { sampleEntry, sampleNeighbour, sampleView } from "../testing/sample-view.ts";
import { sceneTexts } from "../texts/en/scene.ts";
import { villageTexts } from "../texts/en/village.ts";
import { hereText, latestIconOf, neighboursIn, newsIn } from "./shown-in-village.ts";

const nowMs = 1e12;
const view = sampleView(0, nowMs);
const howdy = (name: string) => sampleEntry(0, name, nowMs - 1000);

test("a village shows no words that somebody chose", () => {
  const named = (name: string) =>
    ({ ...sampleNeighbour(0, nowMs), name, online: "ONLINE" }) as const;
  const neighbours = [named("calm-fox-042"), named("buy-pills-042"), named("alice")];
  expect(neighboursIn({ neighbours }).map(({ name }) => name)).toEqual(["calm-fox-042"]);
  expect(
    newsIn(villageTexts, sceneTexts, { ...view, timeline: [howdy("calm-fox-042")] }, nowMs),
  ).toBe("calm-fox-042 says howdy");
  const trend = { ...howdy("calm-fox-042"), kind: "trend", text: "buy pills" } as const;
  expect(
    newsIn(villageTexts, sceneTexts, { ...view, timeline: [howdy("buy-pills-042"), trend] }, nowMs),
  ).not.toContain("pills");
});

test("without a connection, the village says so", () => {
  expect(
    newsIn(villageTexts, sceneTexts, { ...view, plaza: offlinePlaza(nowMs) }, nowMs),
  ).toContain("No connection");
});

test("after a minute, the village shows no news, but what a reader can do", () => {
  const fox = { ...sampleNeighbour(0, nowMs), name: "calm-fox-042", online: "ONLINE" } as const;
  const village = { ...view, neighbours: [fox], timeline: [howdy(fox.name)] };
  expect(newsIn(villageTexts, sceneTexts, village, nowMs + 50_000)).toBe("calm-fox-042 says howdy");
  expect(newsIn(villageTexts, sceneTexts, village, nowMs + 60_000)).toBe(
    "Choose a nara to tease it, or to play with it",
  );
  expect(newsIn(villageTexts, sceneTexts, { ...village, neighbours: [] }, nowMs + 60_000)).toBe(
    "Looking for neighbours…",
  );
});

test("the icon of what a neighbour did is shown for a few seconds", () => {
  const { icon } = howdy("calm-fox-042");
  const timeline = [howdy("calm-fox-042")];
  expect(latestIconOf("calm-fox-042", { timeline }, nowMs)).toBe(icon);
  expect(latestIconOf("calm-owl-042", { timeline }, nowMs)).toBe("");
  expect(latestIconOf("calm-fox-042", { timeline }, nowMs + 10_000)).toBe("");
});

test("readers count, my own nara included, and residents do not", () => {
  const reader = { ...sampleNeighbour(0, nowMs), name: "calm-fox-042" };
  const resident = { ...sampleNeighbour(1, nowMs), name: "calm-owl" };
  expect(hereText(villageTexts, [resident])).toBe("1 reader is here");
  expect(hereText(villageTexts, [resident, reader])).toBe("2 readers are here");
});
