import fc from "fast-check";
import { expect, test } from "vitest";
import type { Activity } from "../../../app/activity/activity.ts";
import { type NaraView, withDelta } from "../../../app/view/view-parts.ts";
import type { NaraKind } from "../../naras/names.ts";
import { quietView, type SampleName, sampleNews } from "../../testing/sample-news.ts";
import { latestNews, listTeasers, pickSleepers } from "./headline.ts";

const nowMs = 1e12;
const view = quietView(nowMs);
const after = (before: NaraView, name: SampleName, atMs = nowMs, isMine = true): NaraView =>
  withDelta(before, sampleNews(name, before, atMs, isMine));
/** In generated cases, a nara is named after its kind. */
const context = { nowMs, myName: view.me.name, kindOf: (name: string) => name as NaraKind };

test("the latest news about the user's nara groups the same action of several neighbours", () => {
  const latest = (seen: NaraView) => latestNews(seen.activities, context).map(({ type }) => type);
  const greeted = [1, 2, 3].reduce(
    (before, index) => after(before, "howdy", nowMs + index * 1000),
    view,
  );
  expect(latest(greeted)).toEqual(["howdy", "howdy", "howdy"]);
  const teased = after(greeted, "tease", nowMs + 9000);
  expect(latest(teased)).toEqual(["tease"]);
  expect(latest(after(teased, "wave", nowMs + 9500, false))).toEqual(["tease"]);
  expect(latest(after(teased, "howdy", nowMs + 10_000))).toEqual(["tease"]);
});

test("on a return, the headline is a person's wave of the week, or else news of the last hour", () => {
  const [hour, week] = [60, 7 * 24 * 60];
  const wave = fc.record({
    actor: fc.constantFrom("person", "resident", "program"),
    minutes: fc.oneof(fc.integer({ min: 1, max: 2 * hour }), fc.integer({ min: 1, max: 2 * week })),
  });
  fc.assert(
    fc.property(fc.array(wave), (waves) => {
      const all = waves
        .toSorted((a, b) => b.minutes - a.minutes)
        .map(({ actor, minutes }, index): Activity & { minutes: number } => ({
          type: "wave",
          id: String(index),
          actor,
          target: view.me.name,
          isMine: true,
          atMs: nowMs - minutes * 60_000,
          minutes,
        }));
      const expected =
        all.findLast(({ actor, minutes }) => actor === "person" && minutes < week) ??
        all.findLast(({ minutes }) => minutes < hour);
      expect(latestNews(all, context)).toEqual(expected ? [expected] : []);
    }),
    { seed: 1 },
  );
});

test("lists those who have lately teased the user, the latest first", () => {
  const tease = (actor: string, hoursAgo: number, target = view.me.name) =>
    ({
      type: "tease",
      actor,
      target,
      isMine: true,
      atMs: nowMs - hoursAgo * 3_600_000,
    }) as Activity;
  const all = [tease("ana", 5), tease("zoe", 1), tease("ana", 3), tease("eva", 200)];
  const people = { ...context, kindOf: () => "person" as const };
  expect(listTeasers([...all, tease("ben", 0, "ana")], people)).toEqual(["zoe", "ana"]);
});

test("a sleeper who has teased the user gets a place on the hill, even if none is free", () => {
  const asleep = ["ana", "ben", "eva", "zoe"];
  expect(pickSleepers(asleep, ["pim", "zoe"], 2)).toEqual(["zoe", "ana"]);
  expect(pickSleepers(asleep, ["zoe", "eva"], -1)).toEqual(["zoe"]);
  expect(pickSleepers(asleep, ["pim"], 0)).toEqual([]);
});
