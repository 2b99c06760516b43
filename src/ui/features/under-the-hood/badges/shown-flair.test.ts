import { expect, test } from "vitest";
import { firstMarks, flairForCard, shownFlair } from "./shown-flair.ts";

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

test("a card shows quiet hours and age before decoration", () => {
  expect(flairForCard({ flair: "🐚🍕🍀🧓👶🌙", restarts: 0 })).toBe("🌙🧓🐚🍕🍀👶");
});

test("the first marks are whole emojis", () => {
  expect(firstMarks("🐚🧑‍🚀❄️🍕", 3)).toEqual(["🐚", "🧑‍🚀", "❄️"]);
});
