import { expect, test } from "vitest";
import * as spanish from "../../locales/es/nara.ts";
import { english } from "../base/texts.ts";
import { trendNameOf } from "../identity/looks.ts";
import { trendNote } from "../services/trends.ts";
import { zeroStatus } from "./status.ts";
import { isValidTrend, trendEmojis, validEmoji, withoutBadTrend } from "./trend.ts";

const wearing = (trend: string, trendEmoji: string) => ({ ...zeroStatus, trend, trendEmoji });

test("the name of a trend begins with an allowed name", () => {
  for (const founder of ["bob", "日本語", "a.b_c-9"])
    expect(isValidTrend(trendNameOf(founder))).toBe(true);
  for (const trend of ["", "-style", "bob", "<b>-style", "a b-style", `${"x".repeat(64)}-style`]) {
    expect(isValidTrend(trend)).toBe(false);
  }
});

test("all own emojis are valid", () => {
  for (const emoji of trendEmojis) expect(validEmoji(emoji)).toBe(emoji);
  for (const worn of ["", "x", "<b>", "🎷<", "🎷".repeat(20)]) expect(validEmoji(worn)).toBe("🕶️");
});

test("a Status with a valid trend, or without one, is not changed", () => {
  const sound = wearing("bob-style", "🎷");
  expect(withoutBadTrend(sound)).toBe(sound);
  expect(withoutBadTrend(zeroStatus)).toBe(zeroStatus);
});

test("an invalid trend is removed, and an invalid emoji is replaced by the default one", () => {
  expect(withoutBadTrend(wearing("<i>-style", "🎷"))).toEqual(wearing("", ""));
  expect(withoutBadTrend(wearing("", "🎷"))).toEqual(wearing("", ""));
  expect(withoutBadTrend(wearing("bob-style", "<i>"))).toEqual(wearing("bob-style", "🕶️"));
});

test("a nara calls the style that it has started its own", () => {
  const left = (founder: string) =>
    trendNote("leave", { name: trendNameOf(founder), emoji: "🎹" }, "me").words;
  expect(left("me")(english).text).toBe("you give up your own style");
  expect(left("me")(spanish).text).toBe("dejas tu propio estilo");
  expect(left("acme")(english).text).toBe("you give up acme's style");
});

test("the line about a trend is about its founder, so that a page can show that nara's name", () => {
  expect(trendNote("join", { name: "bob-style", emoji: "🎩" }, "alice").about).toBe("bob");
});
