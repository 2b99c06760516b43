import { expect, test } from "vitest";
import { mistakesIn } from "./belief-mistakes.ts";

const right = {
  Name: "ana",
  Online: "ONLINE",
  StartTime: 1000,
  LastRestart: 1000,
  Restarts: 0,
  uptimeS: 1000,
};
const here = { sinceS: 1000, untilS: undefined };
const gone = { sinceS: 1000, untilS: 1100 };

test("a true belief has no mistakes, and news has two minutes to arrive", () => {
  expect(mistakesIn(right, here, 2000)).toEqual([]);
  expect(mistakesIn(undefined, here, 1100)).toEqual([]);
  expect(mistakesIn(right, gone, 1200)).toEqual([]);
  expect(mistakesIn({ ...right, Online: "OFFLINE" }, gone, 2000)).toEqual([]);
});

test("each mistake is found", () => {
  expect(mistakesIn(right, gone, 1300)).toEqual(["online, but it has left"]);
  expect(mistakesIn({ ...right, Online: "MISSING" }, gone, 1110)).toEqual([
    "missing, but it said chau",
  ]);
  expect(mistakesIn(undefined, here, 1700)).toEqual([
    "not online, but it is here",
    "unknown start after ten minutes",
    "wrong uptime (by more than a minute)",
  ]);
  expect(mistakesIn({ ...right, Restarts: 1, StartTime: 1100 }, here, 2000)).toEqual([
    "restarts that never happened",
    "wrong start (by more than a minute)",
  ]);
});

test("a nara that came back keeps its start, and its restart must be counted", () => {
  const back = { sinceS: 2000, untilS: undefined, earlier: { bornS: 1000, restarts: 1 } };
  expect(mistakesIn({ ...right, Restarts: 1 }, back, 2200)).toEqual([]);
  expect(mistakesIn(right, back, 2100)).toEqual([]);
  expect(mistakesIn(right, back, 2200)).toEqual(["missed restarts"]);
});
