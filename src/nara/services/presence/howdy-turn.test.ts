import { expect, test } from "vitest";
import { type AnswerSituation, answersPerMinute, drawTurn } from "./howdy-turn.ts";

/** A generator that returns these fractions, one after the other. */
const fractions = (...values: number[]) => ({ fraction: () => values.shift() ?? 0 });

/** The turn of a nara that draws this moment and this rank. */
const turnOf = (
  [moment, rank]: readonly [number, number],
  heyThere: Partial<AnswerSituation> & Pick<AnswerSituation, "onlineCount">,
) => drawTurn({ ageMs: 0, ...heyThere }, fractions(moment, rank));

test("in a small village, half of all naras answer first, and the others unless nine have answered", () => {
  const first = { delayMs: 250, enough: Number.POSITIVE_INFINITY };
  expect(turnOf([0.5, 0.49], { onlineCount: 15 })).toEqual(first);
  expect(turnOf([0.5, 0.5], { onlineCount: 15 })).toEqual({ delayMs: 1750, enough: 9 });
});

test("among many naras, about four answer first, eleven volunteer, and the others are in reserve", () => {
  const onlineCount = 150;
  const first = { delayMs: 250, enough: Number.POSITIVE_INFINITY };
  expect(turnOf([0.5, 3.9 / 150], { onlineCount })).toEqual(first);
  expect(turnOf([0.5, 4.1 / 150], { onlineCount })).toEqual({ delayMs: 1750, enough: 9 });
  expect(turnOf([0.5, 14.9 / 150], { onlineCount })).toEqual({ delayMs: 1750, enough: 9 });
  expect(turnOf([0.5, 15.1 / 150], { onlineCount })).toEqual({ delayMs: 4500, enough: 3 });
});

test("a nara that has just started never answers first", () => {
  const turn = turnOf([0.5, 0], { onlineCount: 5, heyTheresBetween: 0 });
  expect(turn).toEqual({ delayMs: 1750, enough: 9 });
});

test("of naras that have just started, the last nine volunteer, whatever they draw and whomever they know", () => {
  expect(turnOf([0.5, 0.99], { onlineCount: 150, heyTheresBetween: 8 }).enough).toBe(9);
  expect(turnOf([0.5, 0], { onlineCount: 1, heyTheresBetween: 9 }).enough).toBe(3);
  expect(turnOf([0.5, 0], { onlineCount: 1, heyTheresBetween: 9, ageMs: 5_000 }).enough).toBe(0);
});

test("when messages are late, there are few volunteers and a small reserve, which waits longer", () => {
  const heard = { onlineCount: 150, ageMs: 5_000 };
  expect(turnOf([0.5, 5.9 / 150], heard)).toEqual({ delayMs: 1750, enough: 9 });
  expect(turnOf([0.5, 6.1 / 150], heard)).toEqual({ delayMs: 9500, enough: 3 });
  expect(turnOf([0.5, 12.1 / 150], heard).enough).toBe(0);
});

test("with more naras online, each sends fewer howdys, but at least one a minute", () => {
  expect(answersPerMinute(5)).toBe(60);
  expect(answersPerMinute(90)).toBe(10);
  expect(answersPerMinute(2_000)).toBe(1);
});
