import { expect, test } from "vitest";
import { jokes as jokeTexts } from "../../../locales/en/scene.ts";
import { type NaraView, withDelta } from "../../../nara/view/view-parts.ts";
import { sampleNews } from "../../testing/sample-news.ts";
import { sampleView } from "../../testing/sample-view.ts";
import { createNewsReader } from "./read-news.ts";
import { createReplyOffer, replyTo } from "./reply.ts";
import type { News, SceneName } from "./scenes.ts";

const nowMs = 1e12;

/** @param later changes the view after the scene */
const offered = (name: SceneName, isMine = true, later = (view: NaraView) => view) => {
  const before = sampleView(8, nowMs);
  const read = createNewsReader(jokeTexts);
  read(before, nowMs);
  const view = withDelta(before, sampleNews(name, before, nowMs, isMine));
  return replyTo(read(view, nowMs)[0]!, later(view), nowMs)?.kind;
};

test("the person can reply to what a neighbour did to their nara", () => {
  const names = ["social tease", "social wave", "game lost", "postcard-passes"] as const;
  expect(names.map((name) => offered(name))).toEqual(["tease", "wave", "game", "post"]);
});

test("a wave is offered, with its reason, only while the person may not tease this neighbour again", () => {
  const before = sampleView(8, nowMs);
  const read = createNewsReader(jokeTexts);
  read(before, nowMs);
  const view = withDelta(before, sampleNews("social tease", before, nowMs, true));
  const news = read(view, nowMs)[0]!;
  const nextTeaseAtMs = nowMs + 120_000;
  expect(replyTo(news, view, nowMs, nextTeaseAtMs)).toMatchObject({ kind: "wave", nextTeaseAtMs });
  expect(replyTo(news, view, nextTeaseAtMs + 1, nextTeaseAtMs)).toEqual({
    kind: "tease",
    name: news.actor,
  });
});

test("nothing is offered after a victory, or after what others did to each other", () => {
  expect(offered("game won")).toBeUndefined();
  expect(offered("social tease", false)).toBeUndefined();
});

test("nothing is offered if the neighbour has left, or if its postcard is answered", () => {
  const allLeft = (view: NaraView): NaraView => ({
    ...view,
    neighbours: view.neighbours.map((one) => ({ ...one, online: "OFFLINE" })),
  });
  const answered = ({ postcards, ...view }: NaraView): NaraView => {
    const carriedCards = postcards.carriedCards.map((card) => ({ ...card, answer: "🌸" }));
    return { ...view, postcards: { ...postcards, carriedCards } };
  };
  expect(offered("social wave", true, allLeft)).toBeUndefined();
  expect(offered("postcard-passes", true, answered)).toBeUndefined();
});

test("a reply that was sent does not turn into another one until other news is shown", () => {
  const news: News = {
    ...{ name: "social tease", atMs: nowMs, isMine: true, eventId: "" },
    ...{ actor: "owl", target: "me", words: "", icon: "" },
  };
  const tease = { kind: "tease", name: "owl" } as const;
  const wave = { kind: "wave", name: "owl" } as const;
  const offer = createReplyOffer();
  expect(offer.replyFor(news, wave)).toBe(wave);
  expect(offer.replyFor(news, tease)).toBe(tease);
  offer.markSent();
  expect(offer.replyFor(news, wave)).toBe(tease);
  expect(offer.replyFor({ ...news, atMs: nowMs + 1 }, wave)).toBe(wave);
});
