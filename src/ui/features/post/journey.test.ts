import { expect, test } from "vitest";
import { firstCharacter } from "../../../app/activity/journeys.ts";
import { common, common as commonTexts } from "../../../locales/en/common.ts";
import { postcards as postcardTexts } from "../../../locales/en/views/post.ts";
import { asShownName } from "../../../shared/display-name.ts";
import {
  journeySummary,
  listStampReplies,
  postmarkName,
  sinceLastHop,
  travelStatus,
} from "./journey.ts";

const underWay = {
  id: "1",
  message: "hello",
  sentAtMs: 10_000,
  takenBy: undefined,
  seenBy: [],
  isLost: false,
};

test("the status of a postcard in transit states only what is known", () => {
  expect(String(travelStatus(postcardTexts, underWay, "42 s", asShownName))).toBe("Sent 42 s ago.");
  expect(
    String(travelStatus(postcardTexts, { ...underWay, takenBy: "bob" }, "42 s", asShownName)),
  ).toBe("Sent 42 s ago, picked up by bob.");
  expect(
    String(
      travelStatus(
        postcardTexts,
        { ...underWay, takenBy: "bob", seenBy: ["bob", "carol"] },
        "42 s",
        asShownName,
      ),
    ),
  ).toBe("Sent 42 s ago, spotted by bob and carol.");
  expect(
    String(travelStatus(postcardTexts, { ...underWay, isLost: true }, "10 min", asShownName)),
  ).toBe("Gone for 10 min. It may be lost, but it could still turn up.");
});

test("the summary of a journey has its hops, and its duration if it is known", () => {
  const hop = { signature: "", nara: "bob", stamp: "🌟", atMs: 0 };
  const card = { id: "1", message: "", sentAtMs: 1000, homeAtMs: 13_000, hops: [hop, hop] };
  expect(journeySummary(postcardTexts, card)).toBe("2 stops in 12 s");
  expect(journeySummary(postcardTexts, { ...card, homeAtMs: 1400 })).toBe(
    "2 stops in less than 1 s",
  );
  expect(journeySummary(postcardTexts, { ...card, hops: [hop], sentAtMs: 0 })).toBe("1 stop");
});

test("shows the duration of each hop, unless it is under a second or the timestamps are inconsistent", () => {
  const hops = [
    { atMs: 5000 },
    { atMs: 8000 },
    { atMs: 8100 },
    { atMs: 7000 },
    { atMs: Number.NaN },
  ];
  expect(hops.map((_, index) => sinceLastHop(commonTexts, hops, index))).toEqual([
    undefined,
    "+3 s",
    undefined,
    undefined,
    undefined,
  ]);
});

test("a long list of names is shortened", () => {
  expect(String(common.listNames(["a"].map(asShownName)))).toBe("a");
  expect(String(common.listNames(["a", "b"].map(asShownName)))).toBe("a and b");
  expect(String(common.listNames(["a", "b", "c", "d"].map(asShownName)))).toBe("a, b and 2 more");
});

test("a stamp is one character, and a long name is shortened for its postmark", () => {
  expect(firstCharacter({ stamp: "👩‍🚀 and a long story" })).toBe("👩‍🚀");
  expect(firstCharacter({ stamp: "" })).toBe("");
  expect(postmarkName("noisy-bear-189")).toBe("noisy-bear-189");
  expect(postmarkName("a-very-long-name-indeed-001")).toBe("a-very-long-name…");
});

const card = (id: string, atMs: number, ...carriers: string[]) => ({
  id,
  hops: carriers.map((nara) => ({ nara, atMs, stamp: "🌟", signature: "" })),
});
const cards = [card("new", 200, "ann"), card("old", 100, "ann", "bob")];
const reply = (actor: string, atMs: number, target = "me", type: "stamp" | "wave" = "stamp") =>
  ({ type, id: "", actor, atMs, target, isMine: true, stamp: "🌈" }) as const;

test("assigns a stamp reply to the latest postcard that its sender had signed before replying", () => {
  const activities = [reply("ann", 150), reply("ann", 250), reply("bob", 260)];
  expect(listStampReplies("old", cards, activities, "me")).toEqual([activities[0], activities[2]]);
  expect(listStampReplies("new", cards, activities, "me")).toEqual([activities[1]]);
});

test("ignores waves, replies to other naras and replies that predate the postcard", () => {
  const activities = [
    reply("bob", 150, "me", "wave"),
    reply("bob", 150, "ann"),
    reply("bob", 50),
    reply("cy", 150),
  ];
  expect(listStampReplies("old", cards, activities, "me")).toEqual([]);
});
