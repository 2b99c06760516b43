import { expect, test } from "vitest";
import type { NaraView } from "../../../app/view/view-parts.ts";
import { playedNews, quietView, type SampleName } from "../../testing/sample-news.ts";
import { createReplyOffer, replyTo } from "./reply.ts";

const nowMs = 1e12;

/**
 * Returns the kind of reply that is offered after a sample scene.
 *
 * @param later changes the view between the scene and the offer.
 */
const offered = (name: SampleName, isMine = true, later = (view: NaraView) => view) => {
  const { news, view } = playedNews(name, quietView(nowMs), isMine);
  return replyTo(news, later(view), nowMs)?.kind;
};

test("offers a reply to a neighbour's action on the user's nara", () => {
  const names = ["tease", "wave", "game lost", "postcard-carried"] as const;
  expect(names.map((name) => offered(name))).toEqual(["tease", "wave", "game", "post"]);
});

test("a folded postcard must be read before it can be stamped", () => {
  const { news, view } = playedNews("postcard-carried", quietView(nowMs));
  if (news.type !== "postcard-carried") throw new Error(`the sample is a ${news.type}`);
  const card = { ...news.card, message: "", foldedMessage: "buy my pebbles" };
  expect(replyTo({ ...news, card }, view, nowMs)?.kind).toBe("read");
});

test("offers a wave instead of a tease, with the reason, only during the tease cooldown", () => {
  const { news, view } = playedNews("tease", quietView(nowMs));
  const nextTeaseAtMs = nowMs + 120_000;
  expect(replyTo(news, view, nowMs, nextTeaseAtMs)).toMatchObject({ kind: "wave", nextTeaseAtMs });
  expect(replyTo(news, view, nextTeaseAtMs + 1, nextTeaseAtMs)).toEqual({
    kind: "tease",
    name: news.actor,
  });
});

test("offers no reply after a won game, or to interactions between other naras", () => {
  expect(offered("game won")).toBeUndefined();
  expect(offered("tease", false)).toBeUndefined();
});

test("offers no reply if the neighbour is offline or its postcard already has a reply", () => {
  const allLeft = (view: NaraView): NaraView => ({
    ...view,
    neighbours: view.neighbours.map((neighbour) => ({ ...neighbour, online: "OFFLINE" })),
  });
  const answered = ({ postcards, ...view }: NaraView): NaraView => {
    const carriedCards = postcards.carriedCards.map((card) => ({ ...card, answer: "🌸" }));
    return { ...view, postcards: { ...postcards, carriedCards } };
  };
  expect(offered("wave", true, allLeft)).toBeUndefined();
  expect(offered("postcard-carried", true, answered)).toBeUndefined();
});

test("keeps showing a sent reply until another activity is shown", () => {
  const { news } = playedNews("tease", quietView(nowMs));
  const tease = { kind: "tease", name: "owl" } as const;
  const wave = { kind: "wave", name: "owl" } as const;
  const offer = createReplyOffer();
  expect(offer.replyFor(news, wave)).toBe(wave);
  expect(offer.replyFor(news, tease)).toBe(tease);
  offer.markSent();
  expect(offer.replyFor(news, wave)).toBe(tease);
  expect(offer.replyFor({ ...news, atMs: nowMs + 1 }, wave)).toBe(wave);
});
