import { expect, test } from "vitest";
import { answersAfter } from "./answers.ts";

const card = (id: string, atMs: number, ...carriers: string[]) => ({
  id,
  hops: carriers.map((nara) => ({ nara, atMs, stamp: "🌟", signature: "" })),
});
const cards = [card("new", 200, "ann"), card("old", 100, "ann", "bob")];
const answer = (actor: string, atMs: number, target = "me", action = "stamp") => ({
  ...{ actor, atMs, target, action },
  icon: "🌈",
});

test("an answer is shown with the latest postcard that its nara signed before it", () => {
  const timeline = [answer("ann", 150), answer("ann", 250), answer("bob", 260)];
  expect(answersAfter("old", cards, timeline, "me")).toEqual([timeline[0], timeline[2]]);
  expect(answersAfter("new", cards, timeline, "me")).toEqual([timeline[1]]);
});

test("waves, answers to others and answers from before the postcard are not shown", () => {
  const timeline = [
    answer("bob", 150, "me", "wave"),
    answer("bob", 150, "ann"),
    answer("bob", 50),
    answer("cy", 150),
  ];
  expect(answersAfter("old", cards, timeline, "me")).toEqual([]);
});
