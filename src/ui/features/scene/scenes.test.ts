import { expect, test } from "vitest";
import { scene as english } from "../../../locales/en/scene.ts";
import { scene as spanish } from "../../../locales/es/scene.ts";
import { asShownName } from "../../../shared/display-name.ts";
import { playedNews, quietView, sampleNames } from "../../testing/sample-news.ts";
import { samplePostcard } from "../../testing/sample-postcard.ts";
import {
  isFarAway,
  isGoodbyeOfStranger,
  type News,
  namedOnHill,
  scenes,
  sentenceOf,
  withNaras,
  withNarasFirst,
} from "./scenes.ts";

const view = quietView(1e12);
const me = view.me.name;
const base = { id: "", atMs: 0, isMine: true, actor: "fox" };
const sentences = (news: News, isOpening = false) =>
  [english, spanish].map((texts) =>
    sentenceOf(texts, [news], me, asShownName, isOpening)?.toString(),
  );

test("every scene has a sample", () => {
  const sampled = sampleNames.map((name) => playedNews(name, view).news.type);
  expect(new Set(sampled)).toEqual(new Set(Object.keys(scenes)));
});

test.each(sampleNames)("%s has a sentence without the name of the user's nara", (name) => {
  for (const isMine of [true, false]) {
    for (const sentence of sentences(playedNews(name, view, isMine).news)) {
      expect(sentence).toBeTruthy();
      expect(sentence).not.toContain(me);
    }
  }
});

test("while a scene retraces a postcard's journey, the sentence agrees with the diary that it is back", () => {
  const { news } = playedNews("postcard-home", view);
  expect(sentences(news, true)[0]).toMatch(/^your postcard is back/);
  expect(sentences(news)[0]).toMatch(/^your postcard is back/);
});

test("a postcard mentions the user's nara only if it contains the name as a whole word", () => {
  const sentence = (message: string) => {
    const card = samplePostcard("fox", message);
    return sentenceOf(
      english,
      [{ ...base, type: "postcard-carried", card }],
      "ann",
      asShownName,
    )?.toString();
  };
  expect(sentence("welcome back, ann!")).toBe("fox's postcard mentions you");
  expect(sentence("we are planning")).toBe("you pass on fox's postcard");
});

test("each language has its own grammar for the user's nara", () => {
  const tease = (actor: string, target: string, isOwnIdea = false) =>
    sentences({ ...base, type: "tease", actor, target, reason: "", isOwnIdea });
  expect(tease("fox", me)).toEqual(["fox teases you", "fox te hace una broma"]);
  expect(tease(me, "fox")).toEqual(["you tease fox", "le haces una broma a fox"]);
  expect(tease(me, "fox", true)).toEqual([
    `${me} teases fox, unprompted`,
    `${me} le hace una broma a fox, por su cuenta`,
  ]);
  expect(sentences({ ...base, type: "stamp", target: me, stamp: "🌸" })).toEqual([
    "fox answers your postcard",
    "fox responde a tu postal",
  ]);
});

test("the sentence about a checkpoint states the agreed uptime", () => {
  expect(sentences({ ...base, type: "checkpoint", signers: 5, restarts: 0, uptimeS: 750 })).toEqual(
    ["it's official: fox has been awake for 12 min", "es oficial: fox lleva 12 min en pie"],
  );
});

test("a game is attributed to the user only if the user chose the hand", () => {
  const game = { name: "fox", mine: "rock", theirs: "scissors", outcome: "won" } as const;
  const sentence = (isPlayedByUser: boolean) =>
    sentences({ ...base, type: "game", game, isPlayedByUser })[0];
  expect(sentence(true)).toBe("you beat fox at rock-paper-scissors");
  expect(sentence(false)).toBe("your nara beats fox at rock-paper-scissors");
});

test("a nara calls the style that it has started its own", () => {
  const left = (founder?: string) => sentences({ ...base, type: "trend", step: "leave", founder });
  expect(left()).toEqual(["you give up your own style", "dejas tu propio estilo"]);
  expect(left("acme")[0]).toBe("you give up acme's style");
});

const slotsOf = (cast: ReturnType<typeof withNaras>) =>
  Object.fromEntries(cast.map(({ name, slot }) => [name, slot]));

test("naras retain their slots while others enter and leave", () => {
  const two = withNaras([], ["fox", "owl"], 3);
  expect(slotsOf(two)).toEqual({ fox: 0, owl: 1 });
  const without = two.filter(({ name }) => name !== "fox");
  expect(slotsOf(withNaras(without, ["bear", "owl"], 3))).toEqual({ bear: 0, owl: 1 });
});

test("a full hill evicts the nara that least recently took part in a scene", () => {
  const full = withNaras(withNaras([], ["fox", "owl", "bear"], 3), ["fox"], 3);
  expect(slotsOf(withNaras(full, ["cat"], 3))).toEqual({ fox: 0, bear: 2, cat: 1 });
});

test("after the window shrinks, all naras are in slots that still exist", () => {
  const wide = withNaras([], ["fox", "owl", "bear", "cat"], 4);
  expect(slotsOf(withNaras(wide, ["cat"], 2))).toEqual({ owl: 1, cat: 0 });
});

test("news is far away if it is between strangers and the hill is full", () => {
  const cast = withNaras([], ["fox", "owl"], 2);
  const wave = {
    type: "wave",
    id: "",
    atMs: 0,
    actor: "bear",
    target: "cat",
    isMine: false,
  } as const;
  const isFar = (
    change: Partial<Pick<News, "actor" | "target" | "isMine">>,
    slotCount = 2,
  ): boolean => isFarAway({ ...wave, ...change }, cast, slotCount, (name) => name === "friend");
  expect(isFar({})).toBe(true);
  expect(isFar({}, 3)).toBe(false);
  expect(isFar({ target: "owl" })).toBe(false);
  expect(isFar({ actor: "friend" })).toBe(false);
  expect(isFar({ target: "me", isMine: true })).toBe(false);
});

test("acting naras swap into the first slots, unless there are too many of them", () => {
  const cast = withNaras([], ["a", "b", "c", "d"], 4);
  const slotsAfter = (...names: string[]) => withNarasFirst(cast, names, 2).map(({ slot }) => slot);
  expect(slotsAfter("a", "d")).toEqual([0, 3, 2, 1]);
  expect(slotsAfter("c", "d")).toEqual([2, 3, 0, 1]);
  expect(slotsAfter("b", "c", "d")).toEqual([0, 1, 2, 3]);
});

test("only a nara on the hill says goodbye in a scene", () => {
  const isLeftOut = (type: "goodbye" | "arrival", actor: string): boolean =>
    isGoodbyeOfStranger({ type, actor, id: "", atMs: 0, isMine: false }, (name) => name === "fox");
  expect(isLeftOut("goodbye", "owl")).toBe(true);
  expect(isLeftOut("goodbye", "fox")).toBe(false);
  expect(isLeftOut("arrival", "owl")).toBe(false);
});

test("shows name tags if the sentence involves at most two naras on the hill", () => {
  const hill = ["a", "b", "c", "d"];
  const toMe = (...actors: string[]) => actors.map((actor) => ({ actor, target: "me" }));
  expect(namedOnHill(hill, toMe("a", "b"))).toEqual(["a", "b"]);
  expect(namedOnHill(hill, toMe("a", "b", "c"))).toEqual([]);
});
