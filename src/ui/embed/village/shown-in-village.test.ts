import { expect, test } from "vitest";
import { village as villageTexts } from "../../../locales/en/embed.ts";
import { scene as sceneTexts } from "../../../locales/en/scene.ts";
import type { SocialPayload } from "../../../nara/events/social.ts";
import { describeEvent, newSyncEvent, type SyncEvent } from "../../../nara/events/sync-event.ts";
import { lineOf } from "../../../nara/view/event-entries.ts";
import { newsOf } from "../../features/scene/read-news.ts";
import { isResultOfMyAction, type News, sceneNameOf, scenes } from "../../features/scene/scenes.ts";
import { sampleNeighbour, sampleView } from "../../testing/sample-view.ts";
import { hereText, neighboursIn, newsIn, readersFirst, shownPartOf } from "./shown-in-village.ts";

const nowMs = 1e12;
const view = sampleView(0, nowMs);
const howdy: News = {
  ...{ name: "howdy", actor: "calm-fox-042", target: "", isMine: true },
  ...{ atMs: nowMs - 1000, eventId: "", words: "", icon: "" },
};

test("a village shows no names that somebody chose", () => {
  const named = (name: string) =>
    ({ ...sampleNeighbour(0, nowMs), name, online: "ONLINE" }) as const;
  const neighbours = [named("calm-fox-042"), named("buy-pills-042"), named("alice")];
  expect(neighboursIn({ neighbours }).map(({ name }) => name)).toEqual(["calm-fox-042"]);
  expect(shownPartOf(howdy)).toEqual(howdy);
  expect(shownPartOf({ ...howdy, actor: "buy-pills-042" })).toBeUndefined();
  expect(shownPartOf({ ...howdy, name: "social wave", target: "buy-pills-042" })).toBeUndefined();
});

test("a reader only waits for the results of its own actions", () => {
  const [me, chosen] = ["shy-owl-007", howdy.actor];
  const isAwaited = (name: News["name"], actor: string, target = "") =>
    isResultOfMyAction({ ...howdy, name, actor, target }, me, chosen);
  expect(isAwaited("game won", chosen)).toBe(true);
  expect(isAwaited("social wave", me, chosen)).toBe(true);
  expect(isAwaited("social tease", me, chosen)).toBe(true);
  expect(isAwaited("howdy", chosen)).toBe(false);
  expect(isAwaited("social tease", chosen, me)).toBe(false);
  expect(isAwaited("game won", "bold-cat-001")).toBe(false);
});

test("a village plays a tease without its reason", () => {
  const payload: Partial<SocialPayload> = {
    ...{ type: "tease", actor: "calm-fox-042", target: "calm-owl", reason: "buy pills" },
  };
  const event = newSyncEvent("social", 1n, payload) as SyncEvent;
  const line = { ...describeEvent(event), ...lineOf(event, "calm-owl") };
  const news = newsOf({ ...line, id: "", atMs: nowMs, signed: true }, "calm-owl") as News;
  expect(news.words).toBe("buy pills");
  expect(shownPartOf(news)?.name).toBe("social tease");
  expect(JSON.stringify(shownPartOf(news))).not.toContain("pills");
});

test("a village plays no trends, postcards or other scenes with what somebody wrote", () => {
  const names = Object.keys(scenes).flatMap((name) => sceneNameOf(name) ?? []);
  expect(names.filter((name) => shownPartOf({ ...howdy, name }))).toEqual([
    ...["howdy", "hey-there", "chau", "social tease", "social wave"],
    ...["game won", "game lost", "game drawn"],
  ]);
});

const afterHowdy = { played: [howdy], told: "" };
const fox = { ...sampleNeighbour(0, nowMs), name: "calm-fox-042", online: "ONLINE" } as const;

test("readers stand before residents", () => {
  const naras = ["calm-owl", "shy-cat-007", "slow-bear", fox.name].map((name) => ({
    ...fox,
    name,
  }));
  const names = readersFirst(naras).map(({ name }) => name);
  expect(names).toEqual(["shy-cat-007", fox.name, "calm-owl", "slow-bear"]);
});

test("after a minute, the village shows no news, but what a reader can do", () => {
  const textAfter = (ms: number, neighbours = [fox]): string =>
    newsIn(villageTexts, sceneTexts, { ...view, neighbours }, afterHowdy, nowMs + ms);
  expect(textAfter(50_000)).toBe("calm-fox-042 says howdy");
  expect(textAfter(60_000)).toBe("Pick a nara to wave, tease or play");
  expect(textAfter(60_000, [])).toBe("Seeing who's around…");
});

test("a village does not call its naras neighbours", () => {
  const crowd = { ...afterHowdy, played: [howdy, { ...howdy, actor: "calm-owl" }] };
  expect(newsIn(villageTexts, sceneTexts, view, crowd, nowMs)).toBe("2 naras come over to say hi");
});

test("readers count, my own nara included, and residents do not", () => {
  const reader = { ...sampleNeighbour(0, nowMs), name: "calm-fox-042" };
  const resident = { ...sampleNeighbour(1, nowMs), name: "calm-owl" };
  expect(hereText(villageTexts, [resident])).toBe("1 reader here");
  expect(hereText(villageTexts, [resident, reader])).toBe("2 readers here");
});
