import { expect, test } from "vitest";
import { common } from "../../../../locales/en/common.ts";
import { life } from "../../../../locales/en/network/life.ts";
import { asShownName } from "../../../../shared/display-name.ts";
import { legendOf, shownFlair } from "./badges.ts";

const meaningsIn = (flair: string, trend = "", trendEmoji = "") =>
  legendOf(life.flair, common, { name: "ann", flair, trend, trendEmoji }, asShownName).map(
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

test("keeps multi-codepoint emojis whole, and explains a name that is not bonded to the soul", () => {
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
    legendOf(
      life.flair,
      common,
      {
        name: "ann",
        flair: "🍕🍔🍦".repeat(500),
        trend: "",
        trendEmoji: "",
      },
      asShownName,
    ).map(({ mark }) => mark),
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

test("an offline nara has no badges that apply only while online", () => {
  expect(shownFlair({ flair: "🐚🐤👶📡", restarts: 0, online: "OFFLINE" })).toBe("🐚👶");
  expect(shownFlair({ flair: "🐚🐤👶📡", restarts: 0, online: "ONLINE" })).toBe("🐚🐤👶📡");
});

test("hides the unknown-age badge once the age is known", () => {
  expect(shownFlair({ flair: "🐚🤔", restarts: 0, firstSeenAtMs: 1 })).toBe("🐚");
  expect(shownFlair({ flair: "🐚🤔", restarts: 0, firstSeenAtMs: 0 })).toBe("🐚🤔");
});
