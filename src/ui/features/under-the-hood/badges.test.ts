import { expect, test } from "vitest";
import { common as commonTexts } from "../../../locales/en/common.ts";
import { flair as flairTexts } from "../../../locales/en/under-the-hood.ts";
import { legendOf, shownFlair } from "./badges.ts";

const meaningsIn = (flair: string, trend = "", trendEmoji = "") =>
  legendOf(flairTexts, commonTexts, { name: "ann", flair, trend, trendEmoji }).map(
    ({ mark, meaning }) => `${mark} ${meaning}`,
  );

test("each emoji of a flair is explained once, in order", () => {
  expect(meaningsIn("🐚🪟🎷🍕🍕🍔🐦🆒📡", "bob-style", "🎷")).toEqual([
    "🐚 its soul is bonded to its name",
    "🪟 lives in a browser",
    "🎷 copying bob's style",
    "🍕🍔 favourite things",
    "🐦 thinks it's the youngest in its barrio",
    "🆒 its machine is idle",
    "📡 woke up less than two minutes ago",
  ]);
});

test("emojis made of several characters stay whole, and a name that does not fit the soul is explained", () => {
  expect(meaningsIn("👤🧑‍🚀❄️")).toEqual([
    "👤 its soul is bonded to another name",
    "🧑‍🚀 named after its machine",
    "❄️ lives on NixOS",
  ]);
});

test("an empty flair has no explanations, and a very long one has a limited number", () => {
  expect(meaningsIn("")).toEqual([]);
  expect(meaningsIn("<b>x</b>")[0]).toMatch(/^</);
  expect(
    legendOf(flairTexts, commonTexts, {
      name: "ann",
      flair: "🍕🍔🍦".repeat(500),
      trend: "",
      trendEmoji: "",
    }).map(({ mark }) => mark),
  ).toEqual(["🍕", "🍔🍦"]);
});

test("a nara is not shown as the oldest and the youngest at once", () => {
  expect(shownFlair({ flair: "🐚🧓👑🐦👶", restarts: 0 })).toBe("🐚🧓👶");
  expect(shownFlair({ flair: "🐚🧓👑🐤🐦", restarts: 0 })).toBe("🐚");
  expect(shownFlair({ flair: "🐚🧓👑", restarts: 0 })).toBe("🐚🧓👑");
});

test("the badge for the most restarts needs a restart", () => {
  expect(shownFlair({ flair: "🐚🔁", restarts: 0 })).toBe("🐚");
  expect(shownFlair({ flair: "🐚🔁", restarts: 1 })).toBe("🐚🔁");
});

test("a nara that has left has no badges about the present", () => {
  expect(shownFlair({ flair: "🐚🐤👶📡", restarts: 0, online: "OFFLINE" })).toBe("🐚👶");
  expect(shownFlair({ flair: "🐚🐤👶📡", restarts: 0, online: "ONLINE" })).toBe("🐚🐤👶📡");
});

test("a nara whose age is known does not wonder about it", () => {
  expect(shownFlair({ flair: "🐚🤔", restarts: 0, firstSeenAtMs: 1 })).toBe("🐚");
  expect(shownFlair({ flair: "🐚🤔", restarts: 0, firstSeenAtMs: 0 })).toBe("🐚🤔");
});
