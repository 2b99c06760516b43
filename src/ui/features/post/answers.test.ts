import { expect, test } from "vitest";
import { answersAfter } from "./answers.ts";

const card = (id: string, atMs: number, ...carriers: string[]) => ({
  id,
  hops: carriers.map((nara) => ({ nara, atMs, stamp: "🌟", signature: "" })),
});
const cards = [card("new", 200, "ann"), card("old", 100, "ann", "bob")];
const answer = (actor: string, atMs: number, target = "me", type: "stamp" | "wave" = "stamp") =>
  ({ type, id: "", actor, atMs, target, isMine: true, stamp: "🌈" }) as const;

test("an answer is shown with the latest postcard that its nara signed before it", () => {
  const activities = [answer("ann", 150), answer("ann", 250), answer("bob", 260)];
  expect(answersAfter("old", cards, activities, "me")).toEqual([activities[0], activities[2]]);
  expect(answersAfter("new", cards, activities, "me")).toEqual([activities[1]]);
});

test("waves, answers to others and answers from before the postcard are not shown", () => {
  const activities = [
    answer("bob", 150, "me", "wave"),
    answer("bob", 150, "ann"),
    answer("bob", 50),
    answer("cy", 150),
  ];
  expect(answersAfter("old", cards, activities, "me")).toEqual([]);
});
