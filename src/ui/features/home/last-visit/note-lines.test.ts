import { expect, test } from "vitest";
import { notices as noticesTexts } from "../../../../locales/en/home.ts";
import { jokes as jokeTexts } from "../../../../locales/en/scene.ts";
import { myTrendLines, newTrendLines, postcardLines, rememberedLine } from "./note-lines.ts";

test("a line about several naras opens its latest event", () => {
  const line = { topic: "me", eventId: "e1", icon: "👋", detail: "" } as const;
  const { link } = rememberedLine(jokeTexts, { ...line, text: "ann and bob waved at you" });
  expect(link).toEqual({ view: "event", subject: "e1" });
});

test("a trend is only new if it is certain that nobody wore it before", () => {
  const ann = { name: "ann", online: "ONLINE", trend: "bob-style", trendEmoji: "🎸" } as const;
  const told = (before: readonly (string | undefined)[]) =>
    newTrendLines(noticesTexts, [ann], before).map(({ text }) => text);
  expect(told(["", "cy-style"])).toEqual(["a new trend: ann wears bob's style"]);
  expect([["bob-style"], [undefined], []].flatMap(told)).toEqual([]);
});

test("a postcard that names my nara is about it, and one other is a story of the village", () => {
  const cards = ["snail news", "welcome back, fox", "stone news"].map((message) => ({
    from: "ann",
    message,
  }));
  expect(postcardLines(noticesTexts, cards, "fox")).toMatchObject([
    { topic: "me", quote: "welcome back, fox" },
    { topic: "village", quote: "snail news" },
  ]);
});

test("the style of my nara is news about it if more neighbours wear it than before", () => {
  const wearers = ["ann", "bob"].map(
    (name) => ({ name, online: "ONLINE", trend: "fox-style", trendEmoji: "🎹" }) as const,
  );
  expect(myTrendLines(noticesTexts, wearers, ["fox-style", ""], "fox")).toMatchObject([
    { topic: "me", icon: "🎹", text: "your style has caught on: two neighbours wear it" },
  ]);
  expect(myTrendLines(noticesTexts, wearers, ["fox-style", "fox-style"], "fox")).toEqual([]);
  expect(myTrendLines(noticesTexts, wearers, ["", ""], "owl")).toEqual([]);
  // Without the earlier trends, nobody can say that the style has spread.
  expect(myTrendLines(noticesTexts, wearers, [], "fox")).toEqual([]);
  expect(myTrendLines(noticesTexts, wearers, [undefined, ""], "fox")).toEqual([]);
});
