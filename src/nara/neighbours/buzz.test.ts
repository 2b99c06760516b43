import fc from "fast-check";
import { expect, test } from "vitest";
import {
  chattiness,
  coolBuzz,
  newspaperIntervalS,
  publishedBuzz,
  raiseBuzz,
  startingBuzz,
} from "./buzz.ts";

test("buzz stays between 0 and 182", () => {
  expect(raiseBuzz(180, 10)).toBe(182);
  expect(coolBuzz(10, 1)).toBe(0);
});

test("after a long sleep buzz is 0", () => {
  expect(coolBuzz(startingBuzz, 3)).toBe(10);
  expect(coolBuzz(startingBuzz, 2880)).toBe(0);
});

test("the published value is half of the own buzz, a fifth of the average and three tenths of the highest, each rounded down", () => {
  expect(publishedBuzz(101, 0, [{ buzz: 7, online: "ONLINE" }])).toBe(50 + 1 + 2);
  expect(publishedBuzz(0, 0, [{ buzz: -7, online: "ONLINE" }])).toBe(-1);
});

test("naras that are not online do not count", () => {
  const away = (["OFFLINE", "MISSING", undefined] as const).map((online) => ({
    buzz: 182,
    online,
  }));
  expect(publishedBuzz(100, 10, away)).toBe(53);
});

test("the published value is an integer of at most 182", () => {
  const peer = fc.record({
    buzz: fc.integer({ min: -1000, max: 1_000_000 }),
    online: fc.constantFrom("ONLINE" as const, "MISSING" as const),
  });
  fc.assert(
    fc.property(fc.nat(182), fc.nat(182), fc.array(peer), (ownBuzz, published, peers) => {
      const value = publishedBuzz(ownBuzz, published, peers);
      expect(Number.isInteger(value)).toBe(true);
      expect(value).toBeLessThanOrEqual(182);
    }),
  );
});

test("a booting nara has the highest chattiness", () => {
  expect(chattiness({ buzz: 0, load: 3, booting: true })).toBe(100);
});

test("an idle machine adds up to 20 to the buzz", () => {
  expect(chattiness({ buzz: 30, load: 0, booting: false })).toBe(50);
  expect(chattiness({ buzz: 30, load: 0.28, booting: false })).toBe(44);
  expect(chattiness({ buzz: 30, load: 1, booting: false })).toBe(30);
});

test("chattiness is at most 100", () => {
  expect(chattiness({ buzz: 182, load: 0, booting: false })).toBe(100);
});

test("a nara with more chattiness publishes its newspaper more often", () => {
  expect(newspaperIntervalS(100)).toBe(30);
  expect(newspaperIntervalS(50)).toBe(165);
  expect(newspaperIntervalS(0)).toBe(300);
});
