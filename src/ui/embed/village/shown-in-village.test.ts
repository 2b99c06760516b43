import { expect, test } from "vitest";
import { village as villageTexts } from "../../../locales/en/embed.ts";
import { scene as sceneTexts } from "../../../locales/en/scene.ts";
import { asShownName } from "../../../shared/display-name.ts";
import type { News } from "../../features/scene/scenes.ts";
import { playedNews, quietView, sampleNames } from "../../testing/sample-news.ts";
import { sampleNeighbour, sampleView } from "../../testing/sample-view.ts";
import {
  guestsFirst,
  hereText,
  neighboursIn,
  newsIn,
  selectSleepers,
  shownPartOf,
} from "./shown-in-village.ts";

const nowMs = 1e12;
const view = sampleView(0, nowMs);
const howdy: News = {
  type: "howdy",
  id: "",
  atMs: nowMs - 1000,
  actor: "calm-fox-042",
  isMine: true,
};

test("a village shows no user-chosen names", () => {
  const named = (name: string) =>
    ({ ...sampleNeighbour(0, nowMs), name, online: "ONLINE" }) as const;
  const neighbours = [named("calm-fox-042"), named("buy-pills-042"), named("alice")];
  expect(neighboursIn({ neighbours }).map(({ name }) => name)).toEqual(["calm-fox-042"]);
  expect(shownPartOf(howdy)).toEqual(howdy);
  expect(shownPartOf({ ...howdy, actor: "buy-pills-042" })).toBeUndefined();
  expect(shownPartOf({ ...howdy, type: "wave", target: "buy-pills-042" })).toBeUndefined();
});

test("a village plays a tease without its joke", () => {
  const tease: News = {
    ...howdy,
    type: "tease",
    target: "calm-owl",
    reason: "buy pills",
    isOwnIdea: true,
  };
  expect(shownPartOf(tease)).toEqual({ ...tease, reason: "" });
});

test("a village plays no trends, postcards or other scenes with user-written text", () => {
  const shownTypes = sampleNames.flatMap((name) => {
    const { news } = playedNews(name, quietView(nowMs));
    return shownPartOf({ ...news, actor: howdy.actor, target: "calm-owl" })?.type ?? [];
  });
  expect([...new Set(shownTypes)]).toEqual([
    "howdy",
    "arrival",
    "goodbye",
    "tease",
    "wave",
    "game",
  ]);
});

const afterHowdy = { played: [howdy] };
const fox = { ...sampleNeighbour(0, nowMs), name: "calm-fox-042", online: "ONLINE" } as const;

test("visitors are sorted before residents", () => {
  const naras = ["calm-owl", "shy-cat-007", "slow-bear", fox.name].map((name) => ({
    ...fox,
    name,
  }));
  const names = guestsFirst(naras).map(({ name }) => name);
  expect(names).toEqual(["shy-cat-007", fox.name, "calm-owl", "slow-bear"]);
});

test("sleepers fill only the places that no visitor needs", () => {
  const names = ["calm-fox-001", "calm-fox-002", "calm-fox-003", "calm-fox-004", "calm-fox-005"];
  const recent = names.map((name) => ({ ...fox, name }));
  const sleepersBeside = (...present: string[]) =>
    selectSleepers(recent, ["calm-fox-001"], present, 3).map(({ name }) => name);
  expect(sleepersBeside("calm-owl", "slow-bear")).toEqual(names.slice(1, 4));
  expect(sleepersBeside("calm-fox-002")).toEqual(names.slice(2, 4));
  expect(sleepersBeside("shy-cat-001", "shy-cat-002", "shy-cat-003", "shy-cat-004")).toEqual([]);
});

test("after a minute, a hint replaces the description of the last scene", () => {
  const textAfter = (ms: number, neighbours = [fox]): string =>
    String(
      newsIn(
        villageTexts,
        sceneTexts,
        { ...view, neighbours },
        afterHowdy,
        nowMs + ms,
        asShownName,
      ),
    );
  expect(textAfter(50_000)).toBe("calm-fox-042 says howdy");
  expect(textAfter(60_000)).toBe("Pick a nara to wave, tease or play");
  expect(textAfter(60_000, [])).toBe("Seeing who's around…");
});

test("a village does not call its naras neighbours", () => {
  const crowd = { ...afterHowdy, played: [howdy, { ...howdy, actor: "calm-owl" }] };
  expect(String(newsIn(villageTexts, sceneTexts, view, crowd, nowMs, asShownName))).toBe(
    "2 naras come over to say hi",
  );
});

test("the visitor count includes the user's own nara and excludes residents", () => {
  const guest = { ...sampleNeighbour(0, nowMs), name: "calm-fox-042" };
  const resident = { ...sampleNeighbour(1, nowMs), name: "calm-owl" };
  expect(hereText(villageTexts, [resident])).toBe("1 reader here");
  expect(hereText(villageTexts, [resident, guest])).toBe("2 readers here");
});

test("a host replaces the residents, and is no reader even if its owner brings it", () => {
  const neighbours = ["calm-owl", "calm-cat-007", fox.name].map((name) => ({ ...fox, name }));
  const shown = neighboursIn({ neighbours }, fox.name);
  expect(shown.map(({ name }) => name)).toEqual(["calm-cat-007"]);
  expect(hereText(villageTexts, shown)).toBe("2 readers here");
});
