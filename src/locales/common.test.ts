import { expect, test } from "vitest";
import { asShownName } from "../shared/display-name.ts";
import { common as commonTexts } from "./en/common.ts";
import { describeTrend } from "./event-wording.ts";

const { character, duration, timeAgo } = commonTexts;

test("a personality is described in three words, even at the ends of the scale", () => {
  expect(character({ agreeableness: 0, sociability: 0, chill: 0 })).toEqual([
    "contrary",
    "solitary",
    "excitable",
  ]);
  expect(character({ agreeableness: 100, sociability: 100, chill: 100 })).toEqual([
    "sweet-tempered",
    "gregarious",
    "unbothered",
  ]);
  expect(character({ agreeableness: 61, sociability: 62, chill: 63 })).toEqual([
    "easy-going",
    "outgoing",
    "calm",
  ]);
});

test("the founder of a trend is not described as copying it", () => {
  const trendOf = (name: string) =>
    String(describeTrend(commonTexts, { name, trend: "bob-style" }, asShownName));
  expect(trendOf("ann")).toBe("copying bob's style");
  expect(trendOf("bob")).toBe("started a trend");
});

test("times are shown in their largest unit", () => {
  expect(timeAgo(60_000, 1_000)).toBe("just now");
  expect(timeAgo(200_000, 20_000)).toBe("3 min ago");
  expect(timeAgo(0, 60_000)).toBe("in a moment");
  expect(duration(59_999)).toBe("59 s");
  expect(duration(3 * 3_600_000)).toBe("3 h");
  expect(duration(49 * 3_600_000)).toBe("2 days");
  expect(duration(3 * 365 * 86_400_000)).toBe("3 years");
});
